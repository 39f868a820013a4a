/**
 * A line's label is what a writer types before its words, such as 3月： or 1、. It leaves the text when the line becomes
 * a heading, a goal or an item, and it changes when a list is renumbered. So anchors compare words without it.
 */
import { ENGLISH_MONTHS } from '#shared/plan/blocks/lang.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { listMarker } from '#shared/plan/numbering/paragraphNumbers.ts'

/** Looser than the reader's grammar, which may not have loaded. */
const MONTH = new RegExp(
  '^(?:[第\\d０-９一二三四五六七八九十年月、至到和~～—–-]{1,12}(?:月份?|季度)(?:[（(][^）)]{0,12}[）)])?(?:[：:，,\\s]+|$)' +
    `|(?:${ENGLISH_MONTHS.join('|')})(?:[^:.]{0,24}:\\s*|\\s[–—-]\\s|$))`,
  'u',
)

const markerOf = (text: string): string => typedNumber(text)?.text ?? listMarker(text)

/** How many units of a line are its label: 5 of 3月：1、植树. */
export function labelLength(line: string): number {
  const marker = markerOf(line).length
  const month = MONTH.exec(line.slice(marker))?.[0].length ?? 0
  return month === 0 ? marker : marker + month + markerOf(line.slice(marker + month)).length
}

export const unlabelled = (line: string): string => line.slice(labelLength(line))
