/** Divides the difference between two versions of a plan's blocks into changes that can be accepted one by one. */
import { longestIncreasingSubsequence } from '#shared/plan/longestIncreasingSubsequence.ts'
import { paragraphNumber } from '#shared/plan/paragraphNumbers.ts'
import { at, deriveId, idsOf, type Node, ownText } from '#shared/text/merge/node.ts'
import { pairBlocks } from '#shared/text/merge/pair.ts'
import { NODES } from '#shared/text/schema.ts'
import { type Gap, gapsOf, type Pair, splitClauses } from './align.ts'

/** `isPair`: one block in both versions, which may be unchanged. Otherwise blocks come, go, split or join. */
export type Change = Gap & { isPair: boolean }

export const descendantsOf = (nodes: readonly Node[]): Node[] =>
  nodes.flatMap((node) => [node, ...descendantsOf(node.children)])

/** Typed numbers follow from the order of their paragraphs. */
export const unnumberedText = (node: Node): string =>
  ownText(node).slice(paragraphNumber(ownText(node))?.text.length ?? 0)

const changesMonth = (a: Node | undefined, b: Node | undefined): boolean =>
  a?.type === NODES.monthlyItem && b?.type === a.type && a.attrs['months'] !== b.attrs['months']

/** The blocks that stay in their order and their month. */
function stayingPairs(before: readonly Node[], after: readonly Node[]): Pair[] {
  const pairs = pairBlocks(before, after).flatMap((a, b): Pair[] =>
    a < 0 || changesMonth(before[a], after[b]) ? [] : [[a, b]],
  )
  const ordered = new Set(longestIncreasingSubsequence(pairs.map(([a]) => a)))
  return pairs.filter((_, index) => ordered.has(index))
}

function withNewIds(node: Node, taken: ReadonlySet<unknown>, seed: string): Node {
  const attrs = { ...node.attrs }
  for (const name of ['id', 'listItem'])
    if (taken.has(attrs[name])) attrs[name] = deriveId(`${seed} ${String(attrs[name])}`)
  return { ...node, attrs, children: node.children.map((child) => withNewIds(child, taken, seed)) }
}

export const spanOf = (first: Gap, last: Gap): Change => ({
  before: [first.before[0], last.before[1]],
  after: [first.after[0], last.after[1]],
  isPair: false,
})

/** A move is a deletion and an insertion, so `blocks` is `after` with new ids, made from `seed`, for what moved. */
export function findChanges(
  before: readonly Node[],
  after: readonly Node[],
  seed: string,
): { blocks: Node[]; changes: Change[] } {
  const pairs = stayingPairs(before, after)
  const staying = new Set(pairs.map(([, b]) => b))
  const taken = new Set(descendantsOf(before).flatMap(idsOf))
  const blocks = after.map((node, b) => (staying.has(b) ? node : withNewIds(node, taken, seed)))
  const steps: Change[] = [
    ...pairs.map(([a, b]): Change => ({ before: [a, a + 1], after: [b, b + 1], isPair: true })),
    ...gapsOf(pairs, before.length, after.length).map((gap) => ({ ...gap, isPair: false })),
  ].sort((x, y) => x.before[0] + x.after[0] - y.before[0] - y.after[0])

  const edgeChanged = (pair: Change, edge: 0 | -1): boolean =>
    splitClauses(unnumberedText(at(before, pair.before[0]))).at(edge) !==
    splitClauses(unnumberedText(at(after, pair.after[0]))).at(edge)
  // Text may have crossed a changed edge, as in a split or a join. Accepting half of that would lose it.
  const joined: Change[] = []
  for (const [index, step] of steps.entries()) {
    const previous = steps[index - 1]
    const joins =
      previous !== undefined &&
      previous.isPair !== step.isPair &&
      (step.isPair ? edgeChanged(step, 0) : edgeChanged(previous, -1))
    joined.push(joins ? spanOf(at(joined.splice(-1), 0), step) : step)
  }
  // As one replacement, a move into the next month would show no difference.
  const changes = joined.flatMap((change): Change[] => {
    const { before: old, after: now, isPair } = change
    const isReplaced = old[0] < old[1] && now[0] < now[1]
    if (!isReplaced || !changesMonth(before[old[0]], after[now[0]])) return [change]
    if (pairs.some(([, b]) => now[0] <= b && b < now[1])) return [change]
    return [
      { before: old, after: [now[0], now[0]], isPair },
      { before: [old[1], old[1]], after: now, isPair },
    ]
  })
  return { blocks, changes }
}
