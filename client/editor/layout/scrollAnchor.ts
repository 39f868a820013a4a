/**
 * Keeps what the user reads in place when anything above it changes height. CSS scroll anchoring cannot do it: Safari
 * lacks it, and it follows an element, which ProseMirror replaces or reuses for another block. This follows block ids.
 */
import { isChangeOrigin } from '@tiptap/extension-collaboration'
import { Plugin, type PluginView } from '@tiptap/pm/state'
import type { EditorView } from '@tiptap/pm/view'
import { blocksOnScreen, isOnScreen } from './blocksOnScreen.ts'

/** Any block may be deleted or moved. With fewer, the median cannot tell a moved block from a shift. */
const MIN_ANCHORS = 3
const CURSOR_LINE = '.tiptap [data-cursor]'

/** `top` is measured from the start of the scrolled content. */
type Anchor = { id: string; element: Element; top: number }

/** `top` is measured from the top of the scroller's box. */
export type BlockInView = { id: string; top: number }

const topOf = (element: Element, origin: number): number => element.getBoundingClientRect().top - origin

const anchorOf = new WeakMap<EditorView, ScrollAnchor>()

/** Some blocks as the user last saw them, before any change that is not drawn yet. Empty if the text is not scrolled. */
export const blocksInView = (view: EditorView): BlockInView[] => anchorOf.get(view)?.inView() ?? []

class ScrollAnchor {
  private readonly view: EditorView
  readonly scroller: HTMLElement
  private readonly sizes = new ResizeObserver(() => this.refresh())
  private readonly notices = new MutationObserver(() => this.observeSizes())
  private readonly onScroll = (): void => this.refresh()
  private readonly firstFrame: number
  private anchors: Anchor[] = []
  /** The scroll position when the anchors were measured. */
  private scrollTop = 0

  constructor(view: EditorView, scroller: HTMLElement) {
    this.view = view
    this.scroller = scroller
    scroller.style.setProperty('overflow-anchor', 'none')
    scroller.addEventListener('scroll', this.onScroll, { passive: true })
    this.notices.observe(scroller, { childList: true })
    // This runs in a ResizeObserver's callback, where observing an outer element is reported as a loop.
    this.firstFrame = requestAnimationFrame(() => this.observeSizes())
    // ProseMirror creates all plugin views again when one plugin goes, as when the text becomes read-only.
    const earlier = anchorOf.get(view)
    if (earlier?.scroller === scroller) [this.anchors, this.scrollTop] = [earlier.anchors, earlier.scrollTop]
    anchorOf.set(view, this)
  }

  destroy(): void {
    cancelAnimationFrame(this.firstFrame)
    this.scroller.removeEventListener('scroll', this.onScroll)
    this.sizes.disconnect()
    this.notices.disconnect()
  }

  /** Scrolls by as much as the anchors have shifted, and picks them anew. `before` is the position before an edit. */
  refresh(before?: number): void {
    const { scroller } = this
    const { scrollTop, scrollHeight, clientHeight } = scroller
    // A hidden text has no layout.
    if (this.view.dom.offsetHeight === 0) {
      this.anchors = []
      return
    }
    // Shorter content pulls the position up by itself.
    const isClamped = scrollTop < this.scrollTop && scrollTop + clientHeight >= scrollHeight - 1
    const start = before ?? (isClamped ? this.scrollTop : scrollTop)
    const shift = Math.abs(start - this.scrollTop) > clientHeight ? 0 : this.shift()
    if (Math.abs(start + shift - scrollTop) >= 0.5) scroller.scrollTop = start + shift
    this.pick(start !== this.scrollTop)
  }

  inView(): BlockInView[] {
    return this.anchors.map(({ id, top }) => ({ id, top: top - this.scrollTop }))
  }

  /** The cheap check for local keys, which rarely change anything above. */
  hasShifted(): boolean {
    const [first] = this.anchors
    return first !== undefined && Math.abs(topOf(first.element, this.origin()) - first.top) >= 0.5
  }

  /** Someone who is typing looks at the cursor, so a colleague's edit above it must not move it. */
  preferCursor(): void {
    const { selection } = this.view.state
    const id: unknown = this.view.hasFocus() && selection.$head.parent.attrs['id']
    this.anchors.sort((a, b) => Number(b.id === id) - Number(a.id === id))
  }

  private observeSizes(): void {
    this.sizes.disconnect()
    for (const child of this.scroller.children) this.sizes.observe(child)
  }

