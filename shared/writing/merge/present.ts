/** A conflict stores the text's version as it was at the merge. This finds what stands there now. */
import {
  type Conflict,
  CONTEXT_LENGTH,
  describe,
  describeValue,
} from '#shared/text/merge/merging/conflict.ts'
import { idsOf, type Node, ownText, textOf } from '#shared/text/merge/node.ts'
import type { Body } from '#shared/text/merge/outline.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { applyOurPatch } from './resolve.ts'
import { isAboutSum } from './sumChoice.ts'
import { blockNodes } from './revert.ts'

/** Takes the place of a conflict's own versions. */
export type Present = Pick<Conflict, 'theirs'> & Partial<Pick<Conflict, 'base' | 'ours' | 'before' | 'after'>>

const idOf = (node: Node): string => idsOf(node)[0] ?? ''

/** The blocks of `body` that a conflict is about. */
function passageOf(body: Body, { patch: { cell, from, to } }: Conflict): Node[] {
  const ids = new Set(cell === null ? blockNodes([...from, ...to]).map(idOf) : [cell])
  return blockNodes(body).filter((node) => ids.has(idOf(node)))
}

/** The value that the text has, for a conflict that is not about words. Undefined if it cannot be told. */
function valueIn({ front, body }: Tree, conflict: Conflict): string | undefined {
  const { kind, field, patch, theirs } = conflict
  if (kind === 'position') {
    const at = body.findIndex((node) => idOf(node) === patch.move[0])
    return at < 0
      ? undefined
      : body
          .slice(Math.max(0, at - 1), at)
          .map(ownText)
          .join('')
  }
  if (field === null) return undefined
  if (kind === 'front') return describeValue(front[field] ?? undefined)
  const valueOf = (node: Node): string => describeValue(field === 'type' ? node.type : node.attrs[field])
  const [[old], [node]] = [patch.from, passageOf(body, conflict)]
  return patch.cell === null && old && node && valueOf(old) === theirs ? valueOf(node) : undefined
}

/** Changes whenever an edit could change what a conflict's card says. */
export const conflictStamp = (tree: Tree, conflict: Conflict): string =>
  JSON.stringify([
    passageOf(tree.body, conflict).map((node) => [node.type, node.attrs, textOf(node)]),
    valueIn(tree, conflict),
    isAboutSum(conflict) && [
      tree.front,
      blockNodes(tree.body)
        .filter((node) => idOf(node) === conflict.block)
        .map(textOf),
    ],
  ])

/** The words of `current` that a choice of ours replaces, if it changes nothing else. It gives `chosen`. */
function inPlaceOf({ ours, before, after }: Conflict, current: string, chosen: string): Present | undefined {
  for (let at = ours === '' ? -1 : chosen.indexOf(ours); at >= 0; at = chosen.indexOf(ours, at + 1)) {
    const [head, tail] = [chosen.slice(0, at), chosen.slice(at + ours.length)]
    if (head.length + tail.length > current.length || !current.startsWith(head) || !current.endsWith(tail))
      continue
    const theirs = current.slice(head.length, current.length - tail.length)
    const isSameContext = head.endsWith(before) && tail.startsWith(after)
    return isSameContext
      ? { theirs }
      : { theirs, before: head.slice(-CONTEXT_LENGTH), after: tail.slice(0, CONTEXT_LENGTH) }
  }
  return undefined
}

const differing = (nodes: Node[], others: Node[]): Node[] =>
  nodes.filter((node) => !others.some((one) => idOf(one) === idOf(node) && textOf(one) === textOf(node)))

/** A patch in a cell holds only some of its lines. */
const isAsMerged = ({ patch }: Conflict, merged: string, now: string): boolean =>
  merged === now || (patch.cell !== null && merged !== '' && `\n${now}\n`.includes(`\n${merged}\n`))

/** Compares the text with what Use would make of it, so that the two versions are what the two buttons give. */
function wordsIn(tree: Tree, conflict: Conflict): Present | null {
  const { base, ours, theirs, patch } = conflict
  const passage = passageOf(tree.body, conflict)
  const [merged, now] = [describe(blockNodes(patch.from)), describe(passage)]
  if (isAsMerged(conflict, merged, now)) return null
  const result = applyOurPatch(tree, conflict)
  const chosen = 'tree' in result ? result.tree : result.forced
  if (chosen === null)
    return theirs === '' || (now.includes(theirs) && merged.includes(theirs)) ? null : { theirs: '' }
  const wanted = passageOf(chosen.body, conflict)
  const [from, to] =
    result.outcome === 'unchanged'
      ? [passage, wanted]
      : [differing(passage, wanted), differing(wanted, passage)]
  const [narrow] = from.flatMap((node) => {
    const twin = to.find((one) => idOf(one) === idOf(node))
    return (twin && inPlaceOf(conflict, textOf(node), textOf(twin))) ?? []
  })
  // An edit elsewhere in the passage leaves the stored versions true.
  if (result.outcome === 'applied' && (now.includes(theirs) || !merged.includes(theirs))) return null
  if (narrow) return narrow.theirs === theirs ? null : narrow
  const whole = describe(to)
  const original = ours !== '' && whole.includes(ours) ? whole.replace(ours, () => base) : base
  return { theirs: describe(from), ours: whole, base: original, before: '', after: '' }
}

/** Null while the conflict's own versions are true. The role of a sum is always read from the text (sumChoice.ts). */
export function presentVersions(tree: Tree, conflict: Conflict): Present | null {
  if (isAboutSum(conflict)) return null
  if (!['attribute', 'front', 'position'].includes(conflict.kind)) return wordsIn(tree, conflict)
  const value = valueIn(tree, conflict)
  return value === undefined || value === conflict.theirs ? null : { theirs: value }
}
