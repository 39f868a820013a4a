/** Splits a plan that was copied as one long line at its headings, months and list numbers. */
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { isTitle } from '../front/sections.ts'
import { LEADING_BULLET, splitAt, splitAtSpaces } from '../items/schedule.ts'
import { spacedColumns } from '../phrases/columnNames.ts'
import type { SourceLine } from '../text/lines.ts'
import { pattern, withFlags, words } from '../text/patterns.ts'
import { monthPhrases } from '../phrases/dates.ts'
import { monthHeadingOf } from '../phrases/monthHeadings.ts'
import { toSimplified } from '../text/toSimplified.ts'
import {
  AT_BOUNDARY,
  cellStarts,
  listEntryStarts,
  markerStart,
  MAX_MONTH_HEADING,
  numberedRowStarts,
  spacedMonthStarts,
} from './breakPoints.ts'

/** A text has lost its breaks if it has a line this long, and either few lines or one that holds most of it. */
const MIN_LONGEST_LINE = 180
const MAX_LINES = 6
const MIN_LONGEST_SHARE = 0.75
/** In such a text, shorter lines are split only at month headings. */
const MIN_SPLIT_LENGTH = 120

const NUMERAL = /[一二三四五六七八九十]/u
/** The 、 or comma of a heading number, but not of an enumeration (一、二、三等奖). */
const HEADING_SEPARATOR = pattern`、(?!${NUMERAL}(?:、|等))|[,，](?=\s?(?!${NUMERAL}[,，])\p{Script=Han})`
const BEFORE_BRACKETED_NUMBER = pattern`(?=[（(]${NUMERAL}{1,3}[)）])`
/** Before 一、 and before （一）, by heading level. */
const HEADING_STYLES: readonly RegExp[] = [
  withFlags('g', pattern`${AT_BOUNDARY}(?=${NUMERAL}{1,3}${HEADING_SEPARATOR})`),
  withFlags('g', pattern`${AT_BOUNDARY}${BEFORE_BRACKETED_NUMBER}`),
]
/** …年内举办两次二、兴趣小组: the same without punctuation before the number. */
const GLUED_HEADING_STYLES: readonly RegExp[] = [
  /(?<![第十周期初统唯单星、一二三四五六七八九])(?=[一二三四五六七八九十]{1,3}、\p{Script=Han}{4})/gu,
  withFlags('g', BEFORE_BRACKETED_NUMBER),
]
/** 一、工作目标 积极发挥…: a heading that ends at a space. */
const HEADING_BEFORE_SPACE = /^[^。；;：:\s]{2,40}(?<![，,、])(?=\s)/u

const SECTION_QUALIFIERS = words`
  当前 目前 年度 本学期 具体 主要 重点 总体 基本 工作 活动 组织 实施 推进 进度 时间 经费 资金 预期 保障 效果 风险
  问题 情况 形势 现状 背景 需求 项目 宣传`
const SECTION_NOUNS = words`
  指导思想 目标 任务 原则 思路 背景 分析 内容 安排 步骤 节点 措施 要求 保障 预算 重点 对象 主题 目的 意义 概述 评估
  方法 机制 效果 展望`
const SECTION_NAME = pattern`${SECTION_QUALIFIERS}{0,4}${SECTION_NOUNS}`
const PARAGRAPH_OPENERS = words`
  [\d（(] 为(?!主|载体|重点|核心|中心) 以 在 根据 按照 依据 随着 当前 目前 近年 通过 围绕 坚持 结合 本[校院会单年学]
  我[们校院会司局] 各[个小单部] 加强 做好 开展 全面 认真 深入 进一步`
/** 一、工作目标2026年…, 二、背景分析当前…: a standard section name that runs straight into its text. */
const GLUED_SECTION_NAME = pattern`^${SECTION_NAME}(?:[与和及]${SECTION_NAME})?(?=${PARAGRAPH_OPENERS})`

/** 一、工作计划 1. 加强学习: in an excerpt, a single heading counts if a list follows it. */
const HEADING_WITH_LIST = /^(?:一、|[（(]一[)）])[^。：:]{2,60}[。：:\s]\s?(?:1\s?[、．.]|[（(][一1][)）])/u

/** The offsets of heading numbers in one style that count on from `last`. */
function headingStarts(text: string, style: RegExp, last: number): number[] {
  const starts: number[] = []
  for (const { index } of text.matchAll(style)) {
    const value = typedNumber(text.slice(index, index + 40))?.value
    if (value === last + starts.length + 1) starts.push(index)
    // A new 一、 ends the sequence, unless it is a word split by a stray space (团结统 一、爱好和平).
    else if (
      value === 1 &&
      starts.length > 0 &&
      !/\p{Script=Han}\s+$/u.test(text.slice(Math.max(0, index - 4), index))
    )
      break
  }
  const [first = 0] = starts
  const min = last > 0 || HEADING_WITH_LIST.test(text.slice(first, first + 100)) ? 1 : 2
  return starts.length >= min ? starts : []
}

