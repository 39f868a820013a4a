/**
 * Set-aside records that 0.1 stored in a browser. They convert only against the plan's present text, so they are no
 * steps.
 */
import { idsOf, type Node, withoutSource } from '#shared/text/merge/node.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { NODES } from '#shared/text/schema.ts'

/** Whether the record's text outside any block was applied, which 0.1 noted under a name of its own. */
export const hasAppliedStrayText = (done: readonly string[]): boolean => done.includes('stray')

/** 0.1 kept a lost cell as a paragraph with the cell's id. Puts it into its table, if that still exists. */
function restoreCells(kept: Tree, current: Tree): Tree {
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
function addOtherBlocks(kept: Tree, ours: Tree, current: Tree): Tree {
  const blocks = current.body.filter(({ type }) => type !== NODES.table).map(withoutSource)
  const placeholders = new Set(ours.body.filter(isPlaceholder).flatMap(idsOf))
  const neighbours = new Map(
    blocks.flatMap((node) => idsOf(node).flatMap((id) => (placeholders.has(id) ? [[id, node]] : []))),
  )
  const body = kept.body.map((node) => neighbours.get(String(node.attrs['id'])) ?? node)
  const ids = new Set(body.flatMap(idsOf))
  return { ...kept, body: [...body, ...blocks.filter((node) => !idsOf(node).some((id) => ids.has(id)))] }
}

/** One side of a 'merged-away' record as a whole text. `ours` is the record's own side. */
export const wholeTextOf = (kept: Tree, ours: Tree, current: Tree): Tree =>
  addOtherBlocks(restoreCells(kept, current), ours, current)
