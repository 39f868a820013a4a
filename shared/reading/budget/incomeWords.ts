/** What a paper says about income and what is left. */
import type { Plan } from '#shared/plan/plan.ts'
import { showAmount } from '../render/notes.ts'
import { moneyOfPlan, type PlanMoney, type FundsLeft, whatIsLeft, totalIncome } from './remainder.ts'
import { totalBudget } from './total.ts'
import { budgetSummaryLines, noTotalLine, showSums } from './words.ts'

type Words = {
  income: (sums: string) => string
  /** `stated` is '' for what is left of the income. */
  remainder: Record<FundsLeft['state'], (sum: string, stated: string) => string>
  separator: string
}

const INCOME_WORDS: Record<Plan['lang'], Words> = {
  'zh-Hans': {
    income: (sums) => `收入${sums}`,
    remainder: {
      left: (sum, stated) => `${stated && `总预算${stated}，`}尚余${sum}`,
      over: (sum, stated) => `${stated && `总预算${stated}，`}超出${sum}`,
      atLeastOver: (sum, stated) => `${stated && `总预算${stated}，`}至少超出${sum}`,
    },
    separator: '；',
  },
  'zh-Hant': {
    income: (sums) => `收入${sums}`,
    remainder: {
      left: (sum, stated) => `${stated && `總預算${stated}，`}尚餘${sum}`,
      over: (sum, stated) => `${stated && `總預算${stated}，`}超出${sum}`,
      atLeastOver: (sum, stated) => `${stated && `總預算${stated}，`}至少超出${sum}`,
    },
    separator: '；',
  },
  en: {
    income: (sums) => `Income ${sums}`,
    remainder: {
      left: (sum, stated) => `${sum} left${stated && ` of the budget of ${stated}`}`,
      over: (sum, stated) => `${sum} over${stated && ` the budget of ${stated}`}`,
      atLeastOver: (sum, stated) => `at least ${sum} over${stated && ` the budget of ${stated}`}`,
    },
    separator: '; ',
  },
}

/** 收入2400元；尚余624元. It is '' for a plan without income, whose frozen papers must stay as they are. */
export function incomeNote(money: PlanMoney, lang: Plan['lang']): string {
  if (money.income.length === 0) return ''
  const say = INCOME_WORDS[lang]
  const income = say.income(showSums(totalIncome(money), lang))
  const remainder = whatIsLeft(money)
  if (remainder === null) return income
  const { state, amount, of, funds } = remainder
  const stated = of === 'stated' ? showAmount(funds, lang) : ''
  return income + say.separator + say.remainder[state](showAmount(amount, lang), stated)
}

/** `budgetSummaryLines`, with the income and what is left after the total. */
export function moneySummaryLines(plan: Plan, lang: Plan['lang'], budget = totalBudget(plan)): string[] {
  const lines = budgetSummaryLines(budget, lang)
  const note = incomeNote(moneyOfPlan(plan, budget), lang)
  const [total = noTotalLine(lang), ...notes] = lines
  return note === '' ? lines : [total + INCOME_WORDS[lang].separator + note, ...notes]
}
