/**
 * A change stores only its own cells, but a task can leave them for another month's. A like title elsewhere may as well be
 * a task that recurs, so a change also stores which of its titles were repeated.
 */
import { renamedKey, type Verdicts } from '#shared/plan/verdicts.ts'
import { matchRows, matchRowsWithEvidence } from '#shared/reading/table/matchRows.ts'
import type { Change } from '#shared/text/merge/storedChange.ts'
import type { Operation } from '../operations.ts'
import { write } from '../write.ts'
import { blockIdsOf, isTable } from './revert.ts'
import { type PlanRow, rowsIn } from './rows.ts'
import { blockIn, type Version, type Versioner } from './version.ts'

const titleOf = ({ entry }: PlanRow): string => entry?.title ?? ''

const storedCells = ({ cell, from }: Change): string[] =>
  cell === null ? from.filter(isTable).flatMap(blockIdsOf) : [cell]

/** The tasks in the cells that a change stores, and those in the rest of their table. */
function tasksOf(change: Change, version: Version): { own: PlanRow[]; others: PlanRow[] } {
  const cells = new Set(storedCells(change))
  const tableOf = (id: string): number | undefined => blockIn(version).get(id)?.cell?.table
  const tables = new Set(Array.from(cells, tableOf).filter((table) => table !== undefined))
  const tasks = rowsIn(version).filter(({ entry, block }) => entry && tables.has(tableOf(block) ?? -1))
  const { own = [], others = [] } = Object.groupBy(tasks, ({ block }) =>
    cells.has(block) ? 'own' : 'others',
  )
  return { own, others }
}

/** `base` is the text that the change was made for, and `followed` says what its rows certainly become. */
export function withTasks(change: Change, base: Version, followed?: ReadonlyMap<PlanRow, PlanRow>): Change {
  const { own, others } = tasksOf(change, base)
  if (own.length === 0) return change
  const repeated = [...matchRows(others, own, 'title').keys()].map(({ cells }) => cells.title)
  const renamed = own
    .map((row) => ({ from: titleOf(row), to: titleOf(followed?.get(row) ?? row) }))
    .filter(({ from, to }) => from !== to)
  return { ...change, tasks: { repeated, renamed } }
}

/** `known` is today's text with the changes' cells as they were, so it has a task twice if that has left them since. */
export function withoutMovedTasks(
  changes: readonly Change[],
  known: Version,
  today: Version,
  versioner: Versioner,
): Version {
  const moved = changes.flatMap((change) => {
    const { repeated } = change.tasks ?? {}
    if (repeated === undefined) return []
    const { own, others } = tasksOf(change, known)
    const staying = new Set(matchRows(own, tasksOf(change, today).own, 'title').values())
    const lost = own.filter((row) => !staying.has(row) && !repeated.includes(row.cells.title))
    const matches = matchRowsWithEvidence(lost, others, 'title')
    const isRenamed = (row: PlanRow): boolean =>
      lost.some((old) => renamedKey(titleOf(old), titleOf(row)) in today.verdicts)
    return others.filter((row) => matches.get(row)?.by === 'title' || isRenamed(row))
  })
  if (moved.length === 0) return known
  const deletions = moved.map(({ block, kind, index }): Operation => ({
    type: 'delete',
    entry: { block, kind, index },
  }))
  const { steps } = write(known.text, deletions, versioner.newId).change
  return versioner.apply(known, { steps, verdicts: {} })
}

/** The verdicts by which a merge knows the tasks that these changes rename. */
export const renamesOf = (changes: readonly Change[]): Verdicts =>
  Object.fromEntries(
    changes
      .flatMap(({ tasks }) => tasks?.renamed ?? [])
      .map(({ from, to }) => [renamedKey(from, to), 'right']),
  )
