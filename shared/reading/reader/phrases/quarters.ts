import { pattern } from '../patterns.ts'
import { englishMonths } from './english.ts'

/** Makes 第三季 a quarter (第三季：, 第三季舉辦比賽) and not a season of a series (第三季歌唱比赛). */
export const AFTER_QUARTER = '(?=[\\s：:，,、。（(]|$|[举舉办辦召开開完組组底内內])'

/** Brackets, bullets and emoji that may precede a heading, for use inside a character class. */
export const DECORATIONS = '【[(（“"★☆●○◆◇■□▲△※◎•·*#\\p{Extended_Pictographic}\\uFE0F'
const LEADING_DECORATIONS = pattern`^[${DECORATIONS}\s]*`

/** Quarters (第三季度, 第三季), school holidays and halves of the year. */
const NAMED_PERIODS: readonly [RegExp, readonly number[]][] = [
  [pattern`^(?:第?[一1]季度|第[一1]季${AFTER_QUARTER})`, [1, 2, 3]],
  [pattern`^(?:第?[二2]季度|第[二2]季${AFTER_QUARTER})`, [4, 5, 6]],
  [pattern`^(?:第?[三3]季度|第[三3]季${AFTER_QUARTER})`, [7, 8, 9]],
  [pattern`^(?:第?[四4]季度|第[四4]季${AFTER_QUARTER})`, [10, 11, 12]],
  [/^(?:暑假|暑期)(?:期间|期間)?/u, [7, 8]],
  [/^寒假(?:期间|期間)?/u, [1, 2]],
  [/^上半年/u, [1, 2, 3, 4, 5, 6]],
  [/^下半年/u, [7, 8, 9, 10, 11, 12]],
]

const ENGLISH_QUARTER =
  /^(?:Q(?:uarter )?([1-4])|(?:(1st|first)|(2nd|second)|(3rd|third)|4th|fourth) quarter)(?![A-Za-z\d])/iu
const AFTER_ENGLISH_QUARTER = /^(?: 20\d\d(?:[/–-]\d{2,4})?)?(?: ?\(([^()]{3,40})\))?/u

/** The quarter that starts a text, in a year from `firstMonth`. Months in brackets decide: Q1 (Apr–Jun). */
export function englishQuarter(
  text: string,
  firstMonth = 1,
): { end: number; months: number[]; part: null } | null {
  const match = ENGLISH_QUARTER.exec(text)
  if (match === null) return null
  const number = Number(match[1] ?? (match[2] ? 1 : match[3] ? 2 : match[4] ? 3 : 4))
  const [after = '', note = ''] = AFTER_ENGLISH_QUARTER.exec(text.slice(match[0].length)) ?? []
  const months =
    englishMonths(note)[0]?.months ?? [0, 1, 2].map((at) => ((firstMonth + 3 * number + at - 4) % 12) + 1)
  return { end: match[0].length + after.length, months, part: null }
}

/** The named period that starts a line, with its months: 第一季度, 暑假, 上半年. */
export function namedPeriodAt(line: string): { end: number; months: number[]; part: null } | null {
  const at = LEADING_DECORATIONS.exec(line)?.[0].length ?? 0
  for (const [name, months] of NAMED_PERIODS) {
    const match = name.exec(line.slice(at))
    if (match !== null) return { end: at + match[0].length, months: [...months], part: null }
  }
  const quarter = englishQuarter(line.slice(at))
  return quarter && { ...quarter, end: at + quarter.end }
}
