/** The one place that decides what a plan's budgets come to (RULES R14). */
import { withoutLabelled } from '#shared/plan/fields.ts'
import { memoize } from '#shared/plan/memoize.ts'
import {
  type Amount,
  ceilingOf,
  type Goal,
  type MonthlyItem,
  type Plan,
  type Sum,
  type TotalSum,
} from '#shared/plan/plan.ts'
import { add, sumsOf } from '../reader/sums/add.ts'
import { costOf, isSameBudget } from '../reader/sums/entryCost.ts'
import { isTotalLine } from '../reader/sums/stated.ts'
import { currencyKey } from '../reader/values/currencies.ts'
import { moneyIn } from '../reader/values/proseSums.ts'
import { costsNothing } from '../reader/values/open.ts'
import { showAmount } from '../render/notes.ts'
import type { BudgetTotal, Combination, LEFT_OUT } from './schema.ts'

export type Entry = (Goal | MonthlyItem) & {
  /** Set by reread.ts if the adopted words give another sum than the frozen one. */
  isReread?: boolean
  /** Set by kept.ts if the year keeps another `cost` than the `current` one that the words give. */
  kept?: { cost: Amount | null; current: Amount | null }
}
/** What each counted goal and item adds to the total. */
export type Costs = ReadonlyMap<Entry, Amount>

/** The total is taken again after each edit, and a plan's budgets are mostly the same few words. */
const comparatorsIn = memoize((words): Amount['comparator'][] =>
  moneyIn(words).map(({ amount }) => amount.comparator),
)

/** An entry's budget as the text has it, or as a member corrected it; '' for none. */
export function budgetWords({ amount, words, fixed, kept }: Entry, lang: Plan['lang']): string {
  const written = fixed.includes('amount') ? undefined : words?.budget
  if (kept && written) return written
  // A cell leaves its unit to the column, and prose may state a rate or a bound apart from its figure.
  const isWhole =
    !amount ||
    (written?.includes(amount.per?.split('/')[0] ?? '') && comparatorsIn(written).includes(amount.comparator))
  return isWhole ? (written ?? '') : showAmount(amount, lang)
}

export type LeftOut = (typeof LEFT_OUT)[number]

type EntryBudgets = Pick<BudgetTotal, 'notes'> & { costs: Costs; leftOut: ReadonlyMap<Entry, LeftOut> }

function entryBudgets(plan: Plan): EntryBudgets {
  const reviewed = new Set(plan.review)
  const entries: Entry[] = [...plan.monthly, ...plan.goals].filter(({ block }) => !reviewed.has(block))
  const costs = new Map<Entry, Amount>()
  const leftOut = new Map<Entry, LeftOut>()
  const notes: BudgetTotal['notes'] = []
  const earlier = new Map<string, Entry[]>()
  for (const entry of entries) {
    const { block } = entry
    const words = budgetWords(entry, plan.lang)
    const others = earlier.get(block) ?? []
    const hasNoCost =
      words === '' ||
      costsNothing(words) ||
      others.some((one) => isSameBudget(entry, one)) ||
      isTotalLine(entry, plan.period)
    if (hasNoCost && !entry.kept) continue
    earlier.set(block, [...others, entry])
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

/** Whether the costs are large enough, in each currency, to include the budgets of the entries. */
export function covers(costs: readonly Amount[], entries: readonly Amount[]): boolean {
  const limits = new Map(sumsOf(costs).map((total) => [currencyKey(total.unit), ceilingOf(total)]))
  return sumsOf(entries).every((total) => ceilingOf(total) <= (limits.get(currencyKey(total.unit)) ?? 0))
}

function combinationOf({ costs = [], budget }: Plan, entries: EntryBudgets): Combination {
  if (costs.length === 0 || entries.costs.size === 0 || budget?.costsIncludeEntries === false) return 'added'
  // Entries that have outgrown the costs would otherwise overspend unseen.
  const amounts = costs.map(({ amount }) => amount)
  return budget?.costsIncludeEntries && covers(amounts, [...entries.costs.values()])
    ? 'included'
    : 'undecided'
}

/** The sums that no row shows, and that are left out without the author's word. */
export const uncountedSums = ({ budget }: Plan): Sum[] =>
  budget?.leftOut.filter(({ isDecided, hasEntry }) => !isDecided && !hasEntry) ?? []

/** The totals of the text that their costs do not add up to. */
export const wrongTotals = ({ budget }: Plan): TotalSum[] =>
  [...(budget?.subtotals ?? []), budget?.stated].flatMap((one) => (one?.parts ? one : []))

export function totalBudget(plan: Plan): BudgetTotal & EntryBudgets & { combination: Combination } {
  const entries = entryBudgets(plan)
  const combination = combinationOf(plan, entries)
  const costs = (plan.costs ?? []).map(({ amount }) => amount)
  const items = [...entries.costs].flatMap(([entry, cost]) => ('task' in entry ? cost : []))
  const goals = [...entries.costs].flatMap(([entry, cost]) => ('task' in entry ? [] : cost))
  const counted = [
    ...(combination === 'included' ? [] : entries.costs.values()),
    ...(combination === 'undecided' ? [] : costs),
  ]
  const sums = sumsOf(counted).map((total) => {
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
    ...(costs.length > 0 && { otherCosts: { sums: sumsOf(costs), combination } }),
    notes: [...entries.notes, ...uncounted],
    combination,
  }
}
