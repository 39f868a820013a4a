import type * as Y from 'yjs'
import { sumVerdicts } from '#shared/plan/verdicts.ts'
import { matchRows } from '#shared/reading/table/matchRows.ts'
import { copyValues } from '#shared/text/merge/attributes.ts'
import { type Conflict, describeValue } from '#shared/text/merge/merging/conflict.ts'
import { deriveId, idsOf, type Side, textOf } from '#shared/text/merge/node.ts'
import { hasId } from '#shared/text/merge/outline.ts'
import { readTree, type Tree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { writeVerdicts } from '#shared/text/verdicts.ts'
import { applyToPlan, type PlanChange } from './applyToPlan.ts'
import { rowsIn } from './rows.ts'
import { isAboutSum, sumChoiceOf } from './sumChoice.ts'
import { Versioner } from './version.ts'

/** `changed`: something is in the way, which `force` overrides. `missing`: their cell is gone. Neither writes anything. */
export type ChoiceResult = PlanChange['outcome']

function applyToFront(
  doc: Y.Doc,
  field: string,
  { ours, theirs, patch }: Conflict,
  force: boolean,
): ChoiceResult {
  const tree = readTree(doc)
  const value = describeValue(tree.front[field] ?? undefined)
  if (value === ours) return 'unchanged'
  if ((value !== theirs || patch.isContested) && !force) return 'changed'
  writeTree(doc, { ...tree, front: copyValues(tree.front, ours === '' ? {} : { [field]: ours }, [field]) })
  return 'applied'
}

/** A decision replaces the other one whole, or the sum would have two roles. */
function applyToSum(doc: Y.Doc, conflict: Conflict): ChoiceResult {
  const choice = sumChoiceOf(readTree(doc), conflict)
  if (choice === null) return 'missing'
  if (choice.ours === choice.theirs) return 'unchanged'
  doc.transact(() => writeVerdicts(doc, sumVerdicts(choice.sum, choice.ours)))
  return 'applied'
}

/** Two conflicts may each bring back a row of one deleted paragraph. The second then gets a paragraph of its own. */
function applyPatch({ patch, before, after }: Conflict, tree: Tree): PlanChange {
  const result = applyToPlan([patch], tree, { isPhrase: before + after !== '' })
  const [node, other] = patch.to
  const at = tree.body.findIndex((one) => node && hasId(one, idsOf(node)))
  if (result.outcome !== 'changed' || !node || other || at < 0 || patch.from.length > 0) return result
  const versioner = new Versioner('')
  const [theirs = [], ours = []] = [tree.body, tree.body.with(at, node)].map((body) =>
    rowsIn(versioner.read({ ...tree, body })).filter(({ block }) => hasId(node, [block])),
  )
  if (theirs.length === 0 || ours.length === 0 || matchRows(theirs, ours, 'likeness').size > 0) return result
  const fresh = (id: string): string => (hasId(node, [id]) ? deriveId(id + textOf(node)) : id)
  const ids = Object.entries(node.attrs).map(([name, value]) => [
    name,
    typeof value === 'string' ? fresh(value) : value,
  ])
  const { places: _, ...rest } = patch
  const to = [{ ...node, attrs: copyValues(Object.fromEntries(ids), {}, ['monthHeading']) }]
  return applyToPlan([{ ...rest, to, after: idsOf(node) }], tree)
}

/** Applies one version of a conflict to the current text. `force` overwrites later edits to the same words. */
export function applyChoice(
  doc: Y.Doc,
  conflict: Conflict,
  choice: Side,
  { force = false } = {},
): ChoiceResult {
  if (choice === 'theirs') return 'unchanged'
  if (isAboutSum(conflict) && conflict.ours === 'right') return applyToSum(doc, conflict)
  if (conflict.kind === 'front' && conflict.field !== null)
    return applyToFront(doc, conflict.field, conflict, force)
  const result = applyPatch(conflict, readTree(doc))
  if (result.outcome === 'unchanged') return result.outcome
  const tree = 'tree' in result ? result.tree : result.forced
  if (tree === null) return 'missing'
  if ('forced' in result && !force) return 'changed'
  writeTree(doc, tree)
  return 'applied'
}
