/** Finds the table's row for each pasted row, and says which of them the author must confirm. */
import { isTotalRow, parseMoney } from '#shared/reading/reader/values.ts'
import { matchRowsWithEvidence, type MatchableRow } from '#shared/reading/reader/matchRows.ts'
import type { DataColumn } from '../cursor.ts'
import type { ShownGroup, ShownRow } from '../rows.ts'
import { type CopiedCells, copyOf, exportedTitle, typedForm } from './cellValues.ts'
import type { CopiedCell } from './clipboardFormats.ts'
import type { TableCommand } from './runCommand.ts'
import type { PastedRow, TitledSheet } from './sheetColumns.ts'

/** Where a pasted row goes. */
export type Destination = ShownRow | 'new' | 'skip'

export type MatchedRow = PastedRow & {
  to: Destination
  /** Why she is asked; null if the title leaves no doubt. `gone` is a row that was deleted after she copied it. */
  doubt: 'title' | 'namesake' | 'gone' | null
  /** The row that it may be, although `to` is another destination. */
  guess?: ShownRow | undefined
}

export type SheetMatch = {
  rows: MatchedRow[]
  /** The rows that the sheet was expected to have: those that were copied or selected, or else all. */
  expected: readonly ShownRow[]
}

/** `row` is undefined for one that is gone. */
type Known = MatchableRow & { row: ShownRow | undefined; title: string }
type Pasted = MatchableRow & { own: PastedRow }

/** A value without what a spreadsheet or an export may change, so that equal values are equal strings. */
function comparable(value: string, column: DataColumn): string {
  if (column === 'budget') return parseMoney(value)?.value.toString() ?? value
  return column === 'title' ? value : value.replace(/[\s,]/gu, '')
}

const pastedRow = (own: PastedRow): Pasted => ({
  own,
  cells: Object.fromEntries(own.values.map(({ column, value }) => [column, comparable(value, column)])),
})

/** The table's rows as the sheet knows them. A colleague may have renamed, moved or deleted one since it was copied. */
function knownRows(
  { table, typed }: TableCommand,
  pasted: readonly Pasted[],
  copied: CopiedCells | null,
  isExport: boolean,
): Known[] {
  const columns = [...new Set(pasted.flatMap(({ own }) => own.values.map(({ column }) => column)))]
  const titles = new Set(pasted.map(({ own }) => own.title))
  const known = (row: ShownRow | undefined, copy?: ReadonlyMap<DataColumn, CopiedCell>): Known => {
    const cells: MatchableRow['cells'] = {}
    for (const column of columns) {
      const { words = '', sum } = copy?.get(column) ?? (row ? copyOf(row, column, typed) : {})
      cells[column] = sum?.toString() ?? comparable(typedForm(words, column, typed), column)
    }
    if (row && isExport && !titles.has(cells.title ?? '')) cells.title = exportedTitle(row, typed)
    return { row, cells, title: cells.title ?? '' }
  }
  const copies = new Map(
    [...(copied ?? [])].filter(([, copy]) => {
      const title = copy.get('title')
      return title !== undefined && titles.has(typedForm(title.words, 'title', typed))
    }),
  )
  const ids = new Set(table.map(({ id }) => id))
  return [
    ...table.map((row) => known(row, copies.get(row.id))),
    ...[...copies].flatMap(([id, copy]) => (ids.has(id) ? [] : known(undefined, copy))),
  ]
}

/** A row of several months or owners is in a copy once for each. Those become one, with the values of all. */
function withoutRepeats(pasted: readonly Pasted[], byTitle: ReadonlyMap<string, Known[]>): Pasted[] {
  const groups = Map.groupBy(pasted, (one) => {
    const namesakes = byTitle.get(one.own.title) ?? []
    const inTime = namesakes.filter(({ cells }) => cells.time === one.cells.time)
    const [only, other] = inTime.length > 0 ? inTime : namesakes
    const repeats = only?.row && Math.max(only.row.months.length, only.row.entry?.owners.length ?? 0) > 1
    return repeats && !other ? `${one.own.title}\n${one.cells.time}` : one
  })
  return [...groups.values()].flatMap((same) =>
    same.slice(0, 1).map(({ own, cells }) => ({
      cells,
      own: { ...own, values: same.flatMap((one) => one.own.values) },
    })),
  )
}

