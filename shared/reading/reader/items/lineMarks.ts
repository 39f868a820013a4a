/** The marks by which a member made goals or tasks of a line's words. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { Mark } from '#shared/plan/blocks/marks.ts'
import { READ_AS, type ReadAs } from '#shared/plan/blocks/readAs.ts'
import { withoutLabelled } from '#shared/plan/fields/fields.ts'
import type { Span } from '../text/clauses.ts'
import { markerLength } from './proseTask.ts'

type EntryMark = Mark & ReadAs

export const entryMarksOf = ({ marks = [] }: Pick<Block, 'marks'>): EntryMark[] =>
  marks.flatMap((mark) => (mark.name === READ_AS && mark.as !== 'checked' ? mark : []))

/** Whether a line says nothing outside these words, apart from its number and its labelled fields. */
export const isWholeLine = (text: string, { start, end }: Span): boolean =>
  !/[\p{L}\p{N}]/u.test(
    text.slice(Math.min(start, markerLength(text)), start) + withoutLabelled(`.${text.slice(end)}`),
  )

/** The mark that was put on all of a line. Edits may have left only pieces of it. Undefined if there are other marks. */
export function lineMarkOf(block: Pick<Block, 'marks'>): EntryMark | undefined {
  const [first, ...others] = entryMarksOf(block)
  return first && first.key < 0 && others.every(({ key }) => key === first.key) ? first : undefined
}
