import { typedNumber, type TypedNumber } from '../../plan/numbering.ts'
import { leadingMonth, monthHeadingOf, monthPhrases } from '../phrases/dates.ts'
import { toSimplified } from '../phrases/toSimplified.ts'
import type { Line } from '../lines.ts'
import { isMonthNumber, type MonthNumbers } from './monthNumbers.ts'

const NUMBERS: readonly RegExp[] = [
  /(\d{1,2})\s?[、．](?!\d(?!\d?月))|(?<=[；;。]\s?)(\d{1,2})、|(\d{1,2})\.(?!\d)/gu,
  /[（(]?(?<!\d)(\d{1,2})[)）]/gu,
  /([①②③④⑤⑥⑦⑧⑨⑩])/gu,
]
/** What stands before the tasks of a list without numbers. */
export const BULLETS = '•·●■◆▪○◇□△▲⊙◎※☆★➢✓'
export const BULLET = new RegExp(`^(?:[${BULLETS}*-]|[–—]{1,2}|\\p{Extended_Pictographic}\\uFE0F?)\\s*`, 'u')
const CIRCLED = '①②③④⑤⑥⑦⑧⑨⑩'

/** Where the numbers 2, 3, … of a list stand in a line that begins with its 1 (or any number). */
function innerNumbers(words: string): number[] {
  for (const pattern of NUMBERS) {
    const places: number[] = []
    let expected: number | null = null
    for (const match of words.matchAll(pattern)) {
      const written = match[1] ?? match[2] ?? match[3] ?? ''
      const value = CIRCLED.includes(written) ? CIRCLED.indexOf(written) + 1 : Number(written)
      if (expected === null) {
        if (match.index !== 0) break
      } else if (value === expected && !/[\d.．]/u.test(words[match.index - 1] ?? ''))
        places.push(match.index)
      else continue
      expected = value + 1
    }
    if (expected !== null) return places
  }
  return []
}

/** 开展读书月：1、…2、…: where the sub-tasks begin that a task introduces. */
const SUB_TASKS = /[：:]\s*(?=(?:1\s?[、．]|1\.(?!\d)|[（(]1[)）]|①|⑴))/u

/** Two Han words that only a space parts, the second of which does not go on from the first (书香满园 与你同读). */
const SPACE =
  /(?<=[\p{Script=Han}”』」》）)])(?<!\d[日号])[ \u3000]+(?=(?![与和及或的])[\p{Script=Han}“『「《]|\d(?!\d?\s*[月日号]))/gu

/** 春节联欢会 登塔比赛: tasks that only spaces part, as the lines of a table's cell become. */
export function splitAtSpaces(words: string): string[] {
  if (/[，,。；;]/u.test(words)) return [words]
  const parts: string[] = []
  let from = 0
  for (const { index, 0: space } of words.matchAll(SPACE)) {
    parts.push(words.slice(from, index + space.length))
    from = index + space.length
  }
  parts.push(words.slice(from))
  const lengths = parts.map((part) => part.trim().length)
  const isApart = lengths.every((length) => length >= 2) && lengths.some((length) => length >= 4)
  return isApart && words.length >= 3.3 * parts.length ? parts : [words]
}

/** 开展讲座, 工会财务检查: words that say by themselves what is done. */
const EVENT =
  /^(?=.{4})(?!.*[：:\d])(?:(?:慰问|组织|召开|举办|举行|开展|参加|评选|表彰|迎接|走访|配合|协助|完成|做好).*|.*(?:会|赛|展|节|活动|沙龙|讲座|培训|检查|筹备|慰问|总结|颁奖|体检|评[选比]|演出|典礼|仪式))$/u

/** 二月 座谈会开幕 慰问退休教师: tasks that only spaces part in a line without a table, where all say what is done and none who or where. */
export function splitEvents(words: string): string[] {
  const parts = splitAtSpaces(words)
  return parts.every((part) => EVENT.test(toSimplified(part.trim()))) ? parts : [words]
}

/** Tasks of a month that stand on one line: split before inner numbers, or after sentences when there are none. */
export function splitTasks(words: string): string[] {
  // A bullet, like a number, stands before one task of several sentences.
  if (BULLET.test(words)) return [words]
  if (typedNumber(words) === null) {
    const sub = SUB_TASKS.exec(words)
    if (sub !== null) {
      const at = sub.index + sub[0].length
      return [words.slice(0, at), ...splitTasks(words.slice(at))]
    }
    return words
      .split(
        /(?<=[a-z]{2}[.!?])(?<!\b(?:Mrs|Prof|Dept|Sept|Messrs|Capt|Gov|Sen|Rev|Hon|Gen|Col)\.)(?= [A-Z](?!\w*:))|(?<=[。；;])(?![”」）)]|\s*(?:责任|負責|负责|牵头|配合|协办|承办|主办)(?:单位|單位|人|部门|科室)?\s?[：:]|\s*由[^，,。；;]{1,16}(?:负责|牵头|承办)[。；;]?|[（(][^（）()]*[）)]\s*$)(?=.)/u,
      )
      .filter((part) => part !== '')
  }
  const places = [0, ...innerNumbers(words)]
  return places.map((place, index) => words.slice(place, places[index + 1]))
}