function expectedRows(
  { grid, table }: TableCommand,
  named: readonly ShownRow[],
  count: number,
  copied: CopiedCells | null,
): readonly ShownRow[] {
  const { rows: selected } = grid.selection
  const sources = [
    named.length > 0 ? table.filter(({ id }) => copied?.get(id)?.has('title')) : [],
    selected.length > 1 || count === 1 ? selected : [],
  ]
  const source = sources.find((rows) => rows.length > 0 && named.every((row) => rows.includes(row)))
  return source ?? table
}

/** The number of filled cells that a pasted row shares with a row of the table. */
const agreement = ({ own, cells }: Pasted, known: Known): number =>
  own.values.filter(({ column }) => cells[column] && cells[column] === known.cells[column]).length

/** A sheet's own total has no title, or one like 合计. */
const isUnnamed = ({ own }: Pasted): boolean => own.title === '' || isTotalRow(own.title)

/** At the ＋ of `group` she means to add rows, so there only a title names an existing one. */
export function matchSheet(
  command: TableCommand,
  { rows: sheet, isExport }: Pick<TitledSheet, 'rows' | 'isExport'>,
  group: ShownGroup | null,
  copied: CopiedCells | null,
): SheetMatch {
  const all = sheet.map(pastedRow)
  const known = knownRows(command, all, copied, isExport)
  const byTitle = Map.groupBy(known, ({ title }) => title)
  const pasted = withoutRepeats(all, byTitle)
  // Any row can be named by its title, but only an expected one is taken to be reworded.
  const titles = new Set(sheet.map(({ title }) => title))
  const sameTitles = matchRowsWithEvidence(
    known.filter(({ title }) => titles.has(title)),
    pasted.filter(({ own }) => byTitle.has(own.title)),
  )
  const named = new Map([...sameTitles].filter(([{ own }, { old }]) => own.title === old.title))
  const taken = new Set([...named.values()].flatMap(({ old }) => old.row ?? []))
  const expected = group ? [] : expectedRows(command, [...taken], pasted.length, copied)
  const free = new Set(expected.filter((row) => !taken.has(row)))
  const guesses = matchRowsWithEvidence(
    known.filter(({ row }) => row && free.has(row)),
    pasted.filter((one) => !named.has(one) && !isUnnamed(one)),
  )
  const claimed = new Set(taken)
  const rows = pasted.map((one): MatchedRow => {
    const { own } = one
    const { old, by } = named.get(one) ?? guesses.get(one) ?? {}
    if (old === undefined) return { ...own, to: isUnnamed(one) && !group ? 'skip' : 'new', doubt: 'title' }
    const { row } = old
    if (row === undefined) return { ...own, to: group ? 'new' : 'skip', doubt: 'gone' }
    const hasSameTime = one.cells.time === old.cells.time
    // In a part of the table without times, an equal sum or owner may be chance.
    const isChance = by === 'cells' && one.cells.time === undefined && pasted.length < expected.length
    // Work of another month is more likely other work, and adding it overwrites nothing.
    if (!named.has(one))
      return { ...own, to: hasSameTime && !isChance ? row : 'new', doubt: 'title', guess: row }
    if (group) {
      const isThere = one.cells.time ? hasSameTime : group.rows.includes(row)
      return { ...own, to: isThere ? row : 'new', doubt: 'namesake', guess: row }
    }
    const namesakes = byTitle.get(own.title) ?? []
    const isSame = own.values.every(({ column }) => one.cells[column] === old.cells[column])
    // The month may be what she changed, so a namesake that no other pasted row has named may be hers.
    const rivals = namesakes.filter(
      (other) =>
        other.row &&
        !claimed.has(other.row) &&
        (free.has(other.row) || agreement(one, other) > agreement(one, old)),
    )
    const isInTime = hasSameTime && one.cells.time !== undefined && (isSame || rivals.length === 0)
    if ((isSame && isInTime) || (by === 'title' && (namesakes.length === 1 || isSame || isInTime)))
      return { ...own, to: row, doubt: null, guess: row }
    const to = [old, ...rivals].toSorted((a, b) => agreement(one, b) - agreement(one, a))[0]?.row ?? row
    claimed.add(to)
    return { ...own, to, doubt: 'namesake', guess: row }
  })
  return { rows, expected }
}
