import { typedNumber } from '../../plan/numbering.ts'
import { columnsOf, isColumnName } from '../items/tables.ts'
import { BULLETS } from '../items/schedule.ts'
import { leadingMonth, monthHeadingOf, monthPhrases } from '../phrases/dates.ts'

/** Where the months and the tasks of lists begin in a text whose line ends a copy lost. */

/** So many months in order show that each heads what stands behind it. */
const FEWEST_MONTHS = 3
/** A month and what stands between it and its colon are no longer. */
const LONGEST_HEADING = 60
/** 1、, (2) , ⊙: what a task of a list begins with, before its month. */
const MARK_BEFORE = new RegExp(`(?:[（(]?\\d{1,2}[)）、.．]|[${BULLETS}])\\s*$`, 'u')
/** Where a time begins, with the mark before it (2、3月：…). */
export const withMark = (words: string, start: number): number =>
  start - (MARK_BEFORE.exec(words.slice(Math.max(0, start - 6), start))?.[0].length ?? 0)

const QUARTERS = /(?<=^|\s)第?[一二三四]季度(?=\s?[：:]|\s)/gu

const headsTasks = (words: string): boolean =>
  monthHeadingOf(words) !== null || leadingMonth(words, true) !== null

/** 活动安排 3月 登山 植树 4月 拔河; 第一季度 …: where times begin that only a space parts from the tasks around them. */
export function spacedMonths(words: string): number[] {
  const months = monthPhrases(words)
    .filter(
      ({ start, end, time }) =>
        (start === 0 || /\s/u.test(words[start - 1] ?? '')) &&
        withMark(words, start) === start &&
        (time === null
          ? headsTasks(words.slice(start, start + LONGEST_HEADING))
          : /^(?:之?前|前后|左右)?(?:\s+\p{Script=Han}|\s?[：:])/u.test(words.slice(end))),
    )
    .map(({ start }) => start)
  const quarters = [...words.matchAll(QUARTERS)]
    .map(({ index }) => index)
    .filter((index) => withMark(words, index) === index)
  return months.length + quarters.length < FEWEST_MONTHS
    ? []
    : [...months, ...quarters].toSorted((a, b) => a - b)
}

/** The numbers of a list, as they stand behind a sign or a space. */
const NUMBERS: readonly RegExp[] = [
  /(?<=^|[。；;：:！!）)”\s])(?=\d{1,2}(?:、|[.．](?!\d)|[,，]\s?(?=\p{Script=Han})))/gu,
  /(?<=^|[。；;：:！!）)”\s])(?=[（(]\d{1,2}[)）])/gu,
]

/** Where the tasks of lists begin that count from 1 on, each list anew. */
function countedTasks(words: string, style: RegExp): number[] {
  const runs: number[][] = []
  for (const { index } of words.matchAll(style)) {
    const value = typedNumber(words.slice(index, index + 40))?.value
    const run = runs.at(-1)
    if (run !== undefined && value === run.length + 1) run.push(index)
    else if (value === 1) runs.push([index])
  }
  return runs.filter((run) => run.length > 1).flat()
}

const BULLET = new RegExp(`(?<=^|\\s)(?=([${BULLETS}]|-\\s)\\s?\\S)`, 'gu')

/** ⊙ 游园 ⊙ 体检: where tasks begin with the same bullet again and again. */
function bulletedTasks(words: string): number[] {
  const marks = [...words.matchAll(BULLET)]
  const [first] = marks
  const same = marks.filter((mark) => mark[1] === first?.[1])
  return same.length > 1 ? same.map(({ index }) => index) : []
}

/** Where the tasks of the lists of a text begin. */
export const markPlaces = (words: string): number[] => [
  ...NUMBERS.flatMap((style) => countedTasks(words, style)),
  ...bulletedTasks(words),
]

/** 序号 活动内容 时间 1 体检 5月 2 …: where the rows of such a table begin; none for any other text. */
export function tableRows(words: string): number[] {
  const header = words.search(/(?<=^|\s)序号\s/u)
  const rows: number[] = []
  if (header < 0) return rows
  for (const match of words.matchAll(/(?<=\s)(\d{1,2})(?=\s+[\p{Script=Han}“])/gu))
    if (match.index > header && Number(match[1]) === rows.length + 1) rows.push(match.index)
  return rows.length < FEWEST_ROWS ? [] : [header, ...rows]
}
const FEWEST_ROWS = 3

/** 活动安排 月份 | 内容 | 一月 | 体检 | 二月 | …: where the cells of a table begin whose header and rows stand on one line. */
export function cellPlaces(words: string): number[] {
  const bars = [...words.matchAll(/[|｜]\s*/gu)].map(({ index, 0: bar }) => index + bar.length)
  const cells = words.split(/[|｜]/u).map((cell) => cell.trim())
  // Words before the table stand in its first cell.
  const names = cells.map((cell) => /\S*$/u.exec(cell)?.[0] ?? '')
  const first = cells.findIndex((_, at) => isColumnName(names[at] ?? '') && isColumnName(cells[at + 1] ?? ''))
  const end = cells.findIndex((cell, at) => at > first && !isColumnName(cell))
  const name = names[first] ?? ''
  const isTable =
    first >= 0 &&
    end > first &&
    cells.length >= end + FEWEST_ROWS * (end - first) &&
    // Of a cell without words nobody knows whose it was.
    !cells.slice(first, -1).includes('') &&
    columnsOf([name, ...cells.slice(first + 1, end)]) !== null
  if (!isTable) return []
  const begin = words.indexOf(name, first === 0 ? 0 : bars[first - 1])
  return [begin, ...bars.slice(first).filter((place) => place < words.length)]
}
