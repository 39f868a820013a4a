import { useMemo } from 'react'
import type { ColumnRole } from '#shared/plan/block.ts'
import type { ReadPart } from '#shared/reading/inputs/readFile.ts'
import { cellsOfRow, layoutOf, type TableLayout, tablesIn } from '#shared/reading/reader/items/tableLayout.ts'
import { withColumnRole } from '../../editor/format/withColumnRole.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { importWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ColumnRoleSelect } from '../../editor/toolbar/ColumnRoleSelect.tsx'

/** Shows what each column of each table is read as, and lets the user change it. */
export function TableColumns({ part, onChange }: { part: ReadPart; onChange: (part: ReadPart) => void }) {
  const words = useMessages(importWords)
  const layouts = useMemo(() => tablesIn(part.blocks).map(layoutOf), [part])
  // Gongni's own exports are imported exactly as they are.
  if (part.nodes !== undefined) return null
  const choose = (layout: TableLayout, column: number, role: ColumnRole): void => {
    const blocks = withColumnRole(part.blocks, layout, column, role)
    onChange({ ...part, blocks, plan: readPlan(part.front, blocks) })
  }
  return layouts.map((layout, table) => (
    <fieldset key={table} className="import-columns">
      <legend>{words.columns(table + 1)}</legend>
      {cellsOfRow(layout.grid[layout.header]).map(
        (cell, column) =>
          cell.cell?.column === column && (
            <div key={cell.id} className="stack gap-1">
              <ColumnRoleSelect
                label={cell.text || words.column(column + 1)}
                value={layout.columns[column]}
                onChange={(role) => choose(layout, column, role)}
              />
              <small className="soft truncate">{layout.grid[layout.header + 1]?.get(column)?.text}</small>
            </div>
          ),
      )}
    </fieldset>
  ))
}
