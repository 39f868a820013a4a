/** The conflict when Anna counts a sum and Ben dismisses it. It is stored as a conflict about that decision. */
import type { Sum } from '#shared/plan/plan.ts'
import type { Decision, SumRole } from '#shared/plan/decisions/decision.ts'
import { allAbout, decisionsOf, decisionKey } from '#shared/plan/decisions/decisions.ts'
import { decidedRole, sumDecision } from '#shared/plan/decisions/parts.ts'
import { frontKeyOf } from '#shared/text/decisionKeys.ts'
import { decisionAt, withDecisions } from '#shared/text/decisions.ts'
import type { FrontValues } from '#shared/text/frontValues.ts'
import { cellsOfSum } from '#shared/reading/table/costRows.ts'
import { matchRows } from '#shared/reading/reader/matchRows.ts'
import type { Conflict } from '#shared/text/merge/merging/conflict.ts'
import { frontConflict } from '#shared/text/merge/merging/merge.ts'
import type { Side } from '#shared/text/merge/node.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { type PlacedSum, sumsOfPlan, sumsOfBlock } from '../costs/sums.ts'
import { pinDecisions, readDecisionsIn } from './lineDecisions.ts'
import { type Version, Versioner } from './version.ts'

/** The two roles of a sum. `ours` is null if it only withdraws a decision. */
export type SumChoice = { sum: Sum; theirs: SumRole | null; ours: SumRole | null }

type Valued = Pick<Conflict, 'kind' | 'field' | 'ours' | 'theirs'>

/** Either version of the decision that a conflict is about, if it is about one. */
export const contestedDecision = ({ kind, field, ours, theirs }: Valued): Decision | undefined =>
  kind === 'front' && field !== null ? (decisionAt(field, ours) ?? decisionAt(field, theirs)) : undefined

export function isAboutSum(conflict: Valued): boolean {
  const decision = contestedDecision(conflict)
  return decision?.about === 'sum' || (decision?.about === 'words' && decision.isSum === true)
}

/** The conflict that offers our role for a sum. It lists the block's sums, so that this one can be found after an edit. */
export function sumConflict({ text }: Version, sum: Sum, roles: Record<Side, SumRole | null>): Conflict {
  const frontOf = (side: Side): FrontValues => withDecisions({}, decisionsOf([sumDecision(sum, roles[side])]))
  const fronts = { base: {}, ours: frontOf('ours'), theirs: frontOf('theirs') }
  const sums = sumsOfBlock(text, sum.block).map(({ sum: one }) => {
    const { title, budget } = cellsOfSum(one)
    return { title, budget, isContested: one === sum }
  })
  return { ...frontConflict(frontKeyOf(sumDecision(sum, null)), fronts), block: sum.block, sums }
}

/** Finds a conflict's sum after its title or its figure was edited. */
function editedSum(text: Version['text'], { block, sums = [] }: Conflict): Sum | undefined {
  const before = sums.map(({ isContested, ...cells }) => ({ cells, isContested }))
  const after = (block ? sumsOfBlock(text, block) : []).map(({ sum }) => ({ cells: cellsOfSum(sum), sum }))
  return [...matchRows(before, after)].find(([, old]) => old.isContested)?.[0].sum
}

/** The sum and the roles that a conflict is about; null if it is about anything else, or the sum is gone. */
export function sumChoiceOf(tree: Tree, conflict: Conflict): SumChoice | null {
  const contested = isAboutSum(conflict) && contestedDecision(conflict)
  if (!contested) return null
  const versioner = new Versioner('')
  const [own] = allAbout('sum', readDecisionsIn(tree, decisionsOf([contested]), versioner))
  if (own === undefined) return null
  const { text, decisions } = versioner.read(
    pinDecisions({ base: tree, ours: tree, theirs: tree }, versioner).theirs,
  )
  const isOwn = ({ sum }: PlacedSum): boolean => decisionKey(sumDecision(sum, null)) === decisionKey(own)
  const sum = sumsOfPlan(text).find(isOwn)?.sum ?? editedSum(text, conflict)
  const ours = conflict.ours === '' ? null : own.role
  return sum ? { sum, theirs: decidedRole(sum, decisions) ?? null, ours } : null
}
