/** Merges one edit of the exported version with the current text, and expresses the difference as a suggestion. */
import { MAX_COMMENT_LENGTH } from '#shared/plan/limits.ts'
import type { Anchor } from '#shared/text/anchorSchema.ts'
import type { Patch } from '#shared/text/merge/conflict.ts'
import { mergeTrees } from '#shared/text/merge/merge.ts'
import { at, idsOf, type Node, textOf, withoutSource } from '#shared/text/merge/node.ts'
import { trimCommon } from '#shared/text/merge/patchText.ts'
import { NODES } from '#shared/text/schema.ts'
import { splitClauses } from './align.ts'
import type { Edit } from './compare.ts'
import { type CurrentText, type Leaf, leavesOf } from './currentText.ts'

/** How many preceding blocks a patch names, in case the nearest are deleted. */
const ANCHORS = 32

export type Suggested = {
  content: { anchor: Anchor } & ({ suggestion: string } | { patch: Patch })
  /** The same text was also changed in the plan after the export. */
  contested: boolean
  passage: number
}

function applyEdit(nodes: readonly Node[], edit: Edit, depth = 0): Node[] {
  const index = edit.path[depth]
  if (index === undefined) return nodes.slice(0, edit.from).concat(edit.nodes, nodes.slice(edit.to))
  const node = at(nodes, index)
  return nodes.with(index, { ...node, children: applyEdit(node.children, edit, depth + 1) })
}

/** A suggested wording on the changed clauses; null if they are blank, too long or on several lines. */
export function wordingOf(current: CurrentText, passage: number, text: string): Suggested['content'] | null {
  const own = at(current.leaves, passage).text
  const clauses = splitClauses(own)
  const { start, before } = trimCommon(clauses, splitClauses(text))
  // An insertion needs a neighbouring clause to quote.
  const first = before.length === 0 ? Math.max(0, start - 1) : start
  let from = clauses.slice(0, first).join('').length
  const to = clauses.slice(0, first + Math.max(1, before.length)).join('').length
  const end = text.length - (own.length - to)
  while (from < end && own[from] === text[from] && /\s/u.test(own.charAt(from))) from++
  const [anchor, suggestion] = [current.anchorAt(passage, from, to), text.slice(from, end)]
  if (anchor?.quote !== own.slice(from, to) || suggestion.length > MAX_COMMENT_LENGTH) return null
  return /[\r\n]/u.test(anchor.quote + suggestion) ? null : { anchor, suggestion }
}

const keyOf = (node: Node): string => `${idsOf(node)[0]} ${textOf(node)}`

const cellsOf = (nodes: Node[]): Node[] => at(nodes, 0).children.flatMap(({ children }) => children)

/** A patch's `after`, given the blocks above it. */
export const precedingIds = (above: readonly Node[]): string[] =>
  above
    .slice(-ANCHORS)
    .flatMap((node) => idsOf(node).slice(0, 1))
    .reverse()

function patchOf(body: readonly Node[], merged: readonly Node[]): Patch {
  const { start, before, after } = trimCommon(body, merged, keyOf)
  const create = (from: readonly Node[], to: readonly Node[], cell: string | null): Patch => ({
    version: 1,
    cell,
    after: cell === null ? precedingIds(body.slice(0, start)) : [],
    move: [],
    from: from.map(withoutSource),
    to: to.map(withoutSource),
  })
  if ([before, after].every((nodes) => nodes.length === 1 && nodes[0]?.type === NODES.table)) {
    const cells = trimCommon(cellsOf(before), cellsOf(after), keyOf)
    const [[old], [cell]] = [cells.before, cells.after]
    const id = old?.attrs['id']
    if (
      old &&
      cell &&
      cells.before.length + cells.after.length === 2 &&
      typeof id === 'string' &&
      id === cell.attrs['id']
    )
      return create(old.children, cell.children, id)
  }
  return create(before, after, null)
}

/** Null if the plan already has the edit. */
export function suggest(base: readonly Node[], edit: Edit, current: CurrentText): Suggested | null {
  // The reviewer plays `theirs`, which wins a conflict, so the suggestion shows their version against today's.
  const { tree, conflicts } = mergeTrees(
    { front: {}, body: base },
    { front: {}, body: current.body },
    { front: {}, body: applyEdit(base, edit) },
  )
  const leaves = leavesOf(tree.body)
  const { start, before, after } = trimCommon<Leaf>(current.leaves, leaves, ({ text }) => text)
  if (before.length + after.length === 0) return null
  const contested = conflicts.length > 0
  const wording =
    before.length === 1 && after.length === 1 ? wordingOf(current, start, at(after, 0).text) : null
  if (wording) return { content: wording, contested, passage: start }
  const passage = before.length === 0 ? start - 1 : start
  return {
    content: { anchor: current.anchorNear(passage), patch: patchOf(current.body, tree.body) },
    contested,
    passage,
  }
}
