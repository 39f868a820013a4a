/** Divides a draft into suggestions, so that accepting only some of them cannot lose, double or mix up a row. */
import { applyChanges } from '#shared/text/merge/applying/change.ts'
import { changesBetween } from '#shared/text/merge/applying/divide.ts'
import { leavesOf } from '#shared/text/merge/applying/leaves.ts'
import { DisjointSets } from '#shared/text/merge/matching/clusters.ts'
import type { Body } from '#shared/text/merge/outline.ts'
import type { Change } from '#shared/text/merge/storedChange.ts'
import { follow } from './follow.ts'
import { isTable } from './revert.ts'
import { patchBetween } from './rowConflicts.ts'
import { lineOf, type PlanRow } from './rows.ts'
import { blockIn, Versioner } from './version.ts'

/** The cells whose words a change alters, adds or removes. */
function cellsOf({ cell, from, to }: Change): string[] {
  if (cell !== null) return [cell]
  const [before, after] = [from, to].map((nodes) =>
    leavesOf(nodes.filter(isTable)).map(({ id, text }) => `${id} ${text}`),
  )
  const only = (own: string[] = [], other: string[] = []): string[] =>
    own.filter((one) => !other.includes(one))
  return [...only(before, after), ...only(after, before)].map((one) => one.slice(0, one.indexOf(' ')))
}

const cellsOfRow = ({ version, block }: PlanRow): string[] =>
  blockIn(version).get(block)?.cell ? lineOf(version, block).map(({ id }) => id) : []

/** `changesBetween`, except that a task's leaving one cell and joining another is one change. */
export function divideByRows(base: Body, wanted: Body): Change[] {
  const changes = changesBetween(base, wanted)
  if (changes.filter((change) => cellsOf(change).length > 0).length < 2) return changes
  const { read } = new Versioner('')
  const followed = follow(read({ front: {}, body: base }), read({ front: {}, body: wanted }))
  const moves = [...followed].flatMap(([old, row]) =>
    old.block === row.block ? [] : [[...cellsOfRow(old), ...cellsOfRow(row)]],
  )
  const moving = new Set(moves.flat())
  const joined = changes.filter((change) => cellsOf(change).some((id) => moving.has(id)))
  const sets = new DisjointSets<string | undefined>()
  for (const ids of [...moves, ...joined.map(cellsOf)]) for (const id of ids) sets.union(id, ids[0])
  const groups = Map.groupBy(changes, (change) =>
    joined.includes(change) ? sets.find(cellsOf(change)[0]) : change,
  )
  return [...groups.values()].flatMap((group) => {
    const result = group.length > 1 ? applyChanges(group, base) : null
    return (result && 'body' in result && patchBetween(base, result.body)) || group
  })
}
