/** A schedule of item blocks. A run is a sequence of items under one month heading. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { isFieldLine } from '#shared/plan/fields/fields.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { memoize, memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { sameRun } from '#shared/plan/numbering/numbering.ts'
import type { Part, Plan } from '#shared/plan/plan.ts'
import { monthOrder } from '#shared/plan/calendar/term.ts'
import { isAllYear, monthPhrases } from '#shared/reading/reader/values.ts'
import { blockWithFieldLines, removeBlock } from '../entries/editEntry.ts'
import { renumberLists } from '../entries/listNumbers.ts'
import { labelLikeNeighbours } from './scheduleLabels.ts'
import type { ReadText, WorkingCopy } from '../change/workingCopy.ts'

const orderOf = memoizeWeak(monthOrder)

/** A month's place in the plan's year. Having no month sorts last. */
export const rankOf = (plan: Plan, month: number | undefined): number =>
  month === undefined ? Infinity : orderOf(plan).indexOf(month)

/** Whether these months are in the order of the plan's year. A missing one may stand anywhere. */
export function goesByMonth(plan: Plan, months: readonly (number | undefined)[]): boolean {
  const ranks = months.flatMap((month) => (month === undefined ? [] : rankOf(plan, month)))
  return ranks.every((rank, at) => rank >= (ranks[at - 1] ?? rank))
}

/** What a heading says besides its month, which an item that joins its run takes on: 四月下旬, 4月5日. */
const detailOf = memoize((heading): string | null => {
  const [phrase] = monthPhrases(heading)
  return phrase?.time ?? phrase?.part ?? null
})

/** A line 全年 below a month is read as one of its items, but it heads the rest of that run. */
export const headsAllYear = memoizeWeak(({ text }: Block): boolean => isAllYear(text.replace(/[:：]$/u, '')))

type Item = { at: number; month: number | undefined; detail: string | null }

function itemsIn(blocks: readonly Block[], from: number, to: number): Item[] {
  const items: Item[] = []
  for (let at = from; at < to; at++) {
    const block = blocks[at]
    if (block?.kind !== 'monthlyItem') continue
    const above = sameRun(blocks[at - 1], block) ? items.at(-1) : undefined
    const isUndated = headsAllYear(block) || (above !== undefined && above.month === undefined)
    items.push({
      at,
      month: isUndated ? undefined : block.months?.[0],
      detail: block.monthHeading ? detailOf(block.monthHeading) : (above?.detail ?? null),
    })
  }
  return items
}

/** The index after a block and the field lines below it. */
export function endOfEntry(blocks: readonly Block[], at: number): number {
  let end = at + 1
  while (blocks[end]?.kind === 'paragraph' && isFieldLine(blocks[end]?.text ?? '')) end += 1
  return end
}

/**
 * The index at which an item goes among those of a range; null if that has none. In order of preference: after the
 * run with the same month and part, after the month's plain run, before the month's first run, before the first later
 * month, after the last dated item, after the last item.
 */
export function placeInSchedule(
  plan: Plan,
  blocks: readonly Block[],
  { month, part }: { month: number | undefined; part: Part | null },
  [from, to]: readonly [number, number] = [0, blocks.length],
): number | null {
  const items = itemsIn(blocks, from, to)
  const after = (item: Item | undefined): number | undefined => item && endOfEntry(blocks, item.at)
  const ofMonth = items.filter((item) => item.month === month)
  const run =
    ofMonth.findLast(({ detail }) => detail === part) ?? ofMonth.findLast(({ detail }) => detail === null)
  const isLater = (item: Item): boolean =>
    item.month !== undefined && rankOf(plan, item.month) > rankOf(plan, month)
  // An item under no heading may have a date in its words.
  const isDated = (item: Item): boolean =>
    item.month !== undefined ||
    (blocks[item.at]?.months?.length === 0 && monthPhrases(blocks[item.at]?.text ?? '').length > 0)
  const last = (month === undefined ? undefined : items.findLast(isDated)) ?? items.at(-1)
  return after(run) ?? ofMonth[0]?.at ?? items.find(isLater)?.at ?? after(last) ?? null
}

