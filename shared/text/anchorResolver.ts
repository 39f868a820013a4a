import type * as Y from 'yjs'
import { typedNumber, blockLabels } from '#shared/plan/numbering/numbering.ts'
import { anchorCorrectionsOf, resolveCorrected } from './anchorCorrections.ts'
import {
  heldSpan,
  lastBlockOf,
  positionsKey,
  readPositions,
  type StoredPositions,
  storedSpans,
} from './anchorPositions.ts'
import { anchorContextOf, placeOfBlocks, resolveAnchor, type ResolvedAnchor } from './anchors.ts'
import type { Anchor } from './anchorSchema.ts'
import { searchTextOf, unbroken } from './findQuote.ts'
import { blocksOfDoc } from './fromDoc.ts'
import { findMonth, trimmedHeading, type MonthSection, monthSections } from './monthSections.ts'
import { bareQuote } from './occurrences.ts'
import { type DocPassages, type Passage, type SpotSpan, wordsOfSpan } from './passages.ts'

/** Runs of a comment's words are marked as one if at most so many other characters stand between them. */
const MAX_GAP = 16

/** The longest group of neighbouring runs. A number that a split has put between them does not count as a change. */
function placeOfRuns(passages: readonly Passage[], anchor: Anchor, runs: SpotSpan[]): ResolvedAnchor | null {
  const groups: (SpotSpan & { size: number })[] = []
  for (const { from, to } of runs) {
    const [last, size] = [groups.at(-1), to.offset - from.offset]
    if (last && wordsOfSpan(passages, { from: last.to, to: from }).length <= MAX_GAP)
      Object.assign(last, { to, size: last.size + size })
    else groups.push({ from, to, size })
  }
  const [best] = groups.sort((a, b) => b.size - a.size)
  const line = best && passages[best.from.passage]
  if (!line) return null
  const { from, to } = best
  const words = wordsOfSpan(passages, best)
  const bare = bareQuote({ ...anchorContextOf(passages, best), quote: words }).quote
  const changed =
    unbroken(words) !== unbroken(anchor.quote) &&
    (bare === '' || unbroken(bare) !== unbroken(bareQuote(anchor).quote))
  return { kind: 'range', block: line.block, from, to, changed, ...(runs.length > 1 && { runs }) }
}

function drawnOf(doc: Y.Doc): { months: MonthSection[]; numbered: Set<string> } {
  const { front, blocks } = blocksOfDoc(doc)
  const labels = blockLabels(front, blocks)
  const numbered = new Set(blocks.filter((_, index) => labels[index]?.number).map(({ id }) => id))
  return { months: monthSections(blocks, labels), numbered }
}

/**
 * Returns a function that gives the place of any anchor, also among what the page draws and the text does not hold:
 * numbers and month headings. `source` is null while the Yjs document differs from the editor's `passages`.
 */
export function anchorResolver(
  doc: Y.Doc,
  source: DocPassages | null,
  passages: readonly Passage[] = source?.passages ?? [],
): (anchor: Anchor) => ResolvedAnchor {
  const search = searchTextOf(passages, source ?? undefined)
  const corrections = anchorCorrectionsOf(doc)
  let cached: ReturnType<typeof drawnOf> | undefined
  const drawn = () => (cached ??= drawnOf(doc))
  const placeOfMonth = (month: MonthSection | undefined): ResolvedAnchor | null => {
    const passage = passages.findIndex(({ block }) => block === month?.items[0].id)
    const last = passages.findLastIndex(({ block }) => block === month?.items.at(-1)?.id)
    const block = passages[passage]?.block
    return block === undefined ? null : { kind: 'month', block, passage, last: Math.max(passage, last) }
  }
  /** A month's heading is a line again when its items are gone or have become paragraphs. */
  const placeOfLine = ({ quote }: Anchor): ResolvedAnchor | null => {
    const [line, other] = [...passages.entries()].filter(([, { text }]) => trimmedHeading(text) === quote)
    return line && !other ? { kind: 'section', block: line[1].block, passage: line[0] } : null
  }
  /** A comment on nothing but 1、 or 三月份, which has left the text since. The month may have been retyped. */
  const placeOfLabel = ({ before, quote, after }: Anchor, block: string): ResolvedAnchor | null => {
    const { months, numbered } = drawn()
    if ((typedNumber(before + quote + after)?.text.length ?? 0) >= (before + quote).length)
      return numbered.has(block) ? placeOfBlocks(passages, [block]) : null
    const [only, other] = months.filter(
      ({ heading }) =>
        heading.includes(trimmedHeading(quote)) && trimmedHeading(before + quote + after).startsWith(heading),
    )
    return placeOfMonth(
      months.find(({ items }) => items.some(({ id }) => id === block)) ?? (other ? undefined : only),
    )
  }
  const placeOfWords = (anchor: Anchor, stored: StoredPositions | undefined): ResolvedAnchor | null => {
    if (stored === undefined)
      return resolveCorrected(search, anchor, source && heldSpan(doc, source, anchor), corrections)
    const held = source && placeOfRuns(passages, anchor, storedSpans(doc, source, stored))
    if (held) return held
    // Someone who did not know of the comment has given its words new items, or has restored their line.
    const block = passages.find((line) => line.block === lastBlockOf(stored))?.block
    if (Array.isArray(stored)) return resolveAnchor(search, { ...anchor, block: block ?? anchor.block }, null)
    const found = stored.withLine && block ? resolveAnchor(search, { ...anchor, block }, null) : null
    return found?.kind === 'range' && found.block === block ? found : null
  }
  return (anchor) => {
    const orphan = { kind: 'orphan', quote: anchor.quote } as const
    if (anchor.month !== undefined && anchor.from === null)
      return placeOfMonth(findMonth(drawn().months, anchor)) ?? placeOfLine(anchor) ?? orphan
    const stored = readPositions(doc, positionsKey(anchor))
    const place = placeOfWords(anchor, stored) ?? orphan
    const isLabel = place.kind === 'orphan' && anchor.quote.trim() !== '' && bareQuote(anchor).quote === ''
    return (isLabel ? placeOfLabel(anchor, (stored && lastBlockOf(stored)) ?? anchor.block) : null) ?? place
  }
}
