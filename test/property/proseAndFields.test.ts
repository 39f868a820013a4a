/** A time or a frequency has one grammar, so it reads the same in a sentence and as a labelled field. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { planOf } from '../harness/reading.ts'
import { sampled } from '../harness/cases.ts'

const TITLES = { zh: '云岭中学工会2027年工作计划\n\n', en: 'Work plan for 2027\n\n' }

const joined = (...parts: (readonly string[])[]): fc.Arbitrary<string> =>
  fc.tuple(...parts.map((part) => fc.constantFrom(...part))).map((chosen) => chosen.join(''))

const countsOf = (text: string) =>
  planOf(text).monthly.map(({ recurrence, expected, words }) => ({
    every: recurrence?.every,
    times: recurrence?.times,
    expected,
    isKept: words?.frequency !== undefined,
  }))

const datesOf = (text: string) => planOf(text).monthly.map(({ months, part }) => ({ months, part }))
const deadlinesOf = (text: string) => planOf(text).goals.map(({ deadline }) => deadline)

test.each([
  ['两周一次', 26],
  ['一周两次', 104],
  ['半月一次', 24],
  ['三个月一次', 4],
  ['每三周一次', null],
  ['每四个月一次', null],
  ['一个半月一次', null],
  ['每隔一天', null],
])('%s in a sentence is due %s times', (words, expected) => {
  expect(planOf(`${TITLES.zh}检查食堂卫生${words}。`).monthly).toMatchObject([
    { expected, words: { frequency: words } },
  ])
})

test.each([
  '第二周组织一次跳绳比赛',
  '两周内完成一次走访',
  '本月召开一次座谈会',
  '二季度开展一次检查',
  '安全月开展两次演练',
  '一季度开展两次检查',
])('%s is no frequency', (sentence) => {
  expect(planOf(`${TITLES.zh}${sentence}。`).monthly.filter(({ recurrence }) => recurrence)).toEqual([])
})

test('a Chinese frequency reads the same in a sentence and as a field', async () => {
  const lengths = ['一', '两', '2', '三', '4', '六', '十', '两三', '1-2']
  const units = ['天', '周', '週', '个星期', '个月', '个半月', '个季度']
  const frequencies = joined(['', '每', '每隔'], lengths, units, ['一次', '两次', '3次', '1—2次'])
  await fc.assert(
    fc.property(frequencies, (words) => {
      const asField = countsOf(`${TITLES.zh}检查食堂卫生（频次：${words}）。`)
      // Yearly work needs a field to be an item.
      fc.pre(asField[0]?.every !== 'year')
      expect(countsOf(`${TITLES.zh}检查食堂卫生${words}。`)).toEqual(asField)
    }),
    { numRuns: sampled(40, 1_000) },
  )
})

test('an English frequency reads the same in a sentence and as a field', async () => {
  const lengths = ['two', 'three', '4', 'six', 'two or three', 'few']
  const frequencies = fc.oneof(
    joined(['every ', 'once every ', 'twice every '], lengths, [' days', ' weeks', ' months']),
    joined(['every other ', 'every third ', 'twice a ', 'three times a '], ['day', 'week', 'month']),
    joined(['', 'bi-', 'three-', '4-', 'six ', 'twice '], ['weekly', 'monthly']),
  )
  await fc.assert(
    fc.property(frequencies, (words) => {
      expect(countsOf(`${TITLES.en}Inspect the kitchen ${words}.`)).toEqual(
        countsOf(`${TITLES.en}Inspect the kitchen (Frequency: ${words}).`),
      )
    }),
    { numRuns: sampled(40, 1_000) },
  )
})

const MONTHS = ['3月', '三月份', '3—5月', '4月、6月', '七八月', '3月6月9月', '11月至次年1月', '3月中旬至5月']
const CHINESE_TIMES = joined(MONTHS, ['', '初', '中旬', '中下旬', '底', '20日'])

test('a Chinese time reads the same in a sentence and as a field', async () => {
  await fc.assert(
    fc.property(CHINESE_TIMES, (words) => {
      expect(datesOf(`${TITLES.zh}工会将于${words}检查食堂卫生。`)).toEqual(
        datesOf(`${TITLES.zh}检查食堂卫生（时间：${words}）。`),
      )
      expect(deadlinesOf(`${TITLES.zh}新建职工书屋2间，${words}前完成。`)).toEqual(
        deadlinesOf(`${TITLES.zh}新建职工书屋2间（期限：${words}前）。`),
      )
    }),
    { numRuns: sampled(40, 1_000) },
  )
})

test('an English time reads the same in a sentence and as a field', async () => {
  const times = joined(
    ['', 'early ', 'mid-', 'the end of ', '4 ', 'Friday 4th of '],
    ['June', 'Jun'],
    ['', ' 2027', ' to August', ' and 6 October', '/July', ' or July'],
  )
  await fc.assert(
    fc.property(times, (words) => {
      expect(datesOf(`${TITLES.en}Inspect the kitchen in ${words} with the caterer.`)).toEqual(
        datesOf(`${TITLES.en}Inspect the kitchen (When: ${words}).`),
      )
    }),
    { numRuns: sampled(40, 1_000) },
  )
})

test.each([
  ['10月12号，星期二', '2027-10-12'],
  ['12 October, Tuesday', '2027-10-12'],
  ['Oct-2', '2027-10-02'],
  ['2-Oct', '2027-10-02'],
  // It may be October 2027.
  ['Oct-27', undefined],
  ['Oct to 2', undefined],
])('the deadline %s is %s', (words, day) => {
  const [goal] = planOf(`${TITLES.zh}新建职工书屋2间（期限：${words}）。`).goals
  expect([goal?.words?.due, goal?.to]).toEqual([words, day])
})

test('a day that its month lacks leaves the task in that month', () => {
  expect(datesOf(`${TITLES.zh}工会将于4月31日检查食堂卫生。`)).toEqual([{ months: [4], part: null }])
})