const firstMonths = memoizeWeak(
  ({ monthly }: Plan) => new Map(monthly.toReversed().map(({ block, months }) => [block, months[0]])),
)

/**
 * The index at which an item goes in the section around `near`, if that has dated paragraphs and goes by month:
 * before "In December we hold a party". Null if the item's month has a run there, or fewer than `least` blocks are dated.
 */
export function placeInProse(
  { plan }: ReadText,
  blocks: readonly Block[],
  month: number | undefined,
  near: number,
  least = 2,
): number | null {
  if (month === undefined) return null
  const from = blocks.findLastIndex(({ kind }, at) => at <= near && kind === 'heading') + 1
  const to = blocks.findIndex(({ kind }, at) => at > near && kind === 'heading')
  const dated = blocks.slice(from, to < 0 ? undefined : to).flatMap(({ id, kind, months }, at) => {
    const isProse = kind === 'paragraph'
    const own = isProse ? firstMonths(plan).get(id) : months?.[0]
    return own === undefined ? [] : { at: from + at, month: own, isProse }
  })
  const last = dated.at(-1)
  if (!last || dated.length < least || !dated.some(({ isProse }) => isProse)) return null
  const months = dated.map((one) => one.month)
  if (dated.some((one) => !one.isProse && one.month === month) || !goesByMonth(plan, months)) return null
  return dated.find((one) => rankOf(plan, one.month) > rankOf(plan, month))?.at ?? endOfEntry(blocks, last.at)
}

/** Whether an item is a row of a table in plain text that does not go by month, and so has no other place for it. */
function isInUnorderedTable({ first }: WorkingCopy, id: BlockId): boolean {
  const columnsOf = (block: BlockId): string => first.sourceOf(block)?.context.columns.join() ?? ''
  const columns = columnsOf(id)
  if (columns === '') return false
  const months = first.blocks.map((block) =>
    columnsOf(block.id) === columns ? block.months?.[0] : undefined,
  )
  return !goesByMonth(first.plan, months)
}

/** Before these blocks leave, their month heading goes to the next item of their run. */
export function handHeadingOn(copy: WorkingCopy, at: number, count: number): void {
  const [own, next] = [copy.blocks[at], copy.blocks[at + count]]
  if (!own?.monthHeading || next === undefined || !sameRun(own, next)) return
  const monthHeading = headsAllYear(next) ? '' : own.monthHeading
  copy.apply({ type: 'set', block: next.id, attributes: { monthHeading } })
}

/** Moves an item block with its field lines to the end of its month's run. It keeps its id (RULES T4). */
export function moveBlockToMonth(
  copy: WorkingCopy,
  id: BlockId,
  months: readonly number[],
  part: Part | null,
): void {
  const [item, ...below] = blockWithFieldLines(copy, id)
  if (item === undefined || item.months?.join() === months.join()) return
  const old = copy.blocks
  // A line of a list cannot move alone, so it follows as a paragraph.
  const listed = below.filter(({ list }) => list !== undefined)
  for (const line of listed) removeBlock(copy, line.id)
  const lines = [item, ...below.filter((line) => !listed.includes(line))]
  const at = copy.indexOf(id)
  handHeadingOn(copy, at, lines.length)
  const others = copy.blocks.toSpliced(at, lines.length)
  const usual = placeInSchedule(copy.first.plan, others, { month: months[0], part }) ?? at
  const place = isInUnorderedTable(copy, id)
    ? at
    : (placeInProse(copy.first, others, months[0], usual - 1) ?? usual)
  const attributes = { months, number: null, monthHeading: null, lead: null, tail: null }
  for (const { id: block, kind } of lines)
    if (kind === 'monthlyItem') copy.apply({ type: 'set', block, attributes })
  const before = others[place]?.id ?? null
  if (place !== at) copy.apply({ type: 'move', blocks: lines.map((line) => line.id), before })
  const blocks = listed.map(({ text }): Block => ({ id: copy.newId(), kind: 'paragraph', text }))
  if (blocks.length > 0) copy.apply({ type: 'insert', blocks, before })
  labelLikeNeighbours(copy, id)
  renumberLists(copy, old, id)
}
