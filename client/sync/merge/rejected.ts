import type * as Y from 'yjs'
import { hashOf } from '#shared/plan/hash.ts'
import { blockOf, type Conflict } from '#shared/text/merge/conflict.ts'
import { createNode, deriveId, idsOf, type Node, withoutSource } from '#shared/text/merge/node.ts'
import { listChanges } from '#shared/text/merge/pending.ts'
import { readTree, type Tree } from '#shared/text/merge/tree.ts'
import { NODES } from '#shared/text/schema.ts'
import type { RejectedRecord } from '../storage/rejectedRecord.ts'
import { strayText } from '../yjs/structStore.ts'
import { docOf } from '../yjs/updates.ts'

/** One edit that was set aside. `place` is its block id or `front:<key>`; `key` identifies the edit. */
export type RejectedEdit = Conflict & { key: string; place: string }

function readOurs({ id, mine, done }: RejectedRecord): Tree {
  const doc = docOf(mine)
  const [tree, text] = [readTree(doc), strayText(doc)]
  // The first release marked stray text as done under this name.
  if (text.trim() === '' || done.includes('stray')) return tree
  const stray = { ...createNode(NODES.paragraph, { id: deriveId(id) }), runs: [{ text, marks: '' }] }
  return { ...tree, body: [...tree.body, stray] }
}

/** The first release kept a lost cell as a paragraph with the cell's id. Puts it into its table, if that still exists. */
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

/** The first release put an empty paragraph with the previous block's id before a lost block, to mark its place. */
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

const trees = new WeakMap<RejectedRecord, { base: Tree | null; ours: Tree }>()

/** The edits of a record that the text does not have and that were not applied before. */
export function rejectedEdits(record: RejectedRecord, current: Y.Doc): RejectedEdit[] {
  const read = trees.get(record) ?? {
    base: record.base && readTree(docOf(record.base)),
    ours: readOurs(record),
  }
  trees.set(record, read)
  const now = readTree(current)
  // Without a base, a block that we lack or have elsewhere may be a colleague's work.
  const isOurs = ({ kind, ours }: Conflict): boolean =>
    read.base !== null || (ours !== '' && kind !== 'position')
  const restore = (tree: Tree): Tree =>
    record.reason === 'merged-away' ? addOtherBlocks(restoreCells(tree, now), read.ours, now) : tree
  return listChanges(restore(read.base ?? now), restore(read.ours), now)
    .filter(isOurs)
    .map((edit) => {
      const { kind, field, patch, block, before, ours } = edit
      const own = patch.cell ?? blockOf(patch.to[0] ?? patch.from[0]) ?? block ?? ''
      const place = kind === 'front' ? `front:${field}` : own
      return { ...edit, place, key: `${place} ${hashOf(JSON.stringify([kind, field, block, before, ours]))}` }
    })
    .filter(({ key, place }) => !record.done.includes(place) && !record.done.includes(key))
}
