import { describe, expect, test } from 'vitest'
import type { Amount, MonthlyItem } from '#shared/plan/plan.ts'
import { openQuestions } from '#shared/questions/questions.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { parseMoney, withTotal } from '#shared/reading/reader/values/money.ts'
import { moneyIn } from '#shared/reading/reader/values/proseSums.ts'
import { testId } from '../../../harness/ids.ts'
import { importOf } from '../../../harness/importing.ts'
import { planOf } from '../../../harness/reading.ts'

const show = (amount: Amount | null | undefined): string | null =>
  amount
    ? [amount.comparator, amount.value, amount.valueMax, amount.unit, amount.per].filter(Boolean).join(' ')
    : null
const MARCH = '工会2027年工作计划\n一、月度安排\n三月份：\n1.'

const lastItem = (text: string): MonthlyItem | undefined => planOf(text).monthly.at(-1)

const tableWith = (task: string, budget: string) =>
  importOf(`工会2027年工作计划\n时间\t内容\t经费（万元）\n2月\t慰问职工\t1\n3月\t${task}\t${budget}`)

function questionKinds(text: string): string[] {
  const { front, blocks } = readSource(text, testId)
  return openQuestions({ plan: readPlan(front, blocks), blocks }).map(({ kind }) => kind)
}

test.each([
  [
    '= 4000 元',
    '100元×40人|40人*100元|100元/人×40名|每人100元，共40人|每人100元（共40人）|每季度1000元，全年4000元|4000元，据实报销|50元/人/天×40人×2天|4000元（100元×40人）|100×40=4000元',
  ],
  [
    '= 12000 元',
    '每人200元，共12000元|每人200元，共60人，合计12000元|200元×60人＝12000元|共12000元，每人200元|據實列支（合計1.2萬元）|壹万贰仟元整|１２，０００元',
  ],
  [
    '= 5000 元',
    '工会3000元，行政2000元|3000元+2000元|5000元（其中奖品2000元）|5000元，从工会经费列支|奖品50元×20份、场地4000元|预计5000元',
  ],
  ['= 15000 元', '1万5|一万五|1万5千|一点五万元|1.5w元|15000块'],
  ['= 3500 元', '三千五|3千5|新臺幣3,500元'],
  ['= 3005 元', '三千零五元'],
  ['= 8.5 元', '八元五角|八块五'],
  ['= 12.4 dollars', '12 dollars 40 cents|twelve dollars and forty cents'],
  [
    '= 200 £',
    '40 x £5|40 people at £5 each|£5 a head, £200 in total|£150 for prizes and £50 for food|£200 (incl. VAT)',
  ],
  ['= 5000', '5k|5,000|five thousand'],
  ['= 300 元 人', '300元/人|每人300元|人均300元|300元（每人）|300元一人|慰问金每人300元'],
  ['= 2000 元 天', '每人每天50元×40人'],
  ['= 20 £ meeting', '£20 per meeting|£20/meeting|£20 a meeting'],
  ['<= 3000 元', '不超过3000元|控制在3000元以内|≤3000元|＜3000元'],
  ['about 30000 元', '約3萬|3万余元|3万元左右'],
  ['range 2000 3000 元', '两三千|2-3千元|2000元至3000元|约2000～3000元'],
])('%s is the reading of %s', (expected, values) => {
  for (const value of values.split('|')) expect.soft(show(parseMoney(value)), value).toBe(expected)
})

test.each([
  ['no figure', '无|待定|据实列支|TBC|几千元|a'],
  [
    'a difference',
    '比上年减少800元|追加经费800元|3000元，另加500元|£50 less|extra £50|-500元|£500 + VAT|去年，共800元',
  ],
  [
    'a wrong total',
    '200元×80人=15000元|甲3000元，乙2000元，共6000元|5000元（100元×40人）|100元×40人（合计5000元）|每人200元，40人，共9000元',
  ],
  [
    'parts that do not add up',
    '申请经费5000元，批准经费3000元|住院500元，生育800元|活动经费5000元，奖品2000元|每人200元，场地费500元|£5 + $5|500元或800元|500元，800元',
  ],
  [
    'an unclear rate',
    '各分会经费500元|单价50元|100元/份×40人|每班奖品200元、饮用水100元，共300元|£20 for every new member|月经费500元',
  ],
  [
    'an unclear number',
    '€1.500|€12,50|1万25|2万—3000元|三百三千元|100元×40%|100元×8折|5元×6元|2027年|二到三百万|3000元（万元）',
  ],
])('%s is kept as words', (_, values) => {
  for (const value of values.split('|')) expect.soft(show(parseMoney(value)), value).toBe(null)
})

