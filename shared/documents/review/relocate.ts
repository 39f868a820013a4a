/** Finds the place of the words that a paper left out, in the text that a reviewer made of it. */
import { endOfWords } from '#shared/plan/fields/fields.ts'
import { similarity } from '#shared/plan/compare/similarity.ts'
import { type Node, ownText } from '#shared/text/merge/node.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'
import { type WordingEdit, wordingEditsBetween } from '#shared/text/suggestion.ts'
import { splitAfterPunctuation } from './align.ts'

/** Puts stored words back into a printed text. The words that a field describes start at `subject`. */
export type Restoration = TextEdit & { subject: number }

const STOPS = /[，。；：！？（）()\n]|[,.;:!?](?=\s|$)/gu
export const WORD = /[\p{L}\p{N}]/u
/** A clause that left its place, and a new one that is this much like it, are one clause that moved. */
const SAME_CLAUSE = 0.6

const growthBefore = (edits: readonly WordingEdit[], offset: number): number =>
  edits.reduce((sum, { from, to, insert }) => (to < offset ? sum + insert.length - (to - from) : sum), 0)

/** The new offset of an absent field. Words that were typed at its place come first, up to the end of their clause. */
function offsetAfter(printed: string, edits: readonly WordingEdit[], offset: number): number {
  const shift = growthBefore(edits, offset)
  const edit = edits.find(({ from, to }) => from <= offset && offset <= to)
  if (edit === undefined) return offset + shift
  const { from, to, insert } = edit
  const passed = printed.slice(from, offset).match(STOPS)?.length ?? 0
  const stop = [...insert.matchAll(STOPS)][passed]?.index
  const staysFirst =
    from === offset &&
    (/[。；！？.;!?（(]$/u.test(printed.slice(0, offset)) || (to > offset && stop === undefined))
  const length = staysFirst ? 0 : (stop ?? (to > offset ? endOfWords(insert) : insert.length))
  return from + shift + insert.slice(0, length).trimEnd().length
}

/** The letters and digits of a range that no edit removes. */
const survivors = (printed: string, edits: readonly WordingEdit[], start: number, end: number): string[] =>
  printed
    .slice(start, end)
    .split('')
    .filter(
      (unit, at) => WORD.test(unit) && edits.every(({ from, to }) => start + at < from || start + at >= to),
    )

/** A field that shared a bracket with printed words needs its own once that bracket is gone. */
function insertionAt(text: string, offset: number, words: string): TextEdit {
  const needsBrackets =
    !/^\s*[（(]/u.test(words) && /[:：]/u.test(words) && !/[（(][^（()）]*$/u.test(text.slice(0, offset))
  const bare = words.replace(/^[\s；;，,]+|[\s；;，,]+$/gu, '')
  return {
    from: offset,
    to: offset,
    text: !needsBrackets ? words : bare.includes('：') ? `（${bare}）` : ` (${bare})`,
  }
}

export type Clause = { leaf: Node; text: string; end: number }

/** The clauses of a block that its old text does not have. */
export function newClauses(leaf: Node, old: string): Clause[] {
  let start = 0
  return splitAfterPunctuation(ownText(leaf)).flatMap((whole) => {
    const text = whole.slice(0, endOfWords(whole))
    const end = start + text.length
    start += whole.length
    return splitAfterPunctuation(old).includes(whole) ? [] : { leaf, text: text.trim(), end }
  })
}

/** Where stored words belong now; null if the reviewer retyped them, or deleted what they describe. */
export function relocate(
  { from, to, text, subject }: Restoration,
  printed: string,
  leaf: Node | undefined,
  clauses: () => Clause[],
): { leaf: Node; edit: TextEdit } | null {
  const edits = wordingEditsBetween(printed, leaf ? ownText(leaf) : '')
  if (to > from) {
    const shift = growthBefore(edits, from)
    const isRetyped = edits.some((edit) => edit.from <= to && from <= edit.to)
    return leaf && !isRetyped ? { leaf, edit: { from: from + shift, to: to + shift, text } } : null
  }
  const clause = splitAfterPunctuation(printed.slice(0, from)).at(-1) ?? ''
  const kept = survivors(printed, edits, from - clause.length, from)
  if (kept.length * 2 < survivors(clause, [], 0, clause.length).length) {
    const scored = clauses().map((one) => ({ ...one, score: similarity(one.text, clause.trim()) }))
    const [moved] = scored.filter(({ score }) => score >= SAME_CLAUSE).sort((a, b) => b.score - a.score)
    if (moved) return { leaf: moved.leaf, edit: insertionAt(ownText(moved.leaf), moved.end, text) }
  }
  const isReworded = edits.some((edit) => edit.from <= from && edit.to >= subject && WORD.test(edit.insert))
  const isDeleted =
    WORD.test(printed.slice(subject, from)) && survivors(printed, edits, subject, from).length === 0
  if (leaf === undefined || (isDeleted && !isReworded)) return null
  return { leaf, edit: insertionAt(ownText(leaf), offsetAfter(printed, edits, from), text) }
}
