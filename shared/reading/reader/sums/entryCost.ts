import { planRange } from '#shared/plan/calendar/spans.ts'
import { times } from '#shared/plan/numbering/numerals.ts'
import type { Amount, Plan } from '#shared/plan/plan.ts'
import { isDoubtful } from '../fields/doubts.ts'
import { overlap, quoteSpan, type Reading } from '../fields/spans.ts'
import { parseMoney } from '../values/money.ts'
import { timesPaid } from './repeats.ts'

/** One sentence can be read as a goal and an item, or as several items, which all carry its budget. */
export function isSameBudget(one: Reading, other: Reading): boolean {
  if (!one.amount) return one.words?.budget === other.words?.budget && Boolean(other.amount)
  const overlaps = overlap(quoteSpan(one), quoteSpan(other))
  return overlaps && one.amount.value === other.amount?.value && one.amount.per === other.amount.per
}

/** What an entry's budget adds to the total, or why it adds nothing. */
export function costOf(entry: Reading, plan: Plan): Amount | 'rate' | 'words' | 'doubt' {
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
