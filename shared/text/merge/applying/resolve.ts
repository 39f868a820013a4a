import type * as Y from 'yjs'
import { copyValues } from '../attributes.ts'
import { type ChangeResult, writeChanges } from './change.ts'
import { type Conflict, describeValue } from '../merging/conflict.ts'
import type { Side } from '../node.ts'
import { readTree } from '../tree.ts'
import { writeTree } from '../write.ts'

/** `changed`: something is in the way, which `force` overrides. `missing`: their cell is gone. Neither writes anything. */
export type ChoiceResult = ChangeResult['outcome']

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

/** Applies one version of a conflict to the current text. `force` overwrites later edits to the same words. */
export function applyChoice(
  doc: Y.Doc,
  conflict: Conflict,
  choice: Side,
  { force = false } = {},
): ChoiceResult {
  if (choice === 'theirs') return 'unchanged'
  if (conflict.kind === 'front' && conflict.field !== null)
    return applyToFront(doc, conflict.field, conflict, force)
  const result = writeChanges(doc, [conflict.patch], { force })
  return 'forced' in result && result.forced !== null ? 'changed' : result.outcome
}
