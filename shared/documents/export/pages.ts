/** Divides a document at its page breaks, and decides what Word and HTML must lay out alike. */
import { contentShares, plainSum, TABLE_EMS } from '#shared/plan/blocks/columns.ts'
import { printedSize } from '#shared/plan/blocks/image.ts'
import type { Orientation } from '#shared/plan/blocks/layout.ts'
import { isAnnexTable } from '#shared/reading/render/annex.ts'
import { type LaidOut, laidOut } from '#shared/reading/render/layout.ts'
import { noticePartsByIndex } from '#shared/reading/render/parts.ts'
import type { RenderedBlock, RenderedTable, TableCell } from '#shared/reading/render/tree.ts'
import { blockText, isBlankParagraph, mayStartPage, walk } from '#shared/reading/render/walk.ts'
import { withAnnexType } from './annexLayout.ts'
import { annexShares } from './annexWidths.ts'
import { textWidth } from './characters.ts'

/** The blocks from one page break to the next. */
export type PageSection = { orientation: Orientation; blocks: LaidOut[] }

/** Pixels in a character of a table's font. */
const EM_PIXELS = 16

/** The length of a cell's content on one line, in em. */
export const contentEms = ({ blocks }: TableCell): number =>
  plainSum(
    [...walk(blocks)].map((block) => {
      if (block.type === 'image') return printedSize(block).width / EM_PIXELS
      return 'runs' in block ? textWidth(blockText(block)) : 0
    }),
  )

/** A table's own column widths, or else those for its content in a width of so many em. */
export function columnShares(
  table: LaidOut<RenderedTable>,
  available: number = TABLE_EMS.portrait,
): readonly number[] {
  const own = [table.layout?.widths, table.widths].find((widths) => widths?.length === table.columns)
  if (own !== undefined) return own
  if (isAnnexTable(table)) return annexShares(table, available)
  const cells = table.rows.flat().map((cell) => ({ ...cell, ems: contentEms(cell) }))
  return contentShares(table.columns, cells, available)
}

const pageOf = (block: RenderedBlock): Orientation | undefined =>
  mayStartPage(block) ? block.page : undefined

/** An attachment starts a page even without a break. There is always at least one section. */
export function pageSectionsOf(
  blocks: readonly LaidOut[],
  orientation: Orientation = 'portrait',
): PageSection[] {
  const parts = noticePartsByIndex(blocks)
  let section: PageSection = { orientation, blocks: [] }
  const sections = [section]
  for (const [index, block] of blocks.entries()) {
    const part = parts.get(index)
    const page = pageOf(block) ?? (part === 'label' ? section.orientation : undefined)
    if (page !== undefined) {
      // Empty lines before a break could fill a page of their own.
      section.blocks.length = section.blocks.findLastIndex((one) => !isBlankParagraph(one)) + 1
      if (section.blocks.length === 0) section.orientation = page
      else sections.push((section = { orientation: page, blocks: [] }))
    }
    if (block.type === 'table')
      section.blocks.push(
        laidOut(withAnnexType(block), { widths: columnShares(block, TABLE_EMS[section.orientation]) }),
      )
    else section.blocks.push(part === undefined ? block : laidOut(block, { part }))
  }
  return sections
}
