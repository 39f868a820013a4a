/** Splits a line into tasks, and finds lists that are schedules although no heading says so. */
import { tailsIn } from '#shared/plan/fields/fields.ts'
import { splitRuns } from '#shared/plan/lib/splitRuns.ts'
import { typedNumber, type TypedNumber } from '#shared/plan/numbering/numbering.ts'
import { numeralValue } from '#shared/plan/numbering/numerals.ts'
import type { SourceLine } from '../text/lines.ts'
import { oneOf, pattern, withFlags, words } from '../text/patterns.ts'
import { monthPhrases } from '../phrases/dates.ts'
import { leadingMonth, monthHeadingOf } from '../phrases/monthHeadings.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { isMonthNumber, type MonthNumbers } from './monthNumbers.ts'
import { EVENT_NOUNS, EVENT_VERBS } from './workWords.ts'

export const BULLETS = '•·●■◆▪○◇□△▲⊙◎※☆★➢✓'
export const LEADING_BULLET = pattern`^(?:[${BULLETS}*-]|[–—]{1,2}|\p{Extended_Pictographic}\uFE0F?)\s*`
const CIRCLED = '①②③④⑤⑥⑦⑧⑨⑩'
/** 1、 or 1., then （1）, then ①. */
const NUMBER_STYLES: readonly RegExp[] = [
  /(\d{1,2})\s?[、．](?!\d(?!\d?月))|(?<=[；;。]\s?)(\d{1,2})、|(\d{1,2})\.(?!\d)/gu,
  /[（(]?(?<!\d)(\d{1,2})[)）]/gu,
  /([①②③④⑤⑥⑦⑧⑨⑩])/gu,
]

export function splitAt(text: string, offsets: readonly number[]): string[] {
  const starts = offsets[0] === 0 ? offsets : [0, ...offsets]
  return starts.map((start, index) => text.slice(start, starts[index + 1]))
}

/** 1、开会 2、春游: the offsets of the numbers that count on from the one that starts the line. */
function innerNumberStarts(text: string): number[] {
  for (const style of NUMBER_STYLES) {
    const starts: number[] = []
    let expected: number | null = null
    for (const match of text.matchAll(style)) {
      const written = match[1] ?? match[2] ?? match[3] ?? ''
      const value = CIRCLED.includes(written) ? CIRCLED.indexOf(written) + 1 : Number(written)
      if (expected === null) {
        if (match.index !== 0) break
      } else if (value === expected && !/[\d.．]/u.test(text[match.index - 1] ?? '')) starts.push(match.index)
      else continue
      expected = value + 1
    }
    if (expected !== null) return starts
  }
  return []
}

const WORD_END = /(?<=[\p{Script=Han}”』」》）)])(?<!\d[日号])/u
/** Not a conjunction (书香满园 与你同读) and not a date. */
const WORD_START = /(?=(?![与和及或的])[\p{Script=Han}“『「《]|\d(?!\d?\s*[月日号]))/u
const SEPARATING_SPACE = withFlags('g', pattern`${WORD_END}[ \u3000]+${WORD_START}`)

/** 春节联欢会 登塔比赛: splits tasks at spaces, which is what the lines of a copied cell turn into. */
export function splitAtSpaces(text: string): string[] {
  if (/[，,。；;]/u.test(text)) return [text]
  const starts = Array.from(text.matchAll(SEPARATING_SPACE), ({ index, 0: space }) => index + space.length)
  const pieces = splitAt(text, starts)
  const lengths = pieces.map((piece) => piece.trim().length)
  const areTasks = lengths.every((length) => length >= 2) && lengths.some((length) => length >= 4)
  return areTasks && text.length >= 3.3 * pieces.length ? pieces : [text]
}

/** 开展讲座, 工会财务检查: a complete task, unlike a name or a place. */
const EVENT = pattern`^(?=.{4})(?!.*[：:\d])(?:${EVENT_VERBS}.*|.*${EVENT_NOUNS})$`

/** 二月 座谈会开幕 慰问退休教师: outside a table, splits at spaces only if every piece is an event. */
export function splitEvents(text: string): string[] {
  const pieces = splitAtSpaces(text)
  return pieces.every((piece) => EVENT.test(toSimplified(piece.trim()))) ? pieces : [text]
}

