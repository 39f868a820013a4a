import { isGrand, typedNumber, type TypedNumber } from '../../plan/numbering.ts'
import { monthHeadingOf } from '../phrases/dates.ts'
import { isOwnerLine } from '../phrases/people.ts'
import { thirdLength } from '../phrases/thirds.ts'
import type { Line } from '../lines.ts'
import { BULLET } from '../items/schedule.ts'

/** Reads the numbers of one text's lines: what level a style has depends on the other styles in it. */
export type NumberOf = (words: string) => TypedNumber | null

/** 1 指导思想, 2.1 组建目标: as technical papers count. A line with more words, or a date behind it, is none. */
const DECIMAL = /^(\d{1,2})((?:[.．]\d{1,2}){0,2})[ \t\u3000]+(?=[^\d\s])/u
const MIN_NUMBERED_LINES = 2

/** So many lines without number belong to one task at most. */
const MAX_WITHIN = 3

/** 2、组织献血的人 / 员一日游 / 3、…: whether a line without number stands between two of a list, and goes on from the first. */
export function isWithinTask(lines: readonly Line[], index: number, numberOf: NumberOf): boolean {
  if (isOwnerLine(lines[index]?.words ?? '')) return true
  if (endsLast(lines, index, numberOf)) return true
  const nearest = (step: 1 | -1): TypedNumber | null => {
    for (let away = 1; away <= MAX_WITHIN; away++) {
      const words = lines[index + step * away]?.words ?? ''
      const number = numberOf(words)
      if (number !== null || BULLET.test(words)) return number
    }
    return null
  }
  const before = nearest(-1)
  const after = nearest(1)
  return (
    before !== null &&
    before.level > 2 &&
    after?.level === before.level &&
    after.value === before.value + 1 &&
    !BULLET.test(lines[index]?.words ?? '') &&
    thirdLength(lines[index]?.words ?? '') === 0
  )
}

/** 1、…； / 2、做好讲座，办好 / 训练。: whether a line without number ends the last task of a list whose others have ended. */
function endsLast(lines: readonly Line[], index: number, numberOf: NumberOf): boolean {
  const [other = '', last = '', own = ''] = lines.slice(index - 2, index + 1).map(({ words }) => words)
  return (
    (numberOf(last)?.value ?? 0) > 1 &&
    ENDED.test(other) &&
    !/[。；;：:！!？?)）]$/u.test(last) &&
    numberOf(own) === null &&
    ENDED.test(own)
  )
}
const ENDED = /[。；;]$/u

/** Between two numbers that head months stand so many lines at most. */
const MAX_BETWEEN = 40

/** 1. 培训 / 1月：… / 4月：… / 2. 慰问 / 1月：…: whether a line is the next of the numbers that stand above months, and not under them. */
export function headsMonths(lines: readonly Line[], index: number, numberOf: NumberOf): boolean {
  const wordsAt = (at: number): string => lines[at]?.words ?? ''
  const isAbove = (at: number): boolean => monthHeadingOf(wordsAt(at + 1)) !== null
  const number = numberOf(wordsAt(index))
  const isShort = wordsAt(index).length <= LONGEST_GROUP && !/[，,。；;]/u.test(wordsAt(index))
  if (number === null || number.value < 2 || !isShort || !isAbove(index)) return false
  // 3月 / 1. 开学典礼 / 4月 / 2. 运动会: one task for each month.
  if (monthHeadingOf(wordsAt(index - 1))?.length === wordsAt(index - 1).length) return false
  for (let at = index - 1; at >= Math.max(0, index - MAX_BETWEEN); at--) {
    const before = numberOf(wordsAt(at))
    if (before?.level === number.level) return before.value === number.value - 1 && isAbove(at)
  }
  return false
}
const LONGEST_GROUP = 24

/** How the numbers of these lines are read. */
export function numbersOf(lines: readonly Line[]): NumberOf {
  const grand = lines.filter(({ words }) => isGrand(typedNumber(words)?.text ?? '')).length
  if (grand >= MIN_NUMBERED_LINES) return underGrand
  if (countsInEnglish(lines)) return (words) => englishNumber(words) ?? typedNumber(words)
  const decimals = lines.filter(({ words }) => (DECIMAL.exec(words)?.[2] ?? '') !== '').length
  // 4.2 祭扫, 4.18 献血: days of a month, where nothing counts from 1.
  const isCounted = lines.some(({ words }) => DECIMAL.exec(words)?.[1] === '1')
  return decimals >= MIN_NUMBERED_LINES && isCounted
    ? (words) => typedNumber(words) ?? decimalNumber(words)
    : typedNumber
}

/** Two parts of the first level; or one, with parts of its own. */
function countsInEnglish(lines: readonly Line[]): boolean {
  const levels = lines.flatMap(({ words }) => englishNumber(words)?.level ?? [])
  return levels.length >= MIN_NUMBERED_LINES && levels.includes(1)
}

const ORDINALS = [
  'first',
  'second',
  'third',
  'fourth',
  'fifth',
  'sixth',
  'seventh',
  'eighth',
  'ninth',
  'tenth',
]
const ROMAN = ['i', 'ii', 'iii', 'iv', 'v', 'vi', 'vii', 'viii', 'ix', 'x']
/** First, the main work; II. Goals; A. Recruiting; (a) training: as English and translated plans number their parts. */
const ENGLISH = new RegExp(
  `^(?:(${ORDINALS.join('|')}), |([IVX]{1,4})[.、] ?|(?:\\(([a-h])\\)|([A-H])\\.) )(?=[A-Za-z])`,
  'iu',
)

function englishNumber(words: string): TypedNumber | null {
  const [text, ordinal, roman, small, capital] = ENGLISH.exec(words) ?? []
  if (text === undefined || words.length > LONGEST_ENGLISH) return null
  const letter = small ?? capital
  // a. counts what stands under A.
  if (capital !== undefined && capital !== capital.toUpperCase()) return null
  if (letter !== undefined) return { text, value: letter.toLowerCase().charCodeAt(0) - 96, level: 2 }
  const value =
    ordinal === undefined
      ? ROMAN.indexOf(roman?.toLowerCase() ?? '')
      : ORDINALS.indexOf(ordinal.toLowerCase())
  return value < 0 ? null : { text, value: value + 1, level: 1 }
}

/** A longer line that begins so is a sentence. */
const LONGEST_ENGLISH = 140

/** Under 壹、 all other styles stand one level lower. */
function underGrand(words: string): TypedNumber | null {
  const number = typedNumber(words)
  if (number === null || number.level === 4 || isGrand(number.text)) return number
  return { ...number, level: number.level === 1 ? 2 : number.level === 2 ? 3 : 4 }
}

function decimalNumber(words: string): TypedNumber | null {
  const match = DECIMAL.exec(words)
  if (match === null) return null
  const parts = [match[1] ?? '', ...(match[2] ?? '').split(/[.．]/u).slice(1)]
  const value = Number(parts.at(-1))
  return { text: match[0], value, level: parts.length === 1 ? 1 : parts.length === 2 ? 2 : 3 }
}
