/** Flags items whose month heading may start with a list number (三、四月份：), RULES R5. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { type BlockLabel, typedNumber } from '#shared/plan/numbering/numbering.ts'
import type { MonthlyItem } from '#shared/plan/plan.ts'
import { NO_MONTHS } from './readerState.ts'
import { numberRoleAt, scanLine, type ScannedLine } from './monthNumbers.ts'

type Doubt = MonthlyItem['doubt']

const STARTS_LIKE_LIST = /^[\d０-９一二三四五六七八九十]{1,2}\s?[、,，]/u

/** A block's lines as displayed. Its month heading is on a line of its own, or before its text. */
function renderBlock(block: Block, { number, monthHeading }: BlockLabel): string[] {
  const heading = monthHeading.trim()
  const text = `${number}${block.text}`
  if (heading === '') return [text]
  return monthHeading.includes('\n') && monthHeading.trimEnd() !== monthHeading
    ? [heading, text]
    : [`${monthHeading.trimStart()}${text}`]
}

/** The indexes of blocks whose month heading starts like a list entry. */
const candidateHeadings = memoizeWeak((labels: readonly BlockLabel[]): readonly number[] =>
  labels.flatMap(({ monthHeading }, index) =>
    STARTS_LIKE_LIST.test(monthHeading.trimStart()) ? [index] : [],
  ),
)

/** `firstLines` holds the index in `lines` of each block's first line. */
type Scan = { blocks: readonly Block[]; readonly lines: ScannedLine[]; readonly firstLines: number[] }

const scanCache = new WeakMap<readonly BlockLabel[], Scan>()

/** Scans the rendered lines. While the labels stay the same, only changed blocks are scanned again. */
function scanBlocks(blocks: readonly Block[], labels: readonly BlockLabel[]): Scan {
  const scan = scanCache.get(labels) ?? { blocks: [], lines: [], firstLines: [] }
  for (let index = 0; index < blocks.length; index++) {
    const [block, label] = [blocks[index], labels[index]]
    if (block === undefined || label === undefined || block === scan.blocks[index]) continue
    const first = (scan.firstLines[index] ??= scan.lines.length)
    for (const [offset, text] of renderBlock(block, label).entries())
      scan.lines[first + offset] = scanLine(text, typedNumber(text))
  }
  scan.blocks = blocks
  scanCache.set(labels, scan)
  return scan
}

const doubtOf = memoizeWeak((months: readonly number[]): Doubt => ({
  reason: 'month-number',
  readings: [months.join('、'), months.slice(1).join('、')],
}))

const continuesMonth = (block: Block | undefined, label: BlockLabel | undefined): boolean =>
  block?.kind === 'monthlyItem' && label?.monthHeading.trim() === ''

/** The doubt and months of each item under an ambiguous heading. Empty for most plans. */
function doubtsByBlock(
  blocks: readonly Block[],
  labels: readonly BlockLabel[],
): Map<BlockId, { months: string; doubt: Doubt }> {
  const doubts = new Map<BlockId, { months: string; doubt: Doubt }>()
  const headings = candidateHeadings(labels)
  if (headings.length === 0) return doubts
  const { lines, firstLines } = scanBlocks(blocks, labels)
  for (const index of headings) {
    if (numberRoleAt(lines, firstLines[index] ?? 0) !== 'either') continue
    const doubt = doubtOf(blocks[index]?.months ?? NO_MONTHS)
    let end = index + 1
    while (continuesMonth(blocks[end], labels[end])) end += 1
    for (const { id, months = NO_MONTHS } of blocks.slice(index, end))
      doubts.set(id, { months: months.join(), doubt })
  }
  return doubts
}

const flaggedCache = new WeakMap<MonthlyItem, MonthlyItem>()

/** Returns the same object for the same item and doubt. */
function withDoubt(item: MonthlyItem, doubt: Doubt): MonthlyItem {
  const cached = flaggedCache.get(item)
  if (cached?.doubt === doubt) return cached
  const flagged = { ...item, doubt }
  flaggedCache.set(item, flagged)
  return flagged
}

/** Adds the doubt to items that take their months from an ambiguous heading, until a member corrects them. */
export function flagAmbiguousMonths(
  items: MonthlyItem[],
  blocks: readonly Block[],
  labels: readonly BlockLabel[],
): MonthlyItem[] {
  const doubts = doubtsByBlock(blocks, labels)
  if (doubts.size === 0) return items
  return items.map((item) => {
    const own = doubts.get(item.block)
    const isUnsettled = own !== undefined && !item.fixed.includes('months') && item.doubt === null
    return isUnsettled && own.months === item.months.join() ? withDoubt(item, own.doubt) : item
  })
}
