/** In a budget that has income among its costs without calling it so, a line's place no longer says which way its money goes. */
import { bringsMoney } from '../phrases/knownCost.ts'
import { COMES_IN } from '../phrases/spending.ts'
import { plainForm } from '../values/numbers.ts'
import { namesSpending } from './lines.ts'
import type { SumAccount } from './proposals.ts'
import { LIMIT } from './rowSums.ts'
import { hasAgreeingTotal, isOwnCost, leaveOut } from './totals.ts'

/** Only the line's words count, so that answering for one sum puts no other in doubt. */
function mayComeIn({ found: { shape }, line: { row, section, blocks } }: SumAccount): boolean {
  if (row !== 'cost' || shape !== 'unclear') return false
  const text = plainForm(blocks[0]?.text ?? '')
  if (LIMIT.test(text)) return false
  // Under a heading of spending, "Hardship grants" is no sign of income.
  return !namesSpending(section?.heading ?? '') && (bringsMoney(text) || COMES_IN.test(text))
}

/** Such a list counts only what is known to be a cost, unless its own total bears out the rest. */
export function doubtMixedList(scope: readonly SumAccount[]): void {
  const presumed = scope.filter((one) => one.found.isPresumed && isOwnCost(one) && !one.isDecided)
  if (presumed.length === 0 || !scope.some(mayComeIn)) return
  // The income may have a label of its own.
  if (scope.some(({ line }) => line.topic === 'income') || hasAgreeingTotal(scope)) return
  for (const one of presumed) leaveOut(one, 'unclear')
}
