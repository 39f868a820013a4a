/** The budgets that sentences state outside an entry's quote: 建成母婴室2间，经费3万元. */
import type { Goal, MonthlyItem } from '#shared/plan/plan.ts'
import { amountDoubt, amountIn } from '../phrases/amounts.ts'
import { sentencesIn, type Span } from '../text/clauses.ts'
import { spendingDoubt } from '../phrases/spending.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { pattern, withFlags } from '../text/patterns.ts'
import { BUDGET_WORD } from '../values/budgetWords.ts'
import { moneyIn } from '../values/proseSums.ts'
import { overlap, quoteSpan, sentenceAround } from './spans.ts'

/** 经费3万元, a budget of £500. */
const BUDGET = withFlags('gi', pattern`${BUDGET_WORD}(?:[^，。；;,]|,\d){1,24}`)
/** The words just before a budget word may say that the money is saved or taken in: 节省费用5000元. */
const LEAD = /\p{Script=Han}*$/u
const MAX_BUDGETS = 24

/** 举办讲座，参加者达200人，经费600元: whether the sentence's one sum is a task's, apart from which the goal would count it. */
function isTaskBudget(
  text: string,
  sentence: Span,
  goal: Goal,
  value: number,
  items: readonly MonthlyItem[],
): boolean {
  const holders = items.filter((item) => item.amount?.value === value && overlap(quoteSpan(item), sentence))
  if (holders.length === 0 || holders.some((item) => overlap(quoteSpan(item), quoteSpan(goal)))) return false
  const sums = moneyIn(text.slice(sentence.start, sentence.end)).filter(
    ({ amount }) => amount.value === value,
  )
  return sums.length <= holders.length
}

/** Gives each budget to the first goal that it covers, so that budgets can be added up. A target is no budget. */
export function withStatedBudgets(
  text: string,
  goals: readonly Goal[],
  items: readonly MonthlyItem[],
): Goal[] {
  const result = [...goals]
  const mentions = goals.length === 0 ? [] : [...toSimplified(text).matchAll(BUDGET)].slice(0, MAX_BUDGETS)
  let covered = 0
  for (const { index, 0: clause } of mentions) {
    if (index < covered || amountIn(clause) === null) continue
    const sentence = sentencesIn(text).find(({ end }) => index < end) ?? { start: 0, end: text.length }
    const end = Math.min(sentence.end, goals.find(({ start }) => start > index)?.start ?? Infinity)
    const words = text.slice(index, end)
    const amount = amountIn(words)
    const open = result.filter((one) => one.start >= covered && one.amount === undefined)
    const goal =
      open.find(({ start }) => start >= sentence.start && start < end) ??
      open.find(({ source }) => source === 'block')
    if (amount === null || goal === undefined || goals.some(({ value }) => value === amount.value)) continue
    if (isTaskBudget(text, sentence, goal, amount.value, items)) continue
    const lead = LEAD.exec(text.slice(Math.max(0, index - 4), index))?.[0] ?? ''
    const doubt = goal.doubt ?? amountDoubt(words) ?? spendingDoubt(lead + text.slice(index, sentence.end))
    result[result.indexOf(goal)] = { ...goal, amount, doubt }
    covered = end
  }
  return result
}

const PRICE_FOLLOWS = pattern`^[，,]${['每[次期场]', BUDGET_WORD]}`

/**
 * 场地费2400元，另需奖品费1100元: doubts a task's amount if the rest of its sentence has another.
 * Recurring work quotes only its clause, so it takes a price that follows: 每月办讲座，每次500元.
 */
export const withLaterSums = (text: string, items: readonly MonthlyItem[]): MonthlyItem[] =>
  items.map((item, index) => {
    if ((item.amount ?? item.recurrence) === null || item.doubt !== null) return item
    const end = Math.min(sentenceAround(text, quoteSpan(item)).end, items[index + 1]?.start ?? Infinity)
    const words = text.slice(item.start, end)
    const isPriced = PRICE_FOLLOWS.test(toSimplified(words.slice(item.quote.length)))
    const amount = item.amount ?? (isPriced ? amountIn(words.split(/[；;]/u)[0] ?? '') : null)
    return amount === null ? item : { ...item, amount, doubt: amountDoubt(words) }
  })
