/** The caret in an editable element that holds only text. Offsets count its characters. */

/** Where the selection starts and ends, or null if it is elsewhere. */
export function selectionIn(field: HTMLElement): { from: number; to: number } | null {
  const selection = getSelection()
  const range = selection?.rangeCount ? selection.getRangeAt(0) : null
  if (range === null || !field.contains(range.commonAncestorContainer)) return null
  const before = new Range()
  before.setStart(field, 0)
  before.setEnd(range.startContainer, range.startOffset)
  const from = before.toString().length
  return { from, to: from + range.toString().length }
}

function rangeAt(field: HTMLElement, offset: number): Range {
  const range = new Range()
  range.setStart(field, 0)
  const texts = document.createTreeWalker(field, NodeFilter.SHOW_TEXT)
  let rest = offset
  for (let text = texts.nextNode(); text instanceof Text && rest >= 0; text = texts.nextNode()) {
    range.setStart(text, Math.min(rest, text.length))
    rest -= text.length
  }
  return range
}

/** An offset past the end means the end. */
export function placeCaret(field: HTMLElement, offset: number): void {
  field.focus()
  const { startContainer, startOffset } = rangeAt(field, offset)
  getSelection()?.collapse(startContainer, startOffset)
}

export const caretRect = (field: HTMLElement, offset: number): DOMRect =>
  rangeAt(field, offset).getClientRects()[0] ?? field.getBoundingClientRect()

export type Edge = 'first' | 'last'

/** A long heading wraps on a phone. */
export const isOnLine = (field: HTMLElement, offset: number, line: Edge): boolean =>
  Math.abs(caretRect(field, offset).top - caretRect(field, line === 'first' ? 0 : Infinity).top) < 8

/** The offset on that line that is nearest to the coordinate `x`. */
export function offsetNear(field: HTMLElement, line: Edge, x: number): number {
  const distance = (offset: number): number => Math.abs(caretRect(field, offset).left - x)
  return Array.from({ length: field.textContent.length + 1 }, (_, offset) => offset)
    .filter((offset) => isOnLine(field, offset, line))
    .reduce((best, offset) => (distance(offset) < distance(best) ? offset : best))
}