/** 开展读书月：1、…2、…: the colon before a task's subtasks. */
const BEFORE_SUBTASKS = /[：:]\s*(?=(?:1\s?[、．]|1\.(?!\d)|[（(]1[)）]|①|⑴))/u
const ABBREVIATIONS = words`Mrs Prof Dept Sept Messrs Capt Gov Sen Rev Hon Gen Col`
/** What still belongs to the task after its full stop. */
const TASK_SUFFIXES = [
  /[”」）)]/u,
  /\s*(?:责任|負責|负责|牵头|配合|协办|承办|主办)(?:单位|單位|人|部门|科室)?\s?[：:]/u, // 责任单位：办公室
  /\s*由[^，,。；;]{1,16}(?:负责|牵头|承办)[。；;]?/u, // 由陈静负责
  /[（(][^（）()]*[）)]\s*$/u, // （待定）
]
const SENTENCE_BOUNDARY = oneOf(
  pattern`(?<=[a-z]{2}[.!?])(?<!\b${ABBREVIATIONS}\.)(?= [A-Z](?!\w*:))`,
  pattern`(?<=[。；;])(?!${TASK_SUFFIXES})(?=.)`,
)

/** 一、二年级 and 3、4号楼 count classes or buildings, so the first numeral is no list number. */
const ENUMERATED =
  /^(?:[一二三四五六七八九]、)+[一二三四五六七八九](?:年[级級]|班|组|組|分会|车间|校区|楼|号|季度|期)|^(?:\d、)+\d(?:年[级級]|班|号楼)/u
const isEnumerated = (text: string): boolean => {
  const [first = '', second = ''] = ENUMERATED.exec(text)?.[0].split('、') ?? []
  return second !== '' && (numeralValue(second.charAt(0)) ?? 0) > (numeralValue(first) ?? 0)
}
/** 2.16日，…, under a month: a list number and a day. */
const NUMBER_BEFORE_DAY = /^\d{1,2}\.(?=\d{1,2}(?:[-—~～至]\d{1,2})?[日号])/u

/** 2.1.3 Run the sale, 2.1 Run the sale. In Chinese, 2.1 may be a day. */
const OUTLINE_NUMBER = /^\d{1,2}(?:(?:\.\d{1,2}){2,4}\.? +|\.\d{1,2}\.? +(?=[A-Z][a-z]))/u

/** The list number that a task starts with; '' for none. `months` are those that it is under. */
export function taskNumber(text: string, months: readonly number[] = []): string {
  if (isEnumerated(text)) return ''
  const outline = OUTLINE_NUMBER.exec(text)?.[0]
  if (outline !== undefined) return outline
  const beforeDay = months.length > 0 ? (NUMBER_BEFORE_DAY.exec(text)?.[0] ?? '') : ''
  return typedNumber(text)?.text ?? (months.includes(Number.parseInt(beforeDay)) ? '' : beforeDay)
}

/** Joins each piece that starts in a tail to the task before it. */
function withTheirFields(pieces: readonly string[]): string[] {
  const text = pieces.join('')
  const isInTail = new Uint8Array(text.length)
  for (const { start, end } of tailsIn(text)) isInTail.fill(1, start, end)
  const tasks: string[] = []
  let at = 0
  for (const piece of pieces) {
    const isField = isInTail[at + piece.length - piece.trimStart().length] === 1
    tasks.push(`${isField ? (tasks.pop() ?? '') : ''}${piece}`)
    at += piece.length
  }
  return tasks
}

/** Splits a line of tasks at its list numbers or, if it has none, after each sentence. */
export function splitTasks(text: string): string[] {
  // A bullet, like a number, marks one task that can have several sentences.
  if (LEADING_BULLET.test(text)) return [text]
  if (typedNumber(text) === null) {
    const colon = BEFORE_SUBTASKS.exec(text)
    if (colon === null) return withTheirFields(text.split(SENTENCE_BOUNDARY).filter((task) => task !== ''))
    const end = colon.index + colon[0].length
    return [text.slice(0, end), ...splitTasks(text.slice(end))]
  }
  return splitAt(text, innerNumberStarts(text))
}

