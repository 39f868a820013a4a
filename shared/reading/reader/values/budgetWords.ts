/**
 * The words that call a sum a budget, for every rule that looks for one. The totals of adopted plans are read with
 * them too, so a new word needs a new READING (shared/record/progress/baseline.ts).
 */
import { pattern, words } from '../text/patterns.ts'

/** These name the money itself, so they can also lead a value or follow its sum: 总经费3000元, 3000元的费用. */
export const BUDGET_NOUNS = words`经费 预算 费用`
/** Use it with Simplified text. */
export const BUDGET_WORD = pattern`${[BUDGET_NOUNS, words`开支 支出 花费`]}|\b(?:[Bb]udget|[Cc]osts?)\b`
/** The same with what joins an English word to its sum: "a budget of ". */
export const NAMES_BUDGET = pattern`${BUDGET_WORD}(?:(?<=[a-z])(?: of| is)? |(?<![a-z]))`
