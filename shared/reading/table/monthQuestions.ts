/** Asks about a month that an item has only from its place. The typed plan keeps that month until the author answers. */
import type { Block } from '#shared/plan/block.ts'
import { fieldsIn } from '#shared/plan/fields.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import type { MonthlyItem, Period } from '#shared/plan/plan.ts'
import { asReadKey, enteredKey, verdictKey } from '#shared/plan/verdicts.ts'
import { type CellContext, cellContexts } from '../reader/items/cells.ts'
import { MIN_TASK_LENGTH } from '../reader/items/proseTask.ts'
import { type Conventions, conventionsOf } from '../reader/phrases/conventions.ts'
import type { Span } from '../reader/text/clauses.ts'
import { withoutStruck } from '../reader/text/struck.ts'
import type { ReadPlan } from './leftovers.ts'
import { MAX_NOTE, type OwnTime, ownTimesIn } from './ownTimes.ts'
import type { TaskRow } from './table.ts'

type Months = readonly number[]

/** The item stands `under` some months, and its `words` name others. `halves` are its two tasks, if it may be two. */
type OwnTimeQuestion = {
  kind: 'own-time'
  words: string
  under: Months
  choices: readonly Months[]
  halves: readonly (Span & { months: Months })[]
}

/** These items of one table have an empty time cell, and took the month above it. The first one's row asks. */
type InheritedQuestion = { kind: 'inherited'; items: { block: BlockId; index: number; isLine: boolean }[] }

/** `keeps` are the keys of the verdicts that leave everything as it is. */
export type MonthQuestion = (OwnTimeQuestion | InheritedQuestion) & { keeps: string[] }

/** A verdict that an item's months are right. It outlasts a change of its owner or budget. */
export const monthKey = ({ block, title, task, months }: MonthlyItem): string =>
  verdictKey({ block, quote: title ?? task, metric: `months ${months.join()}` })

const areApart = (a: Months, b: Months): boolean => a.length > 0 && !a.some((month) => b.includes(month))

/** 开展培训，12月举办联欢会: a later clause that starts with a time, and goes on, may be a task of its own. */
function halvesAt({ quote, start, months }: MonthlyItem, time: OwnTime): OwnTimeQuestion['halves'] {
  const end = quote.slice(0, time.start).search(/[，,；;。]\s?$/u)
  const [own, ...others] = time.choices
  if (end <= 0 || own === undefined || others.length > 0 || quote.length - time.end < MIN_TASK_LENGTH)
    return []
  return [
    { start, end: start + end, months },
    { start: start + time.start, end: start + quote.length, months: own },
  ]
}

const timesCache = new WeakMap<MonthlyItem, OwnTime[]>()

/** An item is a new object whenever its words or the plan's period change, so its times are found once. */
function timesOf(item: MonthlyItem, period: Period, conventions: Conventions): OwnTime[] {
  const times = timesCache.get(item) ?? ownTimesIn(item.quote, period, conventions)
  timesCache.set(item, times)
  return times
}

/** `placed` are the months of the item's heading or row. Prose has none, and inherits only if it names no time. */
function ownTimeQuestion(item: MonthlyItem, placed: Months, times: () => OwnTime[]): OwnTimeQuestion | null {
  const { months, quote, words: { due } = {} } = item
  if (item.source === 'block' && due !== undefined && quote.includes(due) && areApart(placed, months))
    return { kind: 'own-time', words: due, under: placed, choices: [months], halves: [] }
  if (placed.length === 0 && due !== undefined && item.source !== 'block' && quote.length > MAX_NOTE)
    return null
  // Under a quarter, 年底前完成考核 names one of its months.
  const isNarrower = ({ allows }: OwnTime): boolean =>
    item.recurrence === null && times().length === 1 && months.some((month) => !allows.includes(month))
  const other = times().find((time) => areApart(time.allows, months) || isNarrower(time))
  if (other === undefined) return null
  const words = quote.slice(other.start, other.end)
  return { kind: 'own-time', words, under: months, choices: other.choices, halves: halvesAt(item, other) }
}

/** A row that stayed a line of text has its time cell as its month heading: "2 | | ", or only a tab before it. */
const lacksTimeCell = ({ monthHeading, lead, text }: Block): boolean =>
  monthHeading
    ? /(?:^|[|｜\t]) *[|｜\t] *$/u.test(monthHeading)
    : lead?.endsWith('\t') === true && text.includes('\t')

const inherits = ({ source, words }: MonthlyItem, block: Block, cell: CellContext | undefined): boolean =>
  cell
    ? cell.isInherited && words?.due === cell.words
    : source === 'block' && words?.due === undefined && lacksTimeCell(block)

export function monthQuestionsOf(
  { plan, front, blocks: written }: ReadPlan,
  rows: readonly TaskRow[],
): Map<TaskRow, MonthQuestion> {
  const blocks = withoutStruck(written)
  const conventions = conventionsOf(blocks, front?.period)
  const cells = cellContexts(blocks, conventions)
  const byId = new Map(blocks.map((block) => [block.id, block]))
  const isSettled = (item: MonthlyItem, { kind, text }: Block): boolean =>
    fieldsIn(kind === 'monthlyItem' ? text : item.quote).some(({ name }) => name === 'due') ||
    [monthKey(item), asReadKey(item), enteredKey(item, 'due')].some(
      (key) => front?.verdicts?.[key] === 'right',
    )
  const questions = new Map<TaskRow, MonthQuestion>()
  const byTable = new Map<number | BlockId | undefined, MonthQuestion & InheritedQuestion>()
  for (const row of rows) {
    const [item, block] = [row.entry, byId.get(row.block)]
    if (!block || !('task' in item) || item.months.length === 0 || item.fixed.includes('months')) continue
    const cell = cells.get(block)
    const placed = (cell ?? block).months ?? []
    const own = ownTimeQuestion(item, placed, () => timesOf(item, plan.period, conventions))
    if ((own === null && !inherits(item, block, cell)) || isSettled(item, block)) continue
    if (own !== null) {
      const keeps = [monthKey(item), ...(item.doubt?.reason === 'two-dates' ? [asReadKey(item)] : [])]
      // Struck words would shift the halves.
      questions.set(row, { ...own, keeps, ...(block.offsets && { halves: [] }) })
      continue
    }
    const table = block.cell?.table ?? row.section?.block
    const shared = byTable.get(table) ?? { kind: 'inherited', items: [], keeps: [] }
    if (shared.items.length === 0) questions.set(row, shared)
    byTable.set(table, shared)
    shared.items.push({ block: row.block, index: row.index, isLine: cell === undefined })
    shared.keeps.push(monthKey(item))
  }
  return questions
}
