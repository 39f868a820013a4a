/** If both sides add a plan's first cost, each begins a section 经费预算. The merged text gets that section once. */
import { idsOf, mapVersions, type Node, SIDES, textOf, type Versions } from '#shared/text/merge/node.ts'
import { type Body, hasId, isHeading, outlineLevel, until } from '#shared/text/merge/outline.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { blockIdsOf } from './revert.ts'

type Has = (name: keyof Versions<Tree>, node: Node) => boolean

/** Joins two new sections with the same heading, at the place of the later one. */
function withOneHeading(body: Body, has: Has): Body {
  const headings = body.filter(isHeading)
  for (const [at, second] of headings.entries()) {
    const first = headings
      .slice(0, at)
      .findLast((one) => outlineLevel(one) < outlineLevel(second) || textOf(one) === textOf(second))
    if (!first || textOf(first) !== textOf(second) || outlineLevel(first) !== outlineLevel(second)) continue
    const [ours, theirs] = has('ours', first) ? [first, second] : [second, first]
    if (has('theirs', ours) || has('ours', theirs) || has('base', ours) || has('base', theirs)) continue
    const other = first === ours ? 'theirs' : 'ours'
    const own = until(body.slice(body.indexOf(first) + 1), (node) => node === second || has(other, node))
    const rest = body.filter((node) => node !== first && !own.includes(node))
    return withOneHeading(rest.toSpliced(rest.indexOf(second), 1, theirs, ...own), has)
  }
  return body
}

/** Moves a side's new lines back under their heading, if the other side's next new section has come between. */
function withOwnLines(body: Body, side: Body, has: Has): Body {
  let result = body
  for (const [at, heading] of side.entries()) {
    if (!isHeading(heading) || has('base', heading)) continue
    const ids = until(side.slice(at + 1), (node) => isHeading(node) || has('base', node)).flatMap(idsOf)
    const lines = result.filter((node) => hasId(node, ids))
    const [first] = lines
    const above = first ? result.slice(0, result.indexOf(first)) : []
    const start = above.findLastIndex((node) => isHeading(node) && textOf(node) === textOf(heading))
    const end = above.findIndex((node, index) => index > start && isHeading(node))
    if (start >= 0 && end >= 0 && !above.slice(start).some((node) => has('base', node)))
      result = result.filter((node) => !lines.includes(node)).toSpliced(end, 0, ...lines)
  }
  return result
}

export function joinTwinSections(body: Body, trees: Versions<Tree>): Body {
  const old = new Set(trees.base.body.filter(isHeading).flatMap(idsOf))
  if (body.every((node) => !isHeading(node) || old.has(idsOf(node)[0] ?? ''))) return body
  const ids = mapVersions(trees, (tree) => new Set(tree.body.flatMap(blockIdsOf)))
  const has: Has = (name, node) => ids[name].has(blockIdsOf(node)[0] ?? '')
  return SIDES.reduce((text, side) => withOwnLines(text, trees[side].body, has), withOneHeading(body, has))
}
