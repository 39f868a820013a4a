/** A conflict between two decisions about a sum. It is stored as that of one verdict, whose key names the sum and a role. */
import type { Sum } from '#shared/plan/plan.ts'
import { decidedRole, SUM_ROLES, type SumRole, sumVerdicts } from '#shared/plan/verdicts.ts'
import { cellsOfSum } from '#shared/reading/table/costRows.ts'
import { matchRows } from '#shared/reading/table/matchRows.ts'
import type { Conflict } from '#shared/text/merge/merging/conflict.ts'
import { frontConflict } from '#shared/text/merge/merging/merge.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { isSumVerdictKey, withVerdicts } from '#shared/text/verdicts.ts'
import { sumsOfPlan, sumsOfBlock } from '../costs/sums.ts'
import { type Version, Versioner } from './version.ts'

/** `ours` is null if our version only withdraws a decision, as one of the two conflicts that 0.7 stored for a sum does. */
export type SumChoice = { sum: Sum; theirs: SumRole | null; ours: SumRole | null }

export const isAboutSum = ({ kind, field }: Pick<Conflict, 'kind' | 'field'>): boolean =>
  kind === 'front' && isSumVerdictKey(field ?? '')

/** One conflict for a sum. It is that of the verdict which gives our role, and choosing it withdraws the others. */
export function sumConflict({ text }: Version, sum: Sum, role: SumRole): Conflict {
  const [key = ''] = Object.entries(sumVerdicts(sum, role)).find(([, verdict]) => verdict === 'right') ?? []
  const fronts = {
    base: {},
    ours: withVerdicts({}, { [key]: 'right' }),
    theirs: withVerdicts({}, { [key]: 'wrong' }),
  }
  const sums = sumsOfBlock(text, sum.block).map(({ sum: one }) => {
    const { title, budget } = cellsOfSum(one)
    return { title, budget, isContested: one === sum }
  })
  return { ...frontConflict(Object.keys(fronts.ours)[0] ?? '', fronts), block: sum.block, role, sums }
}

/** A conflict's sum after its title or its figure changed. */
function editedSum(text: Version['text'], { block, sums = [] }: Conflict): Sum | undefined {
  const before = sums.map(({ isContested, ...cells }) => ({ cells, isContested }))
  const after = (block ? sumsOfBlock(text, block) : []).map(({ sum }) => ({ cells: cellsOfSum(sum), sum }))
  return [...matchRows(before, after)].find(([, old]) => old.isContested)?.[0].sum
}

/** Null if the conflict is about anything else, or its block no longer shows which sum it is about. */
export function sumChoiceOf(tree: Tree, conflict: Conflict): SumChoice | null {
  if (!isAboutSum(conflict)) return null
  const { text, verdicts } = new Versioner('').read(tree)
  for (const { sum } of sumsOfPlan(text)) {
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
  const sum = editedSum(text, conflict)
  return sum && conflict.role
    ? { sum, theirs: decidedRole(sum, verdicts) ?? null, ours: conflict.role }
    : null
}
