import type { Block, ColumnRole } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import type { Goal, MonthlyItem } from '#shared/plan/plan.ts'
import { splitTasks } from '../items/schedule.ts'
import { type Span, trimSpan } from '../text/clauses.ts'
import type { LiveBlock } from '../text/struck.ts'
import { overlapping } from '../text/spanSearch.ts'

/**
 * Words that an answer marks. Offsets are in the block's text as written. `months` is empty if none are known.
 * `date` has the two numbers of a date whose day may come first (04/05/2027).
 */
export type Passage = Span & { block: BlockId; words: string; months: readonly number[]; date?: number[] }

/**
 * A table or run of lines that should have given data and did not. `quote` is all of it.
 * - `column`: a table whose columns are in doubt. If unread ones may hold tasks, `roles` are the header cells' then.
 * - `lines`: lines, sentences or rows that may be items.
 * - `figures`: figures in a goals section, or sums elsewhere, that may be goals.
 * - `unread`: amounts in a schedule, or budgets in other text, that no entry got. Only a change of the text helps.
 */
export type Gap = { block: BlockId; quote: string } & Finding
export type Finding = { passages: readonly Passage[] } & (
  | { kind: 'column'; names: readonly string[]; roles: readonly { cell: BlockId; role: ColumnRole }[] }
  | { kind: 'lines' | 'figures' | 'unread' }
)

/** What the reader found in each block. */
export type Found = {
  goals: ReadonlyMap<BlockId, readonly Goal[]>
  items: ReadonlyMap<BlockId, readonly MonthlyItem[]>
  /** The blocks in which a member rejected a reading. They give no data on purpose. */
  rejected: ReadonlySet<string>
}

export const wholeText = ({ text }: Block): Span => ({ start: 0, end: text.length })

/** Whether a member has not yet said anything about a passage. */
export const isOpen = (
  { id, marks = [], offsets }: LiveBlock,
  { start, end }: Span,
  { rejected }: Found,
): boolean =>
  !rejected.has(id) &&
  !marks.some(
    ({ name, from, to }) =>
      name === 'readAs' && (offsets?.[from] ?? from) < end && (offsets?.[to - 1] ?? to - 1) >= start,
  )

export function passageOf(block: LiveBlock, { start, end }: Span, months: readonly number[] = []): Passage {
  const { id, text, offsets } = block
  return {
    block: id,
    start: offsets?.[start] ?? start,
    end: (offsets?.[end - 1] ?? end - 1) + 1,
    words: text.slice(start, end),
    months,
  }
}

/** Whether a reading quotes a part of a passage. */
export const isQuoted = (
  readings: readonly { start: number; quote: string }[] | undefined,
  span: Span,
): boolean => overlapping(readings ?? [], span).length > 0

/** One passage for each task in a range: each line, and each sentence of an unnumbered one. */
export function taskPassages(
  block: LiveBlock,
  { start, end }: Span,
  months: readonly number[] = [],
): Passage[] {
  const isNumbered = start > 0 && typedNumber(block.text) !== null
  return [...block.text.slice(start, end).matchAll(/\S[^\n]*/gu)].flatMap(({ index, 0: line }) => {
    let from = start + index
    return (isNumbered ? [line] : splitTasks(line)).flatMap((task) => {
      const span = trimSpan(block.text, { start: from, end: from + task.length })
      from += task.length
      return /\p{L}/u.test(task) ? passageOf(block, span, months) : []
    })
  })
}
