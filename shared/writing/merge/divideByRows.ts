/** Divides a draft into suggestions, so that accepting only some of them cannot lose, double or mix up a row. */
import { applyChanges } from '#shared/text/merge/applying/change.ts'
import { changesBetween } from '#shared/text/merge/applying/divide.ts'
import { DisjointSets } from '#shared/text/merge/matching/clusters.ts'
import { type Body, firstIds } from '#shared/text/merge/outline.ts'
import type { Change } from '#shared/text/merge/storedChange.ts'
import { follow } from './follow.ts'
import { differingCells, isTable } from './revert.ts'
import { patchBetween } from './rowConflicts.ts'
import { fieldsOf, hasSameValue, lineOf, type PlanRow, rowsIn } from './rows.ts'
import { blockIn, Versioner } from './version.ts'

/** The cells whose words a change alters, adds or removes. */
function cellsOf({ cell, from, to }: Change): string[] {
  return cell === null ? differingCells(from.filter(isTable), to.filter(isTable)) : [cell]
}

const cellsOfRow = ({ version, block }: PlanRow): string[] =>
  blockIn(version).get(block)?.cell ? lineOf(version, block).map(({ id }) => id) : []

/** The one block that a change rewords; undefined for any other change. */
const blockOf = ({ cell, from, to, move }: Change): string | undefined =>
  cell ??
  (from.length === 1 && to.length === 1 && move.length === 0 && !from.some(isTable)
    ? firstIds(from)[0]
    : undefined)

/**
 * `changesBetween`, except that some changes are one: a task's leaving a cell and joining another, and edits of a block
 * of which one alone would give a row a value that nobody wrote.
 */
export function divideByRows(base: Body, wanted: Body): Change[] {
  const changes = changesBetween(base, wanted)
  const byBlock = [...Map.groupBy(changes, blockOf)].filter(([id, own]) => id !== undefined && own.length > 1)
  if (byBlock.length === 0 && changes.filter((change) => cellsOf(change).length > 0).length < 2)
    return changes
  const versioner = new Versioner('')
  const old = versioner.read({ front: {}, body: base })
  const followed = follow(old, versioner.withBody(old, wanted))
  const misleads = (change: Change): boolean => {
    const rows = rowsIn(old).filter(({ block }) => block === blockOf(change))
    const result = rows.length > 1 ? applyChanges([change], base) : null
    if (result === null || !('body' in result)) return false
    const alone = follow(old, versioner.withBody(old, result.body))
    return rows.some((row) => {
      const [own, final = row] = [alone.get(row), followed.get(row)]
      return own && fieldsOf(row).some((field) => [row, final].every((one) => !hasSameValue(one, own, field)))
    })
  }
  const moves = [...followed].flatMap(([from, to]) =>
    from.block === to.block ? [] : [[...cellsOfRow(from), ...cellsOfRow(to)]],
  )
  const sets = new DisjointSets<Change | string | undefined>()
  const moving = new Set(moves.flat())
  for (const ids of moves) for (const id of ids) sets.union(id, ids[0])
  for (const change of changes) for (const id of cellsOf(change)) if (moving.has(id)) sets.union(change, id)
  for (const [id, own] of byBlock) if (own.some(misleads)) for (const change of own) sets.union(change, id)
  return [...Map.groupBy(changes, (change) => sets.find(change)).values()].flatMap((group) => {
    const result = group.length > 1 ? applyChanges(group, base) : null
    return (result && 'body' in result && patchBetween(base, result.body)) || group
  })
}
