/** Layouts and values that are put right as a file arrives. */
import { expect, test } from 'vitest'
import type { Plan } from '#shared/plan/plan.ts'
import { readInput } from '#shared/reading/inputs/formats/readInput.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { importPlan } from '#shared/writing/import/importPlan.ts'
import { newFront } from '#shared/writing/import/newFront.ts'
import { testId } from '../../harness/ids.ts'

async function planOf(text: string, name = 'plan.txt'): Promise<Plan> {
  const read = await readInput(new TextEncoder().encode(text), name, TextDecoder)
  if (!read.ok) throw new Error(read.why)
  const { front, blocks } = importPlan(read.document, testId)
  return readPlan(newFront(front, blocks), blocks)
}

const costsOf = ({ costs = [] }: Plan): number[] => costs.map(({ amount }) => amount.value)
const itemsOf = ({ monthly }: Plan): string[] => monthly.map(({ months, task }) => `${months.join()} ${task}`)

test('a CSV file’s decimal commas and serial dates are read', async () => {
  const csv =
    'Task;Date;Budget (€)\nRepaint the hut;46461;980,75\nNew benches;46553;1.400\nOpen day;46640;2.100,5'
  const { monthly } = await planOf(csv, 'plan.csv')
  expect(monthly.map(({ months, amount }) => [months, amount?.value])).toEqual([
    [[3], 980.75],
    [[6], 1400],
    [[9], 2100.5],
  ])
})

test('thousands commas, and a list of months, are no decimal commas', async () => {
  const csv = '月份,工作内容,经费（元）\n"3,4",植树,"1,250"\n5,棋赛,45000'
  const { monthly } = await planOf(csv, 'plan.csv')
  expect(monthly.map(({ months, amount }) => [months, amount?.value])).toEqual([
    [[3, 4], 1250],
    [[5], 45_000],
  ])
})

test('a sum is read across the spaces that align it', async () => {
  const plan = await planOf('Choir Budget 2027\nExpenses\nSheet music  £      310\nPianist  £    1,020')
  expect(costsOf(plan)).toEqual([310, 1020])
})

test('spending is counted below a header that it shares with income', async () => {
  const plan = await planOf(
    '合唱团2027年经费预算\n序号\t项目\t金额（元）\t\t备注\n\t\t收入\t支出\t\n1\t会费\t5000\t\t全年\n2\t乐谱\t\t700\t\n3\t场地\t\t900\t租用',
  )
  expect(costsOf(plan)).toEqual([700, 900])
})

test('no column under a shared header of money is lost', async () => {
  const plan = await planOf(
    '合唱团2027年经费预算,,,\n序号,项目,经费（元）,\n,,春季,秋季\n1,乐谱,700,350\n2,场地,900,450',
    'budget.csv',
  )
  const listed = plan.budget?.leftOut.map(({ amount }) => amount.value) ?? []
  expect([...costsOf(plan), ...listed].toSorted((a, b) => a - b)).toEqual([350, 450, 700, 900])
})

test.each(['4月第1-2周：', '四月份第三、四周：', '4月第2周至第4周：'])(
  '%s heads the tasks of its month',
  async (heading) => {
    const plan = await planOf(`合唱团2027年工作计划\n一、月度安排\n3月：\n1、选曲。\n${heading}\n1、排练。`)
    expect(itemsOf(plan)).toEqual(['3 选曲', '4 排练'])
  },
)

test('a title with two years is not the second year’s plan', async () => {
  const { period } = await planOf('Choir Budget 2029-2030\nExpenses\nScores\t£80\nFolders\t£15')
  expect(period.from).toBeNull()
})

test('abbreviations do not divide a cell’s task', async () => {
  const plan = await planOf(
    'Choir Plan 2027\nMonth\tTask\nMay\tFile the Asst. Secy. Corresp. with the minutes\nJune\tHire the hall',
  )
  expect(plan.monthly.map(({ months }) => months)).toEqual([[5], [6]])
})

test.each(['實施期間：民國', '预算执行期：'])('%s… gives the period, and no task', async (label) => {
  const plan = await planOf(
    `合唱團活動計畫\n${label}117年2月1日至117年11月30日\n一、活動安排\n5月舉辦音樂會。`,
  )
  expect([plan.period.from, plan.period.to, plan.monthly.map(({ months }) => months)]).toEqual([
    '2028-02',
    '2028-11',
    [[5]],
  ])
})

test.each(['-0-', '–', 'nil', 'TBC'])(
  'a group’s total is no cost where its other lines say %s',
  async (none) => {
    const plan = await planOf(
      `Choir Budget 2027\nExpenses\nConcerts:\nPosters\t£70\nFlowers\t${none}\nUshers\t${none}\nTuning\t${none}\nTotal concerts\t£70\n\nRehearsals:\nHall\t£300\nTea\t£20\nTotal rehearsals\t£320`,
    )
    expect(costsOf(plan)).toEqual([70, 300, 20])
  },
)