/** A list counts as a schedule from so many lines on that begin with their month. */
const MIN_LINES = 3

/** So many lines, each with a month of its own, are a year's months and no list of tasks. */
const MIN_MONTHS = 5

/** The first month of a numbered line that says first when, and then what (四、4月底举办…); 0 for any other line. */
function monthBehind(words: string, length: number): number {
  const [phrase] = monthPhrases(words.slice(length, length + 30))
  return phrase?.start === 0 ? (phrase.months[0] ?? 0) : 0
}
const isDated = (words: string, length: number): boolean => monthBehind(words, length) > 0

/** What the numbers count of a list whose lines begin with months: its tasks, or the months (1、一月份…。…。 / 2、二月份…). */
export type MonthList = ReadonlyMap<number, 'tasks' | 'months'>

/**
 * The lines of numbered lists whose lines begin with a month (2、四月份布置…; 8、十一月份开展…): such a list is
 * a schedule though no heading says so, and all its lines are items. Numbers `inMonths` are no list's.
 */
export function monthListLines(lines: readonly Line[], inMonths: MonthNumbers): MonthList {
  const numbers = lines.map(({ words }, index) =>
    isMonthNumber(inMonths, index) ? null : typedNumber(words),
  )
  const found = new Map<number, 'tasks' | 'months'>()
  let run: { index: number; month: number }[] = []
  let last = 0
  const close = (): void => {
    const dated = run.filter(({ month }) => month > 0)
    const isYear =
      run.length >= MIN_MONTHS &&
      run.every(({ month }, at) => month > 0 && (at === 0 || month === ((run[at - 1]?.month ?? 0) % 12) + 1))
    if (dated.length >= MIN_LINES && dated.length * 2 >= run.length)
      for (const { index } of run) found.set(index, isYear ? 'months' : 'tasks')
    run = []
  }
  for (const [index, { words }] of lines.entries()) {
    const number = numbers[index] ?? null
    if (number?.level === 3) {
      if (number.value !== last + 1) close()
      last = number.value
      run.push({ index, month: monthBehind(words, number.text.length) })
    } else if (number === null || number.level < 3) {
      close()
      last = 0
    }
  }
  close()
  for (const index of [...datedHeadings(lines, numbers), ...monthParagraphs(lines, numbers)])
    found.set(index, 'tasks')
  return found
}

/** Lines that are numbered like headings (一、二、) and mostly begin with the month of a task: no headings. */
function datedHeadings(lines: readonly Line[], numbers: readonly (TypedNumber | null)[]): number[] {
  const numbered = lines.flatMap(({ words }, index) => {
    const number = numbers[index]
    return number == null || number.level > 2 ? [] : [{ index, words, number }]
  })
  return ([1, 2] as const).flatMap((level) => {
    const own = numbered.filter(({ number }) => number.level === level)
    const dated = own.filter(
      ({ words, number }) =>
        isDated(words, number.text.length) && monthHeadingOf(words.slice(number.text.length)) === null,
    )
    return dated.length >= MIN_LINES && dated.length * 2 >= own.length ? own.map(({ index }) => index) : []
  })
}

/** Paragraphs without numbers that begin with one month after the other (10月，组建…。 / 11月，落实…。). */
function monthParagraphs(lines: readonly Line[], numbers: readonly (TypedNumber | null)[]): number[] {
  const found: number[] = []
  let run: { index: number; month: number }[] = []
  const close = (): void => {
    if (run.length >= MIN_LINES) for (const { index } of run) found.push(index)
    run = []
  }
  for (const [index, { words }] of lines.entries()) {
    const level = numbers[index]?.level ?? 4
    if (level < 3) close()
    const month = /^[\d０-９一二三四五六七八九十元]/u.test(words)
      ? (leadingMonth(words, true)?.months[0] ?? 0)
      : 0
    if (month === 0) continue
    const last = run.at(-1)?.month
    if (last !== undefined && last !== month && !isSoonAfter(month, last)) close()
    if (last !== month) run.push({ index, month })
  }
  close()
  return found
}

/** Whether two months can follow each other in one schedule. */
const isSoonAfter = (month: number, before: number): boolean =>
  month !== before && (month - before + 12) % 12 <= MAX_SKIPPED
const MAX_SKIPPED = 3
