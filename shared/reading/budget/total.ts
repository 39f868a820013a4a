/** The one place that decides what a plan's budgets come to (RULES R14). */
import { withoutLabelled } from '#shared/plan/fields/fields.ts'
import { memoize } from '#shared/plan/lib/memoize.ts'
import type { Amount, Goal, MonthlyItem, Plan, Sum, TotalSum } from '#shared/plan/plan.ts'
import { add, budgetedEntries, combinationOf, costOf, sumsByCurrency } from '../reader/sums.ts'
import { currencyKey, moneyIn } from '../reader/values.ts'
import { showAmount } from '../render/notes.ts'
import type { BudgetTotal, Combination, LEFT_OUT } from './schema.ts'

export type BudgetEntry = (Goal | MonthlyItem) & {
  /** Set by reread.ts if the adopted words give another sum than the frozen one. */
  isReread?: boolean
  /** Set by kept.ts if the year keeps another `cost` than the `current` one that the words give. */
  kept?: { cost: Amount | null; current: Amount | null }
}
/** What each counted goal and item adds to the total. */
export type Costs = ReadonlyMap<BudgetEntry, Amount>

/** The total is taken again after each edit, and a plan's budgets are mostly the same few words. */
const comparatorsIn = memoize((words): Amount['comparator'][] =>
  moneyIn(words).map(({ amount }) => amount.comparator),
)

/** An entry's budget as the text has it, or as a member corrected it; '' for none. */
export function budgetWords({ amount, words, fixed, kept }: BudgetEntry, lang: Plan['lang']): string {
  const written = fixed.includes('amount') ? undefined : words?.budget
  if (kept && written) return written
  // A cell leaves its unit to the column, and prose may state a rate or a bound apart from its figure.
  const isWhole =
    !amount ||
    (written?.includes(amount.per?.split('/')[0] ?? '') && comparatorsIn(written).includes(amount.comparator))
  return isWhole ? (written ?? '') : showAmount(amount, lang)
}

export type LeftOutReason = (typeof LEFT_OUT)[number]

type EntryBudgets = Pick<BudgetTotal, 'notes'> & {
  costs: Costs
  leftOut: ReadonlyMap<BudgetEntry, LeftOutReason>
}

function entryBudgets(plan: Plan): EntryBudgets {
  const costs = new Map<BudgetEntry, Amount>()
  const leftOut = new Map<BudgetEntry, LeftOutReason>()
  const notes: BudgetTotal['notes'] = []
  const entries: BudgetEntry[] = budgetedEntries(plan)
  for (const entry of entries) {
    const { block } = entry
    const words = budgetWords(entry, plan.lang)
    const cost = entry.kept ? (entry.kept.cost ?? 'doubt') : costOf(entry, plan)
    if (typeof cost === 'string') leftOut.set(entry, cost)
    else costs.set(entry, cost)
    const reason =
      typeof cost === 'string' ? cost : entry.isReread ? 'reread' : cost.comparator === '>=' && 'minimum'
    if (!reason) continue
    const title = entry.title ?? withoutLabelled('task' in entry ? entry.task : entry.quote)
    notes.push({ block, title, words, reason })
  }
  return { notes, costs, leftOut }
}

/** The sums that no row shows, and that are left out without the author's word. */
export const uncountedSums = ({ budget }: Plan): Sum[] =>
  budget?.leftOut.filter(({ isDecided, hasEntry }) => !isDecided && !hasEntry) ?? []

/** The totals of the text that their costs do not add up to. */
export const wrongTotals = ({ budget }: Plan): TotalSum[] =>
  [...(budget?.subtotals ?? []), budget?.stated].flatMap((one) => (one?.parts ? one : []))

/** The sums that are left out without the author's word, and the totals that their costs do not add up to. */
export const undecidedSums = (plan: Plan): Sum[] => [
  ...(plan.budget?.leftOut.filter(({ isDecided }) => !isDecided) ?? []),
  ...wrongTotals(plan),
]

/** The number of things about money that the author has yet to decide. */
export const countUndecided = (plan: Plan, combination: Combination): number =>
  undecidedSums(plan).length + Number(combination === 'undecided')

export function totalBudget(plan: Plan): BudgetTotal & EntryBudgets & { combination: Combination } {
  const entries = entryBudgets(plan)
  const combination = combinationOf(plan, [...entries.costs.values()])
  const costs = (plan.costs ?? []).map(({ amount }) => amount)
  const items = [...entries.costs].flatMap(([entry, cost]) => ('task' in entry ? cost : []))
  const goals = [...entries.costs].flatMap(([entry, cost]) => ('task' in entry ? [] : cost))
  const counted = [
    ...(combination === 'included' ? [] : entries.costs.values()),
    ...(combination === 'undecided' ? [] : costs),
  ]
  const sums = sumsByCurrency(counted).map((total) => {
    const subtotal = (amounts: readonly Amount[]): Amount | null => {
      const alike = amounts.filter(({ unit }) => currencyKey(unit) === currencyKey(total.unit))
      return alike.length > 0 ? add(alike, total.unit) : null
    }
    return { total, goals: subtotal(goals), items: subtotal(items) }
  })
  const uncounted = uncountedSums(plan).map(
    ({ block, title, quote }) => ({ block, title, words: quote, reason: 'doubt' }) as const,
  )
  return {
    ...entries,
    sums,
    ...(costs.length > 0 && { otherCosts: { sums: sumsByCurrency(costs), combination } }),
    notes: [...entries.notes, ...uncounted],
    combination,
  }
}