test('the author’s total is written beside her words, once', () => {
  expect(withTotal('据实列支（合计1元）', '3000元', 'zh-Hans')).toBe('据实列支（合计3000元）')
  expect(show(parseMoney(withTotal('£5 a head (adults)', '200', 'en')))).toBe('= 200 £')
})

test('a bare figure takes the plan’s currency, and none is invented', () => {
  const english = 'Work Plan 2027\nSchedule\nMarch:\n1. Hold the fair (Budget: 200)'
  expect(show(lastItem(`${MARCH}春游（经费：5k）`)?.amount)).toBe('= 5000 元')
  expect(show(lastItem(english)?.amount)).toBe('= 200')
  expect(show(planOf(`${english}\n2. Buy seeds for $30`).monthly[0]?.amount)).toBe('= 200 $')
})

describe('in prose', () => {
  test.each([
    ['慰问女职工，每人200元，共8000元。', '8000元', '= 8000 元'],
    ['春游，经费8000元，每人200元', '8000元', '= 8000 元'],
    ['春游，车费3000元，门票2000元，合计5000元', '5000元', '= 5000 元'],
    ['讲座经费控制在3000元以内', '3000元以内', '<= 3000 元'],
    ['购书100元×40人参加', '100元×40人', '= 4000 元'],
    ['每人发放慰问金200元', '200元', '= 200 元 人'],
    ['制作展板10块，约1万5元', '约1万5元', 'about 15000 元'],
    ['Fair, £40 - 3 March', '£40', '= 40 £'],
    ['Fair, £40 to 3 charities', '£40', '= 40 £'],
    ['Hire costs £40 over three days', '£40', '= 40 £'],
  ])('%s has the budget %s', (text, words, expected) => {
    expect(moneyIn(text).map(({ start, end, amount }) => [text.slice(start, end), show(amount)])).toEqual([
      [words, expected],
    ])
    expect(lastItem(MARCH + text)?.doubt).toBe(null)
  })
  test.each(['经费比上年减少800元', '迎2027元旦', '投入数十万元'])('%s has none', (text) =>
    expect(moneyIn(text)).toEqual([]),
  )
  test.each([
    '春游，车费3000元，门票2000元',
    '春游，100元×40人，共5000元',
    '春游，每人200元，另租车1000元',
    '春游，100元×约40人',
  ])('%s is asked about', (text) => expect([...new Set(questionKinds(MARCH + text))]).toEqual(['sum']))
})

describe('in a cell under 经费（万元）', () => {
  test.each([
    ['春游', '1-2', 'range 10000 20000 元'],
    ['春游', '100元×40人', '= 4000 元'],
    ['春游，每人200元', '0.8', '= 8000 元'],
    ['春游', '待定', null],
    ['春游', '据实列支', null],
  ])('%s with %s draws no question', async (task, budget, expected) => {
    const read = await tableWith(task, budget)
    const item = read.plan.monthly.at(-1)
    expect([show(item?.amount), item?.words?.budget, item?.doubt]).toEqual([expected, budget, null])
    expect(openQuestions(read)).toEqual([])
  })
  test('another sum in the task is a doubt', async () =>
    expect((await tableWith('春游，车费300元', '0.8')).plan.monthly.at(-1)?.doubt).toEqual({
      reason: 'two-sums',
      readings: ['300元', '0.8'],
    }))
})

test.each(['经费3000元加运费500元', '经费600010000元'])(
  'a goal with %s is asked about its budget, and not its target',
  async (budget) => {
    const read = await importOf(`工会2027年工作计划\n一、工作目标\n1.建成母婴室2间，${budget}。`)
    expect([...new Set(openQuestions(read).map(({ kind }) => kind))]).toEqual(['sum'])
  },
)
