import { imageLabel } from '#shared/plan/blocks/image.ts'
import type { ImageBlock, RenderedBlock, TableCell, TextBlock } from '#shared/reading/render/tree.ts'
import { blockText } from '#shared/reading/render/walk.ts'
import { printable } from './characters.ts'

/** One string per column; positions covered by a merged cell are empty. */
export function rowFields(
  row: readonly TableCell[],
  columns: number,
  write: (cell: TableCell) => string,
): string[] {
  const fields = Array.from({ length: columns }, () => '')
  for (const cell of row) fields[cell.column] = write(cell)
  return fields
}

/** A list item, with its later lines indented under its first. */
export const hangingIndent = (marker: string, text: string): string =>
  marker + text.replace(/\n(?=.)/gu, `\n${' '.repeat(marker.length)}`)

const printableText = (block: TextBlock | ImageBlock): string =>
  printable(block.type === 'image' ? imageLabel(block.alt) : blockText(block))

/** One line per block, and one tab-separated line per table row. */
export function blocksToText(blocks: readonly RenderedBlock[], inline = printableText): string {
  const cellText = (cell: TableCell): string => blocksToText(cell.blocks, inline).replace(/[\t\r\n]+/gu, ' ')
  const linesOf = (block: RenderedBlock): string[] => {
    switch (block.type) {
      case 'monthHeading':
        return [block.text]
      case 'list':
        return block.items.map((item, index) =>
          hangingIndent(block.ordered ? `${block.start + index}. ` : '• ', blocksToText(item.blocks, inline)),
        )
      case 'table':
        return block.rows.map((row) => rowFields(row, block.columns, cellText).join('\t'))
      default:
        return [inline(block)]
    }
  }
  return printable(blocks.flatMap(linesOf).join('\n'))
}
