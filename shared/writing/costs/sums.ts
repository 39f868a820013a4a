/** A text's sums of money as the writer needs them: where each stands, and what the plan makes of it. */
import type { BlockId } from '#shared/plan/ids.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Sum } from '#shared/plan/plan.ts'
import type { Reading } from '#shared/reading/reader/entries.ts'
import type { PlanReading } from '#shared/reading/reader/read.ts'
import {
  claimsOf,
  hasPeriod,
  type SumLine,
  linesWithSums,
  withoutDuplicates,
} from '#shared/reading/reader/sums.ts'
import { toSimplified } from '#shared/reading/reader/text.ts'
import type { CostRef, BlockSpan, SumRef } from '../operations.ts'

export type PlacedSum = SumLine['sums'][number] & {
  words: BlockSpan
  line: SumLine
  /** `entry` is the counted budget of a goal or an item. */
  role: 'cost' | 'entry' | 'income' | 'stated' | 'subtotal' | 'leftOut'
}

const placeOf = ({ block, start }: SumRef): string => `${block} ${start}`

/** In text order. */
export const sumsOfPlan = memoizeWeak(({ plan, text }: PlanReading): PlacedSum[] => {
  const { costs = [], income = [], budget } = plan
  const listed: [PlacedSum['role'], readonly Sum[]][] = [
    ['cost', costs],
    ['income', income],
    ['stated', budget?.stated ? [budget.stated] : []],
    ['subtotal', budget?.subtotals ?? []],
    ['leftOut', budget?.leftOut ?? []],
  ]
  const roles = new Map(listed.flatMap(([role, sums]) => sums.map((sum) => [placeOf(sum), role] as const)))
  return linesWithSums(plan, text).flatMap((line) =>
    line.sums.map((found) => ({
      ...found,
      line,
      words: { block: found.sum.block, start: found.sum.start, end: found.end },
      role: roles.get(placeOf(found.sum)) ?? 'entry',
    })),
  )
})

const byBlock = memoizeWeak((text: PlanReading) => Map.groupBy(sumsOfPlan(text), ({ sum }) => sum.block))

export const sumsOfBlock = (text: PlanReading, block: BlockId): PlacedSum[] => byBlock(text).get(block) ?? []

/** The sums that share words with a passage. */
export const sumsAt = (text: PlanReading, { block, start, end }: BlockSpan): PlacedSum[] =>
  sumsOfBlock(text, block).filter(({ words }) => start < end && words.start < end && start < words.end)

/** The sum that gives each goal or item its budget. */
export const budgetsIn = memoizeWeak((reading: PlanReading): ReadonlyMap<Reading, PlacedSum> => {
  const { plan, text } = reading
  const { budgets } = claimsOf(plan, linesWithSums(plan, text), withoutDuplicates(text))
  const placed = new Map<Reading, PlacedSum>()
  for (const [{ sum }, entries] of budgets) {
    const own = sumsOfBlock(reading, sum.block).find((one) => one.sum === sum)
    if (own) for (const entry of entries) placed.set(entry, own)
  }
  return placed
})

export const placedSum = (text: PlanReading, { block, start }: SumRef): PlacedSum | undefined =>
  sumsOfBlock(text, block).find(({ sum }) => sum.start === start)

export const costAt = (text: PlanReading, { block, index }: CostRef): PlacedSum | undefined =>
  sumsOfBlock(text, block).filter(({ role }) => role === 'cost')[index]

const ADDS_UP = /[合共总小]计|total/iu
const NAMES_LIMIT = /总预算|total budget/iu

/** Whether a sum is labelled as the total of other lines: 合计, 小计. A sentence that states the plan's budget is none. */
export function isTotalOfLines({ sum, shape, line, role }: PlacedSum): boolean {
  if ((role !== 'subtotal' && role !== 'stated') || (shape !== 'total' && shape !== 'subtotal')) return false
  const label = toSimplified(line.isRow ? sum.title : (line.blocks[0]?.text.slice(0, sum.start) ?? ''))
  const clause = label.split(/[。；;]/u).at(-1) ?? ''
  return line.isRow
    ? ADDS_UP.test(label)
    : ADDS_UP.test(clause) && !hasPeriod(clause) && !NAMES_LIMIT.test(clause)
}
