import type {
  List,
  RenderedBlock,
  RenderedRun,
  RenderedTable,
  TextBlock,
} from '#shared/reading/render/tree.ts'
import { underTitle } from '../export/adoption.ts'
import { printable } from '../export/characters.ts'
import { splitWideTable, tableGrid } from '../export/tableGrid.ts'
import type { AdoptedPart } from './adoptedPart.ts'
import { pictureLine, rowLines, styled, tidy } from './lines.ts'

const lineOf = (text: string): string[] => [tidy(printable(text))].filter(Boolean)

const scriptOf = (run: RenderedRun): string =>
  (['superscript', 'subscript'] as const).find((name) => run[name]) ?? ''

const textOf = ({ number, runs, note }: TextBlock): string =>
  number + runs.map((run) => styled(printable(run.text), run.strike ?? false, scriptOf(run))).join('') + note

const listLines = ({ ordered, start, items }: List): string[] =>
  items.flatMap(({ blocks }, index) => {
    const [first, ...rest] = blocks
    const number = ordered ? `${start + index}. ` : '• '
    return linesOf(first?.type === 'paragraph' ? [{ ...first, number }, ...rest] : blocks)
  })

const tableLines = (table: RenderedTable): string[] =>
  splitWideTable(table)
    .flatMap(tableGrid)
    .flatMap((cells) =>
      rowLines(
        cells.map(({ cell, isBelow }) => ({
          lines: isBelow ? [] : linesOf(cell?.blocks ?? []),
          columns: cell?.columnSpan ?? 1,
          isBelow,
        })),
      ),
    )

/** `shown` are the file's lines: a month that was typed as a row's first cell stays on its item's line there. */
function linesOf(blocks: readonly RenderedBlock[], shown?: ReadonlySet<string>): string[] {
  let joined: RenderedBlock | undefined
  return blocks.flatMap((block, index) => {
    if (block === joined) return []
    if (block.type === 'list') return listLines(block)
    if (block.type === 'table') return tableLines(block)
    if (block.type === 'image') return pictureLine(block.file)
    if (block.type !== 'monthHeading') return lineOf(textOf(block))
    const next = blocks[index + 1]
    const rows =
      next?.type === 'monthlyItem' ? [' ', ''].flatMap((gap) => lineOf(block.text + gap + textOf(next))) : []
    // Without a gap, the month must end in a bar: 1 and 2月 are not 12月.
    const row = rows.slice(0, /[|｜]$/u.test(block.text) ? 2 : 1).find((line) => shown?.has(line))
    if (row === undefined) return lineOf(block.text)
    joined = next
    return row
  })
}

/** The lines that the adopted Word file of a frozen plan shows. */
export function adoptedFileLines(adopted: AdoptedPart, shown: ReadonlySet<string>): string[] {
  const { frozen, head, note, corrections = [] } = adopted
  const { blocks, letterhead = '', documentNumber = '' } = frozen.document
  const index = underTitle(frozen.document)
  return [
    ...[letterhead, ...head, documentNumber].flatMap(lineOf),
    ...linesOf(blocks.slice(0, index), shown),
    ...lineOf(note),
    ...linesOf(blocks.slice(index), shown),
    ...corrections.flatMap(lineOf),
  ]
}
