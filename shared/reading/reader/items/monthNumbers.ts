/**
 * In 一、二月份： and 3、4月份…, the leading number is either a list number or the first of several months.
 * The neighbouring list numbers and months decide.
 */
import { memoize } from '#shared/plan/lib/memoize.ts'
import { typedNumber, type TypedNumber } from '#shared/plan/numbering/numbering.ts'
import { monthPhrases } from '../phrases/dates.ts'
import { leadingMonth, monthHeadingOf } from '../phrases/monthHeadings.ts'

type NumberRole = 'months' | 'list' | 'either'
/** The role of each such number, by line index. */
export type MonthNumbers = ReadonlyMap<number, NumberRole>

export type ScannedLine = {
  number: TypedNumber | null
  /** The months that the line starts with, counting its number as one. */
  months: readonly number[]
  /** The months are a heading, rather than the start of a sentence (七、八月份组织疗养). */
  isHeading: boolean
  /** The number could be the first month. */
  isAmbiguous: boolean
}

/** Only a number followed by 、 or a comma can be the first of several months. */
const ENUMERATED_NUMBER = /^[^、,，]{1,3}[、,，]\s?$/u
/** A cheap test that most lines fail. It runs on every keystroke. */
const MAY_START_WITH_MONTH = /^[\d０-９一二三四五六七八九十元][^月]{0,24}月/u
const SCAN_LENGTH = 60

const canBeMonth = (number: TypedNumber, months: readonly number[]): boolean =>
  ENUMERATED_NUMBER.test(number.text) && months.length > 1 && months[0] === number.value

/** 三、四月份，组织春游: whether a sentence starts with several months, the first written like a list number. */
export function beginsWithMonths(text: string): boolean {
  const number = typedNumber(text)
  const [phrase] = monthPhrases(text.slice(0, SCAN_LENGTH))
  return number !== null && phrase?.start === 0 && canBeMonth(number, phrase.months)
}

const leadingMonths = memoize((text) => {
  const [phrase] = monthPhrases(text.slice(0, SCAN_LENGTH))
  if (phrase?.start !== 0) return null
  const { months } = phrase
  return { months, isHeading: monthHeadingOf(text) !== null, startsTask: leadingMonth(text, true) !== null }
})

export function scanLine(text: string, number: TypedNumber | null): ScannedLine {
  const leading = MAY_START_WITH_MONTH.test(text) ? leadingMonths(text) : null
  if (leading === null) return { number, months: [], isHeading: false, isAmbiguous: false }
  const { months, isHeading, startsTask } = leading
  const isAmbiguous = number !== null && canBeMonth(number, months) && (isHeading || startsTask)
  return { number, months, isHeading, isAmbiguous }
}

/** Upwards or downwards. */
type Step = -1 | 1

/** The neighbouring number of the same list; null at the start or end of the list. */
function neighbourNumber(
  lines: readonly ScannedLine[],
  from: number,
  step: Step,
  skipsMonths = false,
): number | null {
  const level = lines[from]?.number?.level ?? 0
  for (let at = from + step, line = lines[at]; line !== undefined; at += step, line = lines[at])
    if (
      line.number !== null &&
      line.number.level <= level &&
      !(skipsMonths && line.isAmbiguous && line.isHeading)
    )
      return line.number.level === level ? line.number.value : null
  return null
}

/** The nearest line that starts with months in the same form, and has no separate list number. */
function neighbourMonths(lines: readonly ScannedLine[], from: number, step: Step): ScannedLine | null {
  const isHeading = lines[from]?.isHeading
  for (let at = from + step, line = lines[at]; line !== undefined; at += step, line = lines[at])
    if (line.isHeading === isHeading && line.months.length > 0 && (line.number === null || line.isAmbiguous))
      return line
  return null
}

const areConsecutive = ([first = 0, second = 0]: readonly number[]): boolean => second === (first % 12) + 1

/** The role of an ambiguous number; null for other lines. Looking only at neighbours keeps this linear (RULES R7). */
export function numberRoleAt(lines: readonly ScannedLine[], index: number): NumberRole | null {
  const line = lines[index]
  if (line?.isAmbiguous !== true) return null
  const { number, months } = line
  const value = number?.value ?? 0
  const laterMonths = neighbourMonths(lines, index, 1)
  const otherMonths = [neighbourMonths(lines, index, -1), laterMonths].filter((other) => other !== null)
  // 一、二月份 / 二、三月份: read as months, they would overlap.
  if (otherMonths.some((other) => other.isAmbiguous && other.months.some((month) => months.includes(month))))
    return 'list'
  // 二、安排 / 七、八月份： / 三、九月份要求: months that are no neighbours, after the list's last own number.
  if (!areConsecutive(months) && !line.isHeading && neighbourNumber(lines, index, -1, true) === value - 1)
    return 'list'
  const previous = neighbourNumber(lines, index, -1)
  const next = neighbourNumber(lines, index, 1)
  const followsPrevious = previous === value - 1
  const precedesNext = next === value + 1
  // 一、重点工作 / 一、二月份：… / 二、要求: the list already has its first entry.
  if (value === 1) return precedesNext && previous !== 1 ? 'list' : 'months'
  // 七、八月份走访 / 八、…: an excerpt that starts in the middle of a list.
  if (!followsPrevious && precedesNext && previous === null) return otherMonths.length > 0 ? 'either' : 'list'
  if (!followsPrevious) return 'months'
  if (precedesNext) return 'list'
  // 2、慰问 / 3、4月份： / 1、春游: a new list starts right below.
  const below = lines[index + 1]?.number
  if (below?.level === number?.level && below?.value === 1) return 'months'
  // 三、九月份 is more likely entry three than March and September.
  if (otherMonths.length === 0 || !areConsecutive(months)) return 'list'
  // 2、办好书吧。 / 3、办好合唱团。 / 4、5月份举行球赛。
  if (!line.isHeading && previous > 1) return 'list'
  // 二、工作安排 / 三、四月份：… / 五、六月份：…: the numbering skips, and the months continue.
  return next !== null && next > value && laterMonths !== null ? 'months' : 'either'
}

export function monthNumbers(
  lines: readonly { text: string }[],
  numberOf: (text: string) => TypedNumber | null,
): MonthNumbers {
  const scanned = lines.map(({ text }) => scanLine(text, numberOf(text)))
  const roles = new Map<number, NumberRole>()
  for (const index of scanned.keys()) {
    const role = numberRoleAt(scanned, index)
    if (role !== null) roles.set(index, role)
  }
  return roles
}

/** Whether a line's number is read as its first month. An undecided one is, and gets a doubt. */
export const isMonthNumber = (numbers: MonthNumbers, index: number): boolean =>
  (numbers.get(index) ?? 'list') !== 'list'