/** A list is a schedule if this many of its lines, and at least half, start with a month. */
const MIN_DATED_LINES = 3
/** A list of this many consecutive months numbers the months, not the tasks. */
const MIN_CONSECUTIVE_MONTHS = 5
const MAX_MONTH_STEP = 3

/** 四、4月底举办…: the first month right after a line's number; 0 for none. */
function monthAfterNumber(text: string, number: TypedNumber): number {
  const { length } = number.text
  const [phrase] = monthPhrases(text.slice(length, length + 30))
  return phrase?.start === 0 ? (phrase.months[0] ?? 0) : 0
}

/** By line index, what the numbers of a month list count: tasks, or months (1、一月份…。…。 / 2、二月份…). */
export type MonthList = ReadonlyMap<number, 'tasks' | 'months'>
type DatedLine = { index: number; month: number }

/** 2、四月份布置…; 8、十一月份开展…: the lines of lists that mostly start with a month. All of them are items. */
export function monthListLines(lines: readonly SourceLine[], monthNumbers: MonthNumbers): MonthList {
  const numbers = lines.map(({ text }, index) =>
    isMonthNumber(monthNumbers, index) ? null : typedNumber(text),
  )
  const found = new Map<number, 'tasks' | 'months'>()
  // The lines of a deeper list neither belong to a list nor end it.
  const outer = [...lines.keys()].filter((index) => numbers[index]?.level !== 4)
  const countsOn = (next: number, last: number): boolean =>
    numbers[next]?.level === 3 &&
    numbers[last]?.level === 3 &&
    numbers[next].value === numbers[last].value + 1
  for (const list of splitRuns(outer, countsOn).filter(({ length }) => length >= MIN_DATED_LINES)) {
    const months = list.map((index) =>
      numbers[index] ? monthAfterNumber(lines[index]?.text ?? '', numbers[index]) : 0,
    )
    const dated = months.filter((month) => month > 0)
    const countsMonths =
      list.length >= MIN_CONSECUTIVE_MONTHS &&
      months.every((month, at) => month > 0 && (at === 0 || month === ((months[at - 1] ?? 0) % 12) + 1))
    if (dated.length >= MIN_DATED_LINES && dated.length * 2 >= list.length)
      for (const index of list) found.set(index, countsMonths ? 'months' : 'tasks')
  }
  for (const index of [...tasksNumberedAsHeadings(lines, numbers), ...monthParagraphs(lines, numbers)])
    found.set(index, 'tasks')
  return found
}

/** 一、3月举办…, 二、4月…: the lines of a heading level that mostly start with a task's date. */
function tasksNumberedAsHeadings(
  lines: readonly SourceLine[],
  numbers: readonly (TypedNumber | null)[],
): number[] {
  const numbered = lines.flatMap(({ text }, index) => {
    const number = numbers[index]
    return number == null || number.level > 2 ? [] : [{ index, text, number }]
  })
  return ([1, 2] as const).flatMap((level) => {
    const all = numbered.filter(({ number }) => number.level === level)
    const dated = all.filter(
      ({ text, number }) =>
        monthAfterNumber(text, number) > 0 && monthHeadingOf(text.slice(number.text.length)) === null,
    )
    return dated.length >= MIN_DATED_LINES && dated.length * 2 >= all.length
      ? all.map(({ index }) => index)
      : []
  })
}

/** 10月，组建…。 / 11月，落实…。: unnumbered paragraphs that start with months in order. */
function monthParagraphs(lines: readonly SourceLine[], numbers: readonly (TypedNumber | null)[]): number[] {
  const found: number[] = []
  let run: DatedLine[] = []
  const closeRun = (): void => {
    if (run.length >= MIN_DATED_LINES) for (const { index } of run) found.push(index)
    run = []
  }
  for (const [index, { text }] of lines.entries()) {
    if ((numbers[index]?.level ?? 4) < 3) closeRun()
    const month = /^[\d０-９一二三四五六七八九十元]/u.test(text)
      ? (leadingMonth(text, true)?.months[0] ?? 0)
      : 0
    if (month === 0) continue
    const last = run.at(-1)?.month
    if (last !== undefined && (month - last + 12) % 12 > MAX_MONTH_STEP) closeRun()
    if (last !== month) run.push({ index, month })
  }
  closeRun()
  return found
}
