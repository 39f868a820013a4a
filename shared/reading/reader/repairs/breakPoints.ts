/** Finds the offsets where months, list entries and table rows start in a text that lost its line breaks. */
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { BULLETS } from '../items/schedule.ts'
import { columnsOf, isColumnName } from '../phrases/columnNames.ts'
import { pattern, withFlags } from '../text/patterns.ts'
import { monthPhrases } from '../phrases/dates.ts'
import { leadingMonth, monthHeadingOf } from '../phrases/monthHeadings.ts'

/** This many months show that each is a heading for the text after it. */
const MIN_MONTHS = 3
const MIN_ROWS = 3
/** The longest month heading, up to its colon. */
export const MAX_MONTH_HEADING = 60
/** The start of the text, or a position after punctuation or a space. */
export const AT_BOUNDARY = /(?<=^|[。；;：:！!）)”\s])/u

/** 1、, (2), ⊙ at the end of a text. */
const TRAILING_MARKER = pattern`(?:[（(]?\d{1,2}[)）、.．]|[${BULLETS}])\s*$`

/** 2、3月：…: moves the offset of a month back to its list marker, if it has one. */
export const markerStart = (text: string, start: number): number =>
  start - (TRAILING_MARKER.exec(text.slice(Math.max(0, start - 6), start))?.[0].length ?? 0)

const QUARTERS = /(?<=^|\s)第?[一二三四]季度(?=\s?[：:]|\s)/gu
/** What follows a day that heads its tasks (3月8日 女职工运动会). */
const AFTER_DAY = /^(?:之?前|前后|左右)?(?:\s+\p{Script=Han}|\s?[：:])/u

/** in March, by May: a month after a short English word is part of its sentence. */
const IN_SENTENCE = /(?:^| )[a-z]{2} $/iu

const startsWithMonth = (text: string): boolean =>
  monthHeadingOf(text) !== null || leadingMonth(text, true) !== null

/** 活动安排 3月 登山 植树 4月 拔河: months and quarters that only spaces separate from their tasks. */
export function spacedMonthStarts(text: string): number[] {
  const months = monthPhrases(text)
    .filter(
      ({ start, end, time }) =>
        (start === 0 || /\s/u.test(text[start - 1] ?? '')) &&
        !IN_SENTENCE.test(text.slice(Math.max(0, start - 4), start)) &&
        markerStart(text, start) === start &&
        (time === null
          ? startsWithMonth(text.slice(start, start + MAX_MONTH_HEADING))
          : AFTER_DAY.test(text.slice(end))),
    )
    .map(({ start }) => start)
  const quarters = [...text.matchAll(QUARTERS)]
    .map(({ index }) => index)
    .filter((index) => markerStart(text, index) === index)
  return months.length + quarters.length < MIN_MONTHS
    ? []
    : [...months, ...quarters].toSorted((a, b) => a - b)
}

/** Before 1、 and before （1）. */
const LIST_NUMBER_STYLES: readonly RegExp[] = [
  withFlags('g', pattern`${AT_BOUNDARY}(?=\d{1,2}(?:、|[.．](?!\d)|[,，]\s?(?=\p{Script=Han})))`),
  withFlags('g', pattern`${AT_BOUNDARY}(?=[（(]\d{1,2}[)）])`),
]

/** The entries of every list in this style that counts up from 1. */
function numberedEntryStarts(text: string, style: RegExp): number[] {
  const lists: number[][] = []
  for (const { index } of text.matchAll(style)) {
    const value = typedNumber(text.slice(index, index + 40))?.value
    const list = lists.at(-1)
    if (list !== undefined && value === list.length + 1) list.push(index)
    else if (value === 1) lists.push([index])
  }
  return lists.filter((list) => list.length > 1).flat()
}

const BEFORE_BULLET = withFlags('g', pattern`(?<=^|\s)(?=([${BULLETS}]|-\s)\s?\S)`)

/** ⊙ 游园 ⊙ 体检: entries that repeat the first bullet. */
function bulletedEntryStarts(text: string): number[] {
  const bullets = [...text.matchAll(BEFORE_BULLET)]
  const [first] = bullets
  const same = bullets.filter((bullet) => bullet[1] === first?.[1])
  return same.length > 1 ? same.map(({ index }) => index) : []
}

export const listEntryStarts = (text: string): number[] => [
  ...LIST_NUMBER_STYLES.flatMap((style) => numberedEntryStarts(text, style)),
  ...bulletedEntryStarts(text),
]

/** 序号 活动内容 时间 1 体检 5月 2 …: the header and rows of a numbered table. */
export function numberedRowStarts(text: string): number[] {
  const header = text.search(/(?<=^|\s)序号\s/u)
  const rows: number[] = []
  if (header < 0) return rows
  for (const match of text.matchAll(/(?<=\s)(\d{1,2})(?=\s+[\p{Script=Han}“])/gu))
    if (match.index > header && Number(match[1]) === rows.length + 1) rows.push(match.index)
  return rows.length < MIN_ROWS ? [] : [header, ...rows]
}

/** 活动安排 月份 | 内容 | 一月 | 体检 | 二月 | …: the cells of a table that is all on one line. */
export function cellStarts(text: string): number[] {
  const afterBars = [...text.matchAll(/[|｜]\s*/gu)].map(({ index, 0: bar }) => index + bar.length)
  const cells = text.split(/[|｜]/u).map((cell) => cell.trim())
  // Text before the table ends up in its first cell, so only the last word is the column's name.
  const lastWords = cells.map((cell) => /\S*$/u.exec(cell)?.[0] ?? '')
  const first = cells.findIndex(
    (_, at) => isColumnName(lastWords[at] ?? '') && isColumnName(cells[at + 1] ?? ''),
  )
  const headerEnd = cells.findIndex((cell, at) => at > first && !isColumnName(cell))
  const firstName = lastWords[first] ?? ''
  const isTable =
    first >= 0 &&
    headerEnd > first &&
    cells.length >= headerEnd + MIN_ROWS * (headerEnd - first) &&
    // An empty cell would make the columns ambiguous.
    !cells.slice(first, -1).includes('') &&
    columnsOf([firstName, ...cells.slice(first + 1, headerEnd)]) !== null
  if (!isTable) return []
  const start = text.indexOf(firstName, first === 0 ? 0 : afterBars[first - 1])
  return [start, ...afterBars.slice(first).filter((offset) => offset < text.length)]
}
