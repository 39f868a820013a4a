/** "-- April --", 2027.3, 5月前后, "Term 2 (Apr–Jun)": a line that is only a time heads the lines below it, however it is written. */
import { memoize } from '#shared/plan/lib/memoize.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { monthHeadingOf } from '../phrases/monthHeadings.ts'
import type { SourceLine } from '../text/lines.ts'
import { pattern } from '../text/patterns.ts'
import { parseTime } from '../values/time.ts'

const MAX_LENGTH = 32
const HALF_YEAR = 6
const ORNAMENTS = /^[^\p{L}\p{N}(（]+|[^\p{L}\p{N})）。.]+$/gu
const NUMBERED_PERIOD = /^(?:term|semester) \d \((.+)\)$/iu
const WEEK = /第?[1-5一二三四五]/u
/** 10月第2-3周, 11月第一、二周: several weeks say no more than their month. */
const SEVERAL_WEEKS = pattern`(?<=月份?)\s?${WEEK}(?:[周週]?\s?[-–—~～至到、和及,，]\s?${WEEK}){1,4}[周週](?=\s?[:：]?$)`

/** Null for a day or a festival, which may be a task or the date of the line above. */
export const monthsOfTimeLine = memoize((text): readonly number[] | null => {
  if (text.length > MAX_LENGTH || typedNumber(text) || /^[（(]|[。.]$|\n/u.test(text)) return null
  const words = text.replace(SEVERAL_WEEKS, '').replace(ORNAMENTS, '').replace(NUMBERED_PERIOD, '$1')
  const time = /\p{L}|^20\d\d\D/u.test(words) && !/[（(，,]/u.test(words) ? parseTime(words) : null
  if (!time?.months?.length || time.months.length > HALF_YEAR) return null
  return time.dates.some(({ day, isFestival }) => day || isFestival) ? null : time.months
})

const isPlainMonth = (text: string): boolean => monthHeadingOf(text)?.length === text.length

/**
 * The months of such lines, by index, without plain month headings. One alone is more likely the date of the plan. In a table that was copied cell
 * by cell a time follows its task, so the first must be a month's name or stand right below a heading.
 */
export function timeHeadings(
  lines: readonly SourceLine[],
  isHeading: (index: number) => boolean,
): ReadonlyMap<number, readonly number[]> {
  const found = lines.flatMap(({ text }, index) => {
    const months = monthsOfTimeLine(text)
    return months && /\p{L}/u.test(lines[index + 1]?.text ?? '') ? [[index, months] as const] : []
  })
  const [first = 0] = found[0] ?? []
  const text = lines[first]?.text ?? ''
  const leads = isHeading(first - 1) || /[a-z]/iu.test(text) || isPlainMonth(text)
  const isHeadingLine = (own: string): boolean =>
    (SEVERAL_WEEKS.test(own) && /[:：]$/u.test(own)) || (found.length > 1 && leads && !isPlainMonth(own))
  return new Map(found.filter(([at]) => isHeadingLine(lines[at]?.text ?? '')))
}
