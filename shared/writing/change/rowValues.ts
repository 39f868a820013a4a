/** A text's rows, for comparing what two versions say rather than how they say it. */
import type { FieldName } from '#shared/plan/fields/fields.ts'
import { withoutStruck } from '#shared/reading/reader/text.ts'
import { type CostRow, costRows } from '#shared/reading/table/costRows.ts'
import { matchRows } from '#shared/reading/reader/matchRows.ts'
import { type TaskRow, taskTableOf } from '#shared/reading/table/table.ts'
import type { ReadText } from './workingCopy.ts'

export type AnyRow = TaskRow | CostRow

export function taskAndCostRows({ plan, blocks }: ReadText): AnyRow[] {
  const table = taskTableOf(plan, withoutStruck(blocks))
  return [...table.rows, ...costRows(table)]
}

/** A field as its cell shows it. */
export function shownValue(row: AnyRow, field: FieldName): string {
  if (field === 'status')
    return row.kind !== 'cost' && 'pending' in row.entry && row.entry.pending ? 'TBC' : ''
  return row.cells[field === 'due' ? 'time' : field]
}

/** What each row of `before` has become in `after`. A row that is gone has no entry. */
export const followRows = (before: readonly AnyRow[], after: readonly AnyRow[]): Map<AnyRow, AnyRow> =>
  new Map(Array.from(matchRows(before, after), ([row, old]) => [old, row]))
