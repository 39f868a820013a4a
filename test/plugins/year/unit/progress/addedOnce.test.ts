import { expect, test } from 'vitest'
import { activitiesOf } from '#shared/plugins/year/binder/activities.ts'
import { progressTables } from '#shared/plugins/year/export/progressTables.ts'
import { budgetTable } from '#shared/plugins/year/progress/budgetTable.ts'
import { closeBaseline } from '#shared/plugins/year/progress/closing.ts'
import { monthlyDigest } from '#shared/plugins/year/progress/digest.ts'
import { canTick, doneAsPlanned } from '#shared/plugins/year/progress/doneAsPlanned.ts'
import { type Progress, rollUp } from '#shared/plugins/year/progress/rollUp.ts'
import type { ProgressRow } from '#shared/plugins/year/progress/rows.ts'
import { printedSentences } from '#shared/plugins/year/progress/sentence.ts'
import { enteredFor, sheetOf } from '#shared/plugins/year/summary/factSheet.ts'
import { isReadyToTick } from '#shared/plugins/year/view/readyToTick.ts'
import type { BodyOf } from '#shared/record/subjects.ts'
import { EVENT_UPGRADES } from '#shared/upgrade/events/steps.ts'
import { upgrade } from '#shared/upgrade/step.ts'
import { READING } from '#shared/record/progress/baseline.ts'
import type { ProgressEvent, ReportContent } from '#shared/record/progress/events.ts'
import { INITIAL_STATE, reduce } from '#shared/record/reduce.ts'
import { baselineOf, eventId, progressOf, reported, userId, workKeys } from '../../../../harness/progress.ts'

const baseline = baselineOf(`2026年秋季学期工会工作计划
一、工作目标
1、新建兴趣小组6个（经费：9000元）。
二、主要措施
1、每月召开一次委员会议。
2、每天开放阅览室。
三、月程安排
1、举办健步走（时间：10月；经费：8000元）
2、组织职工体检（时间：12月）
3、慰问困难职工（时间：11月、2月）
`)
const [walk, check] = ['健步走', '体检'].map((words) => workKeys(baseline, words)[0])
const goal = baseline.goals[0]?.key
const row = ({ rows }: Progress, words: string): ProgressRow =>
  rows.find(({ title }) => title.includes(words)) ?? expect.unreachable(words)
const done = (content: Partial<ReportContent> = {}): ReportContent => ({
  date: '2026-10-20',
  work: walk,
  status: 'done',
  spent: 7600,
  participants: 80,
  goal,
  value: 2,
  ...content,
})

/** Each event is by another member. */
function inTurn(...bodies: ProgressEvent[]): Progress {
  const events = bodies.map((body, at) => ({ id: eventId(at), author: userId(at), at, body }))
  return rollUp(baseline, reduce(INITIAL_STATE, events).progress, [])
}
const totals = (progress: Progress): unknown[] => [
  progress.budget.spent,
  row(progress, '健步走').participants,
  progress.goals[0]?.actual,
]

test('[G2] money and people that are reported on a task and a goal are added once', () => {
  const progress = inTurn(reported(done()))
  expect(budgetTable(progress).map(({ budget, spent }) => [budget, spent])).toEqual([
    [8000, 7600],
    [9000, 0],
  ])
  expect(totals(progress)).toEqual([7600, 80, 2])
  const facts = enteredFor(progress, 'year-end', {}).rows.map(({ line }) => line)
  expect(facts.join().match(/7600|80人/gu)).toEqual(['80人', '7600'])
  expect(JSON.stringify(progressTables(progress).slice(0, 2)).match(/参加人数：80/gu)).toHaveLength(1)
})

test('[G2] a task without a budget spends that of its goal', () => {
  expect(budgetTable(inTurn(reported(done({ work: check })))).map(({ spent }) => spent)).toEqual([0, 7600])
})

const FIRST = reported(done({ sentence: '举办健步走，80人参加。' }))
const SECOND = done({ date: '2026-10-21', participants: 82, sentence: '举办健步走，82人参加。' })
const answer = (overlap: ReportContent['overlap']): ProgressEvent => ({
  kind: 'report-corrected',
  report: eventId(1),
  content: { ...SECOND, overlap },
})

