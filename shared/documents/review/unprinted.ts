import { similarity } from '#shared/plan/compare/similarity.ts'
import { at, type Node, ownText } from '#shared/text/merge/node.ts'
import { NODES } from '#shared/text/schema.ts'
import { isCaption, type PlanLines } from './planLines.ts'

/** A block of the new body. `index` is its place in the old one, unless it is new. */
export type IndexedNode = { node: Node; index: number | undefined }

/** Puts back what plain text cannot carry: images, blank lines, and the captions and tables that did not come back. */
export function withUnprinted({ body, printed }: PlanLines, placed: IndexedNode[]): Node[] {
  const lines = new Map(printed.map((line) => [line.index, line]))
  const placeOf = (index: number): number => placed.findIndex((one) => one.index === index)
  /** The block itself or, if it is gone, the one most like it. */
  const successorOf = (index: number): number => {
    if (placeOf(index) >= 0) return placeOf(index)
    const scores = placed.map(({ node }) => similarity(ownText(at(body, index)), ownText(node)))
    return scores.lastIndexOf(Math.max(...scores))
  }
  const isMissingTable = (index: number): boolean =>
    lines.get(index)?.rows !== undefined && placeOf(index) < 0
  // An annex is a page with up to two lines above its table.
  const annexes = new Set(
    body.flatMap(({ attrs }, index) =>
      'page' in attrs && [1, 2].some((step) => isMissingTable(index + step)) ? [index, index + 1] : [],
    ),
  )
  const placeFor = (index: number): number => {
    const next = lines.get(index + 1)
    if (next && isCaption(body, next) && placeOf(index + 1) >= 0) return placeOf(index + 1)
    if (index === 0) return 0
    if (placeOf(index - 1) >= 0 || !(isMissingTable(index) || annexes.has(index))) {
      // The block above may have become several.
      const above = successorOf(index - 1)
      const end = placed.findIndex(
        (one, place) => place > above && (one.index !== undefined || one.node.type !== NODES.paragraph),
      )
      return !lines.has(index - 1) ? above + 1 : end < 0 ? placed.length : end
    }
    const following = placed.findIndex((one) => (one.index ?? -1) > index)
    return following < 0 ? placed.length : following
  }
  for (const [index, node] of body.entries()) {
    const line = lines.get(index)
    const isKept = !line || line.rows !== undefined || isCaption(body, line) || annexes.has(index)
    if (isKept && placeOf(index) < 0) placed.splice(placeFor(index), 0, { node, index })
  }
  return placed.map(({ node }) => node)
}
