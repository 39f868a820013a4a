import type { Editor } from '@tiptap/core'
import type { Transaction } from '@tiptap/pm/state'
import { typedBlock } from '../../editor/readings/typedPlan.ts'

/** A block is near within this distance of the screen. Each survey costs a render and a paint, so they are far apart. */
const NEAR = '150% 0px'
/** The blocks are surveyed again after scrolling this many screens. */
const SURVEY_SCREENS = 1.2
/** And this long after the text has moved. */
const SURVEY_MS = 200

type Follower = {
  /** The blocks that something stands beside. */
  blocks: () => Iterable<Element>
  /** Called when the text may have moved or, without `hasMoved`, when only `near` has changed. */
  place: (hasMoved: boolean) => void
}

/**
 * Keeps something level with blocks of the text, such as the headings' buttons or the margin's cards. Only blocks
 * near the screen should be measured: a long text has no other layout.
 */
export class NearBlocks {
  readonly near = new Set<Element>()
  private readonly editor: Editor
  private readonly follower: Follower
  private readonly scroller: Element
  private readonly nearness: IntersectionObserver
  private readonly sizes = new ResizeObserver(() => this.moved())
  private blocks = new Set<Element>()
  private frame = 0
  private timer: ReturnType<typeof setTimeout> | undefined
  /** The scroll position at the last survey. */
  private surveyedAt = 0
  /** The text is at its least height, so a block can move without changing that. */
  private isShort = true

  /** `layer` is as high as the sheet. */
  constructor(editor: Editor, layer: HTMLElement, follower: Follower) {
    this.editor = editor
    this.follower = follower
    this.scroller = layer.closest('.plan-main') ?? layer
    this.nearness = new IntersectionObserver(
      (entries) => {
        for (const { target, isIntersecting } of entries) this.near[isIntersecting ? 'add' : 'delete'](target)
        // Each observed block would cost time in every frame, and so on every key.
        for (const { target } of entries) this.nearness.unobserve(target)
        if (!editor.isDestroyed) follower.place(false)
      },
      { root: this.scroller, rootMargin: NEAR },
    )
    for (const element of [editor.view.dom, layer, this.scroller]) this.sizes.observe(element)
    this.scroller.addEventListener('scroll', this.onScroll, { passive: true })
    editor.on('transaction', this.onTransaction)
    this.observe()
  }

  /** Asks the follower for its blocks again. */
  observe(): void {
    const before = this.blocks
    this.blocks = new Set(this.follower.blocks())
    for (const block of this.blocks) if (!before.delete(block)) this.nearness.observe(block)
    for (const block of before) {
      this.nearness.unobserve(block)
      this.near.delete(block)
    }
  }

  destroy(): void {
    cancelAnimationFrame(this.frame)
    clearTimeout(this.timer)
    this.scroller.removeEventListener('scroll', this.onScroll)
    this.editor.off('transaction', this.onTransaction)
    this.nearness.disconnect()
    this.sizes.disconnect()
  }

  private survey(): void {
    clearTimeout(this.timer)
    this.timer = undefined
    this.surveyedAt = this.scroller.scrollTop
    for (const block of this.blocks) this.nearness.observe(block)
  }

  private readonly onScroll = (): void => {
    const { scrollTop, clientHeight } = this.scroller
    if (Math.abs(scrollTop - this.surveyedAt) > clientHeight * SURVEY_SCREENS) this.survey()
  }

  private readonly onTransaction = ({ transaction }: { transaction: Transaction }): void => {
    // A key that moves a block also changes the text's height, which is observed.
    const isTyping = !transaction.docChanged || typedBlock(transaction) !== null
    if (isTyping && !this.isShort) return
    cancelAnimationFrame(this.frame)
    this.frame = requestAnimationFrame(() => {
      if (!this.editor.isDestroyed) this.observe()
      this.moved()
    })
  }

  private moved(): void {
    if (this.editor.isDestroyed) return
    const text = this.editor.view.dom
    this.isShort = text.offsetHeight <= Math.ceil(Number.parseFloat(getComputedStyle(text).minHeight))
    this.timer ??= setTimeout(() => this.survey(), SURVEY_MS)
    this.follower.place(true)
  }
}