test('[G2] a second report that a task is done is in no total or paper until it is said to be more work', () => {
  const progress = inTurn(FIRST, reported(SECOND))
  expect(totals(progress)).toEqual([7600, 80, 2])
  expect(progress.repeats).toMatchObject([{ report: SECOND, first: { id: eventId(0) } }])
  expect(printedSentences(row(progress, '健步走'), 'zh-Hans')).toHaveLength(1)
  expect(activitiesOf(progress, () => ({ files: [], stored: new Set() }))).toHaveLength(1)
  const papers = [
    JSON.stringify(progressTables(progress)),
    monthlyDigest(baseline, progress.state, '2026-10'),
    ...sheetOf(enteredFor(progress, 'year-end', {})),
  ]
  expect(papers.join()).not.toMatch(/15200|162|82/u)

  expect(totals(inTurn(FIRST, reported(SECOND), answer('same')))).toEqual([7600, 80, 2])
  expect(totals(inTurn(FIRST, reported(SECOND), answer('more')))).toEqual([15_200, 162, 4])
  const withdrawn: ProgressEvent = { kind: 'report-withdrawn', report: eventId(0) }
  expect(totals(inTurn(FIRST, reported(SECOND), answer('same'), withdrawn))).toEqual([7600, 82, 2])
})

test('[G2] only the figures that both reports give are held back', () => {
  const tick: ProgressEvent = { kind: 'work-ticked', done: [{ work: walk ?? '', date: '2026-10-31' }] }
  expect(inTurn(tick, reported(SECOND))).toMatchObject({ repeats: [], budget: { spent: 7600 } })
  expect(totals(inTurn(reported(done({ spent: undefined })), reported(SECOND)))).toEqual([7600, 80, 2])
})

test('[G2] an expense, another time of the task and one member’s two days are no repeats', () => {
  const [november, february] = workKeys(baseline, '慰问')
  for (const progress of [
    inTurn(FIRST, reported({ date: '2026-10-20', work: walk, spent: 7600 })),
    inTurn(reported(done({ work: november })), reported(done({ work: february }))),
    progressOf(baseline, [FIRST, reported(SECOND)]),
  ])
    expect(progress).toMatchObject({ repeats: [], budget: { spent: 15_200 } })
  expect(progressOf(baseline, [FIRST, FIRST]).budget.spent).toBe(7600)
})

test.each([
  [undefined, [15_200, 162, 4]],
  [11, [15_200, 162, 4]],
  [READING, [7600, 80, 2]],
])('[G5] a year that was closed with reading %s keeps its totals', (reading, wanted) => {
  const closing = upgrade(EVENT_UPGRADES, { kind: 'year-closed', reading }) as BodyOf<'year-closed'>
  const { state } = inTurn(FIRST, reported(SECOND), closing)
  expect(totals(rollUp(closeBaseline(baseline, state, eventId(2)), state, []))).toEqual(wanted)
})

const ticked = (words: string, today: string): ProgressRow =>
  row(inTurn(...doneAsPlanned({ baseline }, [{ row: row(inTurn(), words), spent: 300 }], today)), words)
const doneMonths = ({ occurrences }: ProgressRow): unknown[] =>
  occurrences.flatMap(({ status, span }) => (status === 'done' ? span?.first.slice(0, 7) : []))

test('a tick marks only the times that have come, and a second one waits for the next', () => {
  const visits = ticked('慰问', '2027-01-05')
  expect([doneMonths(visits), visits.status, visits.spent]).toEqual([['2026-11'], 'under-way', 300])
  expect([canTick(visits, '2027-01-31'), isReadyToTick(visits, '2027-01-31')]).toEqual([false, false])
  expect([canTick(visits, '2027-02-01'), isReadyToTick(visits, '2027-02-01')]).toEqual([true, true])
  expect(doneMonths(ticked('慰问', '2027-03-01'))).toEqual(['2026-11', '2027-02'])
  expect(ticked('体检', '2026-11-28').status).toBe('done')
})

test('an arrangement that runs on is not done as a whole', () => {
  const meetings = ticked('委员会议', '2026-10-20')
  expect([doneMonths(meetings).at(-1), meetings.status]).toEqual(['2026-10', 'under-way'])
  expect(ticked('阅览室', '2026-10-20').status).toBe('under-way')
  expect(ticked('阅览室', baseline.span.last).status).toBe('done')
})
