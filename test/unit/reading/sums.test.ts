import { describe, expect, test } from 'vitest'
import * as Y from 'yjs'
import { Plan } from '#shared/plan/plan.ts'
import { sourceOf } from '#shared/plan/blocks/sourceOf.ts'
import type { SumRole } from '#shared/plan/decisions/decision.ts'
import { type Decisions, decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { sumDecision } from '#shared/plan/decisions/parts.ts'
import { withSourceOffsets } from '#shared/reading/reader/sourceOffsets.ts'
import { whatIsLeft } from '#shared/reading/budget/remainder.ts'
import { taskTableOf } from '#shared/reading/table/table.ts'
import { freeze, frozenPlanOf } from '#shared/record/adoption/freeze.ts'
import { fingerprintOf } from '#shared/record/adoption/frozen.ts'
import { canonical } from '#shared/record/journal.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { readText } from '#shared/writing/write.ts'
import { planOf, tableOf, textOf } from '../../harness/operations.ts'

const zh = (...lines: string[]) => textOf(['2027年工会工作计划', ...lines].join('\n'))
const en = (...lines: string[]) => textOf(['Work plan 2027', ...lines].join('\n'))
const inBudget = (...lines: string[]) => zh('一、活动安排', '4月：健步走', '二、经费预算', ...lines)
const inTable = (header: string, ...rows: string[]) => planOf(`## 经费预算\n${tableOf(header, ...rows)}`)
const tableIn = ({ plan, text }: ReadText) => taskTableOf(plan, text.blocks)

/** The account in short. */
function accountOf(text: ReadText) {
  const { costs = [], budget } = text.plan
  const { totals, stated } = tableIn(text)
  return {
    total: totals[0]?.value ?? null,
    stated: stated?.value ?? null,
    costs: costs.map(({ title, amount }) => `${title} ${amount.value}`),
    subtotals: budget?.subtotals.map(({ amount }) => amount.value) ?? [],
    leftOut: budget?.leftOut.map(({ amount, reason }) => `${amount.value} ${reason}`) ?? [],
  }
}

const judged = ({ front, blocks }: ReadText, decisions: Decisions) =>
  readText({ front: { ...front, decisions: { ...front.decisions, ...decisions } }, blocks })
function decided(text: ReadText, quote: string, role: SumRole) {
  const sums = text.plan.budget?.leftOut.filter((one) => one.quote === quote) ?? []
  return sums.reduce((now, sum) => judged(now, decisionsOf([sumDecision(sum, role)])), text)
}

describe('[R14] the lines of a budget section are costs', () => {
  test.each([
    ['numbered', ['1、书法展：2600元', '2、拔河赛：900元', '合计：3500元']],
    ['in one sentence', ['书法展2600元，拔河赛900元，共计3500元。']],
    ['after their total', ['全年预算3500元，其中书法展2600元，拔河赛900元。']],
    ['without a currency', ['书法展：2600', '拔河赛：900', '合　计：3500']],
    ['in a stated unit', ['单位：万元', '书法展 0.26', '拔河赛 0.09', '合计 0.35']],
    [
      'with their working',
      ['书法展：每人100元，共2600元', '拔河赛：30元/人*30人=900元', '以上两项合计3500元。'],
    ],
    ['with a count before the price', ['书法展26人，每人100元。', '拔河赛3队，每队300元。', '合计3500元']],
    [
      'in the unit of their heading',
      ['支出（万元）', '项目\t预算', '书法展\t0.26', '拔河赛\t0.09', '合计\t0.35'],
    ],
    ['with tabs', ['项目\t金额', '书法展\t2600', '拔河赛\t900', '合计\t3500']],
  ])('%s', (_, lines) => {
    expect(accountOf(inBudget(...lines))).toMatchObject({
      total: 3500,
      stated: 3500,
      costs: ['书法展 2600', '拔河赛 900'],
      leftOut: [],
    })
  })

  test('a line whose words give a month is no second item', () => {
    const text = inBudget('1、3月举办妇女节活动：3000元', '2、办公用品：500元')
    expect(text.plan.monthly.map(({ task }) => task)).toEqual(['健步走'])
    expect(accountOf(text).total).toBe(3500)
  })

  test('the total of a group, and a part of a cost, are not added again', () => {
    const text = inBudget(
      '（一）文体 5000元',
      '1、棋赛：3000元',
      '2、春游：2000元',
      '（二）慰问 4000元',
      '1、春节：2500元（其中米油1500元）',
      '2、生日：1500元',
    )
    expect(accountOf(text)).toMatchObject({ total: 9000, subtotals: [5000, 4000, 1500], leftOut: [] })
  })

  test('a line that heads a group, and does not equal it, is asked about', () => {
    const text = inBudget('文体活动：5000元', '1、棋赛：3000元', '2、春游：1500元')
    expect(accountOf(text)).toMatchObject({ total: 4500, leftOut: ['5000 unclear'] })
  })

  test('a line below the total stays undecided when the total is confirmed', () => {
    const text = en('Budget', 'Hall £600', 'Band £300', 'Total £1,000', 'Margin £250')
    const after = judged(
      text,
      decisionsOf([sumDecision(text.plan.budget?.stated ?? expect.fail(), 'stated')]),
    )
    expect(accountOf(after)).toMatchObject({ total: 900, stated: 1000, leftOut: ['250 unclear'] })
  })

  test('a first cost that happens to equal the next two is a cost', () => {
    expect(accountOf(inBudget('1、棋赛：3000元', '2、春游：2000元', '3、图书：1000元')).total).toBe(6000)
  })

  test('an unnumbered last line that equals the others is asked about', () => {
    const text = en('Budget', 'Shirts £400', 'Court hire £350', 'All told £750')
    expect(accountOf(text)).toMatchObject({ total: 750, leftOut: ['750 overall'] })
  })

  test('income, last year and a rate are left out', () => {
    const text = inBudget(
      '（一）经费来源',
      '1、会员缴纳：4000元',
      '（二）支出',
      '1、棋赛：3000元',
      '2、慰问每人200元',
      '去年支出：奖品300元，饮用水100元。',
    )
    expect(accountOf(text)).toMatchObject({
      total: 3000,
      leftOut: ['4000 income', '200 rate', '300 past', '100 past'],
    })
  })

  test('a sum that may be income is a cost if the total needs it', () => {
    expect(accountOf(inBudget('报名费：600元', '车费：900元')).leftOut).toEqual(['600 unclear'])
    expect(accountOf(inBudget('报名费：600元', '车费：900元', '合计：1500元'))).toMatchObject({
      total: 1500,
      leftOut: [],
    })
  })

  test('such a cost stays one when a member says what the total is', () => {
    const text = inBudget('报名费：600元', '车费：900元', '合计：1500元')
    const after = judged(
      text,
      decisionsOf([sumDecision(text.plan.budget?.stated ?? expect.fail(), 'stated')]),
    )
    expect(accountOf(after)).toMatchObject({ total: 1500, stated: 1500, leftOut: [] })
  })

  test('a total that its costs do not add up to says so, and leaves no remainder', () => {
    const text = inBudget('棋赛：3000元', '春游：2000元', '合计：5500元')
    expect(text.plan.budget?.stated).toMatchObject({ quote: '5500元', parts: { value: 5000 } })
    expect(whatIsLeft(tableIn(text))).toBeNull()
  })

  test('a total of only the last costs is no silent budget', () => {
    const text = inBudget('苹果：40元', '车费100元，饮水20元，总计120元。')
    expect(text.plan.budget?.stated).toMatchObject({ quote: '120元', parts: { value: 160 } })
  })

  test('two totals of which neither covers the other are asked about', () => {
    const text = en(
      'Budget',
      'Gala £3,800',
      'Raffle £700',
      'Total £4,500',
      'Awning £1,400',
      'Camp £900',
      'Total £2,300',
    )
    expect(accountOf(text)).toMatchObject({ stated: null, leftOut: ['4500 overall', '2300 overall'] })
  })
})

describe('[R14] the rows of a budget table are costs', () => {
  test('in the column of amounts, not of prices', () => {
    const text = inTable(
      '序号|项目|单价|数量|金额（元）',
      '1|奖品|50|20|1000',
      '2|饮用水|2|100|200',
      '小计||||1200',
      '3|横幅|80|1|80',
      '合计||||1280',
    )
    expect(accountOf(text)).toMatchObject({
      total: 1280,
      stated: 1280,
      costs: ['奖品 1000', '饮用水 200', '横幅 80'],
      leftOut: [],
    })
  })

  test('in the unit of their column, and named by the column that tells them apart', () => {
    const text = inTable('类别|项目|预算（万元）', '文体|棋赛|0.3', '文体|春游|1.2')
    expect(accountOf(text).costs).toEqual(['棋赛 3000', '春游 12000'])
  })

  test('but not the income above them, nor last year’s column', () => {
    const text = inTable(
      '项目|去年决算|今年预算',
      '一、收入||',
      '拨缴|900|1000',
      '二、支出||',
      '慰问|700|800',
    )
    expect(accountOf(text)).toMatchObject({
      costs: ['慰问 800'],
      leftOut: ['900 income', '1000 income', '700 past'],
    })
  })

  test('under a column that says which rows are income', () => {
    const text = inTable('类别|项目|金额', '收入|拨缴|9000', '支出|慰问|800', '支出|棋赛|600')
    expect(accountOf(text)).toMatchObject({ costs: ['慰问 800', '棋赛 600'], leftOut: ['9000 income'] })
  })

  test('and a sentence beside them is not added', () => {
    const text = planOf(
      `## 经费预算\n两项比赛申请经费5000元。\n${tableOf('项目|金额', '棋赛|3000', '球赛|2000')}`,
    )
    expect(accountOf(text)).toMatchObject({ total: 5000, leftOut: ['5000 unclear'] })
  })

  test('two columns that may hold them are both listed', () => {
    const text = inTable('项目|工会经费|行政经费', '棋赛|300|200')
    expect(accountOf(text)).toMatchObject({ total: null, leftOut: ['300 unclear', '200 unclear'] })
  })

  test('a figure that no task of a schedule takes is listed', () => {
    const text = planOf(tableOf('月份|工作内容|经费', '3月|1、办讲座¶2、去植树|900'))
    expect(accountOf(text)).toMatchObject({ total: null, leftOut: ['900 unclear'] })
  })
})

describe('[R14] outside a budget section', () => {
  test('undated work with a price is a cost', () => {
    const text = en('Projects', '1. Rebuild the compost bays (£220)', '2. Paint the gate - £35')
    expect(accountOf(text).costs).toEqual(['Rebuild the compost bays 220', 'Paint the gate 35'])
    expect(accountOf(zh('一、改善条件', '更新活动室器材（经费：3000）。')).costs).toEqual([
      '更新活动室器材 3000',
    ])
  })

  test.each([
    ['We meet in the hall. Hall hire is £45.', '45 unclear'],
    ['We are a small group. The annual budget is £2,400.', '2400 overall'],
    ['The total budget is $1.3mm.', '1.3 partial'],
    ['Raise at least £8,000 by June.', '8000 target'],
  ])('%s is listed', (line, listed) => {
    expect(accountOf(en(line))).toMatchObject({ total: null, stated: null, leftOut: [listed] })
  })

  test('a plan whose sums are all budgets of its entries has neither field', () => {
    const { plan } = zh('4月：健步走（经费：3000元）', '5月：棋赛，经费800元')
    expect([plan.costs, plan.budget]).toEqual([undefined, undefined])
  })
})

describe('[R14] the stated budget', () => {
  test('is no goal', () => {
    const text = inBudget('全年各类慰问总支出控制在3万元以内。')
    expect([accountOf(text).stated, text.plan.goals]).toEqual([30000, []])
  })

  test('may be a limit in prose that covers the other sums, so that is not added to them', () => {
    const text = zh(
      '下半年各项开支不得突破9000元。',
      '一、活动安排',
      '9月：健步走（经费：3000元）',
      '10月：棋赛，经费不超过4000元',
    )
    expect(accountOf(text)).toMatchObject({ total: 7000, leftOut: ['9000 overall'] })
    expect(accountOf(decided(text, text.plan.budget?.leftOut[0]?.quote ?? '', 'stated'))).toMatchObject({
      total: 7000,
      stated: 9000,
    })
  })

  test('leaves a remainder only once every sum is decided, but an excess at once', () => {
    const text = zh('全年预算5000元。', '4月：健步走（经费：3000元）', '二、其他', '另有上级补助2000元。')
    expect(whatIsLeft(tableIn(text))).toBeNull()
    expect(whatIsLeft(tableIn(decided(text, '2000元', 'leftOut')))).toMatchObject({
      state: 'left',
      amount: { value: 2000 },
    })
    expect(
      whatIsLeft(
        tableIn(zh('全年预算2000元。', '4月：健步走（经费：3000元）', '二、其他', '另有上级补助2000元。')),
      ),
    ).toMatchObject({ state: 'over', amount: { value: 1000 } })
  })
})

describe('[R14] a member’s decision', () => {
  test('makes an offered sum the budget, and removes the goal that was read in it', () => {
    const text = zh('本学期经费控制在5万元以内。', '一、活动安排', '4月：健步走')
    expect(text.plan.goals).toHaveLength(1)
    const after = decided(text, '5万元以内', 'stated')
    expect([accountOf(after).stated, after.plan.goals]).toEqual([50000, []])
  })

  test('counts an item’s doubted sum for that item, or takes it away', () => {
    const text = zh('5月：棋赛，报名费50元')
    expect(text.plan.budget?.leftOut).toMatchObject([{ hasEntry: true, isDecided: false }])
    expect(accountOf(decided(text, '50元', 'counted'))).toMatchObject({ total: 50, costs: [] })
    const dismissed = decided(text, '50元', 'leftOut').plan
    expect(dismissed.monthly).toMatchObject([{ amount: null, doubt: null }])
    expect(dismissed.budget?.leftOut).toMatchObject([{ hasEntry: false, isDecided: true }])
  })

  test('lapses when the sum changes', () => {
    const text = decided(en('We meet in the hall. Hall hire is £45.'), '£45', 'leftOut')
    const blocks = text.blocks.map((block) => ({ ...block, text: block.text.replace('45', '450') }))
    expect(readText({ front: text.front, blocks }).plan.budget?.leftOut).toMatchObject([{ isDecided: false }])
  })

  test('says whether the costs include the budgets of the entries', () => {
    const text = zh('一、活动安排', '4月：健步走（经费：3000元）', '二、经费预算', '文体活动：5000元')
    const totalIf = (includeEntries: boolean) =>
      accountOf(judged(text, decisionsOf([{ about: 'costs', includeEntries: includeEntries }]))).total
    expect(tableIn(text)).toMatchObject({ combination: 'undecided', undecided: 1 })
    expect([totalIf(true), totalIf(false)]).toEqual([5000, 8000])
  })
})

test('the API gives each sum’s place in the whole text', () => {
  const { plan, front, blocks } = inBudget(
    '棋赛：3000元',
    '小计：3000元',
    '全年预算9000元。',
    '上级补助2000元。',
  )
  const { costs, budget } = Plan.parse(withSourceOffsets(plan, front, blocks))
  const sums = [costs, budget?.stated, budget?.subtotals, budget?.leftOut].flatMap((one) => one ?? [])
  const source = sourceOf(front, blocks)
  expect(sums.map(({ start, quote }) => source.slice(start, start + quote.length))).toEqual([
    '3000元',
    '9000元',
    '3000元',
    '2000元',
  ])
})

test('a text that 0.6 froze still gives its fingerprint', () => {
  const { front, blocks } = inBudget('棋赛：3000元', '合计：3000元')
  const doc = new Y.Doc()
  writeBlocks(doc, front, blocks)
  const frozen = frozenPlanOf(doc)
  const { costs, budget: _budget, ...plan } = frozen.plan
  const released = fingerprintOf(canonical({ ...frozen, plan }))
  expect(costs).toHaveLength(1)
  expect(freeze(doc, released).fingerprint).toBe(released)
})

test.each([
  zh('一、活动安排', '4月：健步走', '各项开支不超过9000元。'),
  zh('一、活动安排', '4月：健步走', '工作经费控制在9000元以内'),
  en('Schedule', 'April: Hold a quiz', 'Total expenditure must not go above £9,000.'),
  en('Budget', 'We will spend at most £9,000.'),
  en('Budget', 'Our costs should stay under £9,000.'),
])('limit %# on all spending is no cost, and is offered as the total budget', (text) => {
  expect(accountOf(text)).toMatchObject({ total: null, leftOut: ['9000 overall'] })
})

test('a limit on one task or one cost is still counted', () => {
  expect(accountOf(zh('一、活动安排', '4月：健步走，经费控制在900元以内。')).total).toBe(900)
  expect(accountOf(inBudget('奖品费用不超过900元')).total).toBe(900)
})

test('a sum with its working counts like one without', () => {
  expect(accountOf(inBudget('车票：20张×40元=800元', '1.午餐：500元', '2.饮水：20元')).total).toBe(1320)
  expect(accountOf(zh('一、活动安排', '4月：参观，门票：20张×40元=800元')).total).toBe(800)
  expect(accountOf(zh('一、活动安排', '4月：参观，门票：20张×40元=900元')).total).toBeNull()
})

test.each([
  ['预算720.5元', 720.5],
  ['经费1.2万元', 12_000],
  ['经费1,200元', 1200],
])('%s after an owner is no second owner', (words, value) => {
  const { plan } = zh('一、活动安排', `6月：举办棋赛，负责人：李红，${words}。`)
  expect(plan.monthly).toMatchObject([{ owners: ['李红'], amount: { value } }])
})
