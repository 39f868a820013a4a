/**
 * Leaves out the entries whose words read as work or as a target, but which their place or their sum shows to be none.
 * Earlier releases listed them, so one stays if a member confirmed it or gave it a value.
 */
import type { Block } from '#shared/plan/blocks/block.ts'
import { FIELD_NAMES } from '#shared/plan/fields/fields.ts'
import type { Plan } from '#shared/plan/plan.ts'
import {
  asReadKey,
  enteredKey,
  isRejectable,
  verdictKey,
  type Verdicts,
} from '#shared/plan/decisions/verdicts.ts'
import type { Reading } from './fields/spans.ts'
import { drawnUpAt } from './items/drawnUp.ts'
import { isPriceOfEach } from './goals/money.ts'
import { repeatedInRules } from './items/eventRules.ts'

/** `isEntered` says whether an entry has a labelled field of its own. */
export function withoutMisread(
  plan: Plan,
  blocks: readonly Block[],
  isEntered: (entry: Reading) => boolean,
  verdicts: Verdicts = {},
): Plan {
  const { goals, monthly } = plan
  const isConfirmed = (entry: Reading): boolean =>
    isEntered(entry) ||
    [verdictKey(entry), asReadKey(entry), ...FIELD_NAMES.map((field) => enteredKey(entry, field))].some(
      (key) => verdicts[key] === 'right',
    )
  const misread = new Set<Reading>(
    [
      ...goals.filter(isPriceOfEach),
      ...drawnUpAt(monthly, blocks),
      ...repeatedInRules(monthly, blocks),
    ].filter((entry) => isRejectable(entry) && !isConfirmed(entry)),
  )
  if (misread.size === 0) return plan
  const isKept = (entry: Reading): boolean => !misread.has(entry)
  return { ...plan, goals: goals.filter(isKept), monthly: monthly.filter(isKept) }
}
