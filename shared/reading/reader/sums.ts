/** The sums of a plan, and what each line makes of them. */
export { add, sumsByCurrency } from './sums/add.ts'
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
export { sumShapeOf } from './sums/found.ts'
export { lineSums, REST_OF_VALUE } from './sums/lineSums.ts'
export {
  isNameAndPrice,
  type SumLine,
  linesWithSums,
  namesSpending,
  topicOf,
  withoutDuplicates,
} from './sums/lines.ts'
export { timesPaid } from './sums/repeats.ts'
export { pricesIn } from './sums/rowSums.ts'
export { type BudgetTextLine, hasPeriod, statedTotal } from './sums/stated.ts'
export { isPriceCell, sumCellsOf } from './sums/tableSums.ts'
