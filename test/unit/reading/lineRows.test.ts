/** What position makes of an imported line, and the money and the members that its row gets. */
import { describe, expect, test } from 'vitest'
import { ceilingOf } from '#shared/plan/plan.ts'
import { answersTo, openQuestions } from '#shared/questions/questions.ts'
import { totalBudget } from '#shared/reading/budget/total.ts'
import { documentOf } from '#shared/reading/inputs/textToBlocks.ts'
import { namedMembers } from '#shared/reading/table/namedMembers.ts'
import { applyToText } from '#shared/writing/change/change.ts'
import { importPlan } from '#shared/writing/import/importPlan.ts'
import { withOwners } from '#shared/writing/import/withOwners.ts'
import { readText } from '#shared/writing/write.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { testId } from '../../harness/ids.ts'
import { entryWith, linesIn, tableOf, textOf, written } from '../../harness/operations.ts'

const PEOPLE = [
  '王芳',
  '李文明',
  '陈晓燕',
  '左大为',
  'Priya Nair',
  'Dev Patel',
  'Will Stone',
  'April Moss',
  'Geoffrey Lane',
]

const sourceOf = (body: string) =>
  `${/\p{Script=Han}/u.test(body) ? '2027年工会工作计划' : 'Work plan 2027'}\n${body.replaceAll('¶', '\n')}`
const imported = (body: string) =>
  readText(withOwners(importPlan(documentOf(sourceOf(body)), testId), PEOPLE))

const valuesOf = (sums: readonly { amount: Parameters<typeof ceilingOf>[0] }[] = []) =>
  sums.map(({ amount }) => ceilingOf(amount))

function moneyOf({ plan }: ReadText) {
  const { costs } = totalBudget(plan)
  return {
    rows: [...plan.goals, ...plan.monthly].map((one) => costs.get(one)?.value ?? null),
    costs: valuesOf(plan.costs),
    income: valuesOf(plan.income),
    dashed: valuesOf(plan.budget?.leftOut.filter(({ isDecided }) => !isDecided)),
  }
}
const NONE = { costs: [], income: [], dashed: [] }

