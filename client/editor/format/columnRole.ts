import type { Command } from '@tiptap/core'
import type { EditorState } from '@tiptap/pm/state'
import type { Block, ColumnRole } from '#shared/plan/blocks/block.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { layoutOf, type TableLayout } from '#shared/reading/reader/entries.ts'
import { withColumnRole } from './withColumnRole.ts'
import { withoutStruck } from '#shared/reading/reader/text.ts'
import { NODES } from '#shared/text/schema.ts'
import { cachedBlocks } from '../readings/blocks.ts'

type Table = { cells: Block[]; layout: TableLayout }

const tableOf = memoizeWeak((blocks: readonly Block[]): Table => {
  const cells = withoutStruck(blocks)
  return { cells, layout: layoutOf(cells) }
})

/** The cursor's column. Only top-level tables are read as tables. */
function currentColumn({ selection: { $from } }: EditorState): (Table & { column: number }) | null {
  if ($from.depth < 3 || $from.node(1).type.name !== NODES.table) return null
  const table = tableOf(cachedBlocks($from.node(1)))
  const cell = table.cells.filter((one) => one.cell?.row === $from.index(1))[$from.index(2)]?.cell
  if (cell === undefined) return null
  // Columns under a merged header share its role.
  const header = table.layout.grid[table.layout.header]?.get(cell.column)?.cell
  return { ...table, column: (header ?? cell).column }
}

export function currentColumnRole(state: EditorState): ColumnRole | undefined {
  const current = currentColumn(state)
  return current?.layout.columns[current.column]
}

export const setColumnRole =
  (role: ColumnRole): Command =>
  ({ state, tr }) => {
    const current = currentColumn(state)
    if (current === null) return false
    const cells = withColumnRole(current.cells, current.layout, current.column, role).values()
    const { $from } = state.selection
    $from.node(1).descendants((node, offset) => {
      if (node.type.name === NODES.tableRow) return true
      const own = cells.next().value?.cell?.role ?? null
      if (own !== node.attrs['columnRole']) tr.setNodeAttribute($from.start(1) + offset, 'columnRole', own)
      return false
    })
    return true
  }
