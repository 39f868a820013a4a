/** In a budget that has income among its costs without calling it so, a line's place no longer says which way its money goes. */
import { sum } from '#shared/plan/lib/sum.ts'
import { bringsMoney } from '../phrases/knownCost.ts'
import { COMES_IN } from '../phrases/spending.ts'
import { plainForm } from '../values/numbers.ts'
import { namesSpending } from './lines.ts'
import type { SumAccount } from './proposals.ts'
import { LIMIT } from './rowSums.ts'
import { hasAgreeingTotal, isOwnCost, leaveOut, valueOf } from './totals.ts'

/** Only the line's words count, so that answering for one sum puts no other in doubt. */
function mayComeIn({ found: { shape }, line: { row, section, blocks } }: SumAccount): boolean {
  if (row !== 'cost' || shape !== 'unclear') return false
  const text = plainForm(blocks[0]?.text ?? '')
  if (LIMIT.test(text)) return false
  // Under a heading of spending, "Hardship grants" is no sign of income.
  return !namesSpending(section?.heading ?? '') && (bringsMoney(text) || COMES_IN.test(text))
}

/** It may be dashed itself, as "Outgoings come to £900" is. */
const mayBeTotal = ({ role, reason, found }: SumAccount): boolean =>
  role === 'stated' ||
  role === 'subtotal' ||
  (role === 'leftOut' && (reason === 'overall' || namesSpending(found.sum.title)))

/** The presumed costs that a total leaves out: one or two that are just the excess, or else any that is larger than the total. */
function outsideTotal(total: number, costs: readonly SumAccount[], presumed: SumAccount[]): SumAccount[] {
  const excess = sum([...costs.map(valueOf), -total])
  const byValue = Map.groupBy(presumed, valueOf)
  const pairs = presumed.filter((one) =>
    byValue.get(sum([excess, -valueOf(one)]))?.some((other) => other !== one),
  )
  return byValue.get(excess) ?? (pairs.length > 0 ? pairs : presumed.filter((one) => valueOf(one) > total))
}

/** A total at the end of a list may add up only its spending. */
function doubtOutsideTotal(scope: readonly SumAccount[], presumed: SumAccount[]): void {
  const [total, other] = scope.filter(mayBeTotal)
  const costs = scope.filter(isOwnCost)
  // One of several totals, or one above some of the costs, may be a group's.
  if (!total || other || scope.indexOf(total) < scope.findLastIndex(isOwnCost)) return
  // Once she has counted such a line, the total is the one in doubt.
  if (costs.some(({ found, isDecided }) => found.isPresumed && isDecided)) return
  const outside = outsideTotal(valueOf(total), costs, presumed)
  // A single line agrees with a total too often by chance.
  if (costs.length - outside.length > 1) for (const one of outside) leaveOut(one, 'unclear')
}

/** Such a list counts only what is known to be a cost, unless its own total bears out the rest. */
export function doubtMixedList(scope: readonly SumAccount[]): void {
  const presumed = scope.filter((one) => one.found.isPresumed && isOwnCost(one) && !one.isDecided)
  if (presumed.length === 0 || hasAgreeingTotal(scope)) return
  // The income may have a label of its own.
  if (scope.some(mayComeIn) && !scope.some(({ line }) => line.topic === 'income'))
    for (const one of presumed) leaveOut(one, 'unclear')
  else doubtOutsideTotal(scope, presumed)
}