  /** Where the scrolled content starts, in the window. */
  private origin(): number {
    return this.scroller.getBoundingClientRect().top - this.scroller.scrollTop
  }

  private locate({ id, element }: Anchor): Element | null {
    if (element.isConnected && element.getAttribute('data-id') === id) return element
    return this.view.dom.querySelector(`[data-id="${CSS.escape(id)}"]`)
  }

  /** The shift of the first anchor that is still among the others. */
  private shift(): number {
    const origin = this.origin()
    const shifts = this.anchors.flatMap((anchor) => {
      const element = this.locate(anchor)
      return element === null ? [] : topOf(element, origin) - anchor.top
    })
    const median = shifts.toSorted((a, b) => a - b)[shifts.length >> 1] ?? 0
    return shifts.find((shift) => Math.abs(shift - median) < this.scroller.clientHeight / 2) ?? 0
  }

  private pick(hasScrolled: boolean): void {
    this.scrollTop = this.scroller.scrollTop
    // At the top, what is added above is meant to be seen.
    const elements = this.scrollTop <= 0 ? [] : this.visibleBlocks(hasScrolled)
    const origin = this.origin()
    const anchors = elements.map((element) => ({
      id: element.getAttribute('data-id') ?? '',
      element,
      top: topOf(element, origin),
    }))
    // A block that starts above the screen can change there, so it comes last.
    const isCut = ({ top }: Anchor): number => Number(top < this.scrollTop)
    this.anchors = anchors.toSorted((a, b) => isCut(a) - isCut(b))
  }

  /**
   * Until she scrolls, anchors that are still on the screen stay. In a long text, what comes into view is laid out a
   * frame later, and until then the screen shows other blocks, or none.
   */
  private visibleBlocks(hasScrolled: boolean): Element[] {
    const { state, dom } = this.view
    const screen = this.scroller.getBoundingClientRect()
    const staying = this.anchors
      .flatMap((anchor) => this.locate(anchor) ?? [])
      .filter((element) => isOnScreen(element, screen))
    const kept = hasScrolled ? [] : staying
    const blocks = kept.length >= MIN_ANCHORS ? kept : [...kept, ...blocksOnScreen(dom, screen, staying[0])]
    const { $head } = state.selection
    const cursor = this.view.hasFocus() && $head.depth > 0 ? this.view.nodeDOM($head.before()) : null
    if (cursor instanceof Element && cursor.hasAttribute('data-id')) {
      const y = cursor.getBoundingClientRect().top
      if (y >= screen.top && y < screen.bottom) blocks.push(cursor)
    }
    return [...new Set(blocks)]
  }
}

/** Must follow the plugin that lays out chunks: a new block has no position until it is in one. */
export function scrollAnchoring(): Plugin<number | undefined> {
  let anchor: ScrollAnchor | null = null
  const plugin = new Plugin<number | undefined>({
    // The position before a remote edit is drawn. Redrawn blocks are in no chunk at first, so the text is briefly
    // much shorter and the browser pulls the position up.
    state: {
      init: () => undefined,
      apply: (tr, before) => {
        if (!tr.docChanged) return before
        return isChangeOrigin(tr) ? anchor?.scroller.scrollTop : undefined
      },
    },
    view: (view): PluginView => {
      // The editor is put into the page after it is created.
      const attach = (): void => {
        const scroller = anchor === null ? view.dom.closest<HTMLElement>('.plan-main') : null
        if (scroller !== null) anchor = new ScrollAnchor(view, scroller)
      }
      const placed = new ResizeObserver(attach)
      placed.observe(view.dom)
      let cursorLine: Element | null = null
      return {
        update: ({ state }, previous) => {
          const isEdited = state.doc !== previous.doc
          // The cursor's line is taller. When another line becomes that, the text's own height stays.
          const left = cursorLine
          if (!left?.matches(CURSOR_LINE)) cursorLine = view.dom.querySelector(CURSOR_LINE)
          const isInNewLine = !isEdited && cursorLine !== left
          if (anchor === null || !(isEdited || isInNewLine)) return
          const before = isEdited ? plugin.getState(state) : undefined
          if (before !== undefined || isInNewLine) anchor.preferCursor()
          if (before !== undefined || anchor.hasShifted()) anchor.refresh(before)
        },
        destroy: () => {
          placed.disconnect()
          anchor?.destroy()
          anchor = null
        },
      }
    },
  })
  return plugin
}
