import { ENGLISH_MONTHS } from '#shared/plan/blocks/lang.ts'
import { printChinese } from '#shared/plan/numbering/numerals.ts'

/** A month's number or name, with its punctuation and with words that would suit any month. */
const ONE_MONTH =
  /^([^\p{L}\p{N}]*)(?:(\d{1,2}|[一二三四五六七八九十]{1,2})(月份?(?:主要|重[点點]|工作|活[动動]|安排|要[点點])*)?|([A-Za-z]{3,9}))([^\p{L}\p{N}]*)$/u

function nameLike(sample: string, month: number): string | null {
  const full = ENGLISH_MONTHS.find((name) => name.toLowerCase().startsWith(sample.toLowerCase()))
  if (full === undefined) return null
  const name = (ENGLISH_MONTHS[month - 1] ?? '').slice(0, full.length === sample.length ? undefined : 3)
  return sample === sample.toUpperCase() ? name.toUpperCase() : name
}

const numeralLike = (sample: string, month: number): string =>
  /\d/u.test(sample) ? String(month).padStart(sample.startsWith('0') ? 2 : 1, '0') : printChinese(month)

/** Months in the style of a heading or a cell that names one: 四月, 4月份：, 4 or APRIL. Null if it says more than that. */
export function monthsLike(sample: string, months: readonly number[]): string | null {
  const [, before = '', numeral, unit = '', name, after = ''] = ONE_MONTH.exec(sample) ?? []
  if (months.length === 0 || (numeral !== undefined && unit === '' && months.length > 1)) return null
  if (numeral !== undefined)
    return before + months.map((month) => numeralLike(numeral, month)).join('、') + unit + after
  const names = months.map((month) => (name === undefined ? null : nameLike(name, month)))
  return names.includes(null) ? null : before + names.join(', ').replace(/, (?=\w+$)/u, ' and ') + after
}
