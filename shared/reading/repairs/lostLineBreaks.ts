import { typedNumber } from '../../plan/numbering.ts'
import { monthHeadingOf, monthPhrases } from '../phrases/dates.ts'
import { toSimplified } from '../phrases/toSimplified.ts'
import type { Line } from '../lines.ts'
import { BULLET, splitAtSpaces } from '../items/schedule.ts'
import { spacedColumns } from '../items/tables.ts'
import { cellPlaces, markPlaces, spacedMonths, tableRows, withMark } from './breakPoints.ts'
import { isTitle } from '../front/sections.ts'

/** A plan whose line ends a copy lost: its one long line is taken apart where its numbers stand. */

/** A shorter text, or one of more lines, has its line ends; unless one line holds nearly all of it. */
const SHORTEST = 180
const MAX_LINES = 6
const MIN_LONGEST_SHARE = 0.75
/** Of such a text a shorter line is whole. */
const MIN_FOLDED = 120
/** A number within a line, behind a sign or a space; a heading's comes first. */
const STYLES: readonly RegExp[] = [
  /(?<=^|[。；;：:！!）)”\s])(?=[一二三四五六七八九十]{1,3}(?:、(?![一二三四五六七八九十](?:、|等))|[,，](?=\s?(?![一二三四五六七八九十][,，])\p{Script=Han})))/gu,
  /(?<=^|[。；;：:！!）)”\s])(?=[（(][一二三四五六七八九十]{1,3}[)）])/gu,
]
/** …年内举办两次二、兴趣小组: where not even a sign parts a heading from the words before it. */
const GLUED: readonly RegExp[] = [
  /(?<![第十周期初统唯单星、一二三四五六七八九])(?=[一二三四五六七八九十]{1,3}、\p{Script=Han}{4})/gu,
  /(?=[（(][一二三四五六七八九十]{1,3}[)）])/gu,
]
/** 一、工作目标 积极发挥…: only a space tells where the heading ends. */
const HEADING = /^[^。；;：:\s]{2,40}(?<![，,、])(?=\s)/u
const OF_PART =
  '(?:当前|目前|年度|本学期|具体|主要|重点|总体|基本|工作|活动|组织|实施|推进|进度|时间|经费|资金|预期|保障|效果|风险|问题|情况|形势|现状|背景|需求|项目|宣传){0,4}' +
  '(?:指导思想|目标|任务|原则|思路|背景|分析|内容|安排|步骤|节点|措施|要求|保障|预算|重点|对象|主题|目的|意义|概述|评估|方法|机制|效果|展望)'
/** 一、工作目标2026年…, 二、背景分析当前…: a part that every plan has, and what a text begins with. */
const NAMED_PART = new RegExp(
  `^${OF_PART}(?:[与和及]${OF_PART})?(?=[\\d（(]|为(?!主|载体|重点|核心|中心)|以|在|根据|按照|依据|随着|当前|目前|近年|通过|围绕|坚持|结合|本[校院会单年学]|我[们校院会司局]|各[个小单部]|加强|做好|开展|全面|认真|深入|进一步)`,
  'u',
)
const namedPart = (words: string): string | undefined => NAMED_PART.exec(toSimplified(words))?.[0]

/** The places where numbers of one style stand that count on from `last`. */
function countedPlaces(words: string, style: RegExp, last: number): number[] {
  const places: number[] = []
  for (const { index } of words.matchAll(style)) {
    const value = typedNumber(words.slice(index, index + 40))?.value
    if (value === last + places.length + 1) places.push(index)
    // 团结统 一、爱好和平: a space that a copy left begins nothing.
    else if (
      value === 1 &&
      places.length > 0 &&
      !/\p{Script=Han}\s+$/u.test(words.slice(Math.max(0, index - 4), index))
    )
      break
  }
  const [only = 0] = places
  return places.length > (last > 0 || LIST_BELOW.test(words.slice(only, only + 100)) ? 0 : 1) ? places : []
}
/** 一、工作计划 1. 加强学习: of an excerpt a single heading may be left, with a list under it. */
const LIST_BELOW = /^(?:一、|[（(]一[)）])[^。：:]{2,60}[。：:\s]\s?(?:1\s?[、．.]|[（(][一1][)）])/u

function cut(words: string, places: readonly number[]): string[] {
  const starts = places[0] === 0 ? places : [0, ...places]
  return starts.map((start, index) => words.slice(start, starts[index + 1]))
}

