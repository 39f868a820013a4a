/** 2.90%以上的职工…: a list's number that looks like the start of a decimal. */
import { typedNumber, type TypedNumber } from '#shared/plan/numbering/numbering.ts'
import { narrow } from '#shared/plan/numbering/numerals.ts'
import { figuresIn } from '../values/figures.ts'
import { toSimplified } from '../text/toSimplified.ts'

/** The next entry of a list is within this many lines. */
export const LINES_TO_NEXT = 4
const DOTTED = /^(\d\d?)[.．]/u

/** The N of a line that starts with N., whatever follows; null for other lines. */
export function dottedValue(line: string): number | null {
  const digits = DOTTED.exec(narrow(line.slice(0, 3)))?.[1]
  return digits === undefined ? null : Number(digits)
}

/** The number before a figure, if it continues the list after number `last` or starts the one `below`. */
export function gluedNumber(
  line: string,
  last: number | null,
  below: readonly { text: string }[],
): TypedNumber | null {
  const value = dottedValue(line)
  if (value === null || typedNumber(line) !== null) return null
  const text = line.slice(0, line.search(/[.．]/u) + 1)
  const rest = toSimplified(narrow(line.slice(text.length, 40)))
  // 2.1 项目管理 is an outline number, and 3.8 Quiz a date.
  const isFigure =
    /^\d[\d,.]*(?:\s?%|\+? [a-z])/u.test(rest) ||
    (!/^\d+\s|^1项目/u.test(rest) && figuresIn(rest)[0]?.start === 0)
  const [next] = below.flatMap((one) => dottedValue(one.text) ?? [])
  const isInList = value === 1 ? next === 2 && last !== 1 : last === value - 1 && next !== value
  return isFigure && isInList ? { text, value, level: 3 } : null
}
