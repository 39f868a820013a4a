import type * as Y from 'yjs'
import { typedNumber, blockLabels } from '#shared/plan/numbering.ts'
import { correctionsOf, resolveCorrected } from './anchorCorrections.ts'
import { heldSpan, placeOfBlocks, type ResolvedAnchor } from './anchors.ts'
import type { Anchor } from './anchorSchema.ts'
import { searchTextOf } from './findQuote.ts'
import { blocksOfDoc } from './fromDoc.ts'
import { findMonth, headingWords, type MonthSection, monthSections } from './monthSections.ts'
import { bareQuote } from './occurrences.ts'
import type { DocPassages, Passage } from './passages.ts'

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
  const corrections = correctionsOf(doc)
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
    const [line, other] = [...passages.entries()].filter(([, { text }]) => headingWords(text) === quote)
    return line && !other ? { kind: 'section', block: line[1].block, passage: line[0] } : null
  }
  /** A comment on nothing but 1、 or 三月份, which has left the text since. */
  const placeOfLabel = ({ block, before, quote, after }: Anchor): ResolvedAnchor | null => {
    const { months, numbered } = drawn()
    if ((typedNumber(before + quote + after)?.text.length ?? 0) >= (before + quote).length)
      return numbered.has(block) ? placeOfBlocks(passages, [block]) : null
    const named = months.filter(({ heading }) => heading.includes(headingWords(quote)))
    const isSame = ({ heading }: MonthSection): boolean =>
      headingWords(before + quote + after).startsWith(heading)
    const [only, other] = named.filter(isSame)
    return placeOfMonth(
      named.find(({ items }) => items.some(({ id }) => id === block)) ?? (other ? undefined : only),
    )
  }
  return (anchor) => {
    const orphan = { kind: 'orphan', quote: anchor.quote } as const
    if (anchor.month !== undefined && anchor.from === null)
      return placeOfMonth(findMonth(drawn().months, anchor)) ?? placeOfLine(anchor) ?? orphan
    const place = resolveCorrected(search, anchor, source && heldSpan(doc, source, anchor), corrections)
    const isLabel = place.kind === 'orphan' && anchor.quote.trim() !== '' && bareQuote(anchor).quote === ''
    return (isLabel ? placeOfLabel(anchor) : null) ?? place
  }
}
