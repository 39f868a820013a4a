/** Line numbers in context: the level of a numbering style depends on the other styles in the text. */
import { isGrand, typedNumber, type TypedNumber } from '#shared/plan/numbering/numbering.ts'
import type { SectionKind } from '#shared/plan/plan.ts'
import { LEADING_BULLET } from '../items/schedule.ts'
import { isAction, soundsLikeWork } from '../items/workWords.ts'
import { type SourceLine, UNFINISHED } from '../text/lines.ts'
import { pattern, withFlags, words } from '../text/patterns.ts'
import { MAX_FIELD_LINES } from '../fields/readFields.ts'
import { hasOtherLabel, isDetailLine } from '../phrases/details.ts'
import { monthHeadingOf } from '../phrases/monthHeadings.ts'
import { isWholeName } from '../values/people.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { thirdLength } from '../phrases/thirds.ts'
import { dottedValue, gluedNumber, LINES_TO_NEXT } from './gluedNumbers.ts'

export type NumberParser = (text: string) => TypedNumber | null

/** A style counts once this many lines use it. */
const MIN_NUMBERED_LINES = 2

/** 1 指导思想, 2.0 Aims, 2.1 组建目标: decimal outline numbers. */
const DECIMAL = /^(\d{1,2})((?:[.．]\d{1,2}){0,2})[ \t\u3000]+(?=[^\d\s])/u

const ORDINALS = words`first second third fourth fifth sixth seventh eighth ninth tenth`
const ROMAN = words`i ii iii iv v vi vii viii ix x`
/** First, the main work; II. Goals; (a) training; A. Recruiting. */
const ENGLISH_NUMBER = withFlags(
  'i',
  pattern`^(?:(${ORDINALS}), |([IVX]{1,4})[.、] ?|(?:\(([a-h])\)|([A-H])\.) )(?=[A-Za-z])`,
)
/** A longer line that starts like that is a sentence. */
const MAX_ENGLISH_HEADING = 140

/** Reads the numbers of these lines, including those that only their place in a list shows. */
export function numberParserFor(lines: readonly SourceLine[]): NumberParser {
  const glued = new Map<string, TypedNumber>()
  let last: number | null = null
  for (const [index, { text }] of lines.entries()) {
    const number = gluedNumber(text, last, lines.slice(index + 1, index + 1 + LINES_TO_NEXT))
    if (number !== null) glued.set(text, number)
    last = dottedValue(text) ?? ((typedNumber(text)?.level ?? 3) < 3 ? null : last)
  }
  const parse = styleParserFor(lines.filter(({ text }) => !glued.has(text)))
  return (text) => glued.get(text) ?? parse(text)
}

/** Picks the number parser for the styles that these lines use. */
function styleParserFor(lines: readonly SourceLine[]): NumberParser {
  const formal = lines.filter(({ text }) => isGrand(typedNumber(text)?.text ?? '')).length
  if (formal >= MIN_NUMBERED_LINES) return numberBelowFormal
  if (usesEnglishNumbers(lines)) return (text) => englishNumber(text) ?? typedNumber(text)
  const decimals = lines.filter(({ text }) => (DECIMAL.exec(text)?.[2] ?? '') !== '').length
  // 4.2 祭扫, 4.18 献血 are dates: an outline would have a section 1.
  const startsAtOne = lines.some(({ text }) => DECIMAL.exec(text)?.[1] === '1')
  return decimals >= MIN_NUMBERED_LINES && startsAtOne
    ? (text) => typedNumber(text) ?? decimalNumber(text)
    : typedNumber
}

/** Two level-1 headings, or one with a subheading. */
function usesEnglishNumbers(lines: readonly SourceLine[]): boolean {
  const levels = lines.flatMap(({ text }) => englishNumber(text)?.level ?? [])
  return levels.length >= MIN_NUMBERED_LINES && levels.includes(1)
}

function englishNumber(line: string): TypedNumber | null {
  const [text, ordinal, roman, bracketed, dotted] = ENGLISH_NUMBER.exec(line) ?? []
  if (text === undefined || line.length > MAX_ENGLISH_HEADING) return null
  const letter = bracketed ?? dotted
  // A lowercase a. or i. numbers a list under A. or I.
  if (/[a-z]/u.test(dotted ?? roman ?? '')) return null
  if (letter !== undefined) return { text, value: letter.toLowerCase().charCodeAt(0) - 96, level: 2 }
  const value =
    ordinal === undefined
      ? ROMAN.indexOf(roman?.toLowerCase() ?? '')
      : ORDINALS.indexOf(ordinal.toLowerCase())
  return value < 0 ? null : { text, value: value + 1, level: 1 }
}

/** In a text with formal numerals (壹、), every other style is one level lower. */
function numberBelowFormal(text: string): TypedNumber | null {
  const number = typedNumber(text)
  if (number === null || number.level === 4 || isGrand(number.text)) return number
  return { ...number, level: number.level === 1 ? 2 : number.level === 2 ? 3 : 4 }
}

function decimalNumber(text: string): TypedNumber | null {
  const match = DECIMAL.exec(text)
  if (match === null) return null
  const parts = [match[1] ?? '', ...(match[2] ?? '').replace(/^.0$/u, '').split(/[.．]/u).slice(1)]
  const value = Number(parts.at(-1))
  return { text: match[0], value, level: parts.length === 1 ? 1 : parts.length === 2 ? 2 : 3 }
}

/**
 * 3.1 Postage / 3.2 Insurance: a subheading's number with nothing below it numbers a list. Chinese numerals do so only
 * among goals and costs, because elsewhere such a line is a measure that may get its text later.
 */