describe('[R21] position', () => {
  test.each([
    ['一、工作目标¶1、续签集体合同¶2、发展会员20人', ['续签集体合同', '发展会员20人']],
    ['Aims¶- Make the hall warmer¶- Find a secretary', ['Make the hall warmer', 'Find a secretary']],
    [
      'This season¶- Recruit 12 members¶- Keep the nets mended',
      ['Recruit 12 members', 'Keep the nets mended'],
    ],
    ['序号¶工作目标¶责任人¶1¶办好食堂¶何静', []],
    ['what we want:¶tidier borders¶a new shed¶¶see you all soon', ['tidier borders', 'a new shed']],
  ])('makes a goal of each aim in %s', (body, goals) => {
    expect(imported(body).plan.goals.map(({ quote }) => quote)).toEqual(goals)
  })

  test.each([
    ['May: Plant sale. Priya and Dev. Bring pots.', [[5]]],
    ['4月：春游。自带午餐。', [[4]]],
    ['4月：春游；棋赛', [[4], [4]]],
    ['目标：入会率100%¶¶1.慰问 1月 900元¶2.棋赛 3月 500元¶3.体检 9月 8000元', [[1], [3], [9]]],
    ['3月份植树¶4月份先不安排¶5月份棋赛', [[3], [5]]],
    ['May: Fair. Prizes £50; tickets should bring in £200.', [[5]]],
    ['3月¶植树¶9月¶体检¶每月：生日蛋糕券', [[3], [9], []]],
    ['March: Fair¶Every month - newsletter¶October: AGM', [[3], [], [10]]],
    ['March/April: Fair¶Termly: governors’ report¶October: AGM', [[3, 4], [], [10]]],
    ['March: Fair¶Every week - training¶October: AGM', [[3], [3], [10]]],
    ['11月¶体检¶12月¶联欢¶城北小学工会¶2027年1月8日', [[11], [12]]],
    ['一、主要措施¶4月组织健步走，7月开展高温慰问。', [[4], [7]]],
    ['feb - quiz¶litter pick in april¶carols, dec', [[2], [4], [12]]],
    ['Events¶- Picnic (June)¶- Walk (July)¶- Dinner (November)', [[6], [7], [11]]],
    ['第一季度¶续签合同（二月）¶走访会员', [[2], [1, 2, 3]]],
    ['3月份植树¶4月份春游¶先写到这里', [[3], [4]]],
    ['3月¶- 植树¶  工具向后勤借¶- 棋赛', [[3], [3]]],
  ])('finds the tasks of %s', (body, months) => {
    expect(imported(body).plan.monthly.map((one) => one.months)).toEqual(months)
  })

  test('keeps a short line with a sum among the costs, although headings have no numbers', () => {
    const text = imported('¶活动安排¶3月：植树¶¶经费预算¶树苗 900¶¶体检补贴一万五千元¶报刊 600')
    expect(moneyOf(text).costs).toEqual([900, 15000, 600])
  })

  test('makes a task of a numbered title above its fields', () => {
    const { monthly } = imported(
      '一、工作项目¶（一）亲子讲座¶时间：三月；负责人：王芳；经费：1200元¶（二）园游会¶时间：四月；经费：600元',
    ).plan
    expect(monthly.map(({ title, months, amount }) => [title, months, amount?.value])).toEqual([
      ['亲子讲座', [3], 1200],
      ['园游会', [4], 600],
    ])
  })

  test('leaves the rows and sums of a text that was stored without it', () => {
    const text = textOf(sourceOf('一、工作目标¶1、续签集体合同¶二、每月安排¶7月¶送清凉 2600'))
    expect(moneyOf(text)).toEqual({ ...NONE, rows: [null], dashed: [2600] })
  })

  test.each([
    ['cost', { rows: [4000] }],
    ['income', { rows: [null], income: [4000] }],
    ['leftOut', { rows: [null] }],
  ] as const)('an older task has its newly found sum once she says %s', (as, money) => {
    const text = textOf(sourceOf('二、每月安排¶7月¶慰问8户，每户500'))
    const answers = (text.plan.budget?.leftOut ?? []).map((sum) => ({ type: 'sum', sum, as }) as const)
    expect(moneyOf(written(text, ...answers))).toEqual({ ...NONE, ...money })
  })
})

