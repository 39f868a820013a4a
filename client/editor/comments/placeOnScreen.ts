/** Where a card's passage is on the screen. */
import type { EditorView } from '@tiptap/pm/view'
import type { ResolvedAnchor } from '#shared/text/anchors.ts'
import { passagesOfEditor, positionOfSpot } from './passages.ts'

/** A notice may lie over the top of the text. In pixels. */
const COVERED = 56
/** Two lines of a passage, in pixels. */
const TWO_LINES = 64

/** Where a place starts in the editor, or null if its words are gone. */
export function anchorPosition({ state }: EditorView, place: ResolvedAnchor | undefined): number | null {
  if (place === undefined || place.kind === 'orphan') return null
  const text = passagesOfEditor(state.doc)
  const spot = place.kind === 'range' ? place.from : { passage: place.passage, offset: 0 }
  // Places are resolved when the typing pauses. Until then, a new paragraph above makes their index wrong.
  const passage =
    text.passages[spot.passage]?.block === place.block
      ? spot.passage
      : text.passages.findIndex(({ block }) => block === place.block)
  const length = text.passages[passage]?.text.length
  return length === undefined
    ? null
    : positionOfSpot(text, { passage, offset: Math.min(spot.offset, length) })
}

/** The paragraph or heading in which a place starts. */
export function blockElementAt(view: EditorView, place: ResolvedAnchor | undefined): Element | null {
  const start = anchorPosition(view, place)
  const block = start === null ? null : view.nodeDOM(view.state.doc.resolve(start).before())
  return block instanceof Element ? block : null
}

/** The top of a place's first line in the viewport. A month starts at its heading. */
export function topOf(view: EditorView, place: ResolvedAnchor | undefined): number | null {
  const above = place?.kind === 'month' ? blockElementAt(view, place)?.previousElementSibling : null
  if (above?.matches('.month-heading')) return above.getBoundingClientRect().top
  const start = anchorPosition(view, place)
  return start === null ? null : view.coordsAtPos(start).top
}

/** Scrolls, if that is needed to show a place's first line and `room` pixels from there down. */
export function scrollToPlace(view: EditorView, place: ResolvedAnchor | undefined, room = TWO_LINES): void {
  const scroller = view.dom.closest('.plan-main')
  // The table may have taken the text's place.
  const top = view.isDestroyed || view.dom.offsetParent === null ? null : topOf(view, place)
  if (top === null || scroller === null) return
  const box = scroller.getBoundingClientRect()
  // A phone's keyboard may push the top of the page off the screen.
  const start = Math.max(box.top, visualViewport?.offsetTop ?? 0)
  const height = box.bottom - start
  const least = Math.min(COVERED, height / 4)
  if (top < start + least || top + room > box.bottom)
    scroller.scrollBy(0, top - start - Math.max(least, Math.min(height / 3, height - room)))
}
