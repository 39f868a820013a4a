import type * as Y from 'yjs'
import { liftMonthHeading } from './arrange.ts'
import { copyValues } from './attributes.ts'
import { mergeBlocks } from './blocks.ts'
import { alignVersions, nodesOf } from './clusters.ts'
import { type Conflict, describeValue, type Patch, type Report } from './conflict.ts'
import { keepListsConsecutive } from './listNumbers.ts'
import { addTo, changedKeys, idsOf, type Node, sameList, sameNode, type Side } from './node.ts'
import { readTree, type Tree } from './tree.ts'
import { writeTree } from './write.ts'

/** `changed`: the same words were edited again since. `missing`: their cell is gone. Neither writes anything. */
export type ChoiceResult = 'applied' | 'unchanged' | 'changed' | 'missing'

const hasId = (node: Node, ids: readonly string[]): boolean => idsOf(node).some((id) => ids.includes(id))

function findAnchor(blocks: readonly Node[], ids: readonly string[]): Node | undefined {
  for (const id of ids) {
    const anchor = blocks.find((node) => hasId(node, [id]))
    if (anchor !== undefined) return anchor
  }
  return undefined
}

/** Merges the patch with the blocks that hold its text by now; all other blocks stay as they are. */
function patchBlocks(blocks: readonly Node[], { after, move, from, to }: Patch, report: Report): Node[] {
  const ids = to.flatMap(idsOf)
  const lines = alignVersions({ base: from, ours: blocks, theirs: to }).ours
  const affected = nodesOf(
    lines.filter(
      ({ node, tokens }) =>
        hasId(node, ids) || tokens.some(({ base, doubtful }) => base !== null && !doubtful),
    ),
  )
  // The chosen version plays `theirs`, so that it wins.
  const merged = mergeBlocks({ base: from, ours: affected, theirs: to }, report)
  const replacements = new Map<Node | undefined, Node[]>(affected.map((node) => [node, []]))
  let slot = affected[0]
  for (const node of merged) {
    slot = affected.find((old) => hasId(old, idsOf(node))) ?? slot
    addTo(replacements, slot, node)
  }
  const patched = blocks.flatMap((node) => replacements.get(node) ?? node)
  const placed = [...(replacements.get(undefined) ?? []), ...patched.filter((node) => hasId(node, move))]
  if (placed.length === 0) return patched
  const result = patched.filter((node) => !placed.includes(node))
  const anchor = findAnchor(result, after)
  const place = anchor !== undefined ? result.indexOf(anchor) + 1 : after.length > 0 ? result.length : 0
  result.splice(place, 0, ...placed)
  for (const seam of [place, place + placed.length]) liftMonthHeading(result, seam)
  return result
}

function patchCell(nodes: readonly Node[], patch: Patch, report: Report): Node[] | null {
  for (const node of nodes) {
    const children =
      node.attrs['id'] === patch.cell
        ? patchBlocks(node.children, patch, report)
        : patchCell(node.children, patch, report)
    if (children !== null) return nodes.map((other) => (other === node ? { ...node, children } : other))
  }
  return null
}

function patchTree(tree: Tree, conflict: Conflict, report: Report): Tree | null {
  const { kind, field, patch, ours, theirs } = conflict
  if (kind === 'front' && field !== null) {
    if (describeValue(tree.front[field] ?? undefined) !== theirs) report.conflicts.push(conflict)
    return { ...tree, front: copyValues(tree.front, ours === '' ? {} : { [field]: ours }, [field]) }
  }
  const body =
    patch.cell === null
      ? keepListsConsecutive(tree.body, patch, (blocks, own) => patchBlocks(blocks, own, report))
      : patchCell(tree.body, patch, report)
  return body && { ...tree, body }
}

/** Applies one version of a conflict to the current text. `force` overwrites later edits to the same words. */
export function applyChoice(
  doc: Y.Doc,
  conflict: Conflict,
  choice: Side,
  { force = false } = {},
): ChoiceResult {
  if (choice === 'theirs') return 'unchanged'
  const current = readTree(doc)
  const report: Report = { conflicts: [], merged: 0 }
  const tree = patchTree(current, conflict, report)
  if (tree === null) return 'missing'
  if (changedKeys(current.front, tree.front).length === 0 && sameList(current.body, tree.body, sameNode))
    return 'unchanged'
  if (report.conflicts.some(({ kind }) => kind !== 'position') && !force) return 'changed'
  writeTree(doc, tree)
  return 'applied'
}