describe('[R22] the money of a task', () => {
  test.each([
    ['秋游（1.2万）', 12000],
    ['送清凉 2600', 2600],
    ['买水果600块', 600],
    ['租车一千二', 1200],
    ['体检，每人400元，共52人', 20800],
    ['征文，一等奖400元，二等奖250元', 650],
    ['买一级茶叶350元', 350],
    ['聚餐4桌，一桌600元', 2400],
    ['订饭30份，15元一份', 450],
    ['买粽子 35一盒 40盒', 1400],
    ['话剧票 70一张x25', 1750],
    ['发口罩 6元*150人=900', 900],
    ['慰问8户，每户500', 4000],
    ['订队服 46件，单价75', 3450],
    ['讲座6场，1200/场', 7200],
    ['征文，一等奖500元，二等奖300元，奖品共2000元', 2000],
    ['参观，大巴2400，门票1840', 4240],
    ['Barbecue, 150 quid', 150],
    ['Summer fete. Marquee hire £450', 450],
    ['Song books, 35 copies at £7', 245],
    ['Regatta, entry 85 and minibus 190', 275],
    ['在301会议室开会', null],
    ['宣传12351热线', null],
    ['Put up the lights on the green (£300)', 300],
    ['Paint the pump and the old railings £220 Dev', 220],
    ['秋游，车1600饭2400', 4000],
    ['买风扇和水壶，450加300', 750],
    ['看演出 80张票 60一张', 4800],
    ['Fun run. permit 150 first aid 300 medals 250', 700],
    ['Party, presents 20 x £5 plus 40 for food', 140],
    ['Order caps - 30 @ 12 bucks', 360],
    ['走访120户', null],
    ['Train 30 stewards', null],
  ])('%s costs %s', (line, cost) => {
    const month = /\p{Script=Han}/u.test(line) ? '6月' : 'June'
    expect(moneyOf(imported(`${month}¶${line}`))).toEqual({ ...NONE, rows: [cost] })
  })

  test.each([
    ['6月¶走访，争取上级补助4000', { rows: [null], dashed: [4000] }],
    ['6月¶助学，去年8000，今年1万', { rows: [10000], dashed: [8000] }],
    ['June¶Fair. About £600, hoping to make £900', { rows: [600], income: [900] }],
    ['6月¶买花 400够了', { rows: [null], dashed: [400] }],
    ['6月¶看电影 本来说一人90，共40人', { rows: [null], dashed: [3600] }],
    ['June¶Meet in Room 104', { rows: [null], dashed: [104] }],
    ['7-9月¶送清凉 每月4000', { rows: [12000] }],
    ['6月¶球赛 每人60', { rows: [null], dashed: [60] }],
  ])('%s counts only what it surely spends', (body, money) => {
    expect(moneyOf(imported(body))).toEqual({ ...NONE, ...money })
  })

  test('a goal has the sum that is worked out in its line, and a target is no cost', () => {
    const text = imported('一、工作目标¶1、全员体检，每人400元，共52人¶2、筹集帮扶资金5万元')
    expect(moneyOf(text)).toEqual({ ...NONE, rows: [20800, null] })
  })

  test('a dashed figure becomes the row’s cost or an income by one answer', () => {
    const text = imported('6月¶走访 300，争取上级补助4000')
    const [sum] = text.plan.budget?.leftOut ?? []
    if (!sum) throw new Error('No figure is dashed')
    const as = (answer: 'cost' | 'income' | 'leftOut') =>
      moneyOf(written(text, { type: 'sum', sum, as: answer }))
    expect(as('cost')).toEqual({ ...NONE, rows: [4300] })
    expect(as('income')).toEqual({ ...NONE, rows: [300], income: [4000] })
    expect(as('leftOut')).toEqual({ ...NONE, rows: [300] })
  })

  test.each([
    ['送清凉 2600', '3000元', '送清凉 3000元'],
    ['慰问8户，每户500', '3000元', '慰问8户，每户500（经费：3000元）'],
    ['参观，大巴2400，门票1840', '3000元', '参观，大巴2400，门票1840（经费：3000元）'],
  ])('a new budget for %s replaces its figure, or else keeps its working', (line, budget, result) => {
    const text = imported(`6月¶${line}`)
    const after = written(text, { type: 'set', entry: entryWith(text, line), changes: { budget } })
    expect([linesIn(after).at(-1), moneyOf(after)]).toEqual([result, { ...NONE, rows: [3000] }])
  })
})

describe('[R22] a task whose fields are set apart', () => {
  test.each([
    '4月¶义务植树／王芳／900元',
    '4月¶换窗帘 布料700 安装另加200 一共900',
    'Seed swap | April | Priya | £900¶Quiz | May | Dev¶Picnic | June | Dev',
  ])('%s costs 900', (body) => expect(moneyOf(imported(body)).rows[0]).toBe(900))

  test('the fund that pays for it is no income', () =>
    expect(moneyOf(imported('4月¶茶话会，所需900元从行政补助中列支')).income).toEqual([]))
})

