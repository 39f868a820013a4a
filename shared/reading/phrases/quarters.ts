/** What may follow 第三季 where it is a quarter (第三季：, 第三季舉辦比賽): 第三季歌唱比赛 is the third of its kind. */
export const AFTER_QUARTER = '(?=[\\s：:，,、。（(]|$|[举舉办辦召开開完組组底内內])'

/** Quarters (第三季度, 第三季), halves of the year and holidays, as a line begins with them. */
const SPANS: readonly [RegExp, readonly number[]][] = [
  [new RegExp(`^(?:第?[一1]季度|第[一1]季${AFTER_QUARTER})`, 'u'), [1, 2, 3]],
  [new RegExp(`^(?:第?[二2]季度|第[二2]季${AFTER_QUARTER})`, 'u'), [4, 5, 6]],
  [new RegExp(`^(?:第?[三3]季度|第[三3]季${AFTER_QUARTER})`, 'u'), [7, 8, 9]],
  [new RegExp(`^(?:第?[四4]季度|第[四4]季${AFTER_QUARTER})`, 'u'), [10, 11, 12]],
  [/^(?:Q1|(?:1st|first) quarter)(?![A-Za-z\d])/iu, [1, 2, 3]],
  [/^(?:Q2|(?:2nd|second) quarter)(?![A-Za-z\d])/iu, [4, 5, 6]],
  [/^(?:Q3|(?:3rd|third) quarter)(?![A-Za-z\d])/iu, [7, 8, 9]],
  [/^(?:Q4|(?:4th|fourth) quarter)(?![A-Za-z\d])/iu, [10, 11, 12]],
  [/^(?:暑假|暑期)(?:期间|期間)?/u, [7, 8]],
  [/^寒假(?:期间|期間)?/u, [1, 2]],
  [/^上半年/u, [1, 2, 3, 4, 5, 6]],
  [/^下半年/u, [7, 8, 9, 10, 11, 12]],
]

/** Months that one word stands for at the start of a line: 第一季度, 暑假, 上半年. */
export function spanAt(line: string): { end: number; months: number[]; part: null } | null {
  const at = /^[【[(（“"★☆●○◆◇■□▲△※◎•·*#\p{Extended_Pictographic}\uFE0F\s]*/u.exec(line)?.[0].length ?? 0
  for (const [pattern, months] of SPANS) {
    const match = pattern.exec(line.slice(at))
    if (match !== null) return { end: at + match[0].length, months: [...months], part: null }
  }
  return null
}
