/**
 * The text that a Word file's edits want, and which of them make up a change. Those edits give the suggestion its authors
 * and its event id, so a second import adds nothing.
 */
import { similarity } from '#shared/plan/compare/similarity.ts'
import { leavesOf } from '#shared/text/merge/applying/leaves.ts'
import { type Node, ownText } from '#shared/text/merge/node.ts'
import { trimCommon } from '#shared/text/merge/applying/patchText.ts'
import type { StoredChange } from '#shared/text/merge/storedChange.ts'
import { nodeWithText } from '#shared/text/merge/applying/nodeWithText.ts'
import type { ReviewEdit } from './compare.ts'
import { comparedLineKey } from './lineUnits.ts'
import { pick } from './newBlocks.ts'
import type { PrintedText } from './printedText.ts'

type Body = readonly Node[]

/** A deleted and an added line that are this alike are one line that moved. */
const SAME_LINE = 0.75

/** The old block at its new place, which decides its type, month and list. */
function moved(old: Node, added: Node): Node {
  const { months: _months, monthHeading: _heading, list: _list, listItem: _item, ...own } = old.attrs
  const ids = pick(old.attrs, 'id', ...('listItem' in added.attrs ? ['listItem'] : []))
  const attrs = { ...(old.type === added.type && own), ...added.attrs, ...ids }
  return { ...nodeWithText(old, ownText(added)), type: added.type, attrs }
}

/** Word has a move as a deletion and an insertion. Maps each such new block to the one that it is. */
function findMoves(base: Body, edits: readonly ReviewEdit[]): Map<Node, Node> {
  const lines = (nodes: Body): { node: Node; key: string }[] =>
    nodes.map((node) => ({ node, key: comparedLineKey(ownText(node)) })).filter(({ key }) => key !== '')
  const own = edits.filter(({ path, reworded }) => path.length === 0 && !reworded)
  const deleted = lines(own.flatMap(({ from, to }) => base.slice(from, to)))
  const moves = new Map<Node, Node>()
  for (const { node, key } of lines(own.flatMap(({ nodes }) => nodes))) {
    const scores = deleted.map((one) => similarity(one.key, key))
    const best = scores.indexOf(Math.max(SAME_LINE, ...scores))
    for (const old of best < 0 ? [] : deleted.splice(best, 1)) moves.set(node, moved(old.node, node))
  }
  return moves
}

/** By block or cell, the range of its old text that changes. */
function spansOf({
  from,
  to,
  cell,
  move,
}: Pick<StoredChange, 'cell' | 'move'> & Record<'from' | 'to', Body>): Map<unknown, [number, number]> {
  const [old, now] = [from, to].map((nodes) => Map.groupBy(leavesOf(nodes, cell), ({ id }) => id))
  const spans = new Map<unknown, [number, number]>()
  for (const id of [...(old?.keys() ?? []), ...(now?.keys() ?? [])]) {
    const [a, b] = [old, now].map((leaves) => leaves?.get(id)?.flatMap(({ text }) => text.split('')))
    const { start, before, after } = trimCommon(a ?? [], b ?? [])
    if (!a || !b || move.includes(id ?? '')) spans.set(id, [0, Infinity])
    else if (before.length + after.length > 0) spans.set(id, [start, start + before.length])
  }
  return spans
}

/** `edits` are those of the printed words. The result has the stored ones. */
export function wantedText(
  text: PrintedText,
  edits: readonly ReviewEdit[],
): { body: Body; editsOf: (change: StoredChange) => ReviewEdit[] } {
  const base = text.body
  const moves = findMoves(base, edits)
  const parentOf = ({ path }: ReviewEdit): Node | undefined =>
    path.reduce<Node | undefined>((parent, index) => (parent?.children ?? base)[index], undefined)
  const siblingsOf = (edit: ReviewEdit): Body => parentOf(edit)?.children ?? base
  const nodesOf = ({ nodes }: ReviewEdit): Body => nodes.map((node) => moves.get(node) ?? node)
  const bySiblings = Map.groupBy(edits, siblingsOf)
  const revise = (nodes: Body): Body =>
    (bySiblings.get(nodes) ?? [])
      .toSorted((a, b) => b.from - a.from || b.to - a.to)
      .reduce(
        (all, edit) => all.slice(0, edit.from).concat(edit.reworded ?? nodesOf(edit), all.slice(edit.to)),
        nodes,
      )
      .map((node) => (node.children.length > 0 ? { ...node, children: revise(node.children) } : node))
  const touched = edits.map((edit) => {
    const id = parentOf(edit)?.attrs['id']
    const printed = siblingsOf(edit).slice(edit.from, edit.to)
    const [from, to] = [text.restore(printed, printed), text.restore(printed, nodesOf(edit))]
    return {
      edit,
      spans: spansOf({ from, to, cell: typeof id === 'string' ? id : null, move: [] }),
    }
  })
  const editsOf = (change: StoredChange): ReviewEdit[] => {
    const own = [...spansOf(change)]
    const near = touched.filter(({ spans }) => own.some(([id]) => spans.has(id)))
    const overlapping = near.filter(({ spans }) =>
      own.some(
        ([id, [start, end]]) => start <= (spans.get(id)?.[1] ?? -1) && (spans.get(id)?.[0] ?? 0) <= end,
      ),
    )
    return (overlapping.length > 0 ? overlapping : near).map(({ edit }) => edit)
  }
  return { body: text.restore(base, revise(base)), editsOf }
}