describe('[R22] the lines of a budget', () => {
  test('an income or a limit is never a cost', () => {
    const text = imported(
      '一、经费预算¶经费回拨：6000元¶单笔限额：2000元¶5000元以上由委员会审批¶办公用品 1500',
    )
    expect(moneyOf(text)).toEqual({ rows: [], costs: [1500], income: [6000], dashed: [2000, 5000] })
  })

  test.each([
    'Members agreed a spending limit of £700. It will be reviewed later.',
    'In May we set a limit of £700. It will be reviewed in October.',
    'Any single purchase is capped at £700. The treasurer signs for it.',
    'Our reserves stand at £700. We do not plan to touch them.',
    'The council has promised a grant of £700. We thank them.',
    'The members voted us an allocation of £700. It must last all year.',
    'Purchases capped at £700',
    '经委员会研究，单笔支出限额700元。超过的须报批。',
    '单笔限额700元，12月底前报销完毕。超过的须报批。',
    '经费自1月起执行。单笔限额700元。',
    '单笔上限700元',
    'Any order over £700 goes to the full committee.',
    'We hope to clear £700 at the fete.',
    'There is still £700 in the roof account.',
    'Jumble sales: £700',
    '专户现存700元，动用另议。',
    '个人奖品最高700元，超出不报。',
    '旧器材变卖，估计可得700元。',
    '为会员投保，保费合计700元，统一缴纳。',
    '应急款 700元（今年不动用）',
    '校方答应再补助工会700元。',
    '报销的最高限额——700元',
    '活期孳息，计700元',
    '球馆出租：700元',
    '月收入低于700元的可以申请帮扶。',
    '茶话会的700元由会费收入解决。',
    'Unspent: £700',
    'Cake stall about £700',
    'The nursery pays us £700',
    'Rebate from region £700',
    'No order to exceed £700.',
    'Garage sponsoring £700',
    '园长那边批了700元',
    '存折上目前700元',
    '會員常年會費：700元',
    '全年会费 700元',
    '模范小家奖补 700元',
    '场地使用费进账，700元',
    '院办划入：700元',
    '街道支持700元',
    '总部每年打过来700',
    '园区工联会活动补助 700元',
    '市教育工会先进集体奖金：700元',
    '托管班家长付的餐费——700元',
    'Plot rents £700',
    'Subscriptions, at the present rate: £700',
    'Lottery award for the pond £700',
    'Reimbursement by head office of stewards’ training: £700',
    'The playgroup pays us £700 a year',
    '赞助社区龙舟队 700元',
    'Grant to the food bank £700',
    '拟投入700元改造休息驿站。',
  ])('in a budget, %s is dashed and gives no row', (sentence) => {
    const body = sentence.includes('£')
      ? `¶Budget¶${sentence}¶Hall £300`
      : `一、经费预算¶${sentence}¶场地300元`
    expect(moneyOf(imported(body))).toEqual({ rows: [], costs: [300], income: [], dashed: [700] })
  })

  test.each([
    '¶Budget¶Hoodies for the leavers: £700, ordered early.',
    '¶Budget¶The new mower will cost £700.',
    '一、经费预算¶1.在职职工体检补贴700元。',
    '一、经费预算¶购书款 700元',
    '一、经费预算¶学校运动会 700元',
    '一、经费预算¶参加市总工会合唱 700元',
    '¶Budget¶Coach for the raffle winners £700',
    '¶Budget¶Our stall at the fair will cost £700.',
    '一、经费预算¶困难帮扶资金：700元',
    '一、经费预算¶书屋的书已经旧了，今年拿出700元添置新书。',
  ])('%s is a cost', (body) => expect(moneyOf(imported(body))).toEqual({ ...NONE, rows: [], costs: [700] }))

  test.each([
    '¶Budget¶Hall hire will cost £300. Printing £120. The ceiling is £700.',
    '一、经费预算¶场地费300元。印刷120元。单笔限额700元。',
  ])('the sentences of %s keep their costs', (body) =>
    expect(moneyOf(imported(body))).toEqual({ rows: [], costs: [300, 120], income: [], dashed: [700] }),
  )

  test.each([
    ['一、经费预算（万元）¶慰问 30¶文体 25', { costs: [300000, 250000], rows: [] }],
    ['12月¶联欢 900¶活动经费控制在3万元以内', { costs: [], rows: [900] }],
  ])('%s has no figure in the wrong unit or on the wrong row', (body, money) => {
    const { costs, rows } = moneyOf(imported(body))
    expect({ costs, rows: rows.filter(Boolean) }).toEqual(money)
  })

  test.each([
    '¶Finances¶Beehive rents £700¶Raffle sales £90¶Catering £300',
    '一、经费预算¶镇里配套700元¶卖旧书报 90元¶场地费300元',
  ])('among sums that may be income, only a known cost counts: %s', (body) =>
    expect(moneyOf(imported(body))).toEqual({ rows: [], costs: [300], income: [], dashed: [700, 90] }),
  )

  test.each([
    [
      'its total bears them out',
      '¶Finances¶Gravel £700¶Raffle sales £90¶Catering £300¶Total spending £1,000',
    ],
    ['the heading names spending', '¶Expenditure¶Gravel £700¶Travel grants £90¶Catering £300'],
    [
      'the income has its own label',
      '¶Finances¶Income:¶Subs £50¶Costs:¶Gravel £700¶Travel grants £90¶Catering £300',
    ],
    ['the income is called so', '一、经费预算¶躺椅700元¶会费收入90元¶场地费300元'],
    ['the other sum is a limit', '一、经费预算¶躺椅700元¶单笔限额90元¶场地费300元'],
  ])('names that are not known count if %s', (_, body) =>
    expect(moneyOf(imported(body)).costs).toEqual([700, 300]),
  )

  test.each([
    ['Honey £700¶Gravel £310¶Twine £90¶Total spending £400', [310, 90], [700]],
    ['Honey £700¶Gravel £310¶Eggs £45¶Twine £90¶Total spending £400', [310, 90], [700, 45]],
    ['Honey £700¶Gravel £310¶Twine £90¶Total spending £420', [310, 90], [700]],
    ['Honey £200¶Gravel £310¶Twine £90¶Outgoings altogether: £400', [310, 90], [200, 400]],
    ['Honey £200¶Gravel £310¶Twine £90¶That makes £400 to spend in total', [310, 90], [200, 400]],
    ['Honey £200¶Gravel £310¶Twine £90¶Total spending £900', [200, 310, 90], []],
    ['Honey £200¶Gravel £310¶Twine £90¶Other expenses £50', [200, 310, 90, 50], []],
  ])('what a list’s total leaves out is dashed: %s', (body, costs, dashed) =>
    expect(moneyOf(imported(`¶Finances¶${body}`))).toMatchObject({ costs, dashed }),
  )

  test('counting a line that the total leaves out puts the total in doubt, and no other line', () => {
    const text = imported('¶Costs¶Honey £300¶Gravel £100¶Twine £200¶Netting £70¶Subtotal £370')
    const [sum = expect.unreachable()] = text.plan.budget?.leftOut ?? []
    const answered = written(text, { type: 'sum', sum, as: 'cost' })
    expect(moneyOf(text).dashed).toEqual([300])
    expect(moneyOf(answered)).toMatchObject({ costs: [300, 100, 200, 70], dashed: [] })
  })

  test('an older draft keeps a last line that may be a total among its costs', () => {
    const lines = '一、经费预算¶躺椅200元¶茶叶310元¶挂历90元¶其他开支500元'
    expect(moneyOf(imported(lines))).toMatchObject({ costs: [200, 310, 90], dashed: [500] })
    expect(moneyOf(textOf(sourceOf(lines)))).toMatchObject({ costs: [200, 310, 90, 500], dashed: [] })
  })

  test('saying that one sum is income puts no other in doubt', () => {
    const text = imported('¶Finances¶Honey £700¶Gravel £300')
    const [sum = expect.unreachable()] = text.plan.costs ?? []
    const answered = written(text, { type: 'sum', sum, as: 'income' })
    expect(moneyOf(answered)).toEqual({ rows: [], costs: [300], income: [700], dashed: [] })
  })

  test.each([
    ['一、经费来源¶1. 县总回拨经费9000元¶2. 会费收入700元', { income: [9000, 700], costs: [] }],
    ['¶Funding the year¶Hall hire £900¶Council grant £700', { income: [700], costs: [900] }],
    ['一、资金筹措与使用¶场地费900元¶会费收入700元', { income: [700], costs: [900] }],
    ['¶Finance¶Where the money comes from¶Honey £700¶Costs¶Gravel £900', { income: [700], costs: [900] }],
    ['一、经费预算¶返还工会经费700元', { income: [700], costs: [] }],
    ['¶Funding¶Council £900¶Raffle £700', { income: [900, 700], costs: [] }],
    ['一、经费预算¶迎新年会费用900元', { income: [], costs: [900] }],
    ['一、经费预算¶（一）读书券900元。¶（二）住院慰问700元。', { income: [], costs: [900, 700] }],
    ['一、工作目标¶1、发展会员20人¶五、经费预算¶1.慰问品900元', { income: [], costs: [900] }],
    ['¶Costs¶Phone 12 a month¶Stamps £40', { costs: [144, 40] }],
    ['一、经费预算¶意外险 一人30 40人 1200', { costs: [1200] }],
    ['一、经费预算¶慰问先放900元，一户最多给300', { costs: [900] }],
  ])('%s has each sum once, however its lines are numbered', (body, money) =>
    expect(moneyOf(imported(body))).toMatchObject(money),
  )

  test('a label right below the last month’s tasks opens the income', () => {
    const text = imported('May¶Fair £80¶June¶Quiz £40¶Income¶Raffle £300¶Subs £500')
    expect(moneyOf(text)).toEqual({ ...NONE, rows: [80, 40], income: [300, 500] })
  })

  test.each([
    `## 一、收支${tableOf('项目|收入|支出', '会费|5000|', '回拨|8000|', '慰问||6000', '合计|13000|6000')}`,
    `## 一、经费来源\n本年预算的来路${tableOf('项目|金额', '会费|5000', '回拨|8000')}\n## 二、支出${tableOf('项目|金额', '慰问|6000')}`,
  ])('a table has its income by its column or its section: %j', (body) => {
    const text = readText(importPlan(documentOf(`# 2027年工会工作计划\n${body}`), testId))
    expect(moneyOf(text)).toEqual({ rows: [], costs: [6000], income: [5000, 8000], dashed: [] })
  })

  test('a price that names a festival is a line of its list, and is not lost', () => {
    const text = imported('一、工作安排¶3月：开会¶二、用钱¶1、六一给孩子们买文具2400¶2、跳绳比赛奖品 660元')
    expect(moneyOf(text)).toEqual({ ...NONE, rows: [null], costs: [2400, 660] })
  })

  test('a list of prices after the tasks is a budget under any heading', () => {
    const text = imported(
      'May: Fair¶June: Quiz¶¶Odds and ends¶Hardship fund £500¶Stamps £40¶Cash in the bank £900',
    )
    expect(moneyOf(text)).toEqual({ rows: [null, null], costs: [500, 40], income: [], dashed: [900] })
  })

  test.each([
    ['一、经费预算¶1.蛋糕券，40人×300元，计12000元；¶2.报刊500元。', [12000, 500]],
    ['一、经费预算¶社团：4个，各1500¶报刊 500¶全年控制在2万以内', [6000, 500]],
    ['一、经费预算¶全年预计收入28万元，支出预算26万元。另列支：¶报刊 500', [500]],
    ['¶Costs¶Mowing, $100 monthly ($1,200 annually)¶Books: $300 in each term', [1200]],
  ])('%s counts each cost once, and no total', (body, costs) =>
    expect(moneyOf(imported(body))).toMatchObject({ rows: [], costs }),
  )

  test('the parts of a total are its costs', () => {
    expect(
      moneyOf(imported('一、经费预算¶经费共6万，其中体检20800，教工之家1.2万，慰问27200')).costs,
    ).toEqual([20800, 12000, 27200])
  })

  test('a heading says which are income, and a monthly cost is paid all year', () => {
    const text = imported('¶Income¶Subs £4,200¶Raffle £300¶¶Costs¶Phone £15 a month¶Reserves £900')
    expect(moneyOf(text)).toEqual({ rows: [], costs: [180], income: [4200, 300], dashed: [900] })
  })
})

