/** The one place that decides what a plan's budgets come to (RULES R14). */
import { planRange } from '#shared/plan/calendar/spans.ts'
import { withoutLabelled } from '#shared/plan/fields.ts'
import { memoize } from '#shared/plan/memoize.ts'
import { times } from '#shared/plan/numerals.ts'
import type { Amount, Goal, MonthlyItem, Plan } from '#shared/plan/plan.ts'
import { sum } from '#shared/plan/sum.ts'
import { moneyIn, parseMoney } from '../reader/values/money.ts'
import { costsNothing } from '../reader/values/open.ts'
import { showAmount } from '../render/notes.ts'
import { timesPaid } from './repeats.ts'
import { type BudgetTotal, ceilingOf, type LEFT_OUT } from './schema.ts'
import { isTotalLine } from './stated.ts'

export type Entry = (Goal | MonthlyItem) & {
  /** Set by reread.ts if the adopted words give another sum than the frozen one. */
  isReread?: boolean
  /** Set by kept.ts if the year keeps another `cost` than the `current` one that the words give. */
  kept?: { cost: Amount | null; current: Amount | null }
}
/** What each counted goal and item adds to the total. */
export type Costs = ReadonlyMap<Entry, Amount>

const CURRENCIES = [
  /^(?:[元块塊¥￥]|人民[币幣]|yuan|RMB|CNY)$/iu,
  /^(?:£|GBP|pounds?|quid|英[镑鎊])$/iu,
  /^(?:€|EUR|euros?|[欧歐]元)$/iu,
  /^(?:(?:US)?\$|USD|dollars?|美[元金])$/iu,
  /^(?:HK\$|HKD|港[元币幣])$/iu,
  /^(?:₹|INR|rupees?)$/iu,
  /^(?:JPY|yen|日[元圓])$/iu,
]
/** The same for all names of one currency. */
export const currencyKey = (unit: string): string =>
  CURRENCIES.find((names) => names.test(unit))?.source ?? unit.toUpperCase()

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

/** An entry has one doubt, which may be about its target or its date. */
function isDoubtful(entry: Entry): boolean {
  const { doubt, amount } = entry
  if (doubt === null) return false
  if (doubt.reason !== 'glued' && doubt.reason !== 'partial')
    return doubt.readings.some((one) => one === entry.words?.budget || moneyIn(one).length > 0)
  return 'task' in entry || doubt.readings.some((one) => Number(one) === amount?.value)
}

/** One sentence can be read as a goal and an item, or as several items, which all carry its budget. */
export function isSameBudget(one: Entry, other: Entry): boolean {
  if (!one.amount) return one.words?.budget === other.words?.budget && Boolean(other.amount)
  const overlaps = one.start < other.start + other.quote.length && other.start < one.start + one.quote.length
  return overlaps && one.amount.value === other.amount?.value && one.amount.per === other.amount.per
}

/** Bounds that point different ways give only an estimate. Its top is always the sum of the tops. */
function add(amounts: readonly Amount[], unit: string): Amount {
  const bounds = new Set(amounts.map(({ comparator }) => comparator).filter((one) => one !== '='))
  if (bounds.has('<=')) bounds.delete('range')
  const [comparator = '='] = bounds.size > 1 ? ['about' as const] : bounds
  const top = sum(amounts.map(ceilingOf))
  return comparator === 'range'
    ? { comparator, value: sum(amounts.map(({ value }) => value)), valueMax: top, unit }
    : { comparator, value: top, valueMax: null, unit }
}

function costOf(entry: Entry, plan: Plan): Amount | LeftOut {
  if (entry.kept) return entry.kept.cost ?? 'doubt'
  if (!entry.amount) return parseMoney(entry.words?.budget ?? '')?.per ? 'rate' : 'words'
  if (isDoubtful(entry)) return 'doubt'
  const { per, ...amount } = entry.amount
  if (per === undefined) return amount
  const count = 'task' in entry ? timesPaid(entry, per, planRange(plan)) : null
  if (count === null) return 'rate'
  return {
    ...amount,
    value: times(amount.value, count),
    valueMax: amount.valueMax && times(amount.valueMax, count),
  }
}

/** One sum for each currency. */
export const sumsOf = (costs: readonly Amount[]): Amount[] =>
  [...Map.groupBy(costs, ({ unit }) => currencyKey(unit)).values()].map((own) => add(own, own[0]?.unit ?? ''))

export type LeftOut = (typeof LEFT_OUT)[number]

export function totalBudget(
  plan: Plan,
): BudgetTotal & { costs: Costs; leftOut: ReadonlyMap<Entry, LeftOut> } {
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
      isTotalLine(entry.quote, plan.period)
    if (hasNoCost && !entry.kept) continue
    earlier.set(block, [...others, entry])
    const cost = costOf(entry, plan)
    if (typeof cost === 'string') leftOut.set(entry, cost)
    else costs.set(entry, cost)
    const reason =
      typeof cost === 'string' ? cost : entry.isReread ? 'reread' : cost.comparator === '>=' && 'minimum'
    if (!reason) continue
    const title = entry.title ?? withoutLabelled('task' in entry ? entry.task : entry.quote)
    notes.push({ block, title, words, reason })
  }
  const sums = [...Map.groupBy(costs, ([, { unit }]) => currencyKey(unit)).values()].map((own) => {
    const unit = own[0]?.[1].unit ?? ''
    const goals = own.flatMap(([entry, cost]) => ('task' in entry ? [] : cost))
    const items = own.flatMap(([entry, cost]) => ('task' in entry ? cost : []))
    const subtotal = (amounts: Amount[]): Amount | null => (amounts.length > 0 ? add(amounts, unit) : null)
    return { total: add([...goals, ...items], unit), goals: subtotal(goals), items: subtotal(items) }
  })
  return { sums, notes, costs, leftOut }
}
