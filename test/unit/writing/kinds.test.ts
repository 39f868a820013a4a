/** A row's sum counts once whatever its kind becomes, and a decision about one sum leaves the others alone. */
import { describe, expect, test } from 'vitest'
import { totalBudget } from '#shared/reading/budget/total.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { costsIn, costWith, entryWith, linesIn, planOf, tableOf, written } from '../../harness/operations.ts'

const costsOf = (text: ReadText): string[] =>
  costsIn(text).map(({ title, amount }) => `${title} ${amount.value}`)

test('[R13] work that becomes a goal keeps its words, and its budget does not become the target', () => {
  const text = planOf('## 月程安排\n三月份：\n1、组织春游，经费820元')
  const after = written(text, { type: 'kind', of: entryWith(text, '春游'), kind: 'goal' })
  expect(after.plan.goals).toMatchObject([{ value: null, amount: { value: 820 } }])
  expect(linesIn(after)).toEqual(linesIn(text))
})

test('[R14] a budget line that became work and then a goal counts once', () => {
  const text = planOf(
    '## 工作目标\n1、建成书屋2个\n## 经费预算\n1、奖品：3000元\n2、场地：1500元\n合计：4500元',
  )
  const work = written(text, { type: 'kind', of: costWith(text, '奖品'), kind: 'monthlyItem' })
  const goal = written(work, { type: 'kind', of: entryWith(work, '奖品'), kind: 'goal' })
  expect(linesIn(goal)).toEqual(
    linesIn(written(text, { type: 'kind', of: costWith(text, '奖品'), kind: 'goal' })),
  )
  expect(costsOf(goal)).toEqual(['场地 1500'])
})

test.each(['三月', '待定'])('work in the row of %s keeps its title as a cost', (time) => {
  const text = planOf(
    `## 月程安排\n${tableOf('月份|主要工作', '二月|走访职工', `${time}|1.整理档案¶2.组织春游（经费：820元）`)}`,
  )
  expect(costsOf(written(text, { type: 'kind', of: entryWith(text, '春游'), kind: 'cost' }))).toEqual([
    '组织春游 820',
  ])
})

test('[R14] counting the sums below a list leaves its last cost counted', () => {
  const text = planOf(
    '## 经费预算\n1、奖品：3000元\n2、场地：1500元\n合计：4500元\n另有上级补助5150元。\n去年结余670元。',
  )
  const open = text.plan.budget?.leftOut ?? []
  const after = written(text, ...open.map((sum) => ({ type: 'sum', sum, as: 'cost' }) as const))
  expect(costsIn(after).map(({ amount }) => amount.value)).toEqual([3000, 1500, 5150, 670])
})

test('a new total budget does not overwrite the 合计 of lines that are left out', () => {
  const text = planOf('## 经费预算\n1、饮用水：240元\n合计：240元')
  const dropped = written(text, { type: 'drop', entry: costWith(text, '饮用水') })
  const after = written(dropped, { type: 'budget', words: '8000' })
  expect(linesIn(after).slice(1)).toEqual(['本计划总预算为8000元。', '1、饮用水：240元', '合计：240元'])
})

test('a sum that was the total budget does not become a cost when another replaces it', () => {
  const text = planOf('## 经费预算\n1、场地：1500元\n2、文体活动：9000元\n另有上级补助5150元。')
  const sums = [...costsIn(text).slice(1), ...(text.plan.budget?.leftOut ?? [])]
  const after = sums.reduce((now, sum) => written(now, { type: 'sum', sum, as: 'stated' }), text)
  expect([after.plan.budget?.stated?.amount.value, costsOf(after)]).toEqual([5150, ['场地 1500']])
})

test('a row of a table that becomes a goal and then work again keeps its words and its budget', () => {
  const text = planOf(
    `## 月程安排\n${tableOf('月份|工作内容|经费（元）', '3月|走访职工|', '5月|职工体检|1330')}`,
  )
  const goal = written(text, { type: 'kind', of: entryWith(text, '体检'), kind: 'goal' })
  const work = written(goal, { type: 'kind', of: entryWith(goal, '体检'), kind: 'monthlyItem' })
  expect([linesIn(work), work.plan.monthly[1]?.amount?.value]).toEqual([linesIn(text), 1330])
})

test('[R14] a cost that was work for a while becomes a goal as any cost does', () => {
  const text = planOf(
    '## 工作目标\n1、建成书屋2个\n## 经费预算\n1、奖品：3000元\n2、场地：1500元\n合计：4500元',
  )
  const work = written(text, { type: 'kind', of: costWith(text, '奖品'), kind: 'monthlyItem' })
  const cost = written(work, { type: 'kind', of: entryWith(work, '奖品'), kind: 'cost' })
  const goal = written(cost, { type: 'kind', of: costWith(cost, '奖品'), kind: 'goal' })
  expect([costsOf(goal), linesIn(goal).at(-1)]).toEqual([['场地 1500'], '合计：1500元'])
})

const totalOf = ({ plan }: ReadText) => totalBudget(plan).sums[0]?.total.value
const turned = (now: ReadText, kind: 'goal' | 'monthlyItem') =>
  written(now, { type: 'kind', of: entryWith(now, '押金'), kind })

describe.each([
  ['a list', '三月份：\n1、替职工讨回押金900元'],
  ['a table', tableOf('月份|工作内容', '3月|替职工讨回押金900元', '5月|走访职工')],
  ['prose', '拟在3月替职工讨回押金900元。'],
])('[R14] an unclear sum of work in %s', (_place, lines) => {
  const text = planOf(`## 月程安排\n${lines}`)

  test('is not counted by a change of kind', () => {
    const goal = turned(text, 'goal')
    const work = turned(goal, 'monthlyItem')
    expect([text, goal, work].map(totalOf)).toEqual([undefined, undefined, undefined])
    expect(linesIn(work)).toEqual(linesIn(text))
  })

  test('stays counted through a change of kind, once the author has counted it', () => {
    const open = text.plan.budget?.leftOut ?? []
    const counted = written(text, ...open.map((sum) => ({ type: 'sum', sum, as: 'cost' }) as const))
    const goal = turned(counted, 'goal')
    expect([counted, goal, turned(goal, 'monthlyItem')].map(totalOf)).toEqual([900, 900, 900])
  })
})

test('a numbered task that became a goal is named without its number, and leaves no goal when it is deleted', () => {
  const text = planOf('## 主要工作\n1. 每季度开展技能比武。\n2. 每月走访困难家庭，具体办法另行通知。')
  const goal = written(text, { type: 'kind', of: entryWith(text, '走访'), kind: 'goal' })
  expect(goal.plan.goals.map(({ title }) => title)).toEqual(['每月走访困难家庭'])
  const after = written(goal, { type: 'delete', entry: entryWith(goal, '走访') })
  expect([after.plan.goals, linesIn(after).at(-1)]).toEqual([[], '2. 具体办法另行通知。'])
})
