/** Finds the disputes: the groups of blocks whose merged words deviate from the wanted rows, or have a conflict. */
import { keepingBoth } from '#shared/text/merge/applying/keepBoth.ts'
import { DisjointSets } from '#shared/text/merge/matching/clusters.ts'
import type { Conflict } from '#shared/text/merge/merging/conflict.ts'
import { SIDES, type Versions } from '#shared/text/merge/node.ts'
import { type Deviation, findDeviations } from './deviations.ts'
import { exchangedIds } from './reshaped.ts'
import { blockIdsOf, differingCells, revertedIds } from './revert.ts'
import { idsOfLine, versionLineOf } from './rows.ts'
import { blocksByIdIn, type Version } from './version.ts'
import { idsOfRow, type Merge, type WantedRow } from './wanted.ts'

/** Some blocks, by their ids in any version, and the rows that stand in them. */
export type Cover = { ids: Set<string>; rows: WantedRow[] }

export type Dispute = Cover & {
  /** What is taken back with our edits of these blocks. Among merged cells, that may be the whole table. */
  cover: Cover
  /** The merged words, and their deviations and conflicts in these blocks. */
  merged: Version
  deviations: Deviation[]
  conflicts: Conflict[]
  /** Whether a side split or joined these blocks, or moved words between them. */
  isReshaped: boolean
}

/** The cover of the blocks `own`: they, and the rest of their table rows, or of their table if its shape differs in `other`. */
export function coverOf({ versions, all }: Merge, own: ReadonlySet<string>, other = versions.base): Cover {
  const ids = revertedIds(versions.ours.tree.body, other.tree.body, own)
  return { ids, rows: all.filter((wanted) => idsOfRow(wanted).some((id) => ids.has(id))) }
}

/** The blocks that choosing our version of a conflict changes. */
function blocksOf({ kind, patch }: Conflict): string[] {
  if (patch.cell !== null) return [patch.cell]
  if (kind === 'row' || kind === 'table') return differingCells(patch.from, patch.to)
  return [...patch.move, ...[...patch.from, ...patch.to].flatMap(blockIdsOf)]
}

/** Whether a row joined, left or moved within a cell that both sides edited. The cell may then count 1, 2, 2. */
export function isRelisted(versions: Versions<Version>, { base, ours, theirs }: WantedRow): boolean {
  const rows = [base, ours, theirs]
  if (rows.every((row) => row?.block === base?.block && row?.index === base?.index)) return false
  return rows.some((row) => {
    const [old, ...sides] = [versions.base, versions.ours, versions.theirs].map(
      (one) => row && blocksByIdIn(one).get(row.block),
    )
    return old?.cell !== undefined && sides.every((block) => block !== undefined && block.text !== old.text)
  })
}

/** The heading that a side wrote along with a new row, such as 经费预算 above a plan's first cost. */
function newHeadingOf({ model }: WantedRow, base: Version): string[] {
  const blocks = model?.version.text.blocks ?? []
  const above = blocks[blocks.findIndex(({ id }) => id === model?.block) - 1]
  return above?.kind === 'heading' && !blocksByIdIn(base).has(above.id) ? [above.id] : []
}

export function findDisputes(merge: Merge, merged: Version, ofWords: readonly Conflict[]): Dispute[] {
  const { versions, all } = merge
  const texts = Object.values(versions)
  // "Book fair" and "Book fair for parents", added by the two sides, have a card that offers to keep both.
  const rivals = new Set(ofWords.filter(keepingBoth).flatMap(blocksOf))
  const deviations = findDeviations(all, merged).filter(
    ({ wanted: { model } }) => !rivals.has(model?.block ?? '') || model?.sum?.role === 'stated',
  )
  const conflicts = ofWords.filter(({ kind }) => kind !== 'front' && kind !== 'column')
  const tableRowOf = (id: string): string[] =>
    texts.flatMap((text) => versionLineOf(text, id).flatMap((block) => (block.cell ? block.id : [])))
  const causes = [
    ...deviations.map(({ wanted, row, what }) => [
      ...idsOfRow(wanted),
      ...idsOfLine(row),
      ...(what === 'row' && row && !wanted.base ? newHeadingOf(wanted, versions.base) : []),
    ]),
    ...conflicts.map((conflict) => blocksOf(conflict).flatMap((id) => [id, ...tableRowOf(id)])),
    ...all.filter((wanted) => wanted.contested.length > 0 || isRelisted(versions, wanted)).map(idsOfRow),
  ]
  if (causes.length === 0) return []

  // Blocks that share a cause, a row or moved words can only be taken back together.
  const exchanged = SIDES.flatMap((side) => exchangedIds(versions.base.tree.body, versions[side].tree.body))
  const links = [...causes, ...all.map(idsOfRow), ...exchanged]
  const sets = new DisjointSets<string>()
  for (const ids of links) for (const id of ids) sets.union(id, ids[0] ?? id)
  const groupOf = ([id = '']: readonly string[]): string => sets.find(id)
  const blocks = Map.groupBy(links.flat(), (id) => sets.find(id))
  const rows = Map.groupBy(all, (wanted) => groupOf(idsOfRow(wanted)))
  return [...new Set(causes.map(groupOf))].flatMap((group) => {
    const ids = new Set(blocks.get(group))
    if (!rows.has(group)) return []
    return {
      ids,
      rows: rows.get(group) ?? [],
      cover: coverOf(merge, ids),
      merged,
      deviations: deviations.filter(({ wanted }) => groupOf(idsOfRow(wanted)) === group),
      conflicts: conflicts.filter((conflict) => groupOf(blocksOf(conflict)) === group),
      isReshaped: exchanged.some((own) => groupOf(own) === group),
    }
  })
}
