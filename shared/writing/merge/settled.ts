/** What the rows settle is kept out of the merge of words, where it would be a conflict that may take in a neighbour. */
import { verdictKey } from '#shared/plan/verdicts.ts'
import { balanceLines } from '#shared/reading/reader/sums/balance.ts'
import type { Conflict } from '#shared/text/merge/merging/conflict.ts'
import { idsOf, type Node, type Versions } from '#shared/text/merge/node.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { NODES } from '#shared/text/schema.ts'
import { balanceIn } from './derived.ts'
import { locate } from './locate.ts'
import { missingMoves } from './order.ts'
import { isTable } from './revert.ts'
import { isTouched } from './rowEdits.ts'
import type { PlanRow } from './rows.ts'
import { isAboutSum } from './sumChoice.ts'
import { blockIn, type Version } from './version.ts'
import { isTotal, type Merge, type Wanted } from './wanted.ts'

/** A total's block without its figure. */
function aroundSum({ version, block, sum }: PlanRow): string {
  const text = blockIn(version).get(block)?.text ?? ''
  return sum ? text.slice(0, sum.words.start) + text.slice(sum.words.end) : text
}

/** A balance line's block without its label and its figure, which both follow from the rows. */
function aroundBalance(version: Version, id: string): string | undefined {
  const line = balanceLines(version.text.plan).find(({ block }) => block === id)
  return line && blockIn(version).get(id)?.text.replace(line.title, '').replace(line.quote, '')
}

/** The balance lines that only followed a side's rows, where the other side changed or removed them. */
const followedLines = (base: Version, side: Version, other: Version): string[] =>
  balanceIn(side).filter(
    (id) =>
      aroundBalance(side, id) === aroundBalance(base, id) &&
      [side, other].every((one) => blockIn(one).get(id)?.text !== blockIn(base).get(id)?.text),
  )

/** The blocks of the totals whose figures both sides changed. */
const changedTotals = (all: readonly Wanted[]): string[] =>
  all.filter(isTotal).flatMap(({ base: old, ours: own, theirs }) => {
    if (!old || !own || !theirs || own.block !== old.block || aroundSum(own) !== aroundSum(old)) return []
    return [own, theirs].every(({ cells }) => cells.budget !== old.cells.budget) ? old.block : []
  })

/** A side's text with these blocks as the base has them. */
function withBaseBlocks(base: Version, side: Version, ids: readonly string[]): Tree {
  if (ids.length === 0) return side.tree
  const within = (nodes: readonly Node[]): Node[] => nodes.flatMap((node) => [node, ...within(node.children)])
  const old = new Map(within(base.tree.body).map((node) => [`${node.type} ${idsOf(node)[0]}`, node]))
  const restored = (node: Node): Node => {
    const [id = ''] = isTable(node) || node.type === NODES.tableRow ? [] : idsOf(node)
    const twin = ids.some((one) => one === id) ? old.get(`${node.type} ${id}`) : undefined
    if (twin) return { ...twin, attrs: node.attrs }
    return node.children.length === 0 ? node : { ...node, children: node.children.map(restored) }
  }
  return { ...side.tree, body: side.tree.body.map(restored) }
}

/** The three texts without the edits of totals and balance lines that would clash, since derived.ts works those out. */
export function withoutDerivedEdits({ versions, all }: Merge): Versions<Tree> {
  const { base, ours, theirs } = versions
  return {
    base: base.tree,
    ours: withBaseBlocks(base, ours, [...changedTotals(all), ...followedLines(base, ours, theirs)]),
    theirs: withBaseBlocks(base, theirs, followedLines(base, theirs, ours)),
  }
}

/** An edit confirms its row, which is no objection to a colleague's dropping it. */
const isConfirmation = ({ base, ours, theirs }: Wanted, field: string): boolean =>
  !!base?.entry &&
  [base, ours, theirs].some((row) => row?.entry && field.endsWith(verdictKey(row.entry))) &&
  [ours, theirs].some((row) => isTouched(base, row))

/** Whether the rows answer a conflict of the words. An item's position is no question if each month has both sides' order. */
export function isSettled(all: readonly Wanted[], version: Version, conflict: Conflict): boolean {
  const { kind, block, field } = conflict
  if (kind === 'front') return isAboutSum(conflict) || all.some((one) => isConfirmation(one, field ?? ''))
  return (
    kind === 'position' &&
    blockIn(version).get(block ?? '')?.kind === 'monthlyItem' &&
    missingMoves(all, locate(all, version)).length === 0
  )
}
