import { CELL_COLUMNS, CELL_ROWS } from '#shared/plan/blocks/block.ts'
import type { ImageAttrs } from '#shared/plan/blocks/image.ts'
import { type Layout, layoutFields } from '#shared/plan/blocks/layout.ts'
import { joinMarkedText, type MarkedText } from '#shared/plan/blocks/marks.ts'
import type { ImportedCell } from './cell.ts'

/** A cell as a row of the document has it: how many columns it covers, and whether it goes on from the cell above or before it. */
export type RawCell = {
  words: MarkedText
  columns: number
  isBelow: boolean
  isBehind: boolean
  images?: ImageAttrs[]
} & Layout
/** A row of a table; `before` are the columns that it leaves out at its beginning. */
export type RawRow = { before: number; cells: RawCell[] }

type Open = ImportedCell & { rows: number; columns: number }

/** Adds the words of a merged cell's part, which nothing shows, to its first cell. */
function addTo(open: Open, words: MarkedText, images?: ImageAttrs[]): void {
  if (images) open.images = [...(open.images ?? []), ...images]
  if (words.words !== '') Object.assign(open, joinMarkedText([{ marks: [], ...open }, words], '\n'))
}

/** The rows of a table, each merged cell once and where it begins. A row that holds only what is merged from above is none. */
export function mergedRows(rows: readonly RawRow[]): ImportedCell[][] {
  const found: ImportedCell[][] = []
  // By their first column, the cells that may go on below.
  let above = new Map<number, Open>()
  for (const { before, cells } of rows) {
    const own: Open[] = []
    const now = new Map<number, Open>()
    const goingOn: Open[] = []
    let column = Math.min(before, CELL_COLUMNS)
    if (column > 0) own.push({ words: '', marks: [], rows: 1, columns: column })
    let last: Open | null = null
    for (const { words, columns, isBelow, isBehind, images, ...layout } of cells) {
      const over = isBelow ? above.get(column) : undefined
      if (isBehind && last !== null) {
        addTo(last, words, images)
        last.columns = Math.min(last.columns + columns, CELL_COLUMNS)
      } else if (over?.columns === columns && over.rows < CELL_ROWS) {
        addTo(over, words, images)
        goingOn.push(over)
        now.set(column, over)
        last = null
      } else {
        last = { ...words, rows: 1, columns, ...layoutFields(layout), ...(images && { images }) }
        own.push(last)
        now.set(column, last)
      }
      column += columns
    }
    above = now
    if (own.length === 0) continue
    for (const open of goingOn) open.rows += 1
    found.push(own)
  }
  return found
}