describe('[R17] a member whom a line names', () => {
  test.each([
    ['插花 王芳 2000', ['王芳']],
    ['春游（王芳、陈晓燕，1.2万）', ['王芳', '陈晓燕']],
    ['换灯，老左找人', ['左大为']],
    ['由陈晓燕同志负责', ['陈晓燕']],
    ['买书，晓燕', ['陈晓燕']],
    ['刷墙，小左盯着', ['左大为']],
    ['Mend the gate, Geoff', ['Geoffrey Lane']],
    ['Mend the gate (D. Patel)', ['Dev Patel']],
    ['慰问王芳', []],
    ['王芳退休欢送会', []],
    ['精神文明 评比', []],
    ['Fair - Priya and Dev', ['Priya Nair', 'Dev Patel']],
    ['Dev to organise', ['Dev Patel']],
    ['Paint the hut (Mr Patel)', ['Dev Patel']],
    ['Leaving card for Dev', []],
    ['We will paint the hut', []],
  ])('owns %s: %j', (line, owners) => {
    const month = /\p{Script=Han}/u.test(line) ? '6月' : 'June'
    expect(imported(`${month}¶${line}`).plan.monthly.map((one) => one.owners)).toEqual([owners])
  })

  test('is the one who signed the plan, if its line says 我', () => {
    expect(imported('3月份植树，我去联系¶4月份春游¶¶王芳').plan.monthly.map(({ owners }) => owners)).toEqual([
      ['王芳'],
      [],
    ])
  })

  test('is nobody if a short name fits two members, or is the line’s month', () => {
    expect(namedMembers('买书，小王', { people: ['王芳', '王强'] })).toEqual([])
    expect(namedMembers('April - fair', { people: PEOPLE })).toEqual([])
  })

  test('can be replaced by another owner, or by none', () => {
    const text = imported('6月¶换灯，老左')
    const ownersAfter = (owners: string) =>
      written(text, { type: 'set', entry: entryWith(text, '换灯'), changes: { owners } }).plan.monthly[0]
        ?.owners
    expect([ownersAfter('王芳'), ownersAfter('')]).toEqual([['王芳'], []])
  })
})

