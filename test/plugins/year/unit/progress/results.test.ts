import readExcelFile from 'read-excel-file/node'
import { expect, test } from 'vitest'
import { writeTablesXlsx } from '#shared/documents/export/xlsx.ts'
import { progressTables } from '#shared/plugins/year/export/progressTables.ts'
import { monthlyDigest } from '#shared/plugins/year/progress/digest.ts'
import { dueFor } from '#shared/plugins/year/progress/due.ts'
import type { ProgressEvent } from '#shared/record/progress/events.ts'
import { formatSpan, formatSpending } from '#shared/plugins/year/progress/format.ts'
import { ownerLinker, type PossibleOwner } from '#shared/plugins/year/progress/owners.ts'
import { INITIAL_STATE } from '#shared/record/reduce.ts'
import {
  baselineOf,
  eventId,
  progressOf,
  reported,
  userId,
  workKeys,
  YEAR_PLAN,
} from '../../../../harness/progress.ts'

const baseline = baselineOf(YEAR_PLAN)
const [walk, checkUp] = ['健步走', '体检'].flatMap((words) => workKeys(baseline, words))
const ROSTER = ['李红', '王芳', '李强'].map((name, index): PossibleOwner => ({
  id: userId(index),
  name,
  role: index === 0 ? 'chair' : 'member',
}))
const EVENTS = [
  reported({ adds: { title: '=抗洪慰问', section: null, unplanned: true }, status: 'done' }),
  reported({ work: walk, status: 'done', spent: 1800.5, goal: baseline.goals[0]?.key, value: 2 }),
  reported({ work: checkUp, status: 'postponed', note: '医院装修', until: '2026-07-10' }),
  reported({ date: '2026-04-01', spent: 100 }),
]

test.each([
  ['举办培训班1至2期', [1], 1, 'met'],
  ['举办培训班1至2期', [1, 2], 3, 'above'],
  ['发展会员100名左右', [50, 40], 90, 'met'],
  ['发展会员100名左右', [89], 89, 'short'],
  ['劳动争议不超过3起', [2, 1], 3, 'met'],
  ['劳动争议不超过3起', [2, 2], 4, 'not-met'],
  ['职工流失率降到5%', [8, 4], 4, 'met'],
  ['服务驿站增加到4个', [2, 3], 3, 'short'],
  ['职工书屋藏书达到500册', [300, 450], 450, 'short'],
  ['新增藏书500册', [300, 200], 500, 'met'],
  ['在册会员达到200人', [180, 200], 200, 'met'],
  ['实现安全生产零事故', [1, 0], 1, 'not-met'],
])('%s with reports of %j is %d: %s', (text, values, actual, verdict) => {
  const own = baselineOf(`2026年工作计划\n一、工作目标\n1、${text}。\n`)
  const { goals } = progressOf(
    own,
    values.map((value) => reported({ goal: own.goals[0]?.key, value })),
  )
  expect(goals).toMatchObject([{ actual, verdict }])
})

test('an owner is linked only if exactly one person fits', () => {
  const users = ['王 芳', '王老师', '李强同志', '工会主席', '李老师', '王芳芳', '文体委员'].map(
    (name) => ownerLinker(ROSTER)(name).user,
  )
  expect(users).toEqual([userId(1), userId(1), userId(2), userId(0), null, null, null])
})

test('a former name links an owner, unless somebody has it now or two people had it', () => {
  const former = [['孙丽', '赵敏'], ['李红'], ['赵敏']]
  const link = ownerLinker(ROSTER.map((one, index) => ({ ...one, formerNames: former[index] })))
  const users = ['孙丽', '孙丽老师', '孙老师', '李红', '赵敏'].map((name) => link(name).user)
  expect(users).toEqual([userId(0), userId(0), userId(0), userId(0), null])
})

const due = (person: number, day: string, events: ProgressEvent[] = []) =>
  dueFor(
    progressOf(baseline, events, ROSTER).work,
    { id: userId(person), role: person === 0 ? 'chair' : 'member' },
    new Set(ROSTER.map(({ id }) => id)),
    day,
  ).map(({ span }) => formatSpan(span, 'zh-Hans'))

test('due work goes to its owner, to everyone without one, and to the chair when late', () => {
  expect(due(1, '2026-05-31')).toEqual(['5月', '4月–6月', '3月'])
  expect(due(0, '2026-05-31')).toEqual(['4月–6月', '3月'])
  expect(due(0, '2026-06-01')).toEqual(['4月–6月', '5月', '3月'])
  expect(due(2, '2026-06-01')).toEqual(['4月–6月', '3月'])
  expect(due(1, '2026-06-01', EVENTS)).toEqual(['4月–6月'])
  expect(due(1, '2026-07-01', EVENTS)).toEqual(['5月', '7月–9月'])
})

test('added work lasts as long as one of its reports does', () => {
  const events: ProgressEvent[] = [...EVENTS, { kind: 'report-withdrawn', report: eventId(0) }]
  expect(progressOf(baseline, events).work).toHaveLength(7)
  const { work } = progressOf(baseline, [...events, reported({ work: eventId(0), status: 'under-way' })])
  expect(work[7]).toMatchObject({ title: '=抗洪慰问', status: 'under-way' })
})

test('the digest gives the state at the end of its month', () => {
  const reports = new Map(progressOf(baseline, EVENTS).reports.map((report) => [report.id, report]))
  expect(
    monthlyDigest(
      baseline,
      { ...INITIAL_STATE.progress, reports, scores: new Map(), budget: null },
      '2026-03',
    ).split('\n\n'),
  ).toEqual([
    '【2026年工会工作计划】3月简报',
    '4 项中完成 1 项',
    '已完成：\n1. 举办女职工健步走\n2. =抗洪慰问（计划外）',
    '已延期：\n1. 组织职工体检（王芳，医院装修，延至7月10日）',
    '未填报：\n1. 每季度召开一次委员会议',
    '下月安排：\n1. 每季度召开一次委员会议',
    '目标完成情况：\n1. 新建兴趣小组6个（目标6个，实际2个，还差4个）',
    '预算5000元，已支出1800.5元，剩余3199.5元',
  ])
})

test('a small overrun is exact', () => {
  expect(formatSpending({ planned: 50_000, spent: 50_000.1 }, '元', 'zh-Hans')).toMatch(/超支0\.1元$/u)
})

test('Excel has figures as numbers and typed text as text', async () => {
  const [work, goals] = await readExcelFile(
    Buffer.from(await writeTablesXlsx(progressTables(progressOf(baseline, EVENTS)), baseline.lang)),
  )
  expect(work?.data).toContainEqual([
    '3月',
    expect.stringContaining('健步走'),
    null,
    '已完成',
    '2026-03-08',
    1800.5,
    null,
  ])
  expect(work?.data.at(-1)?.slice(0, 2)).toEqual(['计划外', '=抗洪慰问'])
  expect(goals?.data).toContainEqual(['新建兴趣小组6个', 6, 2, '个', '尚未达标', null])
})
