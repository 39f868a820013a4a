import { hasHeaderRow } from '#shared/documents/export/html.ts'
import type { List, RenderedBlock, RenderedTable, TableCell, TextBlock } from '#shared/reading/render/tree.ts'
import { runsText, sliceRuns } from '#shared/reading/render/walk.ts'

/** `continued`: the first block began on the page before, so it gets no indent or list marker. */
export type PrintPage = { blocks: RenderedBlock[]; continued: boolean }

type Fits<T> = (candidate: T) => boolean
type Split<T> = { head: T; tail: T; continued: boolean }

/** The largest count up to `max` that fits. Exponential search, so that little more than a page is ever laid out. */
function largest(max: number, fits: Fits<number>): number {
  let low = 0
  let high = max + 1
  while (high - low > 1) {
    const count = high > max ? Math.min(max, low * 2 + 16) : Math.floor((low + high) / 2)
    if (fits(count)) low = count
    else high = count
  }
  return low
}

/** A word, figure or character with its punctuation, which a page break must not divide. */
const UNBREAKABLE = /[\p{Ps}\p{Pi}]{0,4}(?:[\w.,'’]{1,30}|[^])[\p{Pe}\p{Pf}\p{Po}\p{M}\s]{0,4}/gu

function splitText(block: TextBlock, fits: Fits<TextBlock>): Split<TextBlock> | null {
  const breaks = [...runsText(block.runs).matchAll(UNBREAKABLE)].map(({ index }) => index)
  const head = (count: number): TextBlock => ({
    ...block,
    runs: sliceRuns(block.runs, 0, breaks[count] ?? 0),
    note: '',
  })
  const count = largest(breaks.length - 1, (one) => fits(head(one)))
  if (count === 0) return null
  const tail = { ...block, number: '', runs: sliceRuns(block.runs, breaks[count] ?? 0, Infinity) }
  return { head: head(count), tail, continued: true }
}

function splitList(list: List, fits: Fits<List>): Split<List> | null {
  const { items, start } = list
  const head = (count: number): List => ({ ...list, items: items.slice(0, count) })
  const count = largest(items.length - 1, (one) => fits(head(one)))
  if (count > 0)
    return {
      head: head(count),
      tail: { ...list, start: start + count, items: items.slice(count) },
      continued: false,
    }
  const only = (blocks: RenderedBlock[]): List => ({ ...list, items: [{ id: null, blocks }] })
  const parts = splitBlocks(items[0]?.blocks ?? [], (blocks) => fits(only(blocks)))
  if (parts.head.length === 0) return null
  const tail = { ...list, items: [{ id: null, blocks: parts.tail }, ...items.slice(1)] }
  return { head: only(parts.head), tail, continued: true }
}

/** Divides the cells of a row that is taller than the space left. */
function splitRow(row: readonly TableCell[], fits: Fits<TableCell[]>): [TableCell[], TableCell[]] | null {
  const head = row.map((cell): TableCell => ({ ...cell, blocks: [] }))
  const tail = row.map((cell, index) => {
    const parts = splitBlocks(cell.blocks, (blocks) => fits(head.with(index, { ...cell, blocks })))
    head[index] = { ...cell, blocks: parts.head }
    return { ...cell, blocks: parts.tail }
  })
  return head.some(({ blocks }) => blocks.length > 0) ? [head, tail] : null
}

/** Repeats the header row. A merged cell that crosses the break continues as an empty cell. */
function splitTable(table: RenderedTable, fits: Fits<RenderedTable>): Split<RenderedTable> | null {
  const header = table.rows.slice(0, hasHeaderRow(table) ? 1 : 0)
  const body = table.rows.slice(header.length)
  const withRows = (rows: TableCell[][]): RenderedTable => ({ ...table, rows: [...header, ...rows] })
  const count = largest(body.length - 1, (one) => fits(withRows(body.slice(0, one))))
  const [next = [], ...rest] = body.slice(count)
  if (count === 0) {
    const parts = splitRow(next, (row) => fits(withRows([row])))
    return parts && { head: withRows([parts[0]]), tail: withRows([parts[1], ...rest]), continued: false }
  }
  const head = body.slice(0, count)
  const carried = head
    .flatMap((row, index) =>
      row.map((cell) => ({ ...cell, blocks: [], rowSpan: index + cell.rowSpan - count })),
    )
    .filter(({ rowSpan }) => rowSpan > 0)
  const first = [...carried, ...next].toSorted((a, b) => a.column - b.column)
  return { head: withRows(head), tail: withRows([first, ...rest]), continued: false }
}

function splitBlock(
  block: RenderedBlock | undefined,
  fits: Fits<RenderedBlock>,
): Split<RenderedBlock> | null {
  if (block === undefined || block.type === 'monthHeading' || block.type === 'signature') return null
  if (block.type === 'image') return null
  if (block.type === 'list') return splitList(block, fits)
  return block.type === 'table' ? splitTable(block, fits) : splitText(block, fits)
}

/** A heading stays with what follows it, and the signature with what precedes it. */
const avoidsBreak = (before: RenderedBlock | undefined, after: RenderedBlock | undefined): boolean =>
  after !== undefined &&
  (before?.type === 'heading' || before?.type === 'monthHeading' || after.type === 'signature')

/** How many blocks may move to the next page to avoid a bad break. */
const MAX_KEPT = 4

function splitBlocks(blocks: readonly RenderedBlock[], fits: Fits<RenderedBlock[]>): Split<RenderedBlock[]> {
  const count = largest(blocks.length, (one) => fits(blocks.slice(0, one)))
  const whole = blocks.slice(0, count)
  const parts = splitBlock(blocks[count], (block) => fits([...whole, block]))
  if (parts !== null)
    return { ...parts, head: [...whole, parts.head], tail: [parts.tail, ...blocks.slice(count + 1)] }
  let end = count
  while (end > 0 && avoidsBreak(blocks[end - 1], blocks[end])) end -= 1
  if (end === 0 || count - end > MAX_KEPT) end = count
  return { head: blocks.slice(0, end), tail: blocks.slice(end), continued: false }
}

/** Breaks blocks into pages; `fits` measures a candidate for the page with this index. */
export function paginate(
  blocks: RenderedBlock[],
  fits: (page: PrintPage, index: number) => boolean,
): PrintPage[] {
  const pages: PrintPage[] = []
  let rest: PrintPage = { blocks, continued: false }
  while (rest.blocks.length > 0) {
    const { continued } = rest
    const parts = splitBlocks(rest.blocks, (head) => fits({ blocks: head, continued }, pages.length))
    // A block that neither fits nor splits overflows its page rather than being dropped.
    const overflow = parts.head.length === 0 ? parts.tail.splice(0, 1) : []
    pages.push({ blocks: [...parts.head, ...overflow], continued })
    rest = { blocks: parts.tail, continued: parts.continued }
  }
  return pages
}