const tasksOf = (body: string) =>
  imported(body).plan.monthly.map(({ months, owners, amount }) => [
    months.join(),
    owners.join(),
    amount?.value,
  ])

describe('[R21] a list of jotted lines', () => {
  test('keeps the last month’s second task if all lines have a blank one between them', () =>
    expect(moneyOf(imported('二、每月安排¶¶3月¶¶棋赛 500¶¶12月¶¶茶话会 800¶¶换灯管 300'))).toEqual({
      ...NONE,
      rows: [500, 800, 300],
    }))

  test('gives a line its own date, and not the month that starts the line above', () =>
    expect(
      tasksOf('1月送春联¶三八节发围巾¶4月修球台¶劳动节 5月 评先进¶9月办讲座¶年底对账').map(
        ([months]) => months,
      ),
    ).toEqual(['1', '3', '4', '5', '9', '12']))

  test.each([
    [
      '- 写春联｜1月｜王芳｜300¶- 棋赛｜4月｜左大为｜12人，每人40¶- 对账｜11月｜陈晓燕',
      ['王芳', '左大为', '陈晓燕'],
    ],
    [
      '* Seeds | Jan | Priya | £300¶* Quiz | April | Dev | 12 @ £40¶* Audit | Nov | Will',
      ['Priya Nair', 'Dev Patel', 'Will Stone'],
    ],
  ])('has its fields between bars: %s', (body, [first, second, third]) =>
    expect(tasksOf(body)).toEqual([
      ['1', first, 300],
      ['4', second, 480],
      ['11', third, undefined],
    ]),
  )

  test.each([
    ['月饼 每盒50元，20盒共1000元', [1000]],
    ['口罩 6元*150人=900', [900]],
    ['饮水机租金 90/月×10', [900]],
  ])('counts the working of %s once', (line, costs) =>
    expect(moneyOf(imported(`三、经费预算¶文具 200¶${line}`))).toMatchObject({
      costs: [200, ...costs],
      dashed: [],
    }),
  )

  test('asks about a rate whose only count is the 一次 of each month', () =>
    expect(moneyOf(imported('二、每月安排¶3月¶义诊，春秋各一次，每次700'))).toMatchObject({
      rows: [null],
      dashed: [700],
    }))

  test.each([
    ['Fence, end of May - Pat - £40', ['Patrick Doyle']],
    ['Talks June Pat and Theo', ['Patrick Doyle', 'Theo Marsh']],
    ['Fete. The meeting agreed, and', []],
    ['Walk, Car parking to be found', []],
    ['买球 2k 霞姐', ['毕小霞']],
    ['棋赛5月小时700', ['时光明']],
    ['加班少于20小时', []],
  ])('names the members of %s', (line, names) => {
    const people = ['Patrick Doyle', 'Theo Marsh', 'Andrea Cole', 'Carmen Ruiz', '毕小霞', '时光明']
    expect(namedMembers(line, { people }).map(({ name }) => name)).toEqual(names)
  })
})

