import { expect, test } from 'vitest'
import { writeFeed } from '#shared/plugins/year/export/feed.ts'
import { progressTables } from '#shared/plugins/year/export/progressTables.ts'
import type { Baseline } from '#shared/record/progress/baseline.ts'
import { monthlyDigest } from '#shared/plugins/year/progress/digest.ts'
import { doneAsPlanned } from '#shared/plugins/year/progress/doneAsPlanned.ts'
import { dueFor } from '#shared/plugins/year/progress/due.ts'
import type { ProgressEvent } from '#shared/record/progress/events.ts'
import { formatChange, formatGoal } from '#shared/plugins/year/progress/format.ts'
import type { Progress } from '#shared/plugins/year/progress/rollUp.ts'
import type { ProgressRow } from '#shared/plugins/year/progress/rows.ts'
import { draftSummary } from '#shared/plugins/year/summary/draft.ts'
import { baselineOf, eventId, progressOf, reported, userId, workKeys } from '../../../../harness/progress.ts'

const baseline = baselineOf(`2026年工会工作计划
一、工作目标
1、每个分会至少举办2次活动。
2、新建兴趣小组6个。
二、主要措施
1、完善厂务公开制度。
2、每天开放阅览室。
三、月程安排
三月份：
1、举办健步走
四月份：
1、双周五下午合唱排练
五月份：
1、组织职工体检
十二月份：
1、举办迎新联欢会
`)
const after = (...events: ProgressEvent[]): Progress => progressOf(baseline, events)
const fresh = after()

function row({ rows, hidden }: Progress, words: string): ProgressRow {
  const found = [...rows, ...hidden].find(({ originalTitle }) => originalTitle.includes(words))
  if (found === undefined) throw new Error(`no row for ${words}`)
  return found
}
const key = (words: string): string => row(fresh, words).key
const day = (date: string) => ({ first: date, last: date })
const feedOf = (progress: Progress): string =>
  writeFeed([{ progress, isDraft: false }], { person: null, url: 'http://localhost', now: new Date(0) })
const tickAll = (progress: Progress, today: string): ProgressEvent[] =>
  doneAsPlanned(
    progress,
    progress.rows.map((one) => ({ row: one })),
    today,
  )

test('a daily arrangement is one unreported row that waits for nobody, and its days can still be reported on', () => {
  expect(fresh.counts).toMatchObject({ total: 6, done: 0 })
  expect(row(fresh, '阅览室')).toMatchObject({ kind: 'standing', status: 'unreported' })
  const due = dueFor(fresh.work, { id: userId(0), role: 'chair' }, new Set(), '2026-05-02')
  expect(due.map(({ title }) => title)).toEqual(['组织职工体检', '举办健步走'])
  const progress = after(reported({ work: workKeys(baseline, '阅览室')[40], status: 'done', spent: 5 }))
  expect(row(progress, '阅览室')).toMatchObject({ status: 'under-way', spent: 5 })
})

test('ticked rows are done in their planned months, never in the future, with one event', () => {
  const events = tickAll(fresh, '2026-12-10')
  const progress = after(...events)
  expect(events).toHaveLength(1)
  expect(progress.counts).toMatchObject({ total: 6, done: 6 })
  expect(
    ['健步走', '合唱', '联欢会', '厂务'].map((words) => row(progress, words).statusReport?.date),
  ).toEqual(['2026-03-31', '2026-04-30', '2026-12-10', '2026-12-10'])
  const digest = (month: string): string => monthlyDigest(baseline, progress.state, month)
  expect(digest('2026-03')).toContain('已完成：\n1. 举办健步走')
  expect(digest('2026-12')).not.toMatch(/健步走|\d次/u)
})

test('a tick carries its details, outranks an earlier status, and is undone whole or alone', () => {
  const begun = reported({ work: key('健步走'), status: 'under-way', date: '2026-11-05' })
  const details = { note: '沿河五公里', participants: 86, honour: '区优秀组织奖', spent: 1800 }
  const [told] = doneAsPlanned(fresh, [{ row: row(after(begun), '健步走'), ...details }], '2026-12-10')
  expect(row(after(begun, ...(told ? [told] : [])), '健步走')).toMatchObject({
    status: 'done',
    participants: 86,
    honours: ['区优秀组织奖'],
    spent: 1800,
  })
  const ticks = tickAll(fresh, '2026-12-10')
  const one = row(after(...ticks), '体检').statusReport?.id ?? eventId(9)
  expect(after(...ticks, { kind: 'report-withdrawn', report: one }).counts.done).toBe(5)
  expect(after(...ticks, { kind: 'report-withdrawn', report: eventId(0) }).counts.done).toBe(0)
})

test('a thousand rows are ticked with one event', () => {
  const item = baseline.items.find(({ task }) => task.includes('健步走'))
  const items = Array.from({ length: 1000 }, (_, index) => `i0.x${index}.0`).flatMap((own) =>
    item ? [{ ...item, key: own, occurrences: item.occurrences.map((one) => ({ ...one, key: own })) }] : [],
  )
  const large: Baseline = { ...baseline, items, measures: [] }
  const events = tickAll(progressOf(large, []), '2026-12-10')
  expect(events).toHaveLength(1)
  expect(progressOf(large, events).counts).toMatchObject({ total: 1000, done: 1000 })
})

