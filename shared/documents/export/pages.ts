/** Divides a document at its page breaks, and decides what Word and HTML must lay out alike. */
import { contentShares, sum, TABLE_EMS } from '#shared/plan/columns.ts'
import { printedSize } from '#shared/plan/image.ts'
import type { Orientation } from '#shared/plan/layout.ts'
import { isAnnexTable } from '#shared/reading/render/annex.ts'
import { type LaidOut, laidOut } from '#shared/reading/render/layout.ts'
import { partsOf } from '#shared/reading/render/parts.ts'
import type { RenderedBlock, Table, TableCell } from '#shared/reading/render/tree.ts'
import { blockText, mayStartPage, walk } from '#shared/reading/render/walk.ts'
import { textWidth } from './characters.ts'

/** The blocks from one page break to the next. */
export type PageSection = { orientation: Orientation; blocks: LaidOut[] }

/** Pixels in a character of a table's font. */
const EM_PIXELS = 16

/** The length of a cell's content on one line, in em. */
export const contentEms = ({ blocks }: TableCell): number =>
  sum(
    [...walk(blocks)].map((block) => {
      if (block.type === 'image') return printedSize(block).width / EM_PIXELS
      return 'runs' in block ? textWidth(blockText(block)) : 0
    }),
  )

/** A table's own column widths, or else those for its content in a width of so many em. */
export function columnShares(
  table: LaidOut<Table>,
  available: number = TABLE_EMS.portrait,
): readonly number[] {
  const own = [table.layout?.widths, table.widths].find((widths) => widths?.length === table.columns)
  if (own !== undefined) return own
  const cells = table.rows.flat().map((cell) => ({ ...cell, ems: contentEms(cell) }))
  // Other tables keep their widths, so that an adopted plan's file stays as it was.
  if (!isAnnexTable(table)) return contentShares(table.columns, cells, available)
  // Most of an annex's cells are short or empty, so the few long ones wrap and leave room for the titles.
  const usual = new Map(
    Array.from(
      Map.groupBy(cells, ({ column }) => column),
      ([column, own]) => [column, Math.max(USUAL_EMS, (2 * sum(own.map(({ ems }) => ems))) / own.length)],
    ),
  )
  const wrapped = cells.map((cell) => ({ ...cell, ems: Math.min(cell.ems, usual.get(cell.column) ?? 0) }))
  return withWholeWords(table, contentShares(table.columns, wrapped, available), available)
}

/** A cell of this many em never wraps. */
const USUAL_EMS = 3
/** The width in em of a wide Latin letter, and of a cell's padding. */
const LETTER_EMS = 0.62
const PADDING_EMS = 1.2

/** Widens each column to its longest word, at the cost of the widest column. */
function withWholeWords({ rows }: Table, shares: readonly number[], available: number): number[] {
  const least = shares.map(() => 0)
  for (const { column, columnSpan, blocks } of rows.flat()) {
    const text =
      columnSpan === 1 ? blocks.map((block) => ('runs' in block ? blockText(block) : '')).join(' ') : ''
    for (const [word] of text.matchAll(/[!-~£€]{1,14}/gu))
      least[column] = Math.max(least[column] ?? 0, word.length * LETTER_EMS + PADDING_EMS)
  }
  const widened = shares.map((share, at) =>
    Math.max(share, Math.ceil(((least[at] ?? 0) * sum(shares)) / available)),
  )
  const widest = shares.indexOf(Math.max(...shares))
  const rest = (widened[widest] ?? 0) + sum(shares) - sum(widened)
  return widened.with(widest, Math.max(rest, Math.ceil((shares[widest] ?? 0) / 2)))
}

const pageOf = (block: RenderedBlock): Orientation | undefined =>
  mayStartPage(block) ? block.page : undefined

const isBlank = (block: RenderedBlock): boolean =>
  block.type === 'paragraph' && blockText(block).trim() === ''

/** An attachment starts a page even without a break. There is always at least one section. */
export function sectionsOf(blocks: readonly LaidOut[], orientation: Orientation = 'portrait'): PageSection[] {
  const parts = partsOf(blocks)
  let section: PageSection = { orientation, blocks: [] }
  const sections = [section]
  for (const [index, block] of blocks.entries()) {
    const part = parts.get(index)
    const page = pageOf(block) ?? (part === 'label' ? section.orientation : undefined)
    if (page !== undefined) {
      // Empty lines before a break could fill a page of their own.
      section.blocks.length = section.blocks.findLastIndex((one) => !isBlank(one)) + 1
      if (section.blocks.length === 0) section.orientation = page
      else sections.push((section = { orientation: page, blocks: [] }))
    }
    if (block.type === 'table')
      section.blocks.push(laidOut(block, { widths: columnShares(block, TABLE_EMS[section.orientation]) }))
    else section.blocks.push(part === undefined ? block : laidOut(block, { part }))
  }
  return sections
}
