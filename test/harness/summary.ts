import type { SummaryKind } from '#shared/plan/blocks/summaryRef.ts'
import type { Baseline } from '#shared/record/progress/baseline.ts'
import type { ProgressEvent, ReportContent } from '#shared/record/progress/events.ts'
import type { RowChoice, SummaryAnswers } from '#shared/record/summaryAnswers.ts'
import { createContext } from '#shared/plugins/year/summary/context.ts'
import { draftSummary } from '#shared/plugins/year/summary/draft.ts'
import { shortHashOf } from '#shared/plan/lib/hash.ts'
import type { SummaryEntry } from '#shared/plugins/year/summary/entries.ts'
import { summaryOutlineOf } from '#shared/plugins/year/summary/outline.ts'
import { baselineOf, progressOf, reported } from './progress.ts'

export const THEMED_PLAN = `青禾中学工会2026年工作计划
一、指导思想
在学校党支部的领导下，工会将围绕教学中心，切实履行维护职能，力争各项工作再上新台阶。
二、工作目标
围绕中心，服务大局，努力在凝聚人心上有新进展。
三、主要措施
（一）推进民主管理
1、工会要认真做好校务公开，争取教职工满意率有明显提高。
2、向会员征集合理化建议，确保条条有答复。
（二）关心教职工生活
坚持以人为本，把冷暖放在心上。
1、建立困难教职工档案，做到底数清楚。
2、全年走访困难教职工20户。
（三）丰富文体生活
1、我们将成立书法兴趣小组。
四、月程安排
一月份：
1、春节慰问活动
2、制定工会工作计划
三月份：
1、召开三届二次教代会
2、跳绳比赛（负责人：王芳）
五月份：
1、工会活动
2、举办摄影展
十月份：
1、教职工篮球赛
青禾中学工会
2026年1月5日
`

/** A report on the row whose title is the words, or else contains them. */
export type Entry = readonly [words: string, content: Partial<ReportContent>]

export function keyOf(baseline: Baseline, words: string): string {
  const { rows } = progressOf(baseline, [])
  const row = rows.find(({ title }) => title === words) ?? rows.find(({ title }) => title.includes(words))
  if (row === undefined) throw new Error(`no row says ${words}`)
  return row.key
}

/** Work is done in its planned month unless the entry says otherwise. */
export function reportsOf(baseline: Baseline, entries: readonly Entry[]): ProgressEvent[] {
  const { rows } = progressOf(baseline, [])
  return entries.map(([words, content]) => {
    const key = keyOf(baseline, words)
    const row = rows.find((one) => one.key === key)
    const date = row?.span?.last ?? '2026-12-20'
    return reported(
      row?.goal ? { goal: key, date, ...content } : { work: key, status: 'done', date, ...content },
    )
  })
}

export const everything = (baseline: Baseline): Entry[] =>
  progressOf(baseline, []).rows.flatMap(({ goal, title }): Entry[] => (goal ? [] : [[title, {}]]))

export const themed = baselineOf(THEMED_PLAN)

type Options = {
  baseline?: Baseline
  kind?: SummaryKind
  answers?: SummaryAnswers
  events?: ProgressEvent[]
  table?: boolean
}

/** What release 0.4 stored to say which state of a row a rewording replaces. */
export const hashesOf = ({ row, sentences }: SummaryEntry): string[] =>
  (sentences.length > 0 ? sentences : [[row.status, '', row.goal?.actual].join()]).map(shortHashOf)

/** What it stored for a ticked sentence of the plan. */
export const tickOf = ({ prose }: Baseline, sentence: string): string =>
  shortHashOf((prose.find(({ text }) => text.includes(sentence))?.block ?? '') + sentence)

/** The stored choice that rewords a row as it stands after `entries`. */
export function rewording(entries: readonly Entry[], words: string, text: string): RowChoice {
  const key = keyOf(themed, words)
  const all = draft(entries).outline.themes.flatMap((theme) => theme.entries)
  return { key, text, replaces: all.filter(({ row }) => row.key === key).flatMap(hashesOf) }
}

export function draft(
  entries: readonly Entry[],
  { baseline = themed, kind = 'year-end', answers = {}, events = [], table = true }: Options = {},
) {
  const progress = progressOf(baseline, [...reportsOf(baseline, entries), ...events])
  const summary = draftSummary(progress, kind, '2026-12-20', { answers, table, committee: '示范单位工会' })
  const rows = Map.groupBy(
    summary.blocks.filter(({ cell }) => cell),
    ({ cell }) => cell?.row,
  )
  return {
    ...summary,
    progress,
    outline: summaryOutlineOf(createContext(progress, kind), answers.outline),
    text: summary.blocks.flatMap(({ cell, text }) => (cell ? [] : text)).join('\n'),
    table: [...rows.values()].map((cells) => cells.map(({ text }) => text).join('|')),
  }
}
