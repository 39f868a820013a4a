/** The task table (任务表): a plan's goals and items as rows. The screen and the paper both show this. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Amount, Plan, Section } from '#shared/plan/plan.ts'
import { type TermMonth, termOf } from '#shared/plan/calendar/term.ts'
import type { CostedPlan } from '../budget/kept.ts'
import { TOTAL_UPGRADES } from '#shared/upgrade/statedTotal/steps.ts'
import { upgrade } from '#shared/upgrade/step.ts'
import { moneyOfPlan, type PlanMoney } from '../budget/remainder.ts'
import { type BudgetEntry, type LeftOutReason, totalBudget } from '../budget/total.ts'
import { lineRowOf } from '../reader/lines.ts'
import { isAllYear } from '../reader/values.ts'
import type { EntryKind } from '../reader/entries.ts'
import { type Cells, cellsOf } from './cells.ts'

/** A block in text order, without struck words. */
export type TableBlock = Pick<Block, 'id' | 'kind' | 'text' | 'row'> & {
  cell?: { table: number; row: number }
}

export type TaskRow = {
  /** Unique in the table, and the same after the entry's fields change. */
  key: string
  block: BlockId
  kind: EntryKind
  /** Among the entries of its kind in its block. */
  index: number
  entry: BudgetEntry
  cells: Cells
  /** Its line was decided to be a row, so a name or a figure in it needs no words to be its owner or its cost. */
  isLine?: true | undefined
  /** The months in which it is due. Work that recurs without months, or lasts all year, has all those of the plan. */
  months: readonly number[]
  /** What it adds to the total. */
  cost: Amount | null
  /** Why its budget is in no total. */
  leftOut: LeftOutReason | null
  /** The heading above it. One below the second level counts only if there is no other. */
  section: Section | null
}

/** What decides a row's title in a compact annex. */
export type TitledRow = Pick<TaskRow, 'entry' | 'cells' | 'cost' | 'leftOut' | 'isLine'>

export type TaskTable = PlanMoney & {
  lang: Plan['lang']
  period: Plan['period']
  term: TermMonth[]
  /** In text order. A review of past work has none. */
  rows: TaskRow[]
}

const SPAN_ENDS = { 'first-half': 6, 'second-half': 12, 'year-end': 12 } as const

function monthsOf(entry: BudgetEntry, term: readonly TermMonth[]): readonly number[] {
  if ('task' in entry) {
    const { months, recurrence } = entry
    if (recurrence === null && (months.length > 0 || !isAllYear(entry.words?.due))) return months
    const all = months.length > 0 ? months : term.map(({ month }) => month)
    return all.filter((month) => !recurrence?.except?.includes(month))
  }
  const { month = null, part = null } = entry.deadline ?? {}
  if (part === null || part === 'early' || part === 'mid' || part === 'late')
    return month === null ? [] : [month]
  return [entry.to === undefined ? SPAN_ENDS[part] : Number(entry.to.slice(5, 7))]
}

const cellCache = new WeakMap<BudgetEntry, { lang: Plan['lang']; text: string | undefined; cells: Cells }>()

/** The reader keeps the entries that an edit left alone, so their cells are the same objects too. */
function cachedCells(entry: BudgetEntry, lang: Plan['lang'], text: string | undefined): Cells {
  const known = cellCache.get(entry)
  if (known?.lang === lang && known.text === text) return known.cells
  const cells = cellsOf(entry, lang, text)
  cellCache.set(entry, { lang, text, cells })
  return cells
}

type EntryRow = Pick<TaskRow, 'block' | 'kind' | 'index' | 'entry' | 'cells' | 'isLine'>

function rowsByBlock({ lang, goals, monthly }: Plan): (block: TableBlock) => EntryRow[] {
  const [goalsIn, itemsIn] = [goals, monthly].map((all) =>
    Map.groupBy<BlockId, BudgetEntry>(all, ({ block }) => block),
  )
  return (block) => {
    const { id, kind: own, text } = block
    if (!itemsIn?.has(id) && !goalsIn?.has(id)) return []
    const isLine = lineRowOf(block) === 'goal' || lineRowOf(block) === 'task'
    const rows = (kind: EntryKind, entries: readonly BudgetEntry[] = []): EntryRow[] =>
      entries.map((entry, index) => {
        const isWhole = kind === 'goal' && own === kind && entries.length === 1
        const cells = cachedCells(entry, lang, isWhole ? text : undefined)
        return { block: id, kind, index, entry, cells, ...(isLine && { isLine }) }
      })
    return rows('monthlyItem', itemsIn?.get(id))
      .concat(rows('goal', goalsIn?.get(id)))
      .sort((a, b) => a.entry.start - b.entry.start)
  }
}

/** A test that each block passes once, since a merge can leave it twice. Those of a review never do. */
function listedOnce({ review }: Plan): (block: TableBlock) => boolean {
  const seen = new Set(review)
  return ({ id }) => !seen.has(id) && Boolean(seen.add(id))
}

/** The table's rows without their months, sums and sections. */
export const entryRowsOf = (plan: Plan, blocks: readonly TableBlock[]): EntryRow[] =>
  blocks.filter(listedOnce(plan)).flatMap(rowsByBlock(plan))

export function taskTableOf(plan: CostedPlan, blocks: readonly TableBlock[]): TaskTable {
  const { lang, period } = plan
  const term = termOf(period, plan.monthly)
  const budget = totalBudget(plan)
  const { costs, leftOut } = budget
  const sections = new Map(plan.sections.map((one) => [one.block, one]))
  const rowsOf = rowsByBlock(plan)
  const isFirst = listedOnce(plan)
  const rows: TaskRow[] = []
  let section: Section | undefined
  for (const block of blocks) {
    const { id } = block
    const opened = sections.get(id)
    if (opened && opened.level <= Math.max(2, section?.level ?? Infinity)) section = opened
    if (!isFirst(block)) continue
    // Not spread, which is slow after another property. This runs for all rows in each pause of typing.
    for (const { kind, index, entry, cells, isLine } of rowsOf(block))
      rows.push({
        key: `${id} ${kind} ${index}`,
        block: id,
        kind,
        index,
        entry,
        cells,
        months: monthsOf(entry, term),
        cost: costs.get(entry) ?? null,
        leftOut: leftOut.get(entry) ?? null,
        section: section ?? null,
        ...(isLine && { isLine }),
      })
  }
  const money = moneyOfPlan(plan, budget)
  const total = { plan, blocks: blocks.filter(listedOnce(plan)), stated: money.stated }
  return {
    lang,
    period,
    term,
    rows,
    ...money,
    stated: plan.keptTotal === undefined ? upgrade(TOTAL_UPGRADES, total).stated : plan.keptTotal,
  }
}
