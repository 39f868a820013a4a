/** A conflict between two decisions about a sum. It is stored as that of one verdict, whose key names the sum and a role. */
import type { Sum } from '#shared/plan/plan.ts'
import { decidedRole, SUM_ROLES, type SumRole, sumVerdicts } from '#shared/plan/verdicts.ts'
import type { Conflict } from '#shared/text/merge/merging/conflict.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { isSumVerdictKey, withVerdicts } from '#shared/text/verdicts.ts'
import { sumsIn, sumsOfBlock } from '../costs/sums.ts'
import { Versioner } from './version.ts'

/** `ours` is null if our version only withdraws a decision, as one of the two conflicts that 0.7 stored for a sum does. */
export type SumChoice = { sum: Sum; theirs: SumRole | null; ours: SumRole | null }

export const isAboutSum = ({ kind, field }: Pick<Conflict, 'kind' | 'field'>): boolean =>
  kind === 'front' && isSumVerdictKey(field ?? '')

/** Null if the conflict is about anything else, or its block no longer shows which sum it is about. */
export function sumChoiceOf(tree: Tree, conflict: Conflict): SumChoice | null {
  if (!isAboutSum(conflict)) return null
  const { text, verdicts } = new Versioner('').read(tree)
  for (const { sum } of sumsIn(text)) {
    const role = SUM_ROLES.find(
      (one) => withVerdicts({}, sumVerdicts(sum, one))[conflict.field ?? ''] === 'right',
    )
    if (role)
      return {
        sum,
        theirs: decidedRole(sum, verdicts) ?? null,
        ours: conflict.ours === 'right' ? role : null,
      }
  }
  // The sum has other words by now, which their decision has followed.
  const sums = conflict.block ? sumsOfBlock(text, conflict.block) : []
  const [only, other] = sums.length > 1 ? sums.filter(({ sum }) => decidedRole(sum, verdicts)) : sums
  if (!only || other || !conflict.role) return null
  return { sum: only.sum, theirs: decidedRole(only.sum, verdicts) ?? null, ours: conflict.role }
}
