import { plainSum, TABLE_EMS } from '#shared/plan/blocks/columns.ts'
import { printedSize } from '#shared/plan/blocks/image.ts'
import type { LaidOut } from '#shared/reading/render/layout.ts'
import type { RenderedBlock, TableCell } from '#shared/reading/render/tree.ts'
import { blockText } from '#shared/reading/render/walk.ts'
import { textWidth } from './characters.ts'
import { columnShares, contentEms, type PageSection } from './pages.ts'

/** Heights in lines of body text. `head` is a red head as GB/T 9704 spaces it. */
const LINES = { page: 22, head: 10.5, compactHead: 4, cellLine: 0.63, cellPadding: 0.14 }
const LINE_PIXELS = 38.6
const CHARACTERS = { title: 20, body: 28 }

function estimateLines(block: LaidOut, before: RenderedBlock | undefined): number {
  if (block.type === 'image') return printedSize(block).height / LINE_PIXELS
  if (block.type === 'list')
    return plainSum(block.items.flatMap(({ blocks }) => blocks.map((one) => estimateLines(one, block))))
  if (block.type === 'monthHeading') return 1
  if (block.type === 'table') {
    const shares = columnShares(block)
    const linesIn = (cell: TableCell): number => {
      const width =
        (plainSum(shares.slice(cell.column, cell.column + cell.columnSpan)) * TABLE_EMS.portrait) /
        plainSum(shares)
      return Math.max(cell.blocks.length, Math.ceil(contentEms(cell) / Math.max(1, width - 1))) / cell.rowSpan
    }
    return plainSum(
      block.rows.map((cells) => Math.max(1, ...cells.map(linesIn)) * LINES.cellLine + LINES.cellPadding),
    )
  }
  const isTitle = block.type === 'heading' && block.level === 0
  const hasGap =
    isTitle ||
    /^(?:n|numberedN)ote$/u.test(block.layout?.part ?? '') ||
    (block.type === 'signature' && before?.type !== 'signature')
  const lines = blockText(block)
    .split('\n')
    .map((line) => (isTitle ? textWidth(line) / CHARACTERS.title : (textWidth(line) + 2) / CHARACTERS.body))
  return plainSum(lines.map(Math.ceil)) + (hasGap ? 1 : 0)
}

/** Whether the red head gives up its blank lines: on a landscape page, and where that keeps a notice on one page. */
export function hasCompactHead({ orientation, blocks }: PageSection): boolean {
  if (orientation === 'landscape') return true
  if (blocks.length > LINES.page) return false
  const lines = plainSum(blocks.map((block, index) => estimateLines(block, blocks[index - 1])))
  return lines + LINES.head > LINES.page && lines + LINES.compactHead <= LINES.page + 1
}
