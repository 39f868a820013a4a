/** What a line's own words say about its place in a list. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { isPeriodLine } from '../front/period.ts'
import { isPastSection, isReportHeading, isTimeHeading, sectionKind } from '../front/sections.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { listMarker } from '#shared/plan/numbering/paragraphNumbers.ts'
import type { NewBlock } from '../items/monthRun.ts'
import { labelledTime } from '../items/records.ts'
import { headerColumns, spacedColumns } from '../phrases/columnNames.ts'
import { festivalIn } from '../phrases/festivals.ts'
import { frequencyIn, frequencyPhrase } from '../phrases/recurrence.ts'
import { timesIn } from '../phrases/times.ts'
import { lineDateIn } from '../phrases/lineDates.ts'
import { looseMonths } from '../phrases/looseMonths.ts'
import { topicOf } from '../sums/lines.ts'
import { NAMES_INCOME, rowSums } from '../sums/rowSums.ts'
import { sentencesIn, trimTrailing } from '../text/clauses.ts'
import { TABLE } from '../text/lines.ts'
import { withFlags, words } from '../text/patterns.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { dateLabel, hasNoTasks } from './lineKinds.ts'

/** What the lines below a heading or a label are. Under `prose` and `past`, position decides nothing. */
export type ListOf = 'aims' | 'costs' | 'income' | 'past' | 'prose' | 'other'

const isChinese = (text: string): boolean => /\p{Script=Han}/u.test(text)
const isWithin = (text: string, characters: number): boolean =>
  text.length <= (isChinese(text) ? characters : 2.5 * characters)

const MAX_LABEL = 14
const MAX_LIST_LINE = 60
const MAX_PRICED_LINE = 30
/** A longer range is the plan's period. */
const MAX_TASK_MONTHS = 10

/** 1.2, (a), A. and [ ] mark a list's line too. */
const OTHER_MARKER = /^(?:\d{1,2}\.\d{1,2} +(?=\p{Lu})|\([a-z]\) +|[A-H]\. +|\[ ?\] +)/u
export function lineMarkerOf(text: string): string {
  const number = typedNumber(text)
  return number && number.level < 3 ? number.text : listMarker(text) || (OTHER_MARKER.exec(text)?.[0] ?? '')
}

function afterLeadingDate(clause: string): string {
  const [date] = looseMonths(clause)
  return date?.start === 0 ? clause.slice(date.end) : ''
}

/** Longer lines, and those that divide into several dated parts, are prose. */
export const isListLine = (text: string): boolean =>
  isWithin(text, MAX_LIST_LINE) &&
  !/[\n\t：:]$|[\n\t]/u.test(text) &&
  !text.includes(TABLE) &&
  text.split(/[；;]/u).filter((part) => looseMonths(part).length > 0).length < 2 &&
  text.split(/[，,。]/u).filter((part) => /\p{L}{2}/u.test(afterLeadingDate(part.trim()))).length < 2

const AIMS = withFlags('i', words`做到 达到 priorit \baiming\b \bwant\b \bsuccess\b`)

/** "Funding our plans", 资金筹措与使用: these name what the money is for too, so they head a whole budget. */
const PAYS_FOR = withFlags(
  'i',
  /^funding (?:our|the|this|these|it|next)\b|\band (?:its )?uses?\b/u,
  /(?:来源|筹措|收入)[与及和、].{0,2}(?:使用|用途|去向|安排|分配)/u,
)

/** "Where the money comes from" names money, as a whole budget's heading does. */
const COMES_FROM = /\bcom(?:es?|ing) (?:from|in)$/iu

/** The list that a heading opens, or a short line that is only a label. */
export function labelOf({ kind, level, text }: NewBlock): ListOf | undefined {
  const label = trimTrailing(toSimplified(text.slice(lineMarkerOf(text).length)), '：:。')
  const isHeading = kind === 'heading'
  if (level === 0) return isReportHeading(text) ? 'past' : undefined
  if (isHeading && isPastSection(text, false)) return 'past'
  const endsInColon = /[：:]$/u.test(text)
  const isLabel = !/[\d，,。：:]/u.test(label) && isWithin(label, endsInColon ? 2 * MAX_LABEL : MAX_LABEL)
  if ((isHeading || isLabel) && COMES_FROM.test(label)) return 'income'
  if (
    !isHeading &&
    (!isLabel || (!endsInColon && (lineMarkerOf(text) !== '' || !isWithin(label, MAX_LABEL - 4))))
  )
    return undefined
  const [about, topic] = [sectionKind(label), topicOf({ text })]
  if (about === 'goals' || (isLabel && AIMS.test(label))) return 'aims'
  if (PAYS_FOR.test(label)) return 'costs'
  if (topic === 'income' || (topic === 'none' && NAMES_INCOME.test(label))) return 'income'
  if (topic === 'past') return 'past'
  if (topic === 'budget' || (isHeading && about === 'budget')) return 'costs'
  if (isHeading && (isTimeHeading(text) || ['guiding', 'principles', 'closing'].includes(about)))
    return 'prose'
  return endsInColon || about === 'schedule' ? 'other' : undefined
}

