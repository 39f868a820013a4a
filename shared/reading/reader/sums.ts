/** The sums of a plan, and what each line makes of them. */
export { add, sumsOf } from './sums/add.ts'
export {
  BALANCE_KINDS,
  type BalanceKind,
  balanceKindOf,
  balanceLines,
  balanceOf,
  signedValue,
} from './sums/balance.ts'
export { BALANCE_LABELS } from './sums/balanceLabels.ts'
export { claimsOf } from './sums/claims.ts'
export { budgetedEntries, combinationOf, covers } from './sums/combination.ts'
export { costOf, isSameBudget } from './sums/entryCost.ts'
export { mayBeForeign } from './sums/foreignSums.ts'
export { shapeOf } from './sums/found.ts'
export { lineSums, REST_OF_VALUE } from './sums/lineSums.ts'
export { isNameAndPrice, type Line, linesWithSums, topicOf, withoutDuplicates } from './sums/lines.ts'
export { timesPaid } from './sums/repeats.ts'
export { type BudgetLine, hasPeriod, statedTotal } from './sums/stated.ts'
export { cellsOf } from './sums/tableSums.ts'
