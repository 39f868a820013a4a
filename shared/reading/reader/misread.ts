/**
 * Leaves out the entries whose words read as work or as a target, but which their place or their sum shows to be none.
 * One stays if a member confirmed it or gave it a value.
 */
import type { Block } from '#shared/plan/blocks/block.ts'
import { isGuessed } from '#shared/plan/blocks/readAs.ts'
import type { Plan } from '#shared/plan/plan.ts'
import type { Decisions } from '#shared/plan/decisions/decisions.ts'
import { isVouchedFor } from '#shared/plan/decisions/parts.ts'
import type { Reading } from './fields/spans.ts'
import { drawnUpAt } from './items/drawnUp.ts'
import { isPriceOfEach } from './goals/money.ts'
import { repeatedInRules } from './items/eventRules.ts'

/** `isEntered` says whether an entry has a labelled field of its own. */
export function withoutMisread(
  plan: Plan,
  blocks: readonly Block[],
  isEntered: (entry: Reading) => boolean,
  decisions: Decisions = {},
): Plan {
  const { goals, monthly } = plan
  const isConfirmed = (entry: Reading): boolean => isEntered(entry) || isVouchedFor(entry, decisions)
  const misread = new Set<Reading>(
    [
      ...goals.filter(isPriceOfEach),
      ...drawnUpAt(monthly, blocks),
      ...repeatedInRules(monthly, blocks),
    ].filter((entry) => isGuessed(entry) && !isConfirmed(entry)),
  )
  if (misread.size === 0) return plan
  const isKept = (entry: Reading): boolean => !misread.has(entry)
  return { ...plan, goals: goals.filter(isKept), monthly: monthly.filter(isKept) }
}
