/** Set-aside records that 0.1 stored in a browser. */
import { deriveId, idsOf, type Node, withoutSource } from '#shared/text/merge/node.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { NODES } from '#shared/text/schema.ts'
import type { UpgradeStep } from '../step.ts'

/** A record's two sides of a merge, and the plan's present text. */
export type SetAsideSides = {
  record: { id: string; reason: string; done: readonly string[] }
  base: Tree
  ours: Tree
  current: Tree
}

/** 0.1 noted under a name of its own that the text outside any block was applied. */
function withoutAppliedStray(sides: SetAsideSides): SetAsideSides {
  const { record, ours } = sides
  if (!record.done.includes('stray')) return sides
  const body = ours.body.filter(({ attrs }) => attrs['id'] !== deriveId(record.id))
  return { ...sides, ours: { ...ours, body } }
}

/** 0.1 kept a lost cell as a paragraph with the cell's id. Puts it into its table, if that still exists. */
function restoreCells(kept: Tree, { current }: SetAsideSides): Tree {
  const byId = new Map(kept.body.map((node) => [node.attrs['id'], node]))
  const placed = new Set<Node>()
  const fill = (node: Node): Node => {
    const lost = byId.get(node.attrs['id'])
    if (lost === undefined) return { ...node, children: node.children.map(fill) }
    placed.add(lost)
    const [first] = node.children
    return first === undefined
      ? { ...node, runs: lost.runs }
      : { ...node, children: [{ ...first, runs: lost.runs }] }
  }
  const tables = current.body
    .filter(({ type }) => type === NODES.table)
    .map(withoutSource)
    .map(fill)
  return { ...kept, body: [...kept.body.filter((node) => !placed.has(node)), ...tables] }
}

/** 0.1 put an empty paragraph with the previous block's id before a lost block, to mark its place. */
const isPlaceholder = ({ type, attrs, runs }: Node): boolean =>
  type === NODES.paragraph && runs.length === 0 && Object.keys(attrs).length === 1

/**
 * Such a record holds only the lost blocks and their placeholders. The rest is taken from the current text, or the
 * merge would read a neighbour as the lost block's replacement.
 */
function addOtherBlocks(kept: Tree, { ours, current }: SetAsideSides): Tree {
  const blocks = current.body.filter(({ type }) => type !== NODES.table).map(withoutSource)
  const placeholders = new Set(ours.body.filter(isPlaceholder).flatMap(idsOf))
  const neighbours = new Map(
    blocks.flatMap((node) => idsOf(node).flatMap((id) => (placeholders.has(id) ? [[id, node]] : []))),
  )
  const body = kept.body.map((node) => neighbours.get(String(node.attrs['id'])) ?? node)
  const ids = new Set(body.flatMap(idsOf))
  return { ...kept, body: [...body, ...blocks.filter((node) => !idsOf(node).some((id) => ids.has(id)))] }
}

/** Makes a step of a rule for each side of a record of words that were typed into a deleted block. */
const ofLostBlocks =
  (restore: (kept: Tree, sides: SetAsideSides) => Tree) =>
  (sides: SetAsideSides): SetAsideSides =>
    sides.record.reason === 'merged-away'
      ? { ...sides, base: restore(sides.base, sides), ours: restore(sides.ours, sides) }
      : sides

export const SET_ASIDE_UPGRADES: readonly UpgradeStep<SetAsideSides>[] = [
  { name: 'stray text that was applied is left out', writtenUpTo: '0.1', up: withoutAppliedStray },
  { name: 'lost cells return to their tables', writtenUpTo: '0.1', up: ofLostBlocks(restoreCells) },
  { name: 'lost blocks get the rest of the text', writtenUpTo: '0.1', up: ofLostBlocks(addOtherBlocks) },
]
