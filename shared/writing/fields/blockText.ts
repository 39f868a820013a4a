/** What an edit or a mark makes of a block's words. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { hashOf } from '#shared/plan/lib/hash.ts'
import { type Mark, type MarkedText, markTypesPerUnit, marksOf } from '#shared/plan/blocks/marks.ts'
import { READ_AS, type ReadAs } from '#shared/plan/blocks/readAs.ts'
import type { EntryKind } from '#shared/reading/reader/entries.ts'
import type { Span } from '#shared/reading/reader/text.ts'
import type { TextEdit } from '#shared/text/punctuation.ts'

/** Where words are after an edit. They take in their replacement, and are empty if they were deleted. */
export function spanAfter({ start, end }: Span, { from, to, text }: TextEdit): Span {
  const growth = text.length - (to - from)
  return {
    start: start >= to ? start + growth : Math.min(start, from),
    end: end <= from ? end : Math.max(end + growth, from + text.length),
  }
}

export function withWords({ marks: _old, ...block }: Block, { words, marks }: MarkedText): Block {
  // Marks that touch become one, as they are in a document.
  const joined = marks.length === 0 ? [] : marksOf(markTypesPerUnit(words.length, marks))
  return { ...block, text: words, ...(joined.length > 0 && { marks: joined }) }
}

export type EntryMark = { from: number; to: number; readAs: ReadAs }

/** The mark that makes a goal or an item of these words. */
export const entryMark = (
  { start, end }: Span,
  kind: EntryKind,
  months: readonly number[] = [],
): EntryMark => ({
  from: start,
  to: end,
  readAs:
    kind === 'goal'
      ? { as: 'goal', months: '', key: start }
      : { as: 'item', months: months.join(), key: start },
})

/** The same for all the words of a block. */
export function lineMark(block: string, span: Span, kind: EntryKind, months?: readonly number[]): EntryMark {
  const mark = entryMark(span, kind, months)
  return { ...mark, readAs: { ...mark.readAs, key: -1 - (hashOf(block) % 1_000_000) } }
}

export function withMark(block: Block, { from, to, readAs }: EntryMark): Block {
  const others = (block.marks ?? []).flatMap((mark): Mark | Mark[] =>
    mark.name === READ_AS
      ? [
          { ...mark, to: Math.min(mark.to, from) },
          { ...mark, from: Math.max(mark.from, to) },
        ].filter((part) => part.from < part.to)
      : mark,
  )
  return withWords(block, { words: block.text, marks: [...others, { name: READ_AS, ...readAs, from, to }] })
}
