import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Goal } from '#shared/plan/plan.ts'
import { festivalIn } from '../phrases/festivals.ts'
import { COMES_IN, isQualified } from '../phrases/spending.ts'
import { toSimplified } from '../text/toSimplified.ts'
import type { Figure } from '../values/figures.ts'
import { RELATIVE } from '../values/freeWords.ts'
import { sumsInProse } from '../values/proseSums.ts'
import { isUnbounded } from './figureRule.ts'

/** Planned spending is a budget, not a goal. */

/** 培训4万元、慰问3万元，从工会经费中列支. */
const BUDGET =
  /预算|决算|用于[:：]|列支|开支|支出|专款|下拨|划拨|拨[付款入给]|专项(?:经费|资金|补助|补贴)|经费(?:来源|安排|分配|共|为|约|\d)/u
/** Raising, saving or paying out money is a goal even in a budget: 筹集8万元, 发放助学金3万元. */
const MONEY_GOAL =
  /筹|募|争取|节[约省支]|[收上]缴|创[收效]|增收|[融引投]资|投入|贴息|贷款|捐|发放|达|完成|救助|资助|采购|收入/u

/** Money set aside for people in need is a goal: 安排慰问经费2万元. */
export const WELFARE_FUND =
  /安排[^，：:]{0,6}(?:慰问|帮扶|救助|助学|关爱|帮困|解困)[^，：:]{0,4}(?:资金|经费|款|金)$/u

export const isBudget = (sentence: string): boolean => BUDGET.test(sentence)

/** Whether a figure in a budget is plain spending. A bounded amount is a goal: 支出控制在3万元以内. */
export const isExpense = (figure: Figure, clause: string): boolean =>
  figure.unit === '元' &&
  isUnbounded(figure) &&
  !MONEY_GOAL.test(clause.slice(0, figure.start)) &&
  !WELFARE_FUND.test(clause.slice(0, figure.start))

/** 标准达到500元: a level to reach. */
const REACHES = /[达到至]\d|\b(?:reach|to \p{Sc})/iu

/** 五一发放每名会员200元的慰问品: the figure is the price of each gift, and no target. */
export const isPriceOfEach = memoizeWeak(({ quote, value, comparator }: Goal): boolean => {
  const sum =
    comparator === '>=' ? undefined : sumsInProse(quote).find(({ amount }) => amount.value === value)
  if (sum === undefined) return false
  const text = toSimplified(quote)
  if (COMES_IN.test(text) || REACHES.test(text) || RELATIVE.test(text.slice(0, sum.start))) return false
  // 5万元的助学金 is all of the money, but a festival's 200元的购书卡 is one card.
  const isOneThing = text[sum.end] !== '的' || festivalIn(text) !== null
  return sum.role === 'rate' || (isOneThing && isQualified(quote, sum))
})