test('[G6] a hidden row leaves the count and the feed, keeps its spending, and is disclosed', () => {
  const hide = (hidden: boolean): ProgressEvent => ({ kind: 'row-hidden', row: key('体检'), hidden })
  const events = [
    reported({ work: key('体检'), spent: 300 }),
    reported({ spent: 0.5, date: '2026-04-01' }),
    hide(true),
  ]
  const progress = after(...events)
  expect(progress).toMatchObject({
    counts: { total: 5 },
    disclosed: [{ title: '组织职工体检' }],
    ledger: [
      { row: { title: '组织职工体检' }, total: 300 },
      { row: null, total: 300.5 },
    ],
  })
  expect(feedOf(progress)).not.toContain('体检')
  expect(progressTables(progress)[0]?.rows).toContainEqual([
    '5月',
    '组织职工体检',
    '',
    '未填报',
    '',
    300,
    '不再跟踪',
  ])
  expect(after(...events, hide(false))).toMatchObject({ counts: { total: 6 }, disclosed: [] })
})

test('[G6] a re-timed row is disclosed, and the feed, digest and tick follow it', () => {
  const progress = after(
    reported({ work: key('健步走'), status: 'postponed', until: '2026-11-01', note: '下雨' }),
    { kind: 'row-retimed', row: key('健步走'), span: day('2026-06-13') },
    { kind: 'row-renamed', row: key('健步走'), title: '环湖走' },
  )
  expect(progress.disclosed.map((one) => formatChange(one, 'zh-Hans'))).toEqual(['原定3月，改为6月13日'])
  expect(feedOf(progress)).toMatch(/DATE:20260613[^]{0,120}环湖走/u)
  expect(monthlyDigest(baseline, progress.state, '2026-05')).toContain(
    '下月安排：\n1. 每天开放阅览室\n2. 环湖走',
  )
  expect(row(after(...tickAll(progress, '2026-12-10')), '健步走').statusReport?.date).toBe('2026-06-13')
})

test('one session moves to another day, by a re-timing or a postponement inside its fortnight', () => {
  const work = workKeys(baseline, '合唱')[1] ?? ''
  const moves: ProgressEvent[] = [
    { kind: 'row-retimed', row: work, span: day('2026-04-24') },
    reported({ work, status: 'postponed', until: '2026-04-24', note: '场地检修' }),
  ]
  for (const move of moves) {
    const sessions = feedOf(after(move))
      .split('BEGIN:VEVENT')
      .filter((event) => event.includes('合唱'))
    expect(sessions.map((event) => /DTSTART;VALUE=DATE:(\d+)/u.exec(event)?.[1])).toEqual([
      '20260403',
      '20260424',
    ])
  }
})

test('merged rows share their reports, and get their own back when separated', () => {
  const merge = (into: string | null): ProgressEvent => ({ kind: 'row-merged', row: key('厂务'), into })
  const events = [reported({ work: key('厂务'), status: 'done', spent: 20 }), merge(key('体检'))]
  expect(after(...events).counts).toMatchObject({ total: 5, done: 1 })
  expect(row(after(...events), '体检')).toMatchObject({
    status: 'done',
    spent: 20,
    merged: [{ key: key('厂务') }],
  })
  expect(row(after(...events, merge(null)), '体检')).toMatchObject({ status: 'unreported', spent: 0 })
  expect(after(...events, { kind: 'row-merged', row: key('体检'), into: key('厂务') }).counts.total).toBe(5)
})

test('an added row is unreported until someone reports on it', () => {
  const added: ProgressEvent = {
    kind: 'row-added',
    title: '送清凉',
    section: null,
    span: day('2026-07-15'),
    unplanned: false,
  }
  expect(row(after(added), '送清凉')).toMatchObject({ key: eventId(0), kind: 'added', status: 'unreported' })
  expect(after(added, reported({ work: eventId(0), status: 'done' })).counts).toMatchObject({
    total: 7,
    done: 1,
  })
})

const resultOf = (...events: ProgressEvent[]) => row(after(...events), '分会').goal

test('a per-unit goal is met only when all units complied, unless the committee counts it otherwise', () => {
  const goal = key('分会')
  const total = reported({ goal, value: 37 })
  expect(resultOf(total)).toMatchObject({ measure: 'units', actual: 37, verdict: 'unjudged' })
  const short = resultOf(total, reported({ goal, value: 16, outOf: 20 }))
  expect(short).toMatchObject({ verdict: 'short', share: 0.8 })
  expect(short && formatGoal(short, 'zh-Hans')).toBe('20个中有16个做到')
  expect(resultOf(reported({ goal, value: 20, outOf: 20 }))?.verdict).toBe('met')
  expect(resultOf(total, total, { kind: 'goal-counted', row: goal, counting: 'sum' })?.actual).toBe(74)
  expect(resultOf(total, total, { kind: 'goal-counted', row: goal, counting: 'latest' })?.actual).toBe(37)
})

test('the summary gives the new day of work that was postponed within its month', () => {
  const moved = after(
    reported({ work: key('健步走'), status: 'postponed', until: '2026-03-24', note: '下雨' }),
  )
  const { blocks } = draftSummary(moved, 'year-end', '2026-12-20')
  expect(blocks.map(({ text }) => text).join()).toContain('延至3月24日')
})
