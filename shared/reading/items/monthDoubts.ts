import type { Block } from '../../plan/block.ts'
import { type BlockLabel, typedNumber } from '../../plan/numbering.ts'
import type { MonthlyItem } from '../../plan/plan.ts'
import type { BlockId } from '../../plan/ids.ts'
import { memoizeWeak } from '../../plan/memoize.ts'
import { NO_MONTHS } from '../readerState.ts'
import { scanLine, type ScannedLine, numberRoleAt } from './monthNumbers.ts'

/** Doubts about months whose first may be a list's number (三、四月份：), RULES R5. */

type Doubt = MonthlyItem['doubt']

/** A month's heading that begins with a number. */
const MAY_COUNT = /^[\d０-９一二三四五六七八九十]{1,2}\s?[、,，]/u

type DrawnLine = { block: Block; words: string; isHeading: boolean }

/** A block as it is drawn: a month's heading on a line of its own, or with its first task behind it. */
function linesOf(block: Block, { number, monthHeading }: BlockLabel): DrawnLine[] {
  const heading = monthHeading.trim()
  const words = `${number}${block.text}`
  if (heading === '') return [{ block, words, isHeading: false }]
  return monthHeading.includes('\n') && monthHeading.trimEnd() !== monthHeading
    ? [
        { block, words: heading, isHeading: true },
        { block, words, isHeading: false },
      ]
    : [{ block, words: `${monthHeading.trimStart()}${words}`, isHeading: true }]
}

const UNDRAWN: BlockLabel = { number: '', monthHeading: '' }

/** A text as it is drawn, line by line. */
export const renderedLines = (blocks: readonly Block[], draws: readonly BlockLabel[]): DrawnLine[] =>
  blocks.flatMap((block, index) => linesOf(block, draws[index] ?? UNDRAWN))

/** The places of the headings whose first month may be a list's number; a text that is drawn as before is not searched again. */
const openHeadings = memoizeWeak((draws: readonly BlockLabel[]): readonly number[] =>
  draws.flatMap(({ monthHeading }, place) => (MAY_COUNT.test(monthHeading.trimStart()) ? [place] : [])),
)

/** The lines of a text as they were looked at, and where among them each block's begin. */
type Lines = { blocks: readonly Block[]; readonly looked: ScannedLine[]; readonly begins: number[] }

const knownLines = new WeakMap<readonly BlockLabel[], Lines>()

/** Looks at the lines of a text; of one that is drawn as before only at those of the blocks that changed. */
function lookAtLines(blocks: readonly Block[], draws: readonly BlockLabel[]): Lines {
  const lines = knownLines.get(draws) ?? { blocks: [], looked: [], begins: [] }
  for (let index = 0; index < blocks.length; index++) {
    const [block, draw] = [blocks[index], draws[index]]
    if (block === undefined || draw === undefined || block === lines.blocks[index]) continue
    const begin = (lines.begins[index] ??= lines.looked.length)
    for (const [place, { words }] of linesOf(block, draw).entries())
      lines.looked[begin + place] = scanLine(words, typedNumber(words))
  }
  lines.blocks = blocks
  knownLines.set(draws, lines)
  return lines
}

/** The doubt about these months; the same object for the same months of a block. */
const doubtOf = memoizeWeak((months: readonly number[]): Doubt => ({
  reason: 'month-number',
  readings: [months.join('、'), months.slice(1).join('、')],
}))

/** Whether a block is a further item under the month heading before it. */
const goesOn = (block: Block | undefined, draw: BlockLabel | undefined): boolean =>
  block?.kind === 'monthlyItem' && draw?.monthHeading.trim() === ''

/** The doubt of each item that stands under such a heading, with its months, by its block; nothing in most texts. */
function doubtsOf(
  blocks: readonly Block[],
  draws: readonly BlockLabel[],
): Map<BlockId, { months: string; doubt: Doubt }> {
  const doubts = new Map<BlockId, { months: string; doubt: Doubt }>()
  const headings = openHeadings(draws)
  if (headings.length === 0) return doubts
  const { looked, begins } = lookAtLines(blocks, draws)
  for (const place of headings) {
    if (numberRoleAt(looked, begins[place] ?? 0) !== 'either') continue
    const doubt = doubtOf(blocks[place]?.months ?? NO_MONTHS)
    let end = place + 1
    while (goesOn(blocks[end], draws[end])) end += 1
    for (const { id, months = NO_MONTHS } of blocks.slice(place, end))
      doubts.set(id, { months: months.join(), doubt })
  }
  return doubts
}

const known = new WeakMap<MonthlyItem, MonthlyItem>()

/** The item with its doubt; the same object as long as both are the same. */
function doubted(item: MonthlyItem, doubt: Doubt): MonthlyItem {
  const before = known.get(item)
  if (before?.doubt === doubt) return before
  const now = { ...item, doubt }
  known.set(item, now)
  return now
}

/** Items with the doubt about the months of their heading, until a member says which they are. */
export function flagAmbiguousMonths(
  items: MonthlyItem[],
  blocks: readonly Block[],
  draws: readonly BlockLabel[],
): MonthlyItem[] {
  const doubts = doubtsOf(blocks, draws)
  if (doubts.size === 0) return items
  return items.map((item) => {
    const own = doubts.get(item.block)
    const isOpen = own !== undefined && !item.fixed.includes('months') && item.doubt === null
    return isOpen && own.months === item.months.join() ? doubted(item, own.doubt) : item
  })
}
