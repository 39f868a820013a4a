import { pattern } from '../patterns.ts'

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
  [/^(?:Q1|(?:1st|first) quarter)(?![A-Za-z\d])/iu, [1, 2, 3]],
  [/^(?:Q2|(?:2nd|second) quarter)(?![A-Za-z\d])/iu, [4, 5, 6]],
  [/^(?:Q3|(?:3rd|third) quarter)(?![A-Za-z\d])/iu, [7, 8, 9]],
  [/^(?:Q4|(?:4th|fourth) quarter)(?![A-Za-z\d])/iu, [10, 11, 12]],
  [/^(?:暑假|暑期)(?:期间|期間)?/u, [7, 8]],
  [/^寒假(?:期间|期間)?/u, [1, 2]],
  [/^上半年/u, [1, 2, 3, 4, 5, 6]],
  [/^下半年/u, [7, 8, 9, 10, 11, 12]],
]

/** The named period that starts a line, with its months: 第一季度, 暑假, 上半年. */
export function namedPeriodAt(line: string): { end: number; months: number[]; part: null } | null {
  const at = LEADING_DECORATIONS.exec(line)?.[0].length ?? 0
  for (const [name, months] of NAMED_PERIODS) {
    const match = name.exec(line.slice(at))
    if (match !== null) return { end: at + match[0].length, months: [...months], part: null }
  }
  return null
}
