import { typedNumber, type TypedNumber } from '../../plan/numbering.ts'
import { memoize } from '../../plan/memoize.ts'
import { leadingMonth, monthHeadingOf, monthPhrases } from '../phrases/dates.ts'

/**
 * 一、二月份：, 3、4月份…: the number that such a line begins with counts a list, or is the first of its months.
 * The other numbers of the list and the other months of the text tell which.
 */

/** What the number of such a line is, by the line's place: the first of its months, a list's, or either. */
export type MonthNumbers = ReadonlyMap<number, 'months' | 'list' | 'either'>

/** What is looked at of a line. */
export type ScannedLine = {
  number: TypedNumber | null
  /** The months that it begins with, its number among them. */
  months: readonly number[]
  /** Whether they stand over what follows, or run on (七、八月份组织疗养). */
  isHeading: boolean
  /** Its number may be the first of them. */
  isOpen: boolean
}

/** Only these join a number and the months behind it. */
const JOINED = /^[^、,，]{1,3}[、,，]\s?$/u
/** What a line begins with that begins with its month; most begin otherwise, and all are asked at a key. */
const MONTH_BEGINS = /^[\d０-９一二三四五六七八九十元][^月]{0,24}月/u
/** Numbers and months stand within the first characters. */
const HEAD = 60

/** Whether the number of a line can be the first of its months. */
const canBeMonth = (number: TypedNumber, months: readonly number[]): boolean =>
  JOINED.test(number.text) && months.length > 1 && months[0] === number.value

/** Whether a sentence of running text begins with several months, though its first is written as a list's number is. */
export function beginsWithMonths(words: string): boolean {
  const number = typedNumber(words)
  const [months] = monthPhrases(words.slice(0, HEAD))
  return number !== null && months?.start === 0 && canBeMonth(number, months.months)
}

/** The months that a line begins with, and how it goes on; null for any other line. */
const monthsAt = memoize(
  (words): (Pick<ScannedLine, 'months' | 'isHeading'> & { runsOn: boolean }) | null => {
    const [phrase] = monthPhrases(words.slice(0, HEAD))
    if (phrase?.start !== 0) return null
    const { months } = phrase
    return { months, isHeading: monthHeadingOf(words) !== null, runsOn: leadingMonth(words, true) !== null }
  },
)

/** Looks at a line that begins with this number, or with none. */
export function scanLine(words: string, number: TypedNumber | null): ScannedLine {
  const at = MONTH_BEGINS.test(words) ? monthsAt(words) : null
  if (at === null) return { number, months: [], isHeading: false, isOpen: false }
  const { months, isHeading, runsOn } = at
  const isOpen = number !== null && canBeMonth(number, months) && (isHeading || runsOn)
  return { number, months, isHeading, isOpen }
}

/** Above a line, or below it. */
type Step = -1 | 1

/** The number of the next line of the same list; null where the list begins or ends. */
function besideInList(lines: readonly ScannedLine[], from: number, step: Step): number | null {
  const level = lines[from]?.number?.level ?? 0
  for (let at = from + step, line = lines[at]; line !== undefined; at += step, line = lines[at])
    if (line.number !== null && line.number.level <= level)
      return line.number.level === level ? line.number.value : null
  return null
}

/** The next line that names months in the same way, and is not numbered beside that. */
function besideInMonths(lines: readonly ScannedLine[], from: number, step: Step): ScannedLine | null {
  const isHeading = lines[from]?.isHeading
  for (let at = from + step, line = lines[at]; line !== undefined; at += step, line = lines[at])
    if (line.isHeading === isHeading && line.months.length > 0 && (line.number === null || line.isOpen))
      return line
  return null
}

/** Whether the second of some months follows the first: 三、九月份 may be the ninth's third task. */
const goOn = ([first = 0, second = 0]: readonly number[]): boolean => second === (first % 12) + 1

/**
 * What the number of an open line is; null for any other line. Only the lines up to the next ones of its list and of
 * its months are looked at, so that a text of many such lines is still read in time (RULES R7).
 */
export function numberRoleAt(
  lines: readonly ScannedLine[],
  index: number,
): 'months' | 'list' | 'either' | null {
  const line = lines[index]
  if (line?.isOpen !== true) return null
  const { number, months } = line
  const value = number?.value ?? 0
  const later = besideInMonths(lines, index, 1)
  const others = [besideInMonths(lines, index, -1), later].filter((other) => other !== null)
  // 一、二月份 / 二、三月份
  if (others.some((other) => other.isOpen && other.months.some((month) => months.includes(month))))
    return 'list'
  const before = besideInList(lines, index, -1)
  const behind = besideInList(lines, index, 1)
  const isNext = before === value - 1
  const goesOn = behind === value + 1
  // What comes before and behind makes a list without it.
  if (value === 1) return goesOn && before !== 1 ? 'list' : 'months'
  if (!isNext && goesOn && before === null) return others.length > 0 ? 'either' : 'list'
  if (!isNext) return 'months'
  if (goesOn) return 'list'
  // A list of its own begins right under it.
  const next = lines[index + 1]?.number
  if (next?.level === number?.level && next?.value === 1) return 'months'
  if (others.length === 0 || !goOn(months)) return 'list'
  // 2、办好书吧。 / 3、办好合唱团。 / 4、5月份举行球赛。
  if (!line.isHeading && before > 1) return 'list'
  // The list breaks off here, and the months go on.
  return behind !== null && behind > value && later !== null ? 'months' : 'either'
}

/** What the numbers of a text's lines are that may be the first of their months. */
export function monthNumbers(
  lines: readonly { words: string }[],
  numberOf: (words: string) => TypedNumber | null,
): MonthNumbers {
  const looked = lines.map(({ words }) => scanLine(words, numberOf(words)))
  const found = new Map<number, 'months' | 'list' | 'either'>()
  for (const index of looked.keys()) {
    const meaning = numberRoleAt(looked, index)
    if (meaning !== null) found.set(index, meaning)
  }
  return found
}

/** Whether the number of a line is read as the first of its months. */
export const isMonthNumber = (numbers: MonthNumbers, index: number): boolean =>
  (numbers.get(index) ?? 'list') !== 'list'
