/** Finds the review of past work that opens a document such as 上半年工作总结及下半年工作计划. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { LineRange } from '../text/lines.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { isReportHeading, REPORT_AND_PLAN, sectionKind, startsInPast } from './sections.ts'

/** A block, or a line without its number. */
type Entry = Pick<Block, 'text' | 'cell' | 'monthHeading'> & { level?: number | undefined }

const MAX_HEADING = 30
const TIME = /\d{4}|[上下]半年|[上下]学期|[一二三四]季度/gu
const LATER = '下一?步|下一?阶段|明年|今后|来年|新的?一年|新学[期年]'
const BEFORE_TIME = /^(?:展望|对于?|关于|在)?(?:\d{4}年(?=[上下]))?/u
const PAST = /总结|小结|回顾|情况|完成|成[效绩果]|做法|问题|不足/u
const BARE_PLAN = /^(?:第.部分\s*)?(?:主要|总体)?(?:工作)?(?:计划|打算|思路|设想|安排|要点)$/u
/** Kinds of section that a review does not have. */
const PLAN_KINDS = new Set(['guiding', 'principles', 'goals'])

const isReviewHeading = (text: string): boolean =>
  /回顾[：:。]?$/u.test(text) || (/[总小]结[：:。]?$/u.test(text) && startsInPast(text))

const textOf = (entry: Entry | undefined): string =>
  entry === undefined || entry.cell ? '' : toSimplified(entry.monthHeading?.trim() || entry.text)

/** Null if there is no review, or if no plan follows it. */
export function reviewRange(all: readonly Entry[]): LineRange | null {
  const title = all.findIndex(({ level }) => level === 0)
  const first = all.findIndex(({ level }, index) => level === 1 && index > title)
  const [name, firstHeading] = [textOf(all[title]).replace(/\s/gu, ''), textOf(all[first])]
  const planned = REPORT_AND_PLAN.exec(name)?.[2]
  const find = (after: number, matches: (text: string, isTop: boolean) => boolean): number =>
    all.findIndex((entry, index) => index > after && matches(textOf(entry), entry.level === 1))
  if (planned === undefined && !isReportHeading(name)) {
    const to = isReviewHeading(firstHeading) ? find(first, (_, isTop) => isTop) : -1
    return to < 0 ? null : { from: first, to }
  }
  // The plan starts where the text turns to the time that the title plans for.
  const time = new RegExp(`${planned?.match(TIME)?.at(-1) ?? LATER}|${LATER}`, 'u')
  const leads = (text: string): boolean => text.replace(BEFORE_TIME, '').search(time) === 0
  const opensPlan = (text: string, isTop: boolean): boolean => {
    const head = text.replace(isTop ? /[。：:].*/su : /[：:]$/u, '')
    if (head.length > MAX_HEADING || /[。；;，,]/u.test(head))
      return leads(text) && (isTop || /[：:]$/u.test(text))
    const isPlanKind = !!planned && isTop && text !== firstHeading && PLAN_KINDS.has(sectionKind(head))
    return !PAST.test(head) && (time.test(head) || BARE_PLAN.test(head) || isPlanKind)
  }
  let to = find(title, opensPlan)
  if (to < 0 && planned) to = find(Math.max(title, first), leads)
  if (to < 0 && planned && PAST.test(firstHeading))
    to = find(first, (text, isTop) => isTop && !PAST.test(text))
  return to > title + 1 ? { from: title + 1, to } : null
}