/** …12月 联欢会 以上活动由工会组织，…。: where the text begins that stands behind the last month. */
const CLOSING = /(?<=\s)[^\s，。]{6,}，[^\s]{20,}。$/u
const closingPlace = (words: string): number[] => {
  const at = CLOSING.exec(words)?.index
  return at === undefined ? [] : [at]
}

/** The lines of a text that stand under one heading: its months, the tasks of its lists, and the rows of a table. */
function rowsOf(words: string): string[] {
  const numbered = tableRows(words)
  if (numbered.length > 0) return cut(words, numbered)
  const months = spacedMonths(words)
  const marks = markPlaces(words)
  const rows = cut(
    words,
    [...new Set([...months, ...marks])].toSorted((x, y) => x - y),
  ).flatMap((row) => cut(row, closingPlace(row)))
  // 月份 活动内容 负责人 3月 …: the cells of a row stay together.
  const isTable = spacedColumns((rows[0] ?? '').trim()) !== null
  return months.length === 0 || isTable
    ? rows
    : rows.flatMap((row) => (typedNumber(row) !== null || BULLET.test(row) ? [row] : splitAtSpaces(row)))
}

function partsOf(words: string, level: number, last = 0): string[] {
  const style = STYLES[level]
  if (style === undefined) return monthsApart(words).flatMap(rowsOf)
  const glued = GLUED[level]
  const apart = countedPlaces(words, style, last)
  const places = apart.length > 0 || glued === undefined ? apart : countedPlaces(words, glued, last)
  return cut(words, places).flatMap((part) => {
    const end = headingEnd(part, level + 1)
    return end === 0 ? partsOf(part, level + 1) : [part.slice(0, end), ...partsOf(part.slice(end), level + 1)]
  })
}

/** Where the heading ends that a part begins with, as a number of this level says; 0 where nothing tells. */
function headingEnd(part: string, level: number): number {
  const number = typedNumber(part)
  if (number?.level !== level) return 0
  const rest = part.slice(number.text.length)
  const heading = HEADING.exec(rest)?.[0] ?? namedPart(rest)
  return heading === undefined ? 0 : number.text.length + heading.length
}

/** A line cut into several; the white space between its parts goes before the later ones. */
function lineOf(line: Line, parts: readonly string[]): Line[] {
  if (parts.length === 1) return [line]
  let lead = line.lead
  return parts.flatMap((part) => {
    const words = part.trim()
    const before = lead + part.slice(0, part.indexOf(words))
    lead = part.slice(part.indexOf(words) + words.length)
    if (words !== '') return [{ lead: before, words, at: line.at }]
    lead = before + lead
    return []
  })
}

/** A month and what stands between it and its colon are no longer. */
const LONGEST_HEADING = 60
/** A number or sign before a line's first month is no longer. */
const LONGEST_MARK = 4

/** Several months, or words of English. */
const SEVERAL = /月[^]*月|[A-Z]/u

/** 一季度：…。二季度：…: longer stretches head their tasks as months do. */
const SPAN = /(?<=^|[。；;：:\s])(?:第?[一二三四1-4]季度|第[一二三四1-4]季|[上下]半年)(?=\s?[：:])/gu

/** 1月：… 2月：…, 3月8日：…: where the months begin that a line names one after the other as headings. */
function monthPlaces(words: string): number[] {
  if (/[|｜\t]/u.test(words) || !/[：:]/u.test(words)) return []
  const spans = [...words.matchAll(SPAN)].map(({ index }) => index)
  if (spans.length > 1) return spans
  const places = (SEVERAL.test(words) ? monthPhrases(words) : [])
    .filter(({ start, end, time }) => {
      if (time !== null) return /\s/u.test(words[start - 1] ?? ' ') && HEADS.test(words.slice(end))
      const heading = monthHeadingOf(words.slice(start, start + LONGEST_HEADING))
      return heading !== null && /[：:]\s*$/u.test(words.slice(start, start + heading.length))
    })
    .map(({ start }) => (start <= LONGEST_MARK ? 0 : withMark(words, start)))
  return places.length > 1 ? places.flatMap((place) => [...groupBefore(words, place), place]) : []
}
/** …总结。2.文体活动1月：…: what several months stand under. */
const GROUP = /(?<=[。；;：:])\s?\d{1,2}[、.．]\s?\p{Script=Han}{2,14}$/u
const groupBefore = (words: string, month: number): number[] => {
  const from = Math.max(0, month - LONGEST_GROUP)
  const group = GROUP.exec(words.slice(from, month))
  return group === null ? [] : [from + group.index]
}
const LONGEST_GROUP = 24
const HEADS = /^(?:之?前|前后|左右)?\s?[：:]/u

