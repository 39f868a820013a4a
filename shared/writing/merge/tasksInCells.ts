/**
 * A change stores only its own cells, but a task can leave them for another month's. A like title elsewhere may as well be
 * a task that recurs, so a change also stores which of its titles were repeated.
 */
import { quoteSpan } from '#shared/reading/reader/fields/spans.ts'
import { matchRows, matchRowsWithEvidence } from '#shared/reading/table/matchRows.ts'
import { mapVersions, type Node, ownText, type Versions } from '#shared/text/merge/node.ts'
import type { Body } from '#shared/text/merge/outline.ts'
import type { Change } from '#shared/text/merge/storedChange.ts'
import type { Operation } from '../operations.ts'
import { write } from '../write.ts'
import { blockIdsOf, isTable } from './revert.ts'
import { type PlanRow, rowsIn } from './rows.ts'
import { blockIn, type Version, type Versioner } from './version.ts'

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
    .map((row) => ({ from: row.cells.title, to: (followed?.get(row) ?? row).cells.title }))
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
    return [...matchRowsWithEvidence(lost, others, 'title')].flatMap(([row, { by }]) =>
      by === 'title' ? row : [],
    )
  })
  if (moved.length === 0) return known
  const deletions = moved.map(({ block, kind, index }): Operation => ({
    type: 'delete',
    entry: { block, kind, index },
  }))
  const { steps } = write(known.text, deletions, versioner.newId).change
  return versioner.apply(known, { steps, verdicts: {} })
}

/** The nodes with `id` as the Yjs id of a task's first character. */
function withFirstCharacter(nodes: Body, { block, entry }: PlanRow, id: number): Body {
  let offset = entry ? quoteSpan(entry).start : 0
  const marked = (line: Node): Node => {
    const [at, { length }] = [offset, ownText(line)]
    offset -= length && length + 1
    if (at < 0 || at >= length) return line
    const { element = id, text = Array<number>(length).fill(NaN) } = line.source ?? {}
    return { ...line, source: { element, text: text.with(at, id) } }
  }
  const visit = (node: Node): Node =>
    blockIdsOf(node).includes(block)
      ? { ...node, children: node.children.map(node.attrs['id'] === block ? marked : visit) }
      : node
  return nodes.map(visit)
}

/** The one task with this title in a change's cells. */
function taskNamed(title: string, change: Change, version: Version): PlanRow | undefined {
  const [row, other] = tasksOf(change, version).own.filter(({ cells }) => cells.title === title)
  return other === undefined ? row : undefined
}

/** A stored change has no Yjs ids, by which a merge knows a renamed task. This gives it one that all versions share. */
export function withRenames(changes: readonly Change[], versions: Versions<Version>): Versions<Version> {
  const renames = changes.flatMap((change) =>
    (change.tasks?.renamed ?? []).map((titles) => ({ change, ...titles })),
  )
  if (renames.length === 0) return versions
  return mapVersions(versions, (version) => {
    const body = renames.reduce((nodes, { change, from, to }, index) => {
      const row = taskNamed(from, change, version) ?? taskNamed(to, change, version)
      return row ? withFirstCharacter(nodes, row, -1 - index) : nodes
    }, version.tree.body)
    return { ...version, tree: { ...version.tree, body } }
  })
}
