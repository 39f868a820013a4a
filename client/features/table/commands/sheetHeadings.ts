/** Which of the table's columns the headings of a pasted sheet name: by its own names, or else by the importer's. */
import type { ColumnRole } from '#shared/plan/blocks/block.ts'
import { columnRoleOf, columnsOf, isColumnName } from '#shared/reading/reader/values.ts'
import { TABLE_WORDS } from '#shared/reading/table/words.ts'
import { type DataColumn, dataColumns } from '../cursor.ts'

/** Where she has sent some of a sheet's columns, by index. Null leaves one out. */
export type ColumnChoices = ReadonlyMap<number, DataColumn | null>

/** The unit in a heading: 经费（万元）. */
export const HEADING_UNIT = /\s*[（(](.*)[）)]$/u

const COLUMN_OF_ROLE: Record<ColumnRole, DataColumn | undefined> = {
  task: 'title',
  goal: 'target',
  month: 'time',
  owner: 'owners',
  amount: 'budget',
  other: undefined,
}

const nameIn = (heading: string | null): string => heading?.trim().replace(HEADING_UNIT, '') ?? ''

/** The column that has this heading in the table, in any language. */
export const columnNamed = (heading: string | null): DataColumn | undefined =>
  dataColumns(true).find((column) =>
    Object.values(TABLE_WORDS).some(({ columns }) => columns[column] === nameIn(heading)),
  )

function importedColumns(headings: readonly (string | null)[]): (DataColumn | undefined)[] {
  const names = headings.map(nameIn).map((name) => (isColumnName(name) ? name : ''))
  return (columnsOf(names) ?? names.map(columnRoleOf)).map((role) => COLUMN_OF_ROLE[role])
}

/**
 * Whether a row is a header in other words than the table's. A task may hold such a word, so two columns must be named,
 * and no cell may have a figure. If it names only values, they are pasted by position.
 */
export function isOtherHeader(row: readonly (string | null)[]): boolean {
  const columns = importedColumns(row)
  const mayHaveTitle = columns.includes('title') || row.some((text) => text && !isColumnName(nameIn(text)))
  const named = new Set(columns.filter(Boolean))
  return named.size > 1 && mayHaveTitle && !row.some((text) => /\d/u.test(nameIn(text)))
}

/** The table's column for each heading, each at most once. Without a heading for them, the titles are under the first unknown one. */
export function columnsUnder(headings: readonly string[], chosen: ColumnChoices): (DataColumn | undefined)[] {
  const columns = headings.map((_, at) => chosen.get(at) ?? undefined)
  const unknown = headings.map((text) => (text === '' || isColumnName(nameIn(text)) ? undefined : 'title'))
  for (const found of [headings.map(columnNamed), importedColumns(headings), unknown])
    for (const [at, column] of found.entries())
      if (!chosen.has(at) && !columns.includes(column)) columns[at] ??= column
  return columns
}
