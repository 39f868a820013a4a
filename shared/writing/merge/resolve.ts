import type * as Y from 'yjs'
import { sumVerdicts } from '#shared/plan/decisions/verdicts.ts'
import { copyValues } from '#shared/text/merge/attributes.ts'
import { type Conflict, describeValue } from '#shared/text/merge/merging/conflict.ts'
import type { Side } from '#shared/text/merge/node.ts'
import { readTree, type Tree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { withVerdicts, writeVerdicts } from '#shared/text/verdicts.ts'
import { applyToPlan, type PlanChange } from './applyToPlan.ts'
import { heldByChoice } from './heldAnswers.ts'
import { Versioner } from './version.ts'
import { isAboutSum, sumChoiceOf } from './sumChoice.ts'

/** `changed`: the words were edited since, which `force` overrides. `missing`: they are gone. Neither writes anything. */
export type ChoiceResult = PlanChange['outcome']

function applyToFront(
  doc: Y.Doc,
  field: string,
  { ours, theirs, patch, verdicts = {} }: Conflict,
  force: boolean,
): ChoiceResult {
  const tree = readTree(doc)
  const value = describeValue(tree.front[field] ?? undefined)
  if (value === ours) return 'unchanged'
  if ((value !== theirs || patch.isContested) && !force) return 'changed'
  const front = copyValues(tree.front, ours === '' ? {} : { [field]: ours }, [field])
  writeTree(doc, { ...tree, front: withVerdicts(front, verdicts) })
  return 'applied'
}

/** Gives a sum our role. All its verdicts are written, or it could be both counted and dismissed. */
function applyToSum(doc: Y.Doc, conflict: Conflict): ChoiceResult {
  const choice = sumChoiceOf(readTree(doc), conflict)
  if (choice === null) return 'missing'
  if (choice.ours === choice.theirs) return 'unchanged'
  doc.transact(() => writeVerdicts(doc, sumVerdicts(choice.sum, choice.ours)))
  return 'applied'
}

/** What a conflict's patch makes of the text. */
export const applyOurPatch = (tree: Tree, { patch, verdicts = {}, before, after }: Conflict): PlanChange =>
  applyToPlan([patch], tree, { verdicts, isPhrase: before + after !== '' })

function applyOurs(doc: Y.Doc, conflict: Conflict, force: boolean): ChoiceResult {
  if (isAboutSum(conflict) && conflict.ours === 'right') return applyToSum(doc, conflict)
  if (conflict.kind === 'front' && conflict.field !== null)
    return applyToFront(doc, conflict.field, conflict, force)
  const { verdicts = {} } = conflict
  const result = applyOurPatch(readTree(doc), conflict)
  if (result.outcome === 'unchanged') return result.outcome
  const tree = 'tree' in result ? result.tree : result.forced
  if (tree === null) return 'missing'
  if ('forced' in result && !force) return 'changed'
  writeTree(doc, { ...tree, front: withVerdicts(tree.front, verdicts) })
  return 'applied'
}

/** Applies one version of a conflict to the current text. `force` overwrites later edits to the same words. */
export function applyChoice(
  doc: Y.Doc,
  conflict: Conflict,
  choice: Side,
  { force = false } = {},
): ChoiceResult {
  if (choice === 'theirs') return 'unchanged'
  const before = readTree(doc)
  const outcome = applyOurs(doc, conflict, force)
  if (outcome === 'applied')
    doc.transact(() => writeVerdicts(doc, heldByChoice(before, readTree(doc), new Versioner(''))))
  return outcome
}
