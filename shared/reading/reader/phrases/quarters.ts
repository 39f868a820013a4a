import { pattern } from '../text/patterns.ts'
import { ENGLISH_QUARTER, quarterMonths, YEAR_PARTS } from '../values/time/yearParts.ts'
import { monthPhrases } from './dates.ts'

/** Brackets, bullets and emoji that may precede a heading, for use inside a character class. */
export const DECORATIONS = '【[(（“"★☆●○◆◇■□▲△※◎•·*#\\p{Extended_Pictographic}\\uFE0F'
const LEADING_DECORATIONS = pattern`^[${DECORATIONS}\s]*`

/** What may head a group of tasks: a quarter, a half of the year or a school holiday. */
const NAMED_PERIODS = [
  ...YEAR_PARTS.filter(({ months }) => months.length > 1),
  { name: /(?:暑假|暑期)(?:期间|期間)?/u, months: [7, 8] },
  { name: /寒假(?:期间|期間)?/u, months: [1, 2] },
].map(({ name, months }) => [pattern`^(?=[^A-Za-z])${name}`, months] as const)

const YEAR_BEFORE_QUARTER = /^20\d\d[ /年-]?(?=Q)/iu
const AFTER_ENGLISH_QUARTER = /^(?: 20\d\d(?:[/–-]\d{2,4})?)?(?: ?\(([^()]{3,40})\))?/u

/** The quarter that starts a text, in a year from `firstMonth`. Months in brackets decide: Q1 (Apr–Jun). */
export function englishQuarter(
  written: string,
  firstMonth = 1,
): { end: number; months: number[]; part: null } | null {
  const year = YEAR_BEFORE_QUARTER.exec(written)?.[0] ?? ''
  const text = written.slice(year.length)
  const match = ENGLISH_QUARTER.exec(text)
  if (match?.index !== 0) return null
  const [after = '', note = ''] = AFTER_ENGLISH_QUARTER.exec(text.slice(match[0].length)) ?? []
  const months = monthPhrases(note)[0]?.months ?? quarterMonths(match[0], firstMonth)
  return { end: year.length + match[0].length + after.length, months, part: null }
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
