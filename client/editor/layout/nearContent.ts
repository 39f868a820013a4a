/**
 * Widgets that have content only while their chunk is near the screen. React and the browser walk all of the text's
 * nodes as she types, also those that have no layout.
 */
import type { EditorView } from '@tiptap/pm/view'

const WIDGET = 'near-content'
/** More than a fast scroll covers in a frame. Before Chrome 120, a chunk is filled in the frame after it appears. */
const NEAR = '100% 0px'

const fills = new WeakMap<Element, () => void>()
const ofText = new WeakMap<Element, NearContent>()

/** Fills a new widget, at once unless the text has chunks. Its content must take no room. */
export function fillWhenNear({ dom }: EditorView, widget: HTMLElement, fill: () => void): HTMLElement {
  widget.classList.add(WIDGET)
  fills.set(widget, fill)
  const near = ofText.get(dom)
  if (near) near.hasNewWidgets = true
  else fill()
  return widget
}

function show(chunk: HTMLSlotElement, isNear: boolean): void {
  for (const block of chunk.assignedElements())
    for (const widget of block.querySelectorAll(`.${WIDGET}`))
      if (!isNear) widget.replaceChildren()
      else if (!widget.hasChildNodes()) fills.get(widget)?.()
}

export class NearContent {
  hasNewWidgets = false
  private readonly near = new Set<HTMLSlotElement>()
  private readonly nearness: IntersectionObserver

  constructor(text: HTMLElement) {
    ofText.set(text, this)
    this.nearness = new IntersectionObserver(
      (entries) => {
        for (const { target, isIntersecting } of entries) {
          if (!(target instanceof HTMLSlotElement)) continue
          this.near[isIntersecting ? 'add' : 'delete'](target)
          show(target, isIntersecting)
        }
      },
      { rootMargin: NEAR, scrollMargin: NEAR },
    )
  }

  /** Call it for a chunk that is new, or has other blocks. */
  observe(chunk: HTMLSlotElement): void {
    this.hasNewWidgets = true
    this.nearness.observe(chunk)
  }

  forget(chunk: HTMLSlotElement): void {
    this.nearness.unobserve(chunk)
    this.near.delete(chunk)
  }

  /** Fills the widgets that an update has drawn or moved, before they are painted. */
  update(): void {
    if (this.hasNewWidgets) for (const chunk of this.near) show(chunk, true)
    this.hasNewWidgets = false
  }
}
