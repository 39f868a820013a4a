import { describe, expect, test } from 'vitest'
import { decisionsOf } from '#shared/reading/table/decisions.ts'
import type { MoneyOffer } from '#shared/reading/table/moneyOffers.ts'
import type { Sum } from '#shared/plan/plan.ts'
import { looseFigures } from '#shared/reading/reader/sums/looseFigures.ts'
import type { ReadText } from '#shared/writing/workingCopy.ts'
import { costsIn, linesIn, planOf, rowsIn, written } from '../../harness/operations.ts'

const isChinese = (text: string): boolean => /\p{Script=Han}/u.test(text)
const inMay = (body: string): ReadText =>
  planOf(isChinese(body) ? `## 月度安排\n5月：${body}` : `## Schedule\nMay: ${body}`)
const inBudget = (body: string): ReadText => planOf(`## ${isChinese(body) ? '经费预算' : 'Budget'}\n${body}`)
const offersIn = (text: ReadText): MoneyOffer[] =>
  decisionsOf(text).filter((one) => one.kind === 'overall' || one.kind === 'wrong-total')
const firstOffer = (text: ReadText): MoneyOffer => offersIn(text)[0] ?? expect.unreachable()

function firstFigure({ blocks, text }: ReadText): Sum {
  const { sum } = blocks.flatMap((block) => looseFigures(block))[0] ?? expect.unreachable()
  return { ...sum, amount: { ...sum.amount, unit: text.conventions.currency } }
}

describe('[R14] a figure that nothing accounts for', () => {
  test.each([
    ['场地费1800', undefined, '场地费1800元', [1800]],
    ['奖品 300；茶点：200', undefined, '奖品 300元；茶点：200元', [300, 200]],
    ['Hall: £50\n120 for prizes', undefined, '£120 for prizes', [50, 120]],
    ['午餐每人40', '800', '午餐每人40（经费：800元）', [800]],
  ])('becomes a cost, or is left out: %s', (body, total, line, values) => {
    const text = inBudget(body)
    const sum = firstFigure(text)
    const counted = written(text, { type: 'figure', sum, as: 'cost', ...(total && { total }) })
    expect([
      linesIn(counted).at(-1),
      costsIn(counted).map(({ amount }) => amount.value),
      offersIn(counted),
    ]).toEqual([line, values, []])
    const left = written(text, { type: 'figure', sum, as: 'leftOut' })
    expect([linesIn(left), left.plan, offersIn(left)]).toEqual([linesIn(text), text.plan, []])
  })

  test('becomes the total budget', () => {
    const text = inBudget('奖品：300元\n拢共900')
    const after = written(text, { type: 'figure', sum: firstFigure(text), as: 'stated' })
    expect([after.plan.budget?.stated?.amount.value, offersIn(after)]).toEqual([900, []])
  })
})

test.each([
  inMay('棋赛，经费300元\n6月：春游，经费600元\n## 其他事项\n以上共需经费900元，由行政承担。'),
  inBudget('The lot: £900\nHall: £300\nPrizes: £600'),
  inBudget('Hall: £300\nPrizes: £450\nWe hope to spend £900 in all.'),
])('[R14] a sum that covers the others is offered as the total budget: %#', (text) => {
  const offer = firstOffer(text)
  expect(offer).toMatchObject({ kind: 'overall', sum: { amount: { value: 900 } } })
  const stated = written(text, { type: 'sum', sum: offer.sum, as: 'stated' })
  expect([stated.plan.budget?.stated?.amount.value, offersIn(stated)]).toEqual([900, []])
  expect(offersIn(written(text, { type: 'sum', sum: offer.sum, as: 'subtotal' }))).toEqual([])
})

test.each(['车票：20张×40元=900元', '饮水：20桶×40元＝900元', '午餐20x40=900元', 'Chairs: 20 x £40 = £900'])(
  '[R14] the result of %s is asked about, and stays in the typed plan',
  (line) => {
    const text = inBudget(line)
    expect(offersIn(text)).toMatchObject([{ kind: 'wrong-total', parts: { value: 800 } }])
    const sum = costsIn(text)[0] ?? expect.unreachable()
    expect(sum.amount.value).toBe(900)
    expect(offersIn(written(text, { type: 'sum', sum, as: 'cost' }))).toEqual(offersIn(text))
    expect(offersIn(inBudget(line.replace('900', '800')))).toEqual([])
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
    expect(decisionsOf(text)).not.toEqual([])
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
    expect([rowsIn(after)[0]?.cost?.value, decisionsOf(after)]).toEqual([total, []])
  },
)
