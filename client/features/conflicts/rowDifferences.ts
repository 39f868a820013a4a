/** How a conflict's two choices differ in the task table. */
import * as Y from 'yjs'
import { type ChangedField, entryName } from '#shared/documents/fieldChanges/compareFields.ts'
import { longestIncreasingSubsequence } from '#shared/plan/compare/longestIncreasingSubsequence.ts'
import { makeReader } from '#shared/reading/reader/read.ts'
import { type CostRow, costRows } from '#shared/reading/table/costRows.ts'
import { matchRows } from '#shared/reading/reader/matchRows.ts'
import { type TaskRow, taskTableOf } from '#shared/reading/table/table.ts'
import type { ConflictChoice } from '#shared/record/conflicts.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import type { Conflict } from '#shared/text/merge/merging/conflict.ts'
import { untilEdited } from '#shared/text/untilEdited.ts'
import { UNDECIDED } from '#shared/writing/fields/fieldWords.ts'
import { applyChoice } from '#shared/writing/merge/resolve.ts'

export const ROW_FIELDS = [
  'figure',
  'time',
  'recurrence',
  'pending',
  'owners',
  'amount',
] as const satisfies ChangedField[]

export type ComparedRow = (TaskRow | CostRow) & {
  name: string
  values: Record<(typeof ROW_FIELDS)[number], string>
}

/** One row after each choice. A choice that leaves no such row has none. */
export type RowDifference = Partial<Record<ConflictChoice, ComparedRow>> & {
  name: string
  /** If the choices put the row in different places of its list: the name of the row before it, or '' for the first. */
  follows?: Record<ConflictChoice, string>
}

type Reader = ReturnType<typeof makeReader>

function rowsOf(doc: Y.Doc, reader: Reader): ComparedRow[] {
  const { front, blocks } = blocksOfDoc(doc)
  const { plan, text } = reader(front, blocks)
  const table = taskTableOf(plan, text.blocks)
  return [...table.rows, ...costRows(table)].map((row) => {
    const { title, target: figure, time, frequency: recurrence, owners, budget: amount } = row.cells
    const entry = 'entry' in row ? row.entry : null
    const pending = entry && 'pending' in entry && entry.pending ? UNDECIDED[plan.lang] : ''
    return {
      ...row,
      name: entry ? entryName(entry) : title,
      values: { figure, time, recurrence, pending, owners, amount },
    }
  })
}

type Today = { reader: Reader; rows: ComparedRow[]; state: Uint8Array }

/** All cards share one incremental reader, until the text changes. */
const todayOf = untilEdited((doc): Today => {
  const reader = makeReader()
  return { reader, rows: rowsOf(doc, reader), state: Y.encodeStateAsUpdate(doc) }
})

/** The earlier row of each row. One whose kind has changed is known by its title. */
function pairRows(
  current: readonly ComparedRow[],
  wanted: readonly ComparedRow[],
): Map<ComparedRow, ComparedRow> {
  const pairs = matchRows(current, wanted)
  const paired = new Set([...pairs].flat())
  const others = (rows: readonly ComparedRow[]) =>
    rows.flatMap((row) => (paired.has(row) ? [] : { row, block: row.block, cells: { title: row.name } }))
  for (const [now, old] of matchRows(others(current), others(wanted), 'likeness')) pairs.set(now.row, old.row)
  return pairs
}

const isSame = (a: ComparedRow, b: ComparedRow): boolean =>
  a.kind === b.kind &&
  a.cells.title === b.cells.title &&
  ROW_FIELDS.every((field) => a.values[field] === b.values[field])

/** The fewest rows whose moving gives the new order. A row with a new kind or time has moved for that reason, and is left out. */
function movedRows(
  current: readonly ComparedRow[],
  wanted: readonly ComparedRow[],
  pairs: Map<ComparedRow, ComparedRow>,
): Set<ComparedRow> {
  const places = new Map(current.map((row, at) => [row, at]))
  const rows = wanted.flatMap((row) => {
    const old = pairs.get(row)
    return old?.kind === row.kind && old.values.time === row.values.time
      ? { row, at: places.get(old) ?? 0 }
      : []
  })
  const staying = new Set(longestIncreasingSubsequence(rows.map(({ at }) => at)))
  return new Set(rows.flatMap(({ row }, index) => (staying.has(index) ? [] : row)))
}

const nameBefore = (rows: readonly ComparedRow[], row: ComparedRow): string =>
  rows.slice(0, rows.indexOf(row)).findLast(({ kind }) => kind === row.kind)?.name ?? ''

/** Makes the choice on a copy, because it may change more than the conflict's words, such as a kind or a month. */
export function rowDifferences(doc: Y.Doc, conflict: Conflict): RowDifference[] {
  const { reader, rows, state } = todayOf(doc)
  const copy = new Y.Doc()
  Y.applyUpdate(copy, state)
  if (applyChoice(copy, conflict, 'ours', { force: true }) !== 'applied') return []
  const wanted = rowsOf(copy, reader)
  const pairs = pairRows(rows, wanted)
  const [kept, moved] = [new Set(pairs.values()), movedRows(rows, wanted, pairs)]
  return [
    ...rows.flatMap((theirs) => (kept.has(theirs) ? [] : { name: theirs.name, theirs })),
    // A row that only moves may be a neighbour, and a card leads to the first row of these.
    ...[...wanted.filter((row) => !moved.has(row)), ...moved].flatMap((ours): RowDifference | [] => {
      const theirs = pairs.get(ours)
      if (theirs === undefined) return { name: ours.name, ours }
      const difference = { name: theirs.name, theirs, ours }
      if (!moved.has(ours)) return isSame(theirs, ours) ? [] : difference
      return { ...difference, follows: { theirs: nameBefore(rows, theirs), ours: nameBefore(wanted, ours) } }
    }),
  ]
}
