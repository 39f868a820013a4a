/** What the table asks about money beyond the sums that the typed plan leaves out. None of it changes that plan. */
import type { Block, Front } from '#shared/plan/block.ts'
import { fieldsIn } from '#shared/plan/fields.ts'
import { type Amount, ceilingOf, type Plan, type Sum } from '#shared/plan/plan.ts'
import { sum as added } from '#shared/plan/sum.ts'
import { decidedRole, verdictKey } from '#shared/plan/verdicts.ts'
import { isQuoted } from '../reader/gaps/gap.ts'
import { currencyOf } from '../reader/phrases/amounts.ts'
import { balanceLabelOf } from '../reader/sums/balanceLabels.ts'
import { shapeOf } from '../reader/sums/found.ts'
import { type LineSum, lineSums } from '../reader/sums/lineSums.ts'
import { type LooseFigure, looseFigures } from '../reader/sums/looseFigures.ts'
import { hasPeriod } from '../reader/sums/stated.ts'
import { type LiveBlock, withoutStruck } from '../reader/text/struck.ts'
import type { TaskRow, TaskTable } from './table.ts'

/** A figure that may be a cost, or the budget of `task`. Unless it `isWhole`, the author types the sum. */
type PriceOffer = { kind: 'price'; sum: Sum; task: TaskRow | undefined; isWhole: boolean; isOffer: true }
/** A sum that may be the total budget. Until the author says so, it keeps its `role`. */
type TotalOffer = { kind: 'overall'; sum: Sum; role: 'cost' | 'subtotal'; isOffer: true }
/** A total whose `parts` come to another sum. For the result of a working, the verdict `keptKey` keeps it. */
export type WrongTotal = {
  kind: 'wrong-total'
  sum: Sum
  parts: Amount
  role: 'stated' | 'subtotal' | 'cost'
  keptKey?: string
}
export type MoneyOffer = PriceOffer | TotalOffer | WrongTotal

type ReadPlan = { plan: Plan; blocks: readonly Block[]; front?: Front | undefined }

/** A block with its rows, and with those of its sums that the typed plan lists. */
type Line = { block: LiveBlock; rows: readonly TaskRow[]; sums: readonly Sum[]; isBudget: boolean }

/** A longer line that gave no row is prose, whose figures are seldom prices. */
const MAX_NOTE = 60

const valueOf = ({ amount }: Sum): number => ceilingOf(amount)

/** Whether the author has entered the row's budget, which overrules the figures in its words. */
const hasOwnBudget = ({ entry, cells }: TaskRow, { text, cell }: LiveBlock): boolean =>
  entry.fixed.includes('amount') ||
  (cell !== undefined && cells.budget !== '') ||
  fieldsIn(text).some(
    ({ name, from, to }) => name === 'budget' && text.slice(from, to) === entry.words?.budget,
  )

function openFigures({ block, rows, sums, isBudget }: Line): LooseFigure[] {
  if (
    rows.length === 0 &&
    (block.cell || (!isBudget && (block.kind === 'heading' || block.text.length > MAX_NOTE)))
  )
    return []
  return looseFigures(block).filter(({ sum, end, isLikePrice, isPart }) => {
    const isTarget = rows.some(
      ({ entry }) =>
        'metric' in entry &&
        [sum.amount.value, valueOf(sum)].includes(entry.value ?? NaN) &&
        // 块 counts both things and yuan.
        !/[块塊]/u.test(entry.unit ?? '') &&
        (entry.unit || !isBudget),
    )
    // 每人200，共8000元 and 场地800（经费：900元） say what the figure comes to.
    const isWorkedOut = lineSums(block).some(
      (one) =>
        isPart ||
        (one.isLabelled && one.sum.start > end && !/[，,。；;]/u.test(block.text.slice(end, one.sum.start))),
    )
    return (
      (isLikePrice || isBudget) && !isTarget && !isWorkedOut && !isQuoted(sums, { start: sum.start, end })
    )
  })
}

function priceOffers(line: Line, figures: readonly LooseFigure[], currency: string): PriceOffer[] {
  const items = line.rows.filter(({ kind }) => kind === 'monthlyItem')
  const rows = items.length > 0 ? items : line.rows
  const byRow = Map.groupBy(
    figures,
    ({ sum }) => rows.findLast(({ entry }) => entry.start <= sum.start) ?? rows[0],
  )
  return [...byRow].flatMap(([task, own]) =>
    task && hasOwnBudget(task, line.block)
      ? []
      : own.map(({ sum, isPart }): PriceOffer => ({
          kind: 'price',
          sum: { ...sum, amount: { ...sum.amount, unit: sum.amount.unit || currency } },
          task,
          isWhole: !isPart && (task === undefined || (own.length === 1 && task.cells.budget === '')),
          isOffer: true,
        })),
  )
}

/** The line's sums that were read as costs, or as the budgets of its rows. */
const countedIn = ({ block, rows, sums }: Line, costs: ReadonlySet<Sum>): LineSum[] => {
  const starts = new Set(sums.flatMap((sum) => (costs.has(sum) ? sum.start : [])))
  const values = new Set(rows.flatMap(({ entry }) => entry.amount?.value ?? []))
  if (starts.size + values.size === 0 || block.cell) return []
  return lineSums(block).filter(({ sum }) => starts.has(sum.start) || values.has(sum.amount.value))
}

