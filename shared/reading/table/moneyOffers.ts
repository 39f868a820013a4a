/** What the table asks about money beyond the sums that the typed plan leaves out. None of it changes that plan. */
import type { Block, Front } from '#shared/plan/block.ts'
import { type Amount, ceilingOf, type Plan, type Sum } from '#shared/plan/plan.ts'
import { sum as added } from '#shared/plan/sum.ts'
import { decidedRole, verdictKey } from '#shared/plan/verdicts.ts'
import { balanceLabelOf } from '../reader/sums/balanceLabels.ts'
import { shapeOf } from '../reader/sums/found.ts'
import { type LineSum, lineSums } from '../reader/sums/lineSums.ts'
import { hasPeriod } from '../reader/sums/stated.ts'
import { type LiveBlock, withoutStruck } from '../reader/text/struck.ts'
import type { TaskRow, TaskTable } from './table.ts'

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
export type MoneyOffer = TotalOffer | WrongTotal

type ReadPlan = { plan: Plan; blocks: readonly Block[]; front?: Front | undefined }

/** A block with its rows, and with those of its sums that the typed plan lists. */
type Line = { block: LiveBlock; rows: readonly TaskRow[]; sums: readonly Sum[]; isBudget: boolean }

const valueOf = ({ amount }: Sum): number => ceilingOf(amount)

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
function totalOffers({ plan }: ReadPlan, table: TaskTable, counted: readonly LineSum[]): TotalOffer[] {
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
  const { front } = text
  const lines = linesOf(text, table, sums)
  const isOpen = ({ sum }: { sum: Sum }): boolean => decidedRole(sum, front?.verdicts) === undefined
  const costs = new Set(table.costs)
  const counted = lines.flatMap((line) => countedIn(line, costs))
  const wrong = counted.flatMap(({ sum, wrongResult }): WrongTotal[] => {
    if (wrongResult === undefined) return []
    // Deciding that a sum counts says nothing about its arithmetic, so that has its own verdict.
    const keptKey = verdictKey({ ...sum, metric: 'working' })
    return front?.verdicts?.[keptKey] === 'right'
      ? []
      : [{ kind: 'wrong-total', ...wrongResult, role: 'cost', keptKey }]
  })
  const totals = table.stated ? [] : totalOffers(text, table, counted)
  return [...wrong, ...totals.filter(isOpen)]
}
