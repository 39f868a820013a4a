import type { FileHash } from '#shared/plan/files/file.ts'
import type { MonthHeading, RenderedBlock, RenderedRun, RenderedTable, TextBlock } from './tree.ts'

/** Every block in document order, including those inside lists and tables. */
export function* walk(blocks: readonly RenderedBlock[]): Generator<RenderedBlock> {
  for (const block of blocks) {
    yield block
    if (block.type === 'list') for (const item of block.items) yield* walk(item.blocks)
    if (block.type === 'table') for (const cell of block.rows.flat()) yield* walk(cell.blocks)
  }
}

export const mayStartPage = (block: RenderedBlock): block is TextBlock | MonthHeading | RenderedTable =>
  block.type !== 'image' && block.type !== 'list'

export const runsText = (runs: readonly RenderedRun[]): string => runs.map(({ text }) => text).join('')

/** The words of blocks without those that are struck, a line for each. */
export const renderedText = (blocks: readonly RenderedBlock[]): string =>
  [...walk(blocks)]
    .map((one) => ('runs' in one ? runsText(one.runs.filter(({ strike }) => !strike)) : ''))
    .join('\n')
    .trim()

export function sliceRuns(runs: readonly RenderedRun[], from: number, to: number): RenderedRun[] {
  let offset = 0
  return runs.flatMap((run) => {
    const text = run.text.slice(Math.max(0, from - offset), Math.max(0, to - offset))
    offset += run.text.length
    return text === '' ? [] : [{ ...run, text }]
  })
}

/** A block as printed: number, text and note. */
export const blockText = ({ number, runs, note }: TextBlock): string => `${number}${runsText(runs)}${note}`

export const isTitleBlock = (block: RenderedBlock | undefined): block is TextBlock & { level: 0 } =>
  block?.type === 'heading' && block.level === 0

export const isBlankParagraph = (block: RenderedBlock): boolean =>
  block.type === 'paragraph' && blockText(block).trim() === ''

/** The files that the blocks show, each once, in order. */
export const imageFiles = (blocks: readonly RenderedBlock[]): FileHash[] => [
  ...new Set([...walk(blocks)].flatMap((block) => (block.type === 'image' ? block.file : []))),
]
