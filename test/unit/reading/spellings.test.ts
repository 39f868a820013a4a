import { expect, test } from 'vitest'
import { monthPhrases } from '#shared/reading/reader/phrases/dates.ts'
import { normalizeTime, TIME_SPELLINGS } from '#shared/reading/reader/values/time/normalize.ts'
import { whenOf } from '#shared/reading/reader/phrases/when.ts'
import { importOf } from '../../harness/importing.ts'
import { itemsOf, planGoalsOf, planOf } from '../../harness/reading.ts'

const SCHEDULE = '云岭中学工会2027年工作计划\n一、月程安排\n'

test.each(TIME_SPELLINGS)('normalises $name', ({ example: [source, normalized] }) => {
  expect(normalizeTime(source)).toBe(normalized)
})

test.each([
  ['2027.4-2027.6', [4, 5, 6]],
  ['2027.4.9-5.6', [4, 5]],
  ['2027.4.9-12', [4]],
  ['２０２７．１０', [10]],
  ['1\n2\n月', [12]],
  ['04/19/2027', [4]],
  ['04/05/2027', undefined],
])('the time cell %j gives the months %j', (cell, months) => {
  expect(whenOf(cell)?.months).toEqual(months)
})

test('a padded month keeps its source position', () => {
  expect(monthPhrases('定于十　二  月　份结账')).toMatchObject([{ start: 2, end: 10, months: [12] }])
})

test.each([
  '2027/04 举办棋赛\n2027/12 清点图书',
  '1、2027.4.9：举办棋赛\n2、2027.12.1：清点图书',
  '4.9：举办棋赛\n12.1：清点图书',
  '四  月：\n1.举办棋赛\n十　二　月：\n1.清点图书',
  '4月间举办棋赛\n12月期间清点图书',
])('reads the schedule %j', (lines) => {
  expect(itemsOf(SCHEDULE + lines)).toEqual(['4 举办棋赛', '12 清点图书'])
  expect(planOf(SCHEDULE + lines).signedOn).toBeNull()
})

test('outline numbers are not dates', () => {
  expect(itemsOf(`${SCHEDULE}1.1：加强学习\n1.2：改进作风\n1.3：健全制度`)).toEqual([])
})

test('a festival dates the task that it leads', () => {
  const { monthly } = planOf(`${SCHEDULE}1.六一儿童节，看望职工子女。\n2.教师节。表彰老教师。`)
  expect(monthly.map(({ months }) => months)).toEqual([[6], [9]])
})

test('a school week gives an item without a month', async () => {
  expect((await importOf(`${SCHEDULE}第五周：举办棋赛`)).plan.monthly).toMatchObject([{ months: [] }])
})

test('full-width digits give the period and the signing date', () => {
  expect(
    planOf('云岭中学工会２０２７年工作计划\n办好食堂。\n云岭中学工会\n２０２６年１２月９日'),
  ).toMatchObject({ period: { from: '2027-01', to: '2027-12' }, signedOn: '2026-12-09' })
})

test('a signing month heads no tasks, and teasers after it are clutter', async () => {
  const teasers = ['医院工会述职报告', '一年来,在院党委的…']
  expect(
    await importOf(`${SCHEDULE}4月：举办棋赛\n云岭中学工会\n2026年12月\n${teasers.join('\n')}`),
  ).toMatchObject({ clutter: teasers, items: ['4 举办棋赛'], plan: { signedOn: '2026-12' } })
})

test.each(['三个分会应当在年内完成改选。', '建立四位一体的帮扶体系。'])('%s has no goal', (line) => {
  expect(planGoalsOf(`云岭中学工会工作计划\n${line}`)).toEqual([])
})

test('goals that all start with a deadline stay goals', () => {
  const lines = '1、5月底前建成书屋2间。\n2、9月底前入会率达到90%。\n3、11月底前慰问职工30名。'
  expect(planOf(`云岭中学工会工作计划\n一、工作目标\n${lines}`)).toMatchObject({
    goals: [2, 90, 30].map((value) => ({ value, source: 'block' })),
    monthly: [],
  })
})
