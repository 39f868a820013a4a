import { expect, test } from 'vitest'
import { isoDate } from '#shared/plan/calendar/days.ts'
import type { Progress } from '#shared/plugins/year/progress/rollUp.ts'
import { yearEntriesOf, filterEntries } from '#shared/plugins/year/view/entries.ts'
import { LANES, layOutYear } from '#shared/plugins/year/view/layout.ts'
import { isReadyToTick } from '#shared/plugins/year/view/readyToTick.ts'
import { baselineOf, progressOf, reported, userId, workKeys, YEAR_PLAN } from '../../../harness/progress.ts'

const layoutOf = (progress: Progress) => layOutYear(yearEntriesOf(progress), progress.baseline.span)

const cellsOf = (progress: Progress): string =>
  layoutOf(progress)
    .months.flatMap(({ month, lanes }) =>
      LANES.flatMap((lane) => lanes[lane].map(() => `${isoDate({ month, day: 1 }).slice(0, 7)} ${lane}`)),
    )
    .join(', ')

test.each([
  ['二月份：\n走访', '2026-02 whole'],
  ['二月份：\n2月下旬走访', '2026-02 late'],
  ['三月份：\n3月中旬春游', '2026-03 mid'],
  ['九月份：\n9月10日召开座谈会', '2026-09 early'],
  ['七、八月份：\n休养', '2026-07 whole, 2026-08 whole'],
  ['七月份：\n7月25日-8月8日开办托管班', '2026-07 late, 2026-08 early'],
  ['每年5月组织一次体检。', '2026-05 whole'],
])('%j goes in %s', (schedule, cells) => {
  expect(cellsOf(progressOf(baselineOf(`2026年工作计划\n一、月程安排\n${schedule}`), []))).toBe(cells)
})

test.each([
  ['', ['whole']],
  ['三月份：\n春游\n四月份：\n4月下旬体检', ['late', 'whole']],
  ['九月份：\n9月10日召开座谈会', ['early']],
])('%j has only the lanes %j', (schedule, lanes) => {
  expect(layoutOf(progressOf(baselineOf(`2026年工作计划\n一、月程安排\n${schedule}`), [])).lanes).toEqual(
    lanes,
  )
})

test('postponed work moves, also out of the period, or stays without a date, and a recurring item is one row', () => {
  const baseline = baselineOf(YEAR_PLAN)
  const progress = progressOf(baseline, [
    reported({ work: workKeys(baseline, '运动会')[0], status: 'postponed', until: '2027-02-15' }),
    reported({ work: workKeys(baseline, '健步走')[0], status: 'postponed' }),
  ])
  expect(cellsOf(progress)).toBe('2026-03 whole, 2026-05 whole, 2027-02 mid')
  const { months, undated, recurring } = layoutOf(progress)
  expect(months).toHaveLength(13)
  expect(undated).toEqual([])
  expect(recurring.map((series) => series.months.size)).toEqual([4])
})

test('re-timed work is in its new month, and a moved session also on its new day', () => {
  const baseline = baselineOf(`${YEAR_PLAN}十月份：\n每周五开放活动室`)
  const [check = '', session = ''] = ['体检', '活动室'].map((words) => workKeys(baseline, words)[0])
  const progress = progressOf(baseline, [
    { kind: 'row-retimed', row: check, span: { first: '2026-06-01', last: '2026-06-30' } },
    { kind: 'row-retimed', row: session, span: { first: '2026-10-24', last: '2026-10-24' } },
  ])
  expect(cellsOf(progress)).toBe('2026-03 whole, 2026-06 whole, 2026-09 whole, 2026-10 late')
  expect(layoutOf(progress).recurring).toHaveLength(2)
})

test('selecting all leaves out goals, later months and work reported as not done', () => {
  const baseline = baselineOf(YEAR_PLAN)
  const { rows } = progressOf(baseline, [
    reported({ work: workKeys(baseline, '健步走')[0], status: 'cancelled' }),
  ])
  expect(rows.filter((row) => isReadyToTick(row, '2026-05-01')).map(({ title }) => title)).toEqual([
    expect.stringContaining('委员会议'),
    expect.stringContaining('体检'),
  ])
})

test('filters follow the roster and include subsections', () => {
  const baseline = baselineOf(`2026年工作计划
一、文体活动
（一）体育
3月举办球赛（负责人：王老师）。
4月举办棋赛（负责人：李文）。
二、职工福利
5月组织体检（负责人：王芳）。`)
  const entries = yearEntriesOf(progressOf(baseline, [], [{ id: userId(1), name: '王芳', role: 'member' }]))
  const months = (owner: string, section = '') =>
    filterEntries(entries, baseline.sections, { owner, section }).flatMap(({ work }) => work?.item?.months)
  const sports = baseline.sections[0]?.block
  expect(months(userId(1))).toEqual([3, 5])
  expect(months('李文')).toEqual([4])
  expect(months('', sports)).toEqual([3, 4])
  expect(months(userId(1), sports)).toEqual([3])
})
