import { parse } from 'csv-parse/sync'
import readExcelFile from 'read-excel-file/node'
import { expect, test } from 'vitest'
import { totalBudget } from '#shared/reading/budget/total.ts'
import { newEntry } from '#shared/writing/fields/entry.ts'
import { rewriteEntry } from '#shared/writing/fields/rewrite.ts'
import { exportDoc, importDoc } from '../../../harness/exporting.ts'
import { importOf } from '../../../harness/importing.ts'
import { planOf } from '../../../harness/reading.ts'

const inMarch = (task: string): string =>
  /\p{Script=Han}/u.test(task)
    ? `2027年工作计划\n一、月程安排\n三月份：\n1、${task}`
    : `Work plan 2027\nSchedule\nMarch\n- ${task}`

const totalOf = (text: string) => totalBudget(planOf(text)).sums[0]?.total.value

test.each([
  '举办棋赛，经费900元',
  '举办棋赛（900元）',
  '举办棋赛 900元',
  '棋赛奖品900元',
  '举办全厂职工象棋比赛，奖品900元',
  '拿出900元慰问值班职工',
  '举办棋赛，900元用于奖品',
  '举办棋赛，安排900元的专项经费',
  '举办棋赛，各项开支合计900元',
  '举办棋赛，经费900',
  '举办棋赛,预算0.09万,由何静负责',
  '为三个校区的活动室更换棋具需900元',
  'Chess evening £900',
  'Run a chess evening, budget 900.',
  'Run a chess evening for all three sites, which will cost £900',
  '教师节慰问900元',
  '举办棋赛，经费900元并公示账目',
  '棋谱：30本×30元',
  '购置棋具一套，900元',
  '召开会员大会，会务费900元',
  '举办棋赛，所需900元由工会承担',
])('[R14] %s is counted', (task) => expect(totalOf(inMarch(task))).toBe(900))

test.each([
  '组织春游，报名费900元',
  '每月收缴会费900元',
  '举办棋赛，去年花了900元',
  '举办棋赛，对获得冠军的分会奖励900元',
  '规定开支超过900元的须集体研究',
  '粉刷书屋和活动室，分别投入900元',
  '举办棋赛和球赛，经费各900元',
  '改用线上报名，由此能够省下纸张费900元',
  '向上级工会申请补助经费900元',
  'Run the quiz, where the winning team takes home £900',
  // No rule lists these kinds of sum. They are asked about because their words are not known to name a cost.
  '向区里申请补助900元',
  '核对账目，年末结余900元',
  '清点球台 残值 900元',
  '变卖旧桌椅，所得资金900元',
  '举办棋赛，上一届经费900元',
  '举办棋赛（2025年实付费用：900元）',
  '替职工讨回押金900元',
  '义卖插花900元',
  '申请培训补贴：30人×30元',
  '借用学校操场，免去场地费900元',
  '检查早先投入900元添置的棋具',
  '报废一批棋具，买进时花费900元',
  '核算奖金，基数总额900元',
  '修订制度，单笔支出超过900元须经集体研究',
  '修订制度，支出超过900元，须集体研究',
  '明确每位会员全年慰问支出不超过900元',
  '审议上年收支，总支出900元',
  '申请专项补助（900元）',
  'Plan the gala, which cost £900 two seasons ago',
  'Get two quotes for work costing more than £900',
  'Bank balance: £900',
])('[R14] %s is left out, and asked about', async (task) => {
  const { plan, questions } = await importOf(inMarch(task))
  expect(totalBudget(plan)).toMatchObject({ sums: [], notes: [{ reason: 'doubt' }] })
  expect(questions).toEqual([expect.stringMatching(/^sum /u)])
})

test.each([
  '举办义卖，预计收入900元',
  'Run a stall that should make £900 for the fund',
  'Hold a raffle to raise £900',
])('[R22] %s is income', async (task) => {
  const { plan } = await importOf(inMarch(task))
  expect([totalBudget(plan).sums, plan.income?.map(({ amount }) => amount.value)]).toEqual([[], [900]])
})

test.each([
  ['5月举办比赛。经费3000元。', 3000],
  ['5月举办比赛，经费800元。另购器材，预算3000元。', 3800],
  ['5月举办比赛，场地费用2000元，奖品费用1000元，合计3000元。', 3000],
])('[R22] the line %s is one task that costs %d', async (text, cost) => {
  const { plan, questions } = await importOf(`2027年工作计划\n一、主要工作\n${text}`)
  expect([plan.monthly.map(({ amount }) => amount?.value), questions]).toEqual([[cost], []])
})

test.each([
  '插花 900元',
  '插花（900元）',
  '茶藝：900元',
  '包粽子，900元',
  '亲子烘焙、陶艺 — 约900元',
  '“三八”拔河 900元，何静负责',
  '插花，不超过900元',
  '插花不超过900元',
  '插花，控制在900元以内',
  "Leavers' disco £900",
  'Year 6 leavers’ summer disco - £900',
  'Trip to London £900',
  'Take the choir to Leeds (£900)',
  'Bingo £900 (Owner: Nina)',
  'Summer fair, up to £900',
  'Summer fair: no more than £900',
  'Summer fair £900 max',
])('[R14] no word governs the sum of %s, or only a limit does, so it is counted', (task) =>
  expect(totalOf(inMarch(task))).toBe(900),
)