const datesOf = ({ plan }: ReadText) => plan.monthly.map(({ from }) => from?.slice(5) ?? null)

describe('[R21] a date in figures', () => {
  test.each([
    ['03/05 Plant sale¶21/09 Apple day', ['05-03', '09-21']],
    ['03/05 Plant sale¶9/21: Apple day', ['03-05', '09-21']],
    ['Dates are dd/mm.¶03/05 Plant sale', ['05-03']],
    ['- 03/05/2027 Plant sale¶- 21/09/2027 Apple day', ['05-03', '09-21']],
    ['Plant sale 03/05¶Apple day 21/09¶Carols 12/12', ['05-03', '09-21', '12-12']],
    ['07/07 Picnic', ['07-07']],
    ['03/05 植树¶9/21 登山', ['03-05', '09-21']],
    ['1/2 day of pruning¶24/7 access to the shed¶50/50 Raffle', []],
  ])('%s needs no question', (body, dates) => {
    const text = imported(body)
    expect(datesOf(text)).toEqual(dates)
    expect([openQuestions(text), text.plan.goals]).toEqual([[], []])
  })

  test('each line is a task, and one answer orders all their dates', () => {
    const text = imported('03/05 Plant bulbs £60¶08/09 Apple day¶01/11/2027 Bonfire')
    expect([datesOf(text), moneyOf(text).rows]).toEqual([
      [null, null, null],
      [60, null, null],
    ])
    const questions = openQuestions(text)
    expect(questions).toHaveLength(1)
    const outcomes = questions
      .flatMap((one) => answersTo(one, text))
      .map((answer) => {
        const after = 'change' in answer ? readText(applyToText(text, answer.change)) : text
        return [answer.words, ...datesOf(after), openQuestions(after).length]
      })
    expect(outcomes).toEqual([
      ['3 May', '05-03', '09-08', '11-01', 0],
      ['5 March', '03-05', '08-09', '01-11', 0],
    ])
  })

  test('an older draft’s line gains no date', () => {
    const { front, blocks } = imported('21/09 Apple day')
    expect(datesOf(readText({ front, blocks: blocks.map(({ row: _row, ...block }) => block) }))).toEqual([
      null,
    ])
  })
})

