/** Both sides may begin the same section, as the writer does for a plan's first cost. The merged text has it once. */
import { idsOf, type Node, textOf, type Versions } from '#shared/text/merge/node.ts'
import { type Body, isHeading, levelOf, until } from '#shared/text/merge/outline.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { blockIdsOf } from './revert.ts'

/** Moves the earlier of two such sections down to the later, under their heading. */
export function joinTwinSections(body: Body, trees: Versions<Tree>): Body {
  const has = (name: keyof typeof trees, node: Node): boolean =>
    trees[name].body.some((one) => idsOf(one)[0] === blockIdsOf(node)[0])
  const headings = body.filter(isHeading)
  for (const [at, second] of headings.entries()) {
    const first = headings
      .slice(0, at)
      .findLast((one) => levelOf(one) < levelOf(second) || textOf(one) === textOf(second))
    if (!first || textOf(first) !== textOf(second) || levelOf(first) !== levelOf(second)) continue
    const [ours, theirs] = has('ours', first) ? [first, second] : [second, first]
    if (has('theirs', ours) || has('ours', theirs) || has('base', ours) || has('base', theirs)) continue
    const other = first === ours ? 'theirs' : 'ours'
    const own = until(body.slice(body.indexOf(first) + 1), (node) => node === second || has(other, node))
    const rest = body.filter((node) => node !== first && !own.includes(node))
    return joinTwinSections(rest.toSpliced(rest.indexOf(second), 1, theirs, ...own), trees)
  }
  return body
}
