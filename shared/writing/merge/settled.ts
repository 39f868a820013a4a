/** Removes the conflicts of words that the rows answer. If both sides change a cost, their two new totals are no question. */
import { balanceLines } from '#shared/reading/reader/sums.ts'
import type { Conflict } from '#shared/text/merge/merging/conflict.ts'
import { idsOf, type Node, type Side, type Versions } from '#shared/text/merge/node.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { NODES } from '#shared/text/schema.ts'
import { balanceIn, derivedSerials } from './derived.ts'
import { locateRows } from './locate.ts'
import { missingMoves } from './order.ts'
import { isTable } from './revert.ts'
import { isAboutRow, isTouched } from './rowEdits.ts'
import type { VersionedRow } from './rows.ts'
import { contestedDecision } from './sumChoice.ts'
import { blocksByIdIn, type Version } from './version.ts'
import { isTotal, type Merge, rowsOfLineage, type WantedRow } from './wanted.ts'

/** A total's block without its figure. */
function aroundSum({ version, block, sum }: VersionedRow): string {
  const text = blocksByIdIn(version).get(block)?.text ?? ''
  return sum ? text.slice(0, sum.words.start) + text.slice(sum.words.end) : text
}

/** A balance line's block without its label and its figure, which both follow from the rows. */
function aroundBalance(version: Version, id: string): string | undefined {
  const line = balanceLines(version.text.plan).find(({ block }) => block === id)
  return line && blocksByIdIn(version).get(id)?.text.replace(line.title, '').replace(line.quote, '')
}

/** The blocks in which a side changed only what the merge works out: a total's figure, a balance line or a 序号. */
function derivedBlocks({ versions, all, seen }: Merge, name: Side): string[] {
  const { base, [name]: side } = versions
  const totals = all
    .filter(isTotal)
    .flatMap(({ base: old, [name]: own }) =>
      old && own?.block === old.block && aroundSum(own) === aroundSum(old) ? old.block : [],
    )
  const lines = balanceIn(side).filter((id) => aroundBalance(side, id) === aroundBalance(base, id))
  return [...(name === 'ours' ? totals : []), ...lines, ...derivedSerials(side, seen)]
}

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

/** The three texts, without the edits of derived figures in blocks that both sides changed. Two new totals do not clash. */
export function withoutDerivedEdits(merge: Merge): Versions<Tree> {
  const { base, ours, theirs } = merge.versions
  const isChangedTwice = (id: string): boolean =>
    [ours, theirs].every((side) => blocksByIdIn(side).get(id)?.text !== blocksByIdIn(base).get(id)?.text)
  const without = (name: Side): Tree =>
    withBaseBlocks(base, merge.versions[name], derivedBlocks(merge, name).filter(isChangedTwice))
  return { base: base.tree, ours: without('ours'), theirs: without('theirs') }
}

/** Editing a row confirms it, which is no objection to a colleague's dropping it. */
const isConfirmation = (wanted: WantedRow, conflict: Conflict): boolean =>
  rowsOfLineage(wanted).some((row) => isAboutRow(conflict, row)) &&
  [wanted.ours, wanted.theirs].some((row) => isTouched(wanted.base, row))

/** Whether a member has to choose between two values of `front`. Of the other decisions, the first to arrive holds. */
function needsChoice(all: readonly WantedRow[], conflict: Conflict): boolean {
  const about = contestedDecision(conflict)?.about
  if (about === 'row') return !all.some((one) => isConfirmation(one, conflict))
  return about === undefined || about === 'costs'
}

/**
 * Whether the rows answer a conflict of words. Decisions on sums are merged by sumRoles.ts. If both sides moved an item
 * up, but to different places, there is no question as long as it is above every item that either side moved it past.
 */
export function isSettledByRows(all: readonly WantedRow[], version: Version, conflict: Conflict): boolean {
  const { kind, block } = conflict
  if (kind === 'front') return !needsChoice(all, conflict)
  return (
    kind === 'position' &&
    blocksByIdIn(version).get(block ?? '')?.kind === 'monthlyItem' &&
    missingMoves(all, locateRows(all, version)).length === 0
  )
}
