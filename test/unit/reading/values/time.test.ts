import { expect, test } from 'vitest'
import { writeIcs } from '#shared/documents/export/calendar/ics.ts'
import { monthIndex } from '#shared/plan/calendar/days.ts'
import { parseTime, spellTime, withMonth } from '#shared/reading/reader/values/time.ts'
import { timesIn } from '#shared/reading/reader/phrases/times.ts'
import { TIME_RULES } from '#shared/reading/reader/values/time/rules.ts'
import { timeTokensOf } from '#shared/reading/reader/values/time/tokens.ts'
import { importOf } from '../../../harness/importing.ts'
import { planOf } from '../../../harness/reading.ts'

const TITLE = '云岭中学工会2027年工作计划\n'
const SCHEDULE = `${TITLE}一、月程安排\n`
const itemAt = (words: string) => planOf(`${SCHEDULE}三月：\n1、举办棋赛（时间：${words}）`).monthly[0]
const datesOf = (text: string) => planOf(text).monthly.map(({ from, to }) => `${from} ${to}`)

test.each(TIME_RULES)('$example is read by its own rule', (rule) => {
  const tokens = timeTokensOf(rule.example, [rule], {})
  expect(tokens).toHaveLength(1)
  expect(timeTokensOf(rule.example, TIME_RULES, {})[0]).toEqual(tokens[0])
})

test.each([
  ['全年', [], '2027-01-01', '2027-12-31'],
  ['2028年', [], '2028-01-01', '2028-12-31'],
  ['2028年1月15日', [1], '2028-01-15', '2028-01-15'],
  ['民國117年1月', [1], '2028-01-01', '2028-01-31'],
  ['明年6月', [6], '2028-06-01', '2028-06-30'],
  ['2028年底', [12], '2028-12-01', '2028-12-31'],
  ['11月至次年2月', [11, 12, 1, 2], '2027-11-01', '2028-02-29'],
  ['二季度末', [6], '2027-06-21', '2027-06-30'],
  ['下半年', [7, 8, 9, 10, 11, 12], '2027-07-01', '2027-12-31'],
  ['五一前', [5], '2027-05-01', '2027-05-01'],
  ['教師節前', [9], '2027-09-01', '2027-09-10'],
  ['中秋节', [9], '2027-09-15', '2027-09-15'],
  ['2028年中秋节', [10], '2028-10-03', '2028-10-03'],
  ['5月第二个周六', [5], '2027-05-08', '2027-05-08'],
  ['4月5-8日', [4], '2027-04-05', '2027-04-08'],
  ['4月、9月', [4, 9], '2027-04-01', '2027-09-30'],
  ['学期末（6月）', [6], '2027-06-01', '2027-06-30'],
  ['end of year', [12], '2027-12-01', '2027-12-31'],
  ['Christmas', [12], '2027-12-25', '2027-12-25'],
  ['June 4-6, 2028', [6], '2028-06-04', '2028-06-06'],
  ['December to January 2029', [12, 1], '2028-12-01', '2029-01-31'],
])('%s dates an item and a goal', (words, months, from, to) => {
  expect(itemAt(words)).toMatchObject({ months, from, to })
  expect(planOf(`${TITLE}一、工作目标\n1、建成书屋2间（期限：${words}）`).goals).toMatchObject([{ to }])
})

test.each([
  '学期末',
  '暑假前',
  '长期',
  'ongoing',
  'autumn',
  '4月筹备，9月完成',
  '3月以后',
  '3月或4月',
  '01/07/2027',
  '2月30日',
  '2027年2月29日',
  '13月',
  '3月20日至5日',
  '3月（4月）',
  '5日内',
  '元旦前',
  '前二季度',
  '10-02',
  'from March',
  '八月十五',
])('%s is kept as words', (words) => {
  expect(parseTime(words)).toBeNull()
})

test('a day or a time of day leaves the month alone', () => {
  expect(itemAt('下午3点')).toMatchObject({ months: [3], time: '下午3点' })
  expect(itemAt('8日')).toMatchObject({ months: [3], from: '2027-03-08', to: '2027-03-08' })
})

test('a numeric date follows the order of the plan’s other dates', () => {
  expect(parseTime('16.2.15')?.time).toBe('16 February 2015')
  expect(
    datesOf(`${SCHEDULE}三月：\n1、举办棋赛（时间：01/07/2027）\n2、清点图书（时间：25/08/2027）`)[0],
  ).toBe('2027-07-01 2027-07-01')
})

