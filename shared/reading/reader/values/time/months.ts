/** How months and their days are written, in Chinese and English. */
import { oneOf, pattern, withFlags, words } from '../../text/patterns.ts'

/** The number of a month. 三个月 is a duration. */
export const MONTH_NUMBER = oneOf(
  /(?<!\d)(?:1[0-2]|0?[1-9])(?!\d)/u,
  /十(?: ?[一二])?|三(?![个個]月)|[一二四五六七八九]|元(?= ?月)/u,
)
/** Closes a list of months: 七、八两月; 五、六、七三个月. */
export const MONTH_COUNT = /[两兩][个個]?月|三[个個]月/u
export const DAY_NUMBER = /[0-3]?\d|[二三]?十[一二三四五六七八九]?|[一二三四五六七八九]/u
/** Joins the ends of a range of months or days. */
export const DATE_RANGE_JOINER = /(?:[-—–~～－]{1,4}|[至到])(?:[次翌来明]年)?/u
const RANGE_START = pattern`^\d{1,2} ?月? ?${DATE_RANGE_JOINER}`

/**
 * The length of a list number that looks like a month: 3、四月, 三、4月 and 7、9月. Consecutive numbers in the same
 * script (7、8月) are both months.
 */
export function listNumberLength(phrase: string, isAtStart: boolean): number {
  const mixedScript =
    /^(?:\d{1,2}[、,，]\s?(?=[一二三四五六七八九十])|[一二三四五六七八九十]{1,2}[、,，]\s?(?=\d))/u.exec(
      phrase,
    )
  if (mixedScript !== null) return mixedScript[0].length
  const sameScript = isAtStart ? /^(\d{1,2})、\s?(?=(\d{1,2})(?!\d|\s?、))/u.exec(phrase) : null
  if (sameScript === null) return 0
  // In 2、3—5月 the 2 is a list number; as a month it would start the range.
  const isRange = RANGE_START.test(phrase.slice(sameScript[0].length))
  return isRange || Number(sameScript[2]) !== (Number(sameScript[1]) % 12) + 1 ? sameScript[0].length : 0
}

const NAMES = words`
  Jan(?:uary)? Feb(?:ruary)? Mar(?:ch)? Apr(?:il)? May June? July? Aug(?:ust)? Sept?(?:ember)? Oct(?:ober)?
  Nov(?:ember)? Dec(?:ember)?`
/** June or JUNE. */
export const ENGLISH_MONTH = pattern`${[NAMES, NAMES.map((name) => name.toUpperCase())]}(?![A-Za-z])\.?`
const MONTH_PATTERNS = NAMES.map((name) => withFlags('i', `^${name}(?![A-Za-z])`))

export const monthOfName = (name: string): number => MONTH_PATTERNS.findIndex((month) => month.test(name)) + 1
