import { describe, expect, test } from 'vitest'
import { answersTo, openQuestions } from '#shared/questions/questions.ts'
import { totalBudget } from '#shared/reading/budget/total.ts'
import { applyToText } from '#shared/writing/change/change.ts'
import { readText } from '#shared/writing/write.ts'
import type { Sum } from '#shared/plan/plan.ts'
import { parseMoney } from '#shared/reading/reader/values/money.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import type { Operation } from '#shared/writing/operations.ts'
import { costsIn, linesIn, planOf, rowsIn, written } from '../../harness/operations.ts'

const isChinese = (text: string): boolean => /\p{Script=Han}/u.test(text)
const inMay = (body: string): ReadText =>
  planOf(isChinese(body) ? `## 月度安排\n5月：${body}` : `## Schedule\nMay: ${body}`)
const inBudget = (body: string): ReadText => planOf(`## ${isChinese(body) ? '经费预算' : 'Budget'}\n${body}`)
const totalOf = ({ plan }: ReadText): number | undefined => totalBudget(plan).sums[0]?.total.value

/** Says that these costs repeat the budgets of rows, and that the others are added. */
const withoutRepeats = (repeats: readonly Sum[]): Operation[] => [
  ...repeats.map((sum): Operation => ({ type: 'sum', sum, as: 'subtotal' })),
  { type: 'costsInclude', entries: false },
]

/** Gives the first question its answer of this name. */
function answered(text: ReadText, name: string): ReadText {
  const question = openQuestions(text)[0] ?? expect.unreachable()
  const answer = answersTo(question, text).find((one) => one.name === name) ?? expect.unreachable()
  return 'operation' in answer ? written(text, answer.operation) : readText(applyToText(text, answer.change))
}

/** These words of the last line, as the sum menu takes a selected figure. */
function figure({ blocks, text }: ReadText, quote: string): Sum {
  const { id, text: line } = blocks.at(-1) ?? expect.unreachable()
  const amount = parseMoney(quote, text.conventions.currency) ?? expect.unreachable()
  return { block: id, start: line.indexOf(quote), quote, title: '', amount }
}

describe('[R14] a figure that nothing accounts for', () => {
  test.each([
    ['场地费1800', undefined, '场地费1800元', [1800]],
    ['奖品 300；茶点：200', undefined, '奖品 300元；茶点：200元', [300, 200]],
    ['Hall: £50\n120 for prizes', undefined, '£120 for prizes', [50, 120]],
    ['午餐每人40', '800', '午餐每人40（经费：800元）', [800]],
  ])('becomes a cost, or is left out: %s', (body, total, line, values) => {
    const text = inBudget(body)
    const sum = figure(text, /(?:每人)?\d+/u.exec(body.split('\n').at(-1) ?? '')?.[0] ?? '')
    const counted = written(text, { type: 'figure', sum, as: 'cost', ...(total && { total }) })
    expect([
      linesIn(counted).at(-1),
      costsIn(counted).map(({ amount }) => amount.value),
      openQuestions(counted),
    ]).toEqual([line, values, []])
    const left = written(text, { type: 'figure', sum, as: 'leftOut' })
    expect([linesIn(left), left.plan, openQuestions(left)]).toEqual([linesIn(text), text.plan, []])
  })

  test('becomes the total budget', () => {
    const text = inBudget('奖品：300元\n拢共900')
    const after = written(text, { type: 'figure', sum: figure(text, '900'), as: 'stated' })
    expect([after.plan.budget?.stated?.amount.value, openQuestions(after)]).toEqual([900, []])
  })
})

const COSTS = { en: 'Hall: £300\nPrizes: £600', zh: '场地：300元\n奖品：600元' }