test.each([
  '上级补助 900元',
  '区总工会资助 900元',
  '账户余额：900元',
  '报名费 900元',
  '押金（900元）',
  '利息 900元',
  '义卖 900元',
  '清点球台，残值：900元',
  '退回900元',
  '本月小计 900元',
  'Subtotal £900',
  '插花 900元，学员自付',
  '插花 900元（上级补助）',
  '插花 900元（去年）',
  '插花，超过900元',
  'Council grant £900',
  'Membership fees £900',
  'Course fee, up to £900',
  'Opening balance £900',
  'Carried forward £900',
  'Borrow up to £900',
  'Cake sale £900',
  'Win £900',
  'Aim for £900',
  'Stall should make £900',
  'Summer fair, at least £900',
])('[R14] %s is no bare price, and is not counted unasked', async (task) => {
  const plan = planOf(inMarch(task))
  expect(totalBudget(plan).sums).toEqual([])
  expect(plan.budget?.leftOut).toMatchObject([{ isDecided: false }])
  expect(totalBudget((await importOf(inMarch(task))).plan).sums).toEqual([])
})

test.each([
  ['2027年工作计划\n一、月度安排\n5月 插花 1200元\n6月 读书', '经费', ['1200', '']],
  [
    "Work plan 2027\nSchedule\nJuly\n- Leavers' disco £150\n- Summer fair, up to £400",
    'Amount',
    ['150', '400'],
  ],
])('[R14] the exports of %j have its bare prices', async (text, column, sums) => {
  const doc = importDoc(text)
  const csv = Buffer.from((await exportDoc(doc, 'csv')).bytes)
  const rows = parse<Record<string, string>>(csv, { bom: true, columns: true })
  expect(rows.map((row) => row[column])).toEqual(sums)
  const [items] = await readExcelFile(Buffer.from((await exportDoc(doc, 'xlsx')).bytes))
  expect(items?.data.slice(1, 3).map((row) => row[4])).toEqual(sums.map((sum) => Number(sum) || null))
})

test('[R14] an undated line with an unknown kind of sum is no cost', () => {
  const plan = planOf('2027年工作计划\n一、主要措施\n1、替职工讨回押金（900元）\n2、购买棋具（600元）')
  expect(plan.costs).toMatchObject([{ amount: { value: 600 } }])
  expect(plan.budget?.leftOut).toMatchObject([{ quote: '900元', isDecided: false }])
})

test('[R14] a fee for each time is multiplied', () =>
  expect(totalOf('2027年工作计划\n\n每季度举办讲座，每次场地费200元。')).toBe(800))

test.each([
  'Approve the budget 2027',
  '审查经费，支出120笔',
  '举办棋赛（经费：每人20元，共30人，合计900元）',
])('[R14] %s gives no total', (task) => expect(totalOf(inMarch(task))).toBeUndefined())

test('a budget that is set beside an unclear sum leaves that sum, and is counted', () => {
  const entry = { ...newEntry('monthlyItem', [3]), text: '举办义卖，预计收入900元' }
  const { text } = rewriteEntry(entry, { budget: '200元' }, 'zh-Hans')
  expect(text).toBe('举办义卖，预计收入900元（经费：200元）')
  expect(totalOf(inMarch(text))).toBe(200)
})

test.each(['建成书屋2个，经费900元，用于下列工作。', '建成书屋2个（经费：900元，含下列购书费）'])(
  '[R14] a goal’s budget that names the items it pays for is not added to theirs: %s',
  (goal) => {
    const plan = planOf(
      `2027年工作计划\n一、工作目标\n1、${goal}\n二、月程安排\n三月份：\n1、购书（经费：600元）`,
    )
    expect(totalBudget(plan)).toMatchObject({ sums: [{ total: { value: 600 } }], notes: [{}] })
  },
)

test.each([
  ['加强阵地建设（经费：3000元）。', []],
  ['5月举办比赛。服装款3000元由工会承担。', ['服装款3000元由工会承担']],
  ['每季度举办比赛，地点轮换，一场300元。', ['每季度举办比赛，地点轮换，一场300元']],
  ['5月举办比赛（经费：800元）。', []],
  ['全年总预算5万元。去年经费4万元。', ['去年经费4万元']],
])('in %s, the sums that are asked about are %j', async (text, asked) => {
  const { questions } = await importOf(`2027年工作计划\n一、主要工作\n${text}`)
  expect(questions).toEqual(asked.map((one) => `sum ${one}`))
})

test.each([
  '月份\t工作内容\t经费\n3月\t棋赛\t900元\n上半年小计\t\t900元\n以上各项共计\t\t900元',
  'Month\tActivity\tBudget\nMarch\tChess evening\t£900\nTotal\t\t£900',
])('a total row is no item in %j', (table) => {
  expect(planOf(`2027\n${table}`).monthly).toMatchObject([{ amount: { value: 900 } }])
})

test.each(['经费', '预算', '费用', '开支', '支出', '花费', '費用'])(
  '[R14] %s names a budget in every place',
  (word) => {
    expect(totalOf(inMarch(`举办棋赛，${word}900`))).toBe(900)
    expect(totalOf(inMarch(`举办棋赛，${word}900元（奖品600元+场地300元）`))).toBe(900)
    expect(totalOf(`2027年工作计划\n\n建成母婴室2间，${word}900元。`)).toBe(900)
    expect(totalOf(`2027年工作计划\n\n每季度举办职工讲座，${word}900元。`)).toBe(900)
  },
)

test.each(['budget', 'cost'])('[R14] a %s after a goal is counted', (word) =>
  expect(totalOf(`Work plan 2027\n\nOpen 2 reading rooms, at a ${word} of £900.`)).toBe(900),
)

test.each(['为职工节省费用900元', '去年支出900元', '报名费用900元'])(
  '[R14] %s after a goal is not counted',
  (clause) => expect(totalOf(`2027年工作计划\n\n建成母婴室2间，${clause}。`)).toBeUndefined(),
)
