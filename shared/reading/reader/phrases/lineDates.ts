/** The 04/06 of "04/06 Summer fair". Only a task's line is dated so, because in prose it may be a fraction or a score. */
import { allMatches } from '#shared/plan/lib/matches.ts'
import type { Span } from '../text/clauses.ts'
import type { DateOrder } from '../values/time/numericDates.ts'

const DAY_AND_MONTH =
  /(?<![\p{Script=Latin}\p{Sc}\d./-])(\d\d?)\/(\d\d?)(\/(?:20)?\d\d)?(?![\d/%\p{Script=Latin}]|[.,]\d)/gu

/** `order` is null if either number could be the month. */
export type LineDate = Span & { words: string; order: DateOrder | null }

/** "1/2 day course" and "10/12 members" count something. So without a year or a leading zero, a date needs two signs: it starts the line, has four digits, or has no noun after it. */
export function lineDateIn(text: string): LineDate | undefined {
  for (const { 0: words, 1: first = '', 2: second = '', 3: year, index } of allMatches(text, DAY_AND_MONTH)) {
    const [least = 0, most = 0] = [first, second].map(Number).toSorted((a, b) => a - b)
    const end = index + words.length
    const signs = [
      index === 0,
      first.length + second.length === 4,
      !/^(?: \p{Ll}|\p{Script=Han})/u.test(text.slice(end, end + 2)),
    ]
    const isDate = year !== undefined || /\b0/u.test(words) || signs.filter(Boolean).length > 1
    if (!isDate || least < 1 || least > 12 || most > 31) continue
    return { start: index, end, words, order: most <= 12 ? null : Number(first) > 12 ? 'day' : 'month' }
  }
  return undefined
}

/** The line with spaces for that date, whose figures are no target: 03/05 Plant bulbs. */
export function withoutLineDate(text: string): string {
  const date = lineDateIn(text)
  return date ? text.slice(0, date.start).padEnd(date.end) + text.slice(date.end) : text
}
