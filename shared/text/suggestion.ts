import type * as Y from 'yjs'
import { paragraphNumber } from '#shared/plan/paragraphNumbers.ts'
import { wordDifference } from '#shared/plan/wordDifference.ts'
import { heldSpan, resolveAnchor } from './anchors.ts'
import type { Anchor } from './anchorSchema.ts'
import { contextScore, searchTextOf } from './findQuote.ts'
import { passagesOfDoc } from './passages.ts'

export type SuggestionResult =
  | { outcome: 'applied' | 'unchanged' | 'missing' }
  /** The quoted words now read `current`. Nothing was written. */
  | { outcome: 'changed'; current: string }

/** Characters on each side that identify an applied suggestion. */
const CONTEXT = 4

type Edit = { from: number; to: number; insert: string }

/** The smallest edits, so that the other words keep their formatting and comments. */
export function editsBetween(before: string, after: string): Edit[] {
  const edits: Edit[] = []
  let offset = 0
  for (const { kind, text } of wordDifference(before, after)) {
    if (kind !== 'same' && edits.at(-1)?.to !== offset) edits.push({ from: offset, to: offset, insert: '' })
    if (kind !== 'added') offset += text.length
    const edit = edits.at(-1)
    if (kind === 'same' || edit === undefined) continue
    edit.to = offset
    if (kind === 'added') edit.insert += text
  }
  return edits
}

/** Changes that one character separates may be to one name or quantity, as in 每月2次. */
function areApart(text: string, a: Edit, b: Edit): boolean {
  const [from, to] = [Math.min(a.to, b.to), Math.max(a.from, b.from)]
  return to - from > 1 || (to > from && /\p{P}/u.test(text.slice(from, to)))
}

/** `current` with the changes from `quote` to `wording`; null if a change made meanwhile touches one of them. */
function rebaseWording(quote: string, current: string, wording: string): string | null {
  const [made, wanted] = [editsBetween(quote, current), editsBetween(quote, wording)]
  const isMade = (edit: Edit): boolean =>
    made.some(({ from, to, insert }) => from === edit.from && to === edit.to && insert === edit.insert)
  const edits = wanted.filter((edit) => !isMade(edit))
  if (edits.some((edit) => made.some((other) => !areApart(quote, edit, other)))) return null
  return [...made, ...edits]
    .toSorted((a, b) => b.from - a.from || b.to - a.to)
    .reduce((text, { from, to, insert }) => text.slice(0, from) + insert + text.slice(to), quote)
}

/** Widens a deletion to the punctuation that it would leave doubled, or at an end of the paragraph. */
function withStrayPunctuation(text: string, edit: Edit): Edit {
  const [before, after] = [text.slice(0, edit.from), text.slice(edit.to)]
  if (edit.insert !== '') return edit
  const startsSentence = /(?:^|[。！？：（(])$/u.test(before) || paragraphNumber(text)?.text === before
  if (startsSentence) return /^[，、；。,;]/u.test(after) ? { ...edit, to: edit.to + 1 } : edit
  if (/[，、；,;]$/u.test(before) && /^(?:[，、；。！？,;.）)]|$)/u.test(after))
    return { ...edit, from: edit.from - 1 }
  return edit
}

/** Whether a wording that extends the quote already surrounds it. */
function surrounds(text: string, from: number, anchor: Anchor, wording: string): boolean {
  const { quote } = anchor
  const score = (start: number, words: string): number =>
    contextScore(text, anchor, start, start + words.length)
  for (let at = wording.indexOf(quote); at >= 0 && at <= from; at = wording.indexOf(quote, at + 1))
    if (text.startsWith(wording, from - at) && score(from - at, wording) >= score(from, quote)) return true
  return false
}

/** Whether the wording is between the quote's neighbours. A line break marks a paragraph's ends. */
const standsInContext = (text: string, { before, after }: Anchor, wording: string): boolean =>
  `\n${text}\n`.includes(`\n${before}`.slice(-CONTEXT) + wording + `${after}\n`.slice(0, CONTEXT))

/**
 * Makes the suggested changes in the anchored words. If those were changed in the same places meanwhile, it replaces
 * them only if they read `expected`. Idempotent, because a colleague's edit arrives before the
 * event that closes the suggestion. Call it in a transaction.
 */
export function applySuggestion(
  doc: Y.Doc,
  anchor: Anchor,
  wording: string,
  expected = anchor.quote,
): SuggestionResult {
  const source = passagesOfDoc(doc)
  const { passages, pieces } = source
  const held = heldSpan(doc, source, anchor)
  const place = resolveAnchor(searchTextOf(passages), anchor, held)
  const blockHas = (words: string): boolean =>
    passages.some(({ block, text }) => block === anchor.block && standsInContext(text, anchor, words))
  if (blockHas(wording) && !blockHas(anchor.quote)) return { outcome: 'unchanged' }
  if (place.kind !== 'range' || place.from.passage !== place.to.passage) return { outcome: 'missing' }

  const { from, to } = place
  const text = passages[from.passage]?.text ?? ''
  const current = text.slice(from.offset, to.offset)
  if (current === wording || surrounds(text, from.offset, anchor, wording)) return { outcome: 'unchanged' }
  const target = [...pieces].find(
    ([, { passage, offset, length }]) =>
      passage === from.passage && offset <= from.offset && to.offset <= offset + length,
  )
  if (target === undefined) return { outcome: 'missing' }
  const rebased = rebaseWording(anchor.quote, current, wording)
  if (rebased === current) return { outcome: 'unchanged' }
  if (rebased === null && current !== expected) return { outcome: 'changed', current }

  const [type, piece] = target
  const own = text.slice(piece.offset, piece.offset + piece.length)
  const start = from.offset - piece.offset
  const edits = editsBetween(current, rebased ?? wording).map((edit) => ({
    ...edit,
    from: start + edit.from,
    to: start + edit.to,
  }))
  for (const edit of edits
    .map((one) => (edits.length === 1 ? withStrayPunctuation(own, one) : one))
    .toReversed()) {
    // Inserted first, to inherit the formatting of what it replaces.
    type.insert(edit.to, edit.insert)
    type.delete(edit.from, edit.to - edit.from)
  }
  return { outcome: 'applied' }
}