test.each([
  ['We plan to spend no more than £1,500.', 1500],
  ['We plan to spend no more than £700.', 700],
  ['We expect to spend about £1,000.', 1000],
  ['We can afford up to £800.', 800],
  ['The club will not spend more than £1,500.', 1500],
  ['我们计划花费不超过1500元。', 1500],
  ['各种花销不超过1500元。', 1500],
  ['今年一共要花900元。', 900],
  ['Maximum: £1,500', 1500],
  ['Maximum budget: £700', 700],
  ['经费上限：1500元', 1500],
  ['最高限額：1500元', 1500],
  ['封顶：700元', 700],
])('[R14] a sum that may be about all the costs is asked about, and not counted: %s', (line, value) => {
  const costs = COSTS[isChinese(line) ? 'zh' : 'en']
  for (const body of [`${line}\n${costs}`, `${costs}\n${line}`]) {
    const text = inBudget(body)
    expect(openQuestions(text)).toMatchObject([
      { kind: 'sum', sum: { reason: 'overall', amount: { value } } },
    ])
    expect(totalOf(text)).toBe(900)
    const sum = text.plan.budget?.leftOut[0] ?? expect.unreachable()
    const stated = written(text, { type: 'sum', sum, as: 'stated' })
    expect([stated.plan.budget?.stated?.amount.value, totalOf(stated), openQuestions(stated)]).toEqual([
      value,
      900,
      [],
    ])
    expect(totalOf(written(text, { type: 'sum', sum, as: 'cost' }))).toBe(900 + value)
  }
})

test.each([
  'Repairs: up to £1,000',
  'Repairs: capped at £1,000',
  'Annual dinner: £1,000',
  'We will spend £1,000 on repairs.',
  '慰问品上限：1000元',
  '慰问品，上限：1000元',
])('[R14] a cost that names its purpose counts without a question: %s', (line) => {
  const text = inBudget(`${line}\n${COSTS[isChinese(line) ? 'zh' : 'en']}`)
  expect([totalOf(text), openQuestions(text)]).toEqual([1900, []])
})

test.each([
  ['Ceiling: no more than £1,100', 1000, 1],
  ['Most for everything, max: £1,000', 1000, 1],
  ['Overall ceiling: £1,200', 1000, 1],
  ['最多可用：1200元', 1000, 1],
  ['Repairs: up to £2,000', 3000, 0],
  ['Repairs: up to £950', 1950, 0],
  ['Repairs: £1,100', 2100, 0],
  ['慰问品上限：3000元', 4000, 0],
])(
  '[R14] a named limit is asked about only if the other costs nearly use it up: %s',
  (line, total, asked) => {
    const costs = isChinese(line) ? `${COSTS.zh}\n茶点：100元` : `${COSTS.en}\nTea: £100`
    for (const body of [`${line}\n${costs}`, `${costs}\n${line}`]) {
      const text = inBudget(body)
      expect([totalOf(text), openQuestions(text).length]).toEqual([total, asked])
    }
  },
)

test('[R14] one answer takes a limit with an unknown name out of the costs', () => {
  const text = inBudget(`Ceiling: no more than £1,500\n${COSTS.en}`)
  const after = written(text, { type: 'sum', sum: costsIn(text)[0] ?? expect.unreachable(), as: 'stated' })
  expect([after.plan.budget?.stated?.amount.value, totalOf(after), linesIn(after)]).toEqual([
    1500,
    900,
    linesIn(text),
  ])
})

test.each(['', '\n合计：900元', '\n小计：900元'])(
  '[R14] a cost that repeats a row stays in the text, and is counted once: %j',
  (total) => {
    const text = inMay(`棋赛（经费：600元）\n6月：春游（经费：2000元）\n## 经费预算\n${COSTS.zh}${total}`)
    expect(openQuestions(text)).toMatchObject([{ kind: 'combination' }])
    const after = written(text, ...withoutRepeats(costsIn(text).filter(({ title }) => title === '奖品')))
    expect([linesIn(after), totalOf(after), openQuestions(after)]).toEqual([linesIn(text), 2900, []])
  },
)

const REPEATED =
  '棋赛（经费：9500元）\n6月：春游（经费：20000元）\n## 经费预算\n1、棋赛：9500元\n2、春游：20000元\n3、慰问：12000元\n4、办公：8000元'
const withTicks = (text: ReadText, ticked: RegExp): ReadText =>
  written(text, ...withoutRepeats(costsIn(text).filter(({ title }) => ticked.test(title))))

test.each([
  ['合计', /棋赛|春游/u],
  ['小计', /棋赛|春游/u],
  ['合计', /./u],
])('[R14] an outdated %s is compared with all of its lines, also those that repeat %s', (label, ticked) => {
  const text = withTicks(inMay(`${REPEATED}\n${label}：48000元`), ticked)
  expect(openQuestions(text)).toMatchObject([{ kind: 'wrong-total', parts: { value: 49_500 } }])
  const after = answered(text, 'correctTotal')
  expect([linesIn(after).at(-1), openQuestions(after)]).toEqual([`${label}：49500元`, []])
})