const task = (line: string) =>
  imported(`${/\p{Script=Han}/u.test(line) ? '一、每月安排¶3月' : 'Actions¶March'}¶${line}`)

describe('[R21] a figure behind a labelled value', () => {
  test.each([
    ['棋赛 负责人：王芳 450元', '王芳', 450, []],
    ['棋赛（负责人：王芳/450元）', '王芳', 450, []],
    ['棋赛 负责人：王芳 每人40元，共12人', '王芳', 480, []],
    ['棋赛 负责人：王芳 约1.2万', '王芳', 12_000, []],
    ['棋赛，负责人：王芳，8012', '王芳', null, [8012]],
    ['Supper. Lead: Tom. $450.', 'Tom', 450, []],
    ['Supper. Lead: Tom ($450)', 'Tom', 450, []],
    ['Supper (Lead: Tom; Due: 14 March; 1,200)', 'Tom', null, [1200]],
    ['Supper (Lead: Tom; Due: March 14, 2027)', 'Tom', null, []],
    ['棋赛 负责人：高一3班', '高一3班', null, []],
  ])('is no part of it in %s, and stays when the owner changes', (line, owner, cost, dashed) => {
    const text = task(line)
    const changed = written(text, { type: 'set', entry: entryWith(text, ''), changes: { owners: 'Pat' } })
    expect([text, changed].map((one) => [one.plan.monthly[0]?.owners, moneyOf(one)])).toEqual(
      [owner, 'Pat'].map((name) => [[name], { ...NONE, rows: [cost], dashed }]),
    )
  })

  test('stays when the date changes', () => {
    const text = task('Supper. Due: 15 March, $450')
    const changed = written(text, { type: 'set', entry: entryWith(text, ''), changes: { due: '20 March' } })
    expect(linesIn(changed).at(-1)).toBe('Supper. Due: 20 March, $450')
  })
})
