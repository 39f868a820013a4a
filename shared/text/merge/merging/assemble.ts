/** Gives merged text its block types, attributes and children. */
import { NODES } from '../../schema.ts'
import { copyValues, mergeShape } from '../attributes.ts'
import type { MergedBlock } from '../matching/clusters.ts'
import { createConflict, describeValue, type MergeLog } from './conflict.ts'
import type { ClusterHunks } from './hunks.ts'
import { deriveId, mapVersions, type Node, SIDES, type Versions } from '../node.ts'
import type { Rendered } from './render.ts'
import { baseLineOf, type Token } from '../tokens.ts'

export type MergeChildren = (nodes: Versions<Node>, report: MergeLog) => readonly Node[]

/** Merges the type, attributes and children of a node that both sides kept. */
export function mergeNode(
  nodes: Versions<Node>,
  runs: Node['runs'],
  children: readonly Node[],
  report: MergeLog,
): Node {
  const { type, attrs, clashes } = mergeShape(nodes)
  const node = { ...(type === nodes.theirs.type ? nodes.theirs : nodes.ours), attrs, runs, children }
  for (const { field, values, alternative } of clashes) {
    const details = { kind: 'attribute', field, ...mapVersions(values, describeValue) } as const
    report.conflicts.push(createConflict(details, [node], [{ ...node, ...alternative }]))
  }
  return node
}

const kindOf = ({ type, attrs }: Node): string => JSON.stringify([type, attrs['months'], attrs['list']])

/** `node` with the type, month and list of `model`. A second heading would start a section that nobody wrote. */
function convertLike(node: Node, model: Node): Node {
  const type = model.type === NODES.heading && node.type !== model.type ? NODES.paragraph : model.type
  const listItem = node.attrs['listItem'] ?? deriveId(String(node.attrs['id']))
  const { months, list } = model.attrs
  const values = { months, list, listItem: list === undefined ? undefined : listItem }
  const theirs = {
    type,
    attrs: copyValues(node.attrs, values, [...Object.keys(values), 'monthHeading', 'number']),
  }
  return { ...node, type, attrs: mergeShape({ base: node, ours: node, theirs }).attrs }
}

/** The second half of a split block follows the type, month or list that the other side gave the block. */
function splitOff({ kept }: ClusterHunks, start: Token): Node {
  const { node, tokens } = start.line
  const source = tokens.find(({ base }) => kept.ours.has(base) && kept.theirs.has(base))?.base
  const isOurs = tokens.some((token) => kept.ours.get(token.base) === token)
  const other = kept[isOurs ? 'theirs' : 'ours'].get(source)?.line
  if (!source || !other || kindOf(node) !== kindOf(source.line.node) || kindOf(node) === kindOf(other.node))
    return node
  // A join converts nothing, although it can take an item into another month.
  const isJoined = (baseLineOf(other) ?? source.line) !== source.line
  return isJoined && (other.node.type !== node.type || node.type !== NODES.monthlyItem)
    ? node
    : convertLike(node, other.node)
}

export function toBlocks(
  script: ClusterHunks,
  rendered: readonly Rendered[],
  mergeChildren: MergeChildren,
  report: MergeLog,
): MergedBlock[] {
  return rendered.flatMap(({ start, runs }) => {
    const original = start.base ?? start
    const [theirs, ours] = SIDES.map((side) => script.kept[side].get(original)?.line.node)
    const only = theirs ?? ours ?? splitOff(script, start)
    // Nobody wrote this empty block: its text was deleted by one side and split off by the other.
    if (runs.length === 0 && only.runs.length > 0 && (ours ?? only).runs.length > 0) return []
    if (ours === undefined || theirs === undefined) return { key: start.line.key, node: { ...only, runs } }
    const nodes = { base: original.line.node, ours, theirs }
    return { key: start.line.key, node: mergeNode(nodes, runs, mergeChildren(nodes, report), report) }
  })
}