export function isOutlineLeaf(
  lines: readonly SourceLine[],
  index: number,
  numberOf: NumberParser,
  section: SectionKind,
): boolean {
  const [above, own, below] = [-1, 0, 1].map((step) => numberOf(lines[index + step]?.text ?? ''))
  if (own?.level !== 2 || !(/\w/u.test(own.text) || section === 'goals' || section === 'budget')) return false
  return below?.level === 2 || (above?.level === 2 && below?.value !== 1)
}

const MAX_CONTINUATION_LINES = 3
const ENDS_SENTENCE = /[。；;]$/u

/** These describe a task even with a verb: 要求：做好签到. */
const DESCRIBING_LABEL =
  /(?:[内內]容|要求|目[的标標]|主[题題]|口[号號]|[形方]式|措施|流程|分工|\b(?:aim|purpose|note|detail|description|theme)s?)$/iu

/** 王芳：整理档案 is a task of its own. */
export function isLabelledTask(text: string): boolean {
  const [label = '', value = ''] = text.split(/[:：]\s*/u)
  const opening = /^[a-z]+(?= (?:an?|the) )/iu.exec(value)?.[0] ?? ''
  return !DESCRIBING_LABEL.test(label) && (isAction(value.slice(0, 4)) || soundsLikeWork(opening))
}

/** 1.长跑 / 口号：…: below a numbered task, a line with any other label is one of its details. */
function isDetailOfNumbered(lines: readonly SourceLine[], index: number, numberOf: NumberParser): boolean {
  const above = lines.slice(Math.max(0, index - MAX_FIELD_LINES), index + 1)
  const task = above.findLast(
    ({ text }) => numberOf(text) !== null || !hasOtherLabel(text) || isLabelledTask(text),
  )
  return (numberOf(task?.text ?? '')?.level ?? 0) > 2 && !/[:：]$/u.test(task?.text ?? '')
}

/** 王芳、李红负责，车费600元; 约3000元: the line says who or how much, and names no work. */
function givesOnlyValues(text: string): boolean {
  const [first = '', ...rest] = toSimplified(text).replace(/。$/u, '').split('，')
  const [, names] = /^由?(.{2,20})(?:负责|牵头)$/u.exec(first) ?? []
  const isOwner = names?.split('、').every((name) => name.length <= 4 && isWholeName(name)) === true
  return (isOwner || /^约?[\d.,]+万?元$/u.test(first)) && rest.every((clause) => /\d万?元$/u.test(clause))
}

/** Whether an unnumbered line belongs to the task above it. */
export function continuesTask(lines: readonly SourceLine[], index: number, numberOf: NumberParser): boolean {
  const text = lines[index]?.text ?? ''
  if (text === UNFINISHED) return false
  if (isDetailLine(text) || givesOnlyValues(text) || completesLastTask(lines, index, numberOf)) return true
  if (isDetailOfNumbered(lines, index, numberOf)) return true
  // Enter gave this line its own marker, so it is no wrapped line.
  if (lines[index]?.isListed) return false
  // 2、组织献血的人 / 员一日游 / 3、…: between two consecutive entries of a list.
  const nearestNumber = (step: 1 | -1): TypedNumber | null => {
    for (let distance = 1; distance <= MAX_CONTINUATION_LINES; distance++) {
      const other = lines[index + step * distance]?.text ?? ''
      const number = numberOf(other)
      if (number !== null || LEADING_BULLET.test(other)) return number
    }
    return null
  }
  const before = nearestNumber(-1)
  const after = nearestNumber(1)
  return (
    before !== null &&
    before.level > 2 &&
    after?.level === before.level &&
    after.value === before.value + 1 &&
    !LEADING_BULLET.test(text) &&
    thirdLength(text) === 0
  )
}

/** 1、…； / 2、做好讲座，办好 / 训练。: the line supplies the full stop that the last entry lacks. */
function completesLastTask(lines: readonly SourceLine[], index: number, numberOf: NumberParser): boolean {
  const [earlier = '', last = '', own = ''] = lines.slice(index - 2, index + 1).map(({ text }) => text)
  return (
    (numberOf(last)?.value ?? 0) > 1 &&
    ENDS_SENTENCE.test(earlier) &&
    !/[。；;：:！!？?)）]$/u.test(last) &&
    numberOf(own) === null &&
    ENDS_SENTENCE.test(own)
  )
}

const MAX_GROUP_LINES = 40
const MAX_GROUP_LABEL = 24

/** 1. 培训 / 1月：… / 4月：… / 2. 慰问 / 1月：…: whether a line labels the next group of months, and is not a task. */
export function isMonthGroupLabel(
  lines: readonly SourceLine[],
  index: number,
  numberOf: NumberParser,
): boolean {
  const textAt = (at: number): string => lines[at]?.text ?? ''
  const isAboveMonth = (at: number): boolean => monthHeadingOf(textAt(at + 1)) !== null
  const number = numberOf(textAt(index))
  const isShort = textAt(index).length <= MAX_GROUP_LABEL && !/[，,。；;]/u.test(textAt(index))
  if (number === null || number.value < 2 || !isShort || !isAboveMonth(index)) return false
  // 3月 / 1. 开学典礼 / 4月 / 2. 运动会: one task per month.
  if (monthHeadingOf(textAt(index - 1))?.length === textAt(index - 1).length) return false
  for (let at = index - 1; at >= Math.max(0, index - MAX_GROUP_LINES); at--) {
    const previous = numberOf(textAt(at))
    if (previous?.level === number.level) return previous.value === number.value - 1 && isAboveMonth(at)
  }
  return false
}
