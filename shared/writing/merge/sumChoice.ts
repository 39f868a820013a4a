/** The conflict when Anna counts a sum and Ben dismisses it. It is stored as a conflict about the verdict that gives Ben's role. */
import type { Sum } from '#shared/plan/plan.ts'
import { decidedRole, SUM_ROLES, type SumRole, sumVerdicts } from '#shared/plan/decisions/verdicts.ts'
import { cellsOfSum } from '#shared/reading/table/costRows.ts'
import { matchRows } from '#shared/reading/reader/matchRows.ts'
import type { Conflict } from '#shared/text/merge/merging/conflict.ts'
import { frontConflict } from '#shared/text/merge/merging/merge.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { isSumVerdictKey, withVerdicts } from '#shared/text/verdicts.ts'
import { sumsOfPlan, sumsOfBlock } from '../costs/sums.ts'
import { openAnswers } from './heldAnswers.ts'
import { type Version, Versioner } from './version.ts'

/** The two roles of a sum. `ours` is null if it only withdraws a decision, as some conflicts stored by 0.7 do. */
export type SumChoice = { sum: Sum; theirs: SumRole | null; ours: SumRole | null }

export const isAboutSum = ({ kind, field }: Pick<Conflict, 'kind' | 'field'>): boolean =>
  kind === 'front' && isSumVerdictKey(field ?? '')

/** The conflict that offers `role` for a sum. It lists the block's sums, so that this one can be found after an edit. */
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

/** Finds a conflict's sum after its title or its figure was edited. */
function editedSum(text: Version['text'], { block, sums = [] }: Conflict): Sum | undefined {
  const before = sums.map(({ isContested, ...cells }) => ({ cells, isContested }))
  const after = (block ? sumsOfBlock(text, block) : []).map(({ sum }) => ({ cells: cellsOfSum(sum), sum }))
  return [...matchRows(before, after)].find(([, old]) => old.isContested)?.[0].sum
}

/** The sum and the roles that a conflict is about; null if it is about anything else, or the sum is gone. */
export function sumChoiceOf(tree: Tree, conflict: Conflict): SumChoice | null {
  if (!isAboutSum(conflict)) return null
  const versioner = new Versioner('')
  const { text, verdicts } = versioner.read(
    openAnswers({ base: tree, ours: tree, theirs: tree }, versioner).theirs,
  )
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