/** Aim: 150 members, 目标一：…: a line that calls itself a goal. */
export function isAim(text: string): boolean {
  const [, label] =
    /^([^：:，,。]{2,12}?)(?:[：:]| [-–—] )./u.exec(text.slice(lineMarkerOf(text).length)) ?? []
  return label !== undefined && (sectionKind(label) === 'goals' || AIMS.test(toSimplified(label)))
}

const AROUND_DATE = /\b(?:before|after|between|by|until|from|on|in|the|end|of)\b|[年月日]/giu
const PAST_OR_OFF = /[去上前]年|\b(?:last (?:year|time)|adopted|dated?:|next meeting)/iu

/** 国庆办展览, 暑假放电影, 年底写总结: a time that is no month's name, before some work. */
function startsWithOccasion(line: string): boolean {
  const [first] = timesIn(line)
  const end = first?.start === 0 && first.time.months?.length ? first.end : 0
  const festival = festivalIn(line) ?? ''
  const length = end || (line.startsWith(festival) ? festival.length : 0)
  return length > 0 && /\p{L}{2}/u.test(line.slice(length)) && !hasNoTasks(line.slice(length))
}

/** 每月：生日蛋糕券, "Every month - newsletter": a frequency that is set apart from its work, as a month would be. */
function startsWithFrequency(line: string): boolean {
  const found = frequencyPhrase(line)
  return (
    found?.start === 0 && /^(?:[：:]| ?[-–—] | (?=\p{Script=Han}))\s*\p{L}{2}/u.test(line.slice(found.end))
  )
}

/** Such a line is no one month's, unless its work is weekly or daily. */
export const outlastsMonth = (line: string): boolean =>
  startsWithFrequency(line) && !['day', 'week', '2weeks'].includes(frequencyIn(line)?.every ?? '')

/** The 9.10 of 9.10 教师节贺卡. In English it would be an outline's number. */
export const numericDateOf = (line: string): ReturnType<typeof dateLabel> =>
  /^\d{1,2}\.\d{1,2} +\p{Script=Han}/u.test(line) ? dateLabel(line, new Set(), true) : null

/** Whether a line has a month and some work. */
export function hasDateAndWork(text: string): boolean {
  if (numericDateOf(text)) return true
  const line = text.slice(lineMarkerOf(text).length)
  const [named] = looseMonths(line)
  const date = named ?? lineDateIn(line)
  if (date === undefined) return startsWithOccasion(line) || startsWithFrequency(line)
  if ((named?.months.length ?? 0) > MAX_TASK_MONTHS || isPeriodLine(line) || labelledTime(line) !== null)
    return false
  const [before, after] = [line.slice(0, date.start), line.slice(date.end)]
  if (PAST_OR_OFF.test(before) || hasNoTasks(after.replace(/^[\s\p{P}]+/u, ''))) return false
  return /\p{L}{2}/u.test((before + after).replace(AROUND_DATE, ''))
}

/** 5月先不安排, "August: no meeting". */
export const isEmptyMonth = (text: string): boolean =>
  isWithin(text, MAX_LABEL) && hasNoTasks(afterLeadingDate(text).replace(/^[\s\p{P}]+/u, ''))

export function startsWithTime(text: string): boolean {
  const line = text.slice(lineMarkerOf(text).length)
  const date = looseMonths(line)[0] ?? lineDateIn(line)
  if (date === undefined) return startsWithFrequency(line)
  return /^(?:in |during |on )?$/iu.test(line.slice(0, date.start))
}

const asBlock = (text: string, kind: 'paragraph' | 'monthlyItem' = 'paragraph'): Block => ({
  id: '' as BlockId,
  kind,
  text,
  row: 'cost',
})

/** Whether a line is a name and its sum. Outside a budget, it must be short and have a price. */
export function isPricedLine(text: string, isInBudget = false): boolean {
  if (!isWithin(text, isInBudget ? MAX_LIST_LINE : MAX_PRICED_LINE)) return false
  if (isInBudget) return rowSums(asBlock(text)).length > 0 && sentencesIn(text).length === 1
  // Only its words speak for it here, as for a task's price.
  return rowSums(asBlock(text, 'monthlyItem')).some(({ shape }) => shape === 'plain' || shape === 'rate')
}

/** 活动经费控制在3万元以内, after the last month's tasks: a total or a limit, and no task's cost. */
export function isAboutAllMoney(text: string): boolean {
  const [first] = isWithin(text, MAX_LIST_LINE) ? rowSums(asBlock(text)) : []
  return first !== undefined && ['total', 'subtotal', 'overall'].includes(first.shape)
}

/** Whether a line names the columns of those below it, or a unit for their figures that is not the currency's own. */
export const opensColumns = ({ kind, text }: NewBlock): boolean =>
  /(?:[单單]位[：:]|[（(])[万萬千]元/u.test(text) ||
  (kind === 'paragraph' && (headerColumns(text) ?? spacedColumns(text)) !== null)