test.each([
  `${SCHEDULE}2028年1月：\n1、清点图书`,
  `${TITLE}时间 | 工作内容\n2028年1月 | 清点图书`,
  `${TITLE}工作内容 | 时间\n清点图书 | 2028.1`,
  `${TITLE}工会将于2028年1月组织清点图书。`,
  `${TITLE}一、趣味运动会\n时间：2028年1月`,
  '工会工作计划\n一、月程安排\n2028年1月：\n1、清点图书',
  'Staff Club Plan 2027\nWe will hold a book fair in January 2028.',
])('the stated year counts in %j', (text) => {
  expect(datesOf(text)).toEqual(['2028-01-01 2028-01-31'])
})

test('the calendar has the stated year, also from a table', async () => {
  const { plan } = await importOf(`${TITLE}时间\t工作内容\n2027年3月\t举办棋赛\n2028年1月\t清点图书`)
  const { text } = writeIcs(
    plan,
    { from: monthIndex(2027, 1), to: monthIndex(2027, 12) },
    'plan',
    new Date(0),
  )
  expect(text.match(/(?<=DTSTART;VALUE=DATE:)\d+/gu)).toEqual(['20270301', '20280101'])
})

test.each(['全年', '长期'])('%s draws no question about the month', async (words) => {
  expect(await importOf(`${TITLE}工作内容 | 时间\n清点图书 | ${words}`)).toMatchObject({
    plan: { monthly: [{ months: [] }] },
    questions: [],
  })
})

test('次年 dates an item in the following year, whatever month is above it', () => {
  expect(datesOf(`${SCHEDULE}12月组织长跑。\n次年1月走访退休职工。`)[1]).toBe('2028-01-01 2028-01-31')
})

test('an unknown year gives no dates', () => {
  expect(datesOf('工会工作计划\n一、月程安排\n三月：\n1、清点图书')).toEqual(['undefined undefined'])
  expect(datesOf(`${TITLE}工会将于明年6月组织清点图书。`)).toEqual(['undefined undefined'])
})

test('a time cell with two dates is kept as words', () => {
  expect(planOf(`${TITLE}工作内容 | 时间\n清点图书 | 4月筹备，9月完成`).monthly).toMatchObject([
    { months: [], words: { due: '4月筹备，9月完成' } },
  ])
})

test.each([
  ['3月8日（周一）举办讲座，于2028年底前完成', ['3月8日（周一）', '2028年底前']],
  ['在教师节前慰问，明年1月前往基层', ['教师节前', '明年1月']],
  ['Recruit 25 by 30 June.', ['30 June']],
  ['每月开会（8月除外）', []],
])('the times of %s are %j', (text, spans) => {
  expect(timesIn(text).map(({ start, end }) => text.slice(start, end))).toEqual(spans)
})

test.each([
  [`${SCHEDULE}5月举办运动会，全员参加，时间定在10月`, '10月'],
  [`${TITLE}工会将于5月举办运动会，全员参加，时间定在10月。`, '10月'],
  [`${SCHEDULE}五月：\n1、舉辦運動會，時間定在10月`, '10月'],
  ['Staff Club Plan 2027\nCalendar\nMay\n- Hold the fair, which is in October', 'October'],
  [`${SCHEDULE}五月：\n1、制定下半年计划，为7月的体检报名`, undefined],
])('the unread date of %j is %s', (text, words) => {
  expect(planOf(text).monthly.map(({ doubt }) => doubt?.readings[0])).toEqual([words])
})

test('work at the middle and the end of the year has both times', () => {
  expect(planOf(`${TITLE}年中和年底各组织一次考核。`).monthly).toMatchObject([{ months: [6, 12] }])
})

test('a sentence gives every time of a list', () => {
  expect(planOf(`${TITLE}二季度末和10月各清点一次图书。`).monthly).toMatchObject([{ months: [6, 10] }])
})

test('work that a later clause schedules again is in doubt', () => {
  expect(planOf(`${TITLE}工会将于3月举办棋赛，对局定于7月。`).monthly[0]?.doubt?.readings).toEqual(['7月'])
})

test('figures are written with their month by name, and with any other year', () => {
  expect(['4月', '十一月份', '5月8日', '4-6月'].flatMap((words) => spellTime(words, 'en'))).toEqual([
    'April',
    'November',
    '8 May',
    'April to June',
  ])
  expect(spellTime('6', 'zh-Hans')).toEqual(['6月'])
  expect(spellTime('2028-01', 'zh-Hans', { year: 2027 })).toEqual(['2028年1月'])
  expect(spellTime('01/07/2027', 'en', { year: 2027 })).toEqual(['1 July', '7 January'])
})

test('a month beside words replaces the one that stood there', () => {
  expect(withMonth('学期末（6月）', 7, 'zh-Hans')).toBe('学期末（7月）')
  expect(withMonth('autumn', 10, 'en')).toBe('autumn (October)')
})