test('[R14] a line that a member called the subtotal of others is no part of an outdated total', () => {
  const lines = '1、慰问：3000元\n2、办公：2000元\n3、日常费：5000元\n4、培训：700元\n合计：9000元'
  const text = withTicks(inMay(`棋赛（经费：600元）\n## 经费预算\n${lines}`), /日常/u)
  expect(openQuestions(text)).toMatchObject([{ kind: 'wrong-total', parts: { value: 5700 } }])
})

test('[R14] a total that its parts do not give is corrected or kept', () => {
  const text = inBudget(`${COSTS.zh}\n小计800元`)
  expect(openQuestions(text)).toMatchObject([{ kind: 'wrong-total', parts: { value: 900 }, row: null }])
  const [corrected, kept] = [answered(text, 'correctTotal'), answered(text, 'keepTotal')]
  expect([linesIn(corrected).at(-1), openQuestions(corrected)]).toEqual(['小计900元', []])
  expect([linesIn(kept), openQuestions(kept)]).toEqual([linesIn(text), []])
})

test('[R14] a budget that lost its dash is asked about once, and can be written as a range', () => {
  const text = inMay('慰问（经费：600010000元）')
  expect(openQuestions(text)).toMatchObject([{ kind: 'sum', row: rowsIn(text)[0]?.key }])
  const after = answered(text, 'rewrite')
  expect([rowsIn(after)[0]?.cost, openQuestions(after)]).toMatchObject([
    { value: 6000, valueMax: 10_000 },
    [],
  ])
})

test.each(['车票：20张×40元=900元', '饮水：20桶×40元＝900元', '午餐20x40=900元', 'Chairs: 20 x £40 = £900'])(
  '[R14] the result of %s is asked about, and stays in the typed plan',
  (line) => {
    const text = inBudget(line)
    expect(openQuestions(text)).toMatchObject([{ kind: 'wrong-total', parts: { value: 800 } }])
    const sum = costsIn(text)[0] ?? expect.unreachable()
    expect(sum.amount.value).toBe(900)
    expect(openQuestions(written(text, { type: 'sum', sum, as: 'cost' }))).toEqual(openQuestions(text))
    expect(openQuestions(answered(text, 'keepTotal'))).toEqual([])
    expect(openQuestions(inBudget(line.replace('900', '800')))).toEqual([])
  },
)

test.each([
  [inMay('Print the bulletins, at about £45 an edition'), 'edition'],
  [inMay('Clean the windows, costing £45 a visit'), 'visit'],
  [inBudget('Mulch: £45 a load'), 'load'],
])('[R14] a price for one of anything is asked about as a rate: %#', (text, per) => {
  expect(text.plan.budget?.leftOut).toMatchObject([{ reason: 'rate', amount: { value: 45, per } }])
})

test.each(["CHF 3'200", '£3 200', '3’200 euros'])('[R14] no part of %s is counted', (sum) => {
  for (const text of [inMay(`Audit, about ${sum}`), inBudget(`Audit: ${sum}`)]) {
    expect([rowsIn(text).flatMap(({ cost }) => cost ?? []), costsIn(text)]).toEqual([[], []])
    expect(openQuestions(text)).not.toEqual([])
  }
})

test.each([
  ['## 月度安排\n5月：游泳，', '180元/3次/月', 1800],
  ['## 月度安排\n5月：游泳，', '180元/3次/月', 180],
  ['## 重点工作\n我们在5月举办球赛，', '每筒90元', 900],
  ['## 工作目标\n1.发展会员30人，', '经费180元/3盒/月', 1800],
  ['## Schedule\nMay: Audit, ', "CHF 3'200", 3200],
  ['## Goals\n- Recruit 30 members, costing ', '£8/5 leaflets', 80],
])(
  '[R14] a row keeps its partly read sum in its words when the total is typed: %j %s',
  (lead, sum, total) => {
    const text = planOf(lead + sum)
    const entry = rowsIn(text)[0] ?? expect.unreachable()
    const after = written(text, { type: 'set', entry, changes: { budget: String(total) } })
    expect(linesIn(after).at(-1)).toContain(sum)
    expect([rowsIn(after)[0]?.cost?.value, openQuestions(after)]).toEqual([total, []])
  },
)
