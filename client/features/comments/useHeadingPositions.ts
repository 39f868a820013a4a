import type { Editor } from '@tiptap/core'
import type { Transaction } from '@tiptap/pm/state'
import { type RefObject, useEffect } from 'react'
import { typedBlock } from '../../editor/readings/typedPlan.ts'
import { monthKey } from './threadGroups.ts'

const HEADINGS = ':scope > :is(h1, h2, h3, h4, h5, .month-heading)'

/** The `data-heading` of a heading's button. A month's heading has no id, so it goes by the item below it. */
function keyOf(heading: Element): string {
  let block: Element | null = heading
  while (block !== null && !block.hasAttribute('data-id')) block = block.nextElementSibling
  const id = block?.getAttribute('data-id') ?? ''
  return block === heading ? id : monthKey(id)
}

/** The middle of a heading's first line in the viewport. */
function middleOf(heading: Element): number {
  const { paddingTop, lineHeight } = getComputedStyle(heading)
  return (
    heading.getBoundingClientRect().top + Number.parseFloat(paddingTop) + Number.parseFloat(lineHeight) / 2
  )
}

/** Keeps a layer's buttons level with their headings. Only those near the screen are measured: a long text has no other layout. */
class HeadingPositions {
  private readonly text: HTMLElement
  private readonly layer: HTMLElement
  private readonly buttons: ReadonlyMap<string | undefined, HTMLElement>
  private readonly nearness: IntersectionObserver
  private readonly sizes = new ResizeObserver(() => this.place())
  private readonly near = new Set<Element>()
  private headings = new Set<Element>()
  private placed: HTMLElement[]
  private frame = 0
  /** The text is at its least height, so a heading can move without changing that. */
  isShort = true

  constructor(text: HTMLElement, layer: HTMLElement) {
    this.text = text
    this.layer = layer
    this.placed = [...layer.querySelectorAll('button')]
    this.buttons = new Map(this.placed.map((button) => [button.dataset['heading'], button]))
    this.nearness = new IntersectionObserver(
      (entries) => {
        for (const { target, isIntersecting } of entries) this.near[isIntersecting ? 'add' : 'delete'](target)
        this.place()
      },
      { root: text.closest('.plan-main'), rootMargin: '100% 0px' },
    )
    for (const element of [text, layer]) this.sizes.observe(element)
    this.observe()
  }

  /** For after an edit, which may have redrawn or moved headings. */
  refresh(): void {
    cancelAnimationFrame(this.frame)
    this.frame = requestAnimationFrame(() => {
      this.observe()
      this.place()
    })
  }

  /** Scrolls to the heading of a button that was reached by the keyboard. */
  reveal(button: EventTarget | null): void {
    const heading = [...this.headings].find((one) => this.buttonOf(one) === button)
    if (heading === undefined || this.near.has(heading)) return
    heading.scrollIntoView({ block: 'center' })
    this.near.add(heading)
    this.place()
  }

  destroy(): void {
    cancelAnimationFrame(this.frame)
    this.nearness.disconnect()
    this.sizes.disconnect()
  }

  private buttonOf(heading: Element): HTMLElement | undefined {
    return this.buttons.get(keyOf(heading))
  }

  private observe(): void {
    const before = this.headings
    this.headings = new Set(this.text.querySelectorAll(HEADINGS))
    for (const heading of this.headings) if (!before.delete(heading)) this.nearness.observe(heading)
    for (const heading of before) {
      this.nearness.unobserve(heading)
      this.near.delete(heading)
    }
  }

  private place(): void {
    // All reads come before the writes, for a single layout.
    const origin = this.layer.getBoundingClientRect().top
    this.isShort =
      this.text.offsetHeight <= Math.ceil(Number.parseFloat(getComputedStyle(this.text).minHeight))
    const tops = new Map<HTMLElement, number>()
    for (const heading of this.near) {
      const button = heading.isConnected && this.buttonOf(heading)
      if (button) tops.set(button, middleOf(heading) - origin)
    }
    for (const button of this.placed) if (!tops.has(button)) button.removeAttribute('data-placed')
    for (const [button, top] of tops) {
      button.style.top = `${top}px`
      button.toggleAttribute('data-placed', true)
    }
    this.placed = [...tops.keys()]
  }
}

/** Places each button of `layer` beside the heading that its `data-heading` names. `headings` changes with the buttons. */
export function useHeadingPositions(
  editor: Editor,
  layer: RefObject<HTMLElement | null>,
  headings: string,
): void {
  useEffect(() => {
    const element = layer.current
    if (editor.isDestroyed || element === null || headings === '') return undefined
    const positions = new HeadingPositions(editor.view.dom, element)
    const onTransaction = ({ transaction }: { transaction: Transaction }): void => {
      // A key that moves a heading also changes the text's height, which is observed.
      const isTyping = !transaction.docChanged || typedBlock(transaction) !== null
      if (!isTyping || positions.isShort) positions.refresh()
    }
    const onFocus = ({ target }: FocusEvent): void => positions.reveal(target)
    editor.on('transaction', onTransaction)
    element.addEventListener('focusin', onFocus)
    return () => {
      editor.off('transaction', onTransaction)
      element.removeEventListener('focusin', onFocus)
      positions.destroy()
    }
  }, [editor, layer, headings])
}
