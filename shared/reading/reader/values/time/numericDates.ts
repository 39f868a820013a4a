/** Dates in figures, whose day or month may come first. */
import { ENGLISH_MONTHS } from '#shared/plan/blocks/lang.ts'
import type { Span } from '../../text/clauses.ts'

export type DateOrder = 'day' | 'month'
/** 14/03/2027, 25.8.27, 2027-03-14. */
export const NUMERIC_DATE =
  /(?<![\d./-])(?:(\d\d?)([./-])(\d\d?)\2(20\d\d|[123]\d)|(20\d\d)[./-](\d\d?)[./-](\d\d?))(?![\d/]|[.-]\d)/gu

/** Whether the day or the month comes first in a text's numeric dates; null if none shows it. */
export function dateOrderIn(text: string): DateOrder | null {
  for (const { 1: first, 3: second } of text.matchAll(NUMERIC_DATE))
    if (Number(first) > 12 !== Number(second) > 12) return Number(first) > 12 ? 'day' : 'month'
  return null
}

/** The numeric dates of a text. Without an `order`, one that could be either (04/06/2027) has no `spelled` form. */
export function numericDates(
  text: string,
  order: DateOrder | null = null,
): (Span & { numbers: number[]; year: number; month: number; day: number; spelled: string | null })[] {
  return [...text.matchAll(NUMERIC_DATE)].flatMap((match) => {
    const [whole, , , , short, isoYear] = match
    const numbers = [match[1] ?? match[7], match[3] ?? match[6]].map(Number)
    const own = isoYear || numbers[0] === numbers[1] ? 'day' : (dateOrderIn(whole) ?? order)
    const [day = 0, month = 0] = own === 'month' ? numbers.toReversed() : numbers
    const name = ENGLISH_MONTHS[month - 1]
    if (name === undefined || day < 1 || day > 31) return []
    const year = Number(isoYear ?? short?.padStart(4, '20'))
    const spelled = own && `${day} ${name} ${year}`
    return { start: match.index, end: match.index + whole.length, numbers, year, month, day, spelled }
  })
}

/** A text with its numeric dates in words, as far as they can be read. */
export const spellDates = (text: string, order: DateOrder | null): string =>
  text.replace(NUMERIC_DATE, (date) => numericDates(date, order)[0]?.spelled ?? date)
