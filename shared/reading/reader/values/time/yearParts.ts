/** The quarters, halves and ends of a year. */
import { pattern } from '../../text/patterns.ts'

/** Makes 第三季 a quarter (第三季：, 第三季舉辦比賽) and not a season of a series (第三季歌唱比赛). */
const AFTER_QUARTER = '(?=[\\s：:，,、。（(]|$|[举舉办辦召开開完組组底内內])'

const quarter = (digits: string): RegExp =>
  pattern`第?[${digits}]季度|第[${digits}]季(?:${AFTER_QUARTER}|(?=[初末前]))`
const half = (number: number, name: string): RegExp =>
  pattern`\bH${String(number)}\b|${name} half(?: of the year|(?= of 20|\W*$))`

/** The named parts of a year. Use the patterns with the `i` flag, on Simplified text. */
export const YEAR_PARTS: readonly { example: string; name: RegExp; months: readonly number[] }[] = [
  { example: '上半年', name: pattern`上半年|${half(1, 'first')}`, months: [1, 2, 3, 4, 5, 6] },
  { example: '下半年', name: pattern`下半年|${half(2, 'second')}`, months: [7, 8, 9, 10, 11, 12] },
  { example: '一季度', name: pattern`${quarter('一1')}(?!一次)|首季度`, months: [1, 2, 3] },
  { example: '第二季度', name: quarter('二2'), months: [4, 5, 6] },
  { example: '第三季', name: quarter('三3'), months: [7, 8, 9] },
  { example: '4季度', name: quarter('四4'), months: [10, 11, 12] },
  {
    example: '年底',
    name: /年[底末]|年终(?!结余|奖)|岁末|year[- ]end|(?:end|close) of (?:the |this )?year/u,
    months: [12],
  },
  { example: '年初', name: /年初|(?:start|beginning) of (?:the )?year/u, months: [1] },
  { example: '年中', name: /年中(?=$|[前和与及、至到各）)])|mid-?year(?=\W*$|,| and | to )/u, months: [6] },
]

export const ENGLISH_QUARTER =
  /(?:Q(?:uarter )?([1-4])|(?:(1st|first)|(2nd|second)|(3rd|third)|4th|fourth) (?:quarter|qtr))(?![A-Za-z\d])/iu

/** The months of an ENGLISH_QUARTER, in a year that starts in `firstMonth`. */
export function quarterMonths(name: string, firstMonth = 1): number[] {
  const [, digit, first, second, third] = ENGLISH_QUARTER.exec(name) ?? []
  const number = Number(digit ?? (first ? 1 : second ? 2 : third ? 3 : 4))
  return [0, 1, 2].map((at) => ((firstMonth + 3 * number + at - 4) % 12) + 1)
}