/** …12月 联欢会 以上活动由工会组织，…。: a sentence after the last month. */
const CLOSING_SENTENCE = /(?<=\s)[^\s，。]{6,}，[^\s]{20,}。$/u
function closingSentenceStart(text: string): number[] {
  const start = CLOSING_SENTENCE.exec(text)?.index
  return start === undefined ? [] : [start]
}

/** Splits the text under one heading into table rows, months and list entries. */
function splitBody(text: string): string[] {
  const tableRows = numberedRowStarts(text)
  if (tableRows.length > 0) return splitAt(text, tableRows)
  const months = spacedMonthStarts(text)
  const starts = [...new Set([...months, ...listEntryStarts(text)])].toSorted((a, b) => a - b)
  const rows = splitAt(text, starts).flatMap((row) => splitAt(row, closingSentenceStart(row)))
  // 月份 活动内容 负责人 3月 …: the cells of a row stay together.
  const isTable = spacedColumns((rows[0] ?? '').trim()) !== null
  return months.length === 0 || isTable
    ? rows
    : rows.flatMap((row) =>
        typedNumber(row) !== null || LEADING_BULLET.test(row) ? [row] : splitAtSpaces(row),
      )
}

/** Splits at the headings below `level`, recursively. `last` is the previous level-1 number. */
function splitSections(text: string, level: number, last = 0): string[] {
  const style = HEADING_STYLES[level]
  if (style === undefined) return splitAtMonthHeadings(text).flatMap(splitBody)
  const glued = GLUED_HEADING_STYLES[level]
  const separated = headingStarts(text, style, last)
  const starts = separated.length > 0 || glued === undefined ? separated : headingStarts(text, glued, last)
  return splitAt(text, starts).flatMap((section) => {
    const end = headingEnd(section, level + 1)
    return end === 0
      ? splitSections(section, level + 1)
      : [section.slice(0, end), ...splitSections(section.slice(end), level + 1)]
  })
}

/** The end of the heading of this level that starts a section; 0 if it cannot be found. */
function headingEnd(section: string, level: number): number {
  const number = typedNumber(section)
  if (number?.level !== level) return 0
  const rest = section.slice(number.text.length)
  const heading = HEADING_BEFORE_SPACE.exec(rest)?.[0] ?? GLUED_SECTION_NAME.exec(toSimplified(rest))?.[0]
  return heading === undefined ? 0 : number.text.length + heading.length
}

/** Turns the pieces of a line into lines. White space between pieces moves into the next one's lead. */
function toLines(line: SourceLine, pieces: readonly string[]): SourceLine[] {
  if (pieces.length === 1) return [line]
  let pending = line.lead
  return pieces.flatMap((piece) => {
    const text = piece.trim()
    const lead = pending + piece.slice(0, piece.indexOf(text))
    pending = piece.slice(piece.indexOf(text) + text.length)
    if (text !== '') return [{ lead, text, sourceLine: line.sourceLine }]
    pending = lead + pending
    return []
  })
}

const splitLineAt = (line: SourceLine, offsets: readonly number[]): SourceLine[] =>
  toLines(line, splitAt(line.text, offsets))

/** The longest number or bullet before a line's first month. */
const MAX_MARKER = 4
const MAX_GROUP_LABEL = 24
/** A cheap test before parsing dates: two 月, or a capital letter that may start an English month. */
const MAY_HAVE_MONTHS = /月[^]*月|[A-Z]/u
/** 一季度：…。二季度：… */
const QUARTER_HEADINGS =
  /(?<=^|[。；;：:\s])(?:第?[一二三四1-4]季度|第[一二三四1-4]季|[上下]半年)(?=\s?[：:])/gu
const COLON_AFTER_DAY = /^(?:之?前|前后|左右)?\s?[：:]/u
/** …总结。2.文体活动1月：…: the label of a group of months. */
const GROUP_LABEL = /(?<=[。；;：:])\s?\d{1,2}[、.．]\s?\p{Script=Han}{2,14}$/u

function groupLabelStart(text: string, monthStart: number): number[] {
  const from = Math.max(0, monthStart - MAX_GROUP_LABEL)
  const label = GROUP_LABEL.exec(text.slice(from, monthStart))
  return label === null ? [] : [from + label.index]
}

/** 1月：… 2月：…, 3月8日：…: the offsets of month headings, if a line has several. */
function monthHeadingStarts(text: string): number[] {
  if (/[|｜\t]/u.test(text) || !/[：:]/u.test(text)) return []
  const quarters = [...text.matchAll(QUARTER_HEADINGS)].map(({ index }) => index)
  if (quarters.length > 1) return quarters
  const starts = (MAY_HAVE_MONTHS.test(text) ? monthPhrases(text) : [])
    .filter(({ start, end, time }) => {
      if (time !== null) return /\s/u.test(text[start - 1] ?? ' ') && COLON_AFTER_DAY.test(text.slice(end))
      const heading = monthHeadingOf(text.slice(start, start + MAX_MONTH_HEADING))
      return heading !== null && /[：:]\s*$/u.test(text.slice(start, start + heading.length))
    })
    .map(({ start }) => (start <= MAX_MARKER ? 0 : markerStart(text, start)))
  return starts.length > 1 ? starts.flatMap((start) => [...groupLabelStart(text, start), start]) : []
}