/** Whether a sum equals the others of `values`. A limit, or a sum that is called a total, need only cover them. */
function coversOthers({ sum, shape, isCalledTotal }: LineSum, values: readonly number[]): boolean {
  const own = values.indexOf(valueOf(sum))
  const others = values.filter((_, at) => at !== own)
  return isCalledTotal || shape === 'overall' || hasPeriod(sum.title) || sum.amount.comparator === '<='
    ? others.length > 0 && added(others) <= valueOf(sum)
    : others.length > 1 && added(others) === valueOf(sum)
}

/** What may be the total of a plan that states none: a subtotal, or the last or first counted sum, that covers the rest. */
function totalOffers(
  { plan }: ReadPlan,
  table: TaskTable,
  counted: readonly LineSum[],
  prices: readonly PriceOffer[],
): TotalOffer[] {
  const { subtotals = [], leftOut = [] } = plan.budget ?? {}
  const tasks = table.rows.flatMap(({ cost }) => (cost ? ceilingOf(cost) : []))
  const costs = table.costs.map(valueOf)
  const withRows = new Set(table.rows.flatMap(({ block, cost }) => (cost ? block : [])))
  const least = Math.max(added(tasks), added(costs))
  const subtotal = subtotals.findLast(
    (sum) =>
      !sum.parts &&
      valueOf(sum) >= least &&
      !withRows.has(sum.block) &&
      !balanceLabelOf(sum.title) &&
      shapeOf(sum.title) !== 'plain',
  )
  if (subtotal) return [{ kind: 'overall', sum: subtotal, role: 'subtotal', isOffer: true }]
  // The prizes of 奖励3000元、2000元、1000元 are one task's, and not a total with its parts.
  const asked = new Set(leftOut.flatMap(({ block, hasEntry }) => (hasEntry ? block : [])))
  const open = [
    ...leftOut.filter(
      ({ block, reason, hasEntry }) => reason === 'unclear' && (hasEntry || !asked.has(block)),
    ),
    ...prices.map(({ sum }) => sum),
  ]
  const readings = [tasks, costs, [...tasks, ...costs], [...tasks, ...costs, ...open.map(valueOf)]]
  // A line that says when or who is about one task.
  const ofTasks = new Set(
    plan.monthly.flatMap(({ block, time, owners }) => (time || owners.length > 0 ? block : [])),
  )
  const largest = Math.max(...tasks, ...costs)
  const found = [counted.at(-1), counted[0]].find(
    (one) =>
      one &&
      !one.isLabelled &&
      !ofTasks.has(one.sum.block) &&
      valueOf(one.sum) >= largest &&
      readings.some((values) => coversOthers(one, values)),
  )
  return found ? [{ kind: 'overall', sum: found.sum, role: 'cost', isOffer: true }] : []
}

/** Leaves out the review of last year, and the second of a block that a merge left twice. */
function linesOf({ plan, blocks }: ReadPlan, { rows }: TaskTable, sums: readonly Sum[]): Line[] {
  const rowsIn = Map.groupBy(rows, ({ block }) => block)
  const sumsIn = Map.groupBy(sums, ({ block }) => block)
  const sections = new Map(plan.sections.map(({ block, kind }) => [block, kind === 'budget']))
  const seen = new Set(plan.review)
  let isBudget = false
  return withoutStruck(blocks).flatMap((block) => {
    const { id } = block
    isBudget = sections.get(id) ?? isBudget
    if (seen.has(id)) return []
    seen.add(id)
    return { block, rows: rowsIn.get(id) ?? [], sums: sumsIn.get(id) ?? [], isBudget }
  })
}

/** `sums` are those that the typed plan lists. */
export function moneyOffers(text: ReadPlan, table: TaskTable, sums: readonly Sum[]): MoneyOffer[] {
  const { blocks, front } = text
  const lines = linesOf(text, table, sums)
  const isOpen = ({ sum }: { sum: Sum }): boolean => decidedRole(sum, front?.verdicts) === undefined
  const [currency, costs] = [currencyOf(blocks), new Set(table.costs)]
  const prices = lines.flatMap((line) => priceOffers(line, openFigures(line).filter(isOpen), currency))
  const counted = lines.flatMap((line) => countedIn(line, costs))
  const wrong = counted.flatMap(({ sum, wrongResult }): WrongTotal[] => {
    if (wrongResult === undefined) return []
    // Deciding that a sum counts says nothing about its arithmetic, so that has its own verdict.
    const keptKey = verdictKey({ ...sum, metric: 'working' })
    return front?.verdicts?.[keptKey] === 'right'
      ? []
      : [{ kind: 'wrong-total', ...wrongResult, role: 'cost', keptKey }]
  })
  const totals = table.stated ? [] : totalOffers(text, table, counted, prices)
  return [...prices, ...wrong, ...totals.filter(isOpen)]
}
