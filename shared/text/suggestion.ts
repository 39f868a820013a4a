import { tokenEdges } from '#shared/plan/compare/splitTokens.ts'
import { type DiffPiece, redlineOf, wordDifference } from '#shared/plan/compare/wordDifference.ts'
import type { Anchor } from './anchorSchema.ts'

export type WordingEdit = { from: number; to: number; insert: string }

/** The edits of a diff whose old text starts at `offset`. */
function editsOf(pieces: readonly DiffPiece[], offset: number): WordingEdit[] {
  const edits: WordingEdit[] = []
  for (const { kind, text } of pieces) {
    if (kind !== 'same' && edits.at(-1)?.to !== offset) edits.push({ from: offset, to: offset, insert: '' })
    if (kind !== 'added') offset += text.length
    const edit = edits.at(-1)
    if (kind === 'same' || edit === undefined) continue
    edit.to = offset
    if (kind === 'added') edit.insert += text
  }
  return edits
}

/** The smallest edits, so that the other words keep their formatting and comments. */
export const wordingEditsBetween = (before: string, after: string): WordingEdit[] =>
  editsOf(wordDifference(before, after), 0)

/** An edit that covers every token it touches or forms: 8 → 7 in "£8,000" becomes £8,000 → £7,000. */
function widen(text: string, { from, to, insert }: WordingEdit): WordingEdit {
  const edges = tokenEdges(text)
  const edited = new Set(tokenEdges(text.slice(0, from) + insert + text.slice(to)))
  const growth = insert.length - (to - from)
  const start = edges.findLast((edge) => edge <= from && edited.has(edge)) ?? 0
  const end = edges.find((edge) => edge >= to && edited.has(edge + growth)) ?? text.length
  return { from: start, to: end, insert: text.slice(start, from) + insert + text.slice(to, end) }
}

/** A quote and its suggested wording, for display: each with the rest of any token that the quote cuts. */
export function shownWording(
  { before, quote, after }: Pick<Anchor, 'before' | 'quote' | 'after'>,
  wording: string,
): { before: string; after: string } {
  const text = before + quote + after
  const { from, to, insert } = widen(text, {
    from: before.length,
    to: before.length + quote.length,
    insert: wording,
  })
  return { before: text.slice(from, to), after: insert }
}

/** How a suggested edit is drawn in its paragraph: the stretch that it takes up, and the redline's edits in that. */
export function drawnEdits(
  text: string,
  edit: WordingEdit,
): { from: number; to: number; edits: WordingEdit[] } {
  const { from, to, insert } = widen(text, edit)
  return { from, to, edits: editsOf(redlineOf(text.slice(from, to), insert), from) }
}