const CAPITAL_MONTHS = words`
  JANUARY FEBRUARY MARCH APRIL MAY JUNE JULY AUGUST SEPTEMBER OCTOBER NOVEMBER DECEMBER`
const CAPITAL_MONTH_HEADING = withFlags('g', pattern`(?<=^|[.)]\s)${CAPITAL_MONTHS}(?=\s1\.\s)`)

/** …. JANUARY 1. Meet. 2. Report. FEBRUARY 1. …: the start and end of each month. */
function capitalMonthBounds(text: string): number[] {
  const months = [...text.matchAll(CAPITAL_MONTH_HEADING)]
  return months.length > 1 ? months.flatMap(({ index, 0: month }) => [index, index + month.length]) : []
}

const splitAtMonthHeadings = (text: string): string[] =>
  splitAt(text, monthHeadingStarts(text)).flatMap((piece) => splitAt(piece, capitalMonthBounds(piece)))

const HEADING_ENDINGS = words`
  背景 主题 主題 目的 意义 目标 原则 思想 时间 時間 地点 地點 对象 人员 内容 安排 要求 措施 任务 步骤 办法 方式 机构
  领导 经费 预算 保障 宣传 参与 事项 流程 程序 规则 总结 附则 说明 重点 要点 工作 指标 打算 计划`
const ENDS_LIKE_HEADING = pattern`${HEADING_ENDINGS}$`
const TRAILING_HEADING = pattern`(?<=[。！？!?；;\s])${NUMERAL}{1,2}、\s?\p{Script=Han}{2,12}$`

/** …主题活动。二、活动主题: a heading at the end of the previous line. */
function trailingHeadingStart(text: string): number[] {
  const match = TRAILING_HEADING.exec(text)
  return match !== null && match.index > 0 && ENDS_LIKE_HEADING.test(toSimplified(match[0]))
    ? [match.index]
    : []
}

const TITLE_BEFORE_SPACE = /^[^，,。；;：:\s]{6,30}(?=\s)/u
const AFTER_TITLE = /为(?:了|进一步|[^，,。]{2,30}[，,])|根据|按照|随着/u
const GLUED_TITLE = pattern`^(?![本该此])[^，,。；;：:\s]{4,28}?(?:计划|方案|安排|要点)(?:范文)?(?=${AFTER_TITLE})`

/** 义工工作年度计划书 本队在…, 2026年工会活动安排为丰富职工生活，…: the end of a title that runs into the text. */
function titleEnd(text: string): number[] {
  const [title = ''] = TITLE_BEFORE_SPACE.exec(text) ?? GLUED_TITLE.exec(text) ?? []
  return text.length >= MIN_SPLIT_LENGTH && isTitle(title) ? [title.length] : []
}

/** 3月 踏青 5月 拔河 9月 座谈: this shows lost breaks even in a short line. */
const hasSpacedMonths = (text: string): boolean => spacedMonthStarts(text).length > 0

/** Whether one line holds most of the text. The others are then the web page around it. */
function hasDominantLine(lines: readonly SourceLine[]): boolean {
  const lengths = lines.map(({ text }) => text.length)
  const longest = lengths.reduce((most, length) => Math.max(most, length), 0)
  return longest >= MIN_LONGEST_SHARE * lengths.reduce((sum, length) => sum + length, 0)
}

/** Restores the lines of a text that lost its breaks. In any text, splits a line of several month headings. */
export function restoreLineBreaks(lines: readonly SourceLine[]): readonly SourceLine[] {
  const separated = lines
    .flatMap((line) => splitLineAt(line, trailingHeadingStart(line.text)))
    .flatMap((line, index) => (index > 0 ? [line] : splitLineAt(line, titleEnd(line.text))))
    .flatMap((line) => splitLineAt(line, cellStarts(line.text)))
  const hasBreaks =
    (lines.length > MAX_LINES && !hasDominantLine(lines)) ||
    lines.every(({ text }) => text.length < MIN_LONGEST_LINE && !hasSpacedMonths(text))
  let lastSection = 0
  return separated.flatMap((line) => {
    const isIntact = hasBreaks || (line.text.length < MIN_SPLIT_LENGTH && !hasSpacedMonths(line.text))
    const pieces = isIntact ? splitAtMonthHeadings(line.text) : splitSections(line.text, 0, lastSection)
    lastSection += pieces.filter((piece) => typedNumber(piece)?.level === 1).length
    return toLines(line, pieces)
  })
}
