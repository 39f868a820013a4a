/** Narrows what the classifier puts under a month to the lines that are its tasks, each as one block. */
import { splitRuns } from '#shared/plan/lib/splitRuns.ts'
import type { NewBlock } from '../items/monthRun.ts'
import { monthPhrases } from '../phrases/dates.ts'
import { hasDateAndWork, isPricedLine, labelOf, lineMarkerOf, outlastsMonth } from './listLines.ts'

export const startsLine = ({ lead }: NewBlock): boolean => lead?.includes('\n') !== false
const BLANK_LINE = /\n[^\S\n]*\n/u
export const hasBlankAbove = ({ lead }: NewBlock): boolean => BLANK_LINE.test(lead ?? '')

/** we have allowed £140: words after a semicolon that only price the task before them. */
const isPrice = (text: string): boolean => /^\s*\p{Ll}/u.test(text) && isPricedLine(text, true)

const continues = (block: NewBlock, last: NewBlock): boolean =>
  block.lead === '' &&
  last.kind === 'monthlyItem' &&
  block.kind !== 'heading' &&
  !block.number &&
  !block.monthHeading &&
  lineMarkerOf(block.text) === '' &&
  (/[。.!?！？]$/u.test(last.text) || isPrice(block.text)) &&
  monthPhrases(block.text.trimStart())[0]?.start !== 0

/** The classifier cuts a month's line at each full stop. Only a semicolon, a number or a new date parts it. */
export function joinSentences(blocks: readonly NewBlock[]): NewBlock[] {
  return splitRuns(blocks, continues).map(([first, ...rest]) =>
    rest.length === 0 ? first : { ...first, text: [first, ...rest].map(({ text }) => text).join('') },
  )
}

const QUARTER = 3

const isPlain = (block?: NewBlock): boolean =>
  block !== undefined && !block.monthHeading && !block.number && startsLine(block)
const runsIntoTask = (block?: NewBlock): boolean =>
  /^[^\n：:\t|｜]+$/u.test(block?.monthHeading ?? '') && !block?.number
const indentOf = ({ lead }: NewBlock): number => /[^\n]*$/u.exec(lead ?? '')?.[0].length ?? 0

/**
 * The classifier keeps a month open until something ends it. A line without a number or a bullet is not that month's
 * if the month ran into its own task (12月贴账目), if it is indented below a listed task, if it is done every month,
 * or if it follows the last month after a blank line.
 */
export function releaseFollowers(blocks: readonly NewBlock[]): NewBlock[] {
  const lastMonth = blocks.findLastIndex(({ monthHeading }) => monthHeading)
  // Markdown has a blank line between all its lines, also below a month.
  const isSpaced =
    BLANK_LINE.test(blocks[lastMonth]?.monthHeading ?? '') ||
    blocks.some((one, at) => at < lastMonth && one.months?.length && !one.monthHeading && hasBlankAbove(one))
  const inline = [...blocks.keys()].filter((at) => runsIntoTask(blocks[at]))
  const followed = inline.filter((at) => {
    const next = blocks[at + 1]
    return next?.months?.length && isPlain(next) && !hasDateAndWork(next.text)
  })
  // Some authors put only a month's first task on its line.
  const isHabit = followed.length > 2 && 2 * followed.length > inline.length
  let [isEnded, isBelowLabel] = [false, false]
  return blocks.map((block, at): NewBlock => {
    const { kind, monthHeading, lead, text, months } = block
    if (kind !== 'monthlyItem' || months?.length === 0) return block
    const above = blocks[at - 1]
    if (monthHeading) isEnded = runsIntoTask(block) && !isHabit
    else if (at > lastMonth && isPlain(block) && hasBlankAbove(block) && !isSpaced) isEnded = true
    // Income, with its figures below, is a heading that the classifier missed.
    const label = at > lastMonth && isPlain(block) ? labelOf({ kind: 'paragraph', text }) : undefined
    isBelowLabel ||=
      (label === 'income' || label === 'costs') && isPricedLine(blocks[at + 1]?.text ?? '', true)
    if (isBelowLabel) return { kind: 'paragraph', lead, text: (block.number ?? '') + text }
    const isDetail = Boolean(above?.number) && above?.kind === kind && indentOf(block) > indentOf(above)
    // A month's paragraph goes on in the next one.
    const isNextSentence =
      text.endsWith('。') && above?.text.endsWith('。') && !hasBlankAbove(block) && !isPricedLine(text)
    const isAllYear = months !== undefined && months.length < QUARTER && outlastsMonth(text)
    return isPlain(block) && ((isEnded && !isNextSentence) || isDetail || isAllYear)
      ? { kind: 'paragraph', lead, text }
      : block
  })
}
