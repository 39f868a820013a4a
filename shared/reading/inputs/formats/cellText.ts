/** A cell's value as Excel shows it, where that matters: 95% is stored as 0.95, and 3月8日 with a year. */
import { dayAt, monthOf, weekdayOf, yearOf } from '#shared/plan/calendar/days.ts'
import { ENGLISH_MONTHS } from '#shared/plan/blocks/lang.ts'

/** A date gives its milliseconds since 1970. */
export type WorkbookValue = string | number | boolean | { getTime: () => number } | null

const [YEAR_1, YEAR_10000] = [-62_135_596_800_000, 253_402_300_800_000]

const withIds = (format: string, ...ids: number[]): [string, string][] =>
  ids.map((id) => [String(id), format])

/** The built-in formats that change what a value means, by id: ECMA-376 18.8.30, with those of mainland China. */
export const BUILT_IN_FORMATS: readonly [string, string][] = [
  ...withIds('0.00', 2),
  ...withIds('#,##0', 3),
  ...withIds('#,##0.00', 4),
  ...withIds('0%', 9),
  ...withIds('0.00%', 10),
  ...withIds('y m d', 14, 15, 30, 31),
  ...withIds('y m d h', 22),
  ...withIds('y m', 17, 27, 36, 50, 52, 57),
  ...withIds('m d', 16, 28, 29, 51, 53, 54, 58),
  ...withIds('h', 18, 19, 20, 21, 32, 33, 34, 35, 45, 46, 47, 55, 56),
]

/** Quoted and escaped text, locale and colour codes, and AM/PM. */
const NO_TOKEN = /"[^"]*"|\\.|\[(?![hms]+\])[^\]]*\]|am\/pm|a\/p/gu
const MINUTES = /(?<=h[^a-z]*)m+|m+(?=[^a-z]*s)/gu
const WEEKDAY = /a{3,}|d{3,}/gu
const WEEKDAYS = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun']
/** The system's long date, whatever pattern follows. */
const LONG_DATE = '[$-f800]'

/** Whether a number in this format is shown as a date or time. */
export const isDateFormat = (format: string): boolean =>
  /[ymdhs]|aaa/u.test(format.toLowerCase().replace(NO_TOKEN, ''))

/** Only the parts that the format shows: Excel gives a date typed without a year the current one. */
function dateText(time: number, format: string, isEnglish: boolean): string {
  if (Number.isNaN(time) || time < YEAR_1 || time >= YEAR_10000) return '#'
  const date = dayAt(time)
  const [year, month, day] = [yearOf(date.month), monthOf(date.month), date.day]
  const minutes = ((Math.floor(time / 60_000) % 1_440) + 1_440) % 1_440
  const clock = [Math.floor(minutes / 60), minutes % 60]
    .map((part) => String(part).padStart(2, '0'))
    .join(':')
  // A time of day is stored as a time on Excel's first day.
  if (year <= 1904) return clock
  const code = format === '' || format.toLowerCase().includes(LONG_DATE) ? 'y m d' : format.toLowerCase()
  const [tokens = ''] = code.replace(NO_TOKEN, ' ').split(';')
  const rest = tokens.replace(MINUTES, '').replace(WEEKDAY, '')
  const shown = (token: RegExp, text: string): string => (token.test(rest) ? text : '')
  // A month is always named, since 04/06/2027 would leave the reader guessing.
  const name = ENGLISH_MONTHS[month - 1]?.slice(0, /mmmm/u.test(rest) ? undefined : 3) ?? ''
  const parts = [shown(/d/u, `${day}`), shown(/m/u, name), shown(/[ye]/u, `${year}`)]
  const days = isEnglish
    ? (/mmm.*d/u.test(rest) ? [name, `${day}${shown(/y/u, ',')}`, parts[2]] : parts).filter(Boolean).join(' ')
    : shown(/[ye]/u, `${year}年`) + shown(/m/u, `${month}月`) + shown(/d/u, `${day}日`)
  const weekdayName = isEnglish ? WEEKDAYS[weekdayOf(date)] : `星期${'一二三四五六日'[weekdayOf(date)]}`
  const weekday = tokens.search(WEEKDAY) < 0 ? '' : weekdayName
  const hasClock = (format === '' || /[hs]/u.test(rest)) && (days === '' || clock !== '00:00')
  return [...(isEnglish ? [weekday, days] : [days, weekday]), hasClock ? clock : ''].filter(Boolean).join(' ')
}

/** The currency that a format shows before or after its digits: "£"#,##0, [$€-407], [$USD]. */
function currencyIn(format: string): { before: string; after: string } {
  const [positive = ''] = format
    .replace(/\[(?:\$([^\]-]*))?[^\]]*\]/gu, '$1')
    .replace(/_./gu, '')
    .split(';')
  const { 0: currency = '', index = 0 } = /\p{Sc}|\b[A-Z]{3}\b/u.exec(positive) ?? {}
  const space = currency.length > 1 ? ' ' : ''
  return /[0#]/u.test(positive.slice(0, index))
    ? { before: '', after: ` ${currency}` }
    : { before: currency + space, after: '' }
}

/** `isEnglish` is the language of the workbook, since Excel shows a date in that of its user. */
export function cellText(value: WorkbookValue, format = '', isEnglish = false): string {
  if (value === null) return ''
  if (typeof value === 'string' || typeof value === 'boolean') return String(value)
  if (typeof value !== 'number') return dateText(value.getTime(), format, isEnglish)
  const isPercent = /0%/u.test(format)
  const number = Number((isPercent ? value * 100 : value).toPrecision(15))
  const padded = number.toFixed(/0\.(0{1,10})/u.exec(format)?.[1]?.length ?? 0)
  const unit = isPercent ? '%' : (/[0#l]"(\p{Script=Han}+)"/u.exec(format)?.[1] ?? '')
  const digits = Number(padded) === number ? padded : `${number}`
  const { before, after } = currencyIn(format)
  // Yuan need no sign, and under 金额（万元） one would be wrong.
  if (!isEnglish && /^[¥￥]?$/u.test((before + after).trim())) return `${digits}${unit}`
  const grouped = format.includes(',#') ? digits.replace(/(?<!\.\d*)\B(?=(?:\d{3})+(?!\d))/gu, ',') : digits
  return `${before}${grouped}${unit}${after}`
}

/** The library knows a date by its separate tokens, and would give the serial number for yyyymmdd. */
export const withSeparateTokens = (styles: string): string =>
  styles.replace(/formatCode="[^"]*"/gu, (code) => code.replace(/(?<=y)(?=m)|(?<=m)(?=d)/giu, '-'))
