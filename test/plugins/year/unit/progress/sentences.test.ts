import { expect, test } from 'vitest'
import type { ReportContent } from '#shared/record/progress/events.ts'
import {
  printedSentences,
  proposeSentence,
  type SentenceFacts,
} from '#shared/plugins/year/progress/sentence.ts'
import { baselineOf, progressOf, reported, workKeys, YEAR_PLAN } from '../../../../harness/progress.ts'

test.each<[string, SentenceFacts, string]>([
  ['召开双代会', {}, ''],
  ['召开双代会', { date: '2026-03-31', asPlanned: true }, ''],
  ['召开双代会', { date: '2026-03-18' }, '3月18日，召开双代会。'],
  ['召开双代会', { note: '3月18号开的，收到提案20件' }, '召开双代会，3月18号开的，收到提案20件。'],
  ['拔河比赛', { participants: 86, honour: '区第二名' }, '拔河比赛，86人参加，获区第二名。'],
  ['拔河比赛', { note: '86人报名。', participants: 86 }, '拔河比赛，86人报名。'],
  ['拔河比赛', { note: '186人围观！', participants: 86 }, '拔河比赛，186人围观！86人参加。'],
  ['抓好公开，让职工放心。', { honour: '被评为示范单位' }, '抓好公开，让职工放心，被评为示范单位。'],
  ['拔河比赛', { status: 'cancelled', note: '人太少，没搞' }, '“拔河比赛”已取消，原因：人太少，没搞。'],
  ['登山', { status: 'postponed', until: '2026-11-02', note: '下雨' }, '“登山”延至11月2日，原因：下雨。'],
  ['登山', { status: 'postponed', date: '2026-10-09', until: '2027-03-01' }, '“登山”延至2027年3月1日。'],
  ['建书屋', { status: 'under-way' }, '“建书屋”已启动。'],
])('%s with %j proposes “%s”', (title, facts, sentence) => {
  expect(proposeSentence({ title, kind: 'monthly' }, { status: 'done', ...facts }, 'zh-Hans')).toBe(sentence)
})

test('the pattern is in the plan’s language', () => {
  const facts = { status: 'done', note: 'two laps.', participants: 1 } as const
  expect(proposeSentence({ title: 'Fun run', kind: 'added' }, facts, 'en')).toBe(
    'Fun run: two laps; 1 person took part.',
  )
  expect(proposeSentence({ title: '健走', kind: 'added' }, { participants: 9 }, 'zh-Hant')).toBe(
    '健走，9人參加。',
  )
})

const baseline = baselineOf(YEAR_PLAN)
const [work] = workKeys(baseline, '健步走')
const [first, second] = workKeys(baseline, '委员会议')
const goal = baseline.goals[0]?.key
const printed = (...reports: Partial<ReportContent>[]): string[] =>
  progressOf(baseline, reports.map(reported)).rows.flatMap((row) =>
    printedSentences(row, 'zh-Hans').map(({ text }) => text),
  )

test('a row prints its stored sentence unchanged, or an older note whole and without a date', () => {
  expect(printed({ work, status: 'done', note: '绕湖', sentence: '三八节 绕湖走了一圈' })).toEqual([
    '三八节 绕湖走了一圈',
  ])
  expect(printed({ work, status: 'done', note: '3月8号走的' })).toEqual(['举办女职工健步走，3月8号走的。'])
})

test('a bare tick, an expense and a goal without a sentence print nothing', () => {
  expect(
    printed({ work, status: 'done' }, { work, spent: 90, note: '买水' }, { goal, value: 0, note: '没建' }),
  ).toEqual([])
  expect(printed({ goal, value: 2, sentence: '新建了两个小组。' })).toEqual(['新建了两个小组。'])
  expect(printed({ work, goal, value: 1, status: 'done', sentence: '走了。' })).toEqual(['走了。'])
})

test('a sentence goes when its status is replaced, and never tells more than the status does', () => {
  expect(printed({ work, status: 'postponed', note: '下雨' }, { work, status: 'done' })).toEqual([])
  expect(printed({ work, status: 'cancelled', note: '下雨' }, { work, note: '已退费' })).toEqual([
    '“举办女职工健步走”已取消，原因：下雨。',
    '“举办女职工健步走”已取消，已退费。',
  ])
  expect(
    printed(
      { work: first, status: 'done', note: '议了预算' },
      { work: second, status: 'cancelled', note: '出差' },
    ),
  ).toEqual(['每季度召开一次委员会议，议了预算。', '“每季度召开一次委员会议（4月–6月）”已取消，原因：出差。'])
})