/** …. JANUARY 1. Meet. 2. Report. FEBRUARY 1. …: where capital months begin and end that numbered tasks follow. */
const CAPITAL =
  /(?<=^|[.)]\s)(?:JANUARY|FEBRUARY|MARCH|APRIL|MAY|JUNE|JULY|AUGUST|SEPTEMBER|OCTOBER|NOVEMBER|DECEMBER)(?=\s1\.\s)/gu
function capitalPlaces(words: string): number[] {
  const months = [...words.matchAll(CAPITAL)]
  return months.length > 1 ? months.flatMap(({ index, 0: month }) => [index, index + month.length]) : []
}

/** A text before each of the months that it names as headings. */
const monthsApart = (words: string): string[] =>
  cut(words, monthPlaces(words)).flatMap((part) => cut(part, capitalPlaces(part)))

/** What a part that every plan has may be called. */
const PART_NAME =
  /(?:背景|主题|主題|目的|意义|目标|原则|思想|时间|時間|地点|地點|对象|人员|内容|安排|要求|措施|任务|步骤|办法|方式|机构|领导|经费|预算|保障|宣传|参与|事项|流程|程序|规则|总结|附则|说明|重点|要点|工作|指标|打算|计划)$/u
/** …主题活动。二、活动主题: a heading that a copy put at the end of the line before it. */
const HEADING_AT_END = /(?<=[。！？!?；;\s])(?:[一二三四五六七八九十]{1,2})、\s?\p{Script=Han}{2,12}$/u

/** Where such a heading begins; nothing for any other line. */
function endPlaces(words: string): number[] {
  const match = HEADING_AT_END.exec(words)
  return match !== null && match.index > 0 && PART_NAME.test(toSimplified(match[0])) ? [match.index] : []
}

/** 义工工作年度计划书 本队在…, 2026年工会活动安排为丰富职工生活，…: where the text behind a title begins that stands on its line. */
function behindTitle(words: string): number[] {
  const [title = ''] = /^[^，,。；;：:\s]{6,30}(?=\s)/u.exec(words) ?? GLUED_TITLE.exec(words) ?? []
  return words.length >= MIN_FOLDED && isTitle(title) ? [title.length] : []
}

const GLUED_TITLE =
  /^(?![本该此])[^，,。；;：:\s]{4,28}?(?:计划|方案|安排|要点)(?:范文)?(?=为(?:了|进一步|[^，,。]{2,30}[，,])|根据|按照|随着)/u

/** 3月 踏青 5月 拔河 9月 座谈: so many months show of a short text too that it lost its line ends. */
const isFolded = (words: string): boolean => spacedMonths(words).length > 0

/** Whether one line holds nearly all of a text: the others are what a page has around it. */
function hasOneLine(lines: readonly Line[]): boolean {
  const lengths = lines.map(({ words }) => words.length)
  const longest = lengths.reduce((most, length) => Math.max(most, length), 0)
  return longest >= MIN_LONGEST_SHARE * lengths.reduce((sum, length) => sum + length, 0)
}

/** The lines of a text; a text of one long line is read as the lines that it once was, and so is a line of several months. */
export function restoreLineBreaks(lines: readonly Line[]): readonly Line[] {
  const apart = lines
    .flatMap((line) => lineOf(line, cut(line.words, endPlaces(line.words))))
    .flatMap((line, index) => (index > 0 ? [line] : lineOf(line, cut(line.words, behindTitle(line.words)))))
    .flatMap((line) => lineOf(line, cut(line.words, cellPlaces(line.words))))
  const hasEnds =
    (lines.length > MAX_LINES && !hasOneLine(lines)) ||
    lines.every(({ words }) => words.length < SHORTEST && !isFolded(words))
  let last = 0
  return apart.flatMap((line) => {
    const isWhole = hasEnds || (line.words.length < MIN_FOLDED && !isFolded(line.words))
    const parts = isWhole ? monthsApart(line.words) : partsOf(line.words, 0, last)
    last = parts.reduce((count, part) => (typedNumber(part)?.level === 1 ? count + 1 : count), last)
    return lineOf(line, parts)
  })
}
