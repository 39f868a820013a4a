/** The words that call a sum a budget, for every rule that looks for one. shared/upgrade reads frozen totals with them too. */
import { pattern, words } from '../text/patterns.ts'

/** These name the money itself, so they can also lead a value or follow its sum: 总经费3000元, 3000元的费用. */
export const BUDGET_NOUNS = words`经费 预算 费用`
/** Introduces a total: 合计, 总经费, in total. */
export const TOTAL = pattern`${[words`[合共总]计 [总一]共 共需? 全年 总额 =`, pattern`总${BUDGET_NOUNS}`, /\b(?:in |a )?total(?: of| cost)?/u]}[为:]? ?`
/** Use it with Simplified text. */
export const BUDGET_WORD = pattern`${[BUDGET_NOUNS, words`开支 支出 花费`]}|\b(?:[Bb]udget|[Cc]osts?)\b`
/** The same with what joins an English word to its sum: "a budget of ". */
export const NAMES_BUDGET = pattern`${BUDGET_WORD}(?:(?<=[a-z])(?: of| is)? |(?<![a-z]))`
/** What a plan calls all of its money. Use it, and the patterns below, with Simplified text and the `i` flag. */
export const MONEY_WORD = pattern`${[BUDGET_NOUNS, words`概算 资金 支出 开支 花费 投入`]}|\b${words`budget spending expenditure`}\b`
/** Heads a list or a column of costs. */
export const SPENDING_WORD = pattern`${words`支出 开支 费用`}|\b${words`costs? expenses? expenditures? spending outgoings`}\b`
/** Heads a list or a column of money that comes in, or that is left over. */
export const INCOME_WORD = pattern`${words`收入 来源 筹措 结[余转] 余额 赞助 拨入 (?:上级|财政|行政|政府).{0,4}(?:补[助贴]|拨)`}|\b${words`
  income revenues? receipts funding fundraising proceeds profits? surplus balance sponsorships?`}\b`
/** Ends a name that is one of money, whoever pays it: 押金, 报名费, council grant. */
export const FUND_NAME = pattern`[费款金]$|\b${words`cost fee fund grant budget reserve`}s?$`
/** A verb whose sum is a goal, and no cost. */
export const MONEY_GOAL =
  /\b(?:rais|fundrais|collect|sav|donat|award|pay|giv|earn|secur|generat|attract|win|obtain)(?:e|es|ed|ing|s)?\b/iu
/** Names a sum that adds up others. */
export const SUBTOTAL = /小计|[合总]计(?!划)|^(?:sub-? ?)?totals?\b|\b(?:sub-?)?total$/iu
