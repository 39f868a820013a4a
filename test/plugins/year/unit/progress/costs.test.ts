import { describe, expect, test } from 'vitest'
import type * as Y from 'yjs'
import { BlockId } from '#shared/plan/ids.ts'
import { decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { sumDecision } from '#shared/plan/decisions/parts.ts'
import { writeDecisions } from '#shared/text/decisions.ts'
import { draftNextYear } from '#shared/plugins/year/nextYear/draft.ts'
import { buildBaseline } from '#shared/plugins/year/progress/baseline/build.ts'
import { formatSpending } from '#shared/plugins/year/progress/format.ts'
import { createContext } from '#shared/plugins/year/summary/context.ts'
import { summaryTableLines } from '#shared/plugins/year/summary/table.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { frozenPlanOf } from '#shared/record/adoption/freeze.ts'
import type { FrozenPlan } from '#shared/record/adoption/frozen.ts'
import { Baseline } from '#shared/record/progress/baseline.ts'
import type { ProgressEvent } from '#shared/record/progress/events.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { storedNodes } from '#shared/text/storedNodes.ts'
import { costedDoc } from '../../../../fixtures/costedPlan.ts'
import { progressOf, reported, versionOf } from '../../../../harness/progress.ts'

/** The baseline goes through its schema, as it does on its way to a device. */
const yearOf = (frozen: FrozenPlan, ...events: ProgressEvent[]) =>
  progressOf(Baseline.parse(buildBaseline({ ...versionOf('计划'), frozen })), events)

const budgetOf = (frozen: FrozenPlan) => yearOf(frozen).budget

function decideAll(doc: Y.Doc, role: 'stated' | 'leftOut'): Y.Doc {
  for (const sum of frozenPlanOf(doc).plan.budget?.leftOut ?? [])
    writeDecisions(doc, decisionsOf([sumDecision(sum, role)]))
  return doc
}

test.each([
  ['added', 18_000],
  ['included', 15_000],
  ['undecided', null],
] as const)('[R14] a year whose costs are %s has the total of its table', (combination, planned) => {
  expect(budgetOf(frozenPlanOf(costedDoc(combination)))).toMatchObject({ planned, basis: 'items' })
})

test('[R14] a sum that the author called the budget is the year’s', () => {
  const doc = decideAll(costedDoc('added', '另有报名费5万元。'), 'stated')
  expect(budgetOf(frozenPlanOf(doc))).toMatchObject({ planned: 50_000, basis: 'text' })
})

test('[R14] a plan that was frozen without costs keeps the sum of its rows', () => {
  const frozen = frozenPlanOf(costedDoc('added'))
  const { costs: _costs, budget: _budget, ...plan } = frozen.plan
  expect(budgetOf({ ...frozen, plan }).planned).toBe(3000)
})

const spend = (spent: number): ProgressEvent => reported({ date: '2027-03-08', spent })

/** The line of 执行, the digest, the workbook and the binder, then the summary's rows about money. */
function printed(frozen: FrozenPlan, ...events: ProgressEvent[]): string[] {
  const progress = yearOf(frozen, ...events)
  const rows = summaryTableLines(createContext(progress, 'year-end'), []).map((cells) => cells.join('|'))
  return [formatSpending(progress.budget, '元', 'zh-Hans'), ...rows.filter((row) => row.startsWith('经费'))]
}

describe('[R14] the remainder of a year', () => {
  const UNDECIDED = '另有报名费5000元。'

  test.each([1000, 30_000])('is not given while a sum is undecided, with %d spent', (spent) => {
    expect(printed(frozenPlanOf(costedDoc('added', UNDECIDED)), spend(spent))).toEqual([
      `预算18000元，另有1项未计入，已支出${spent}元`,
      `经费支出|18000元，另有1项未计入|${spent}元`,
    ])
  })

  test.each([
    ['a total that its costs do not add up to', costedDoc('added', '合计：16000元')],
    ['a subtotal that its costs do not add up to', costedDoc('added', '小计：16000元', '3、图书：500元')],
    [
      'a budget that is not yet known',
      costedDoc('added', '三、其他安排', '四月份：', '1、体检（经费：另行申请）'),
    ],
  ])('is not given beside %s', (_, doc) => {
    const lines = printed(frozenPlanOf(doc), spend(1000))
    expect(lines).toEqual([
      expect.stringMatching(/^预算.*已支出1000元$/u),
      expect.stringMatching(/^经费支出/u),
    ])
  })

  test('is given once the author has decided', () => {
    const frozen = frozenPlanOf(decideAll(costedDoc('added', UNDECIDED), 'leftOut'))
    expect(printed(frozen, spend(1000))).toEqual([
      '预算18000元，已支出1000元，剩余17000元',
      '经费支出|18000元|1000元',
      '经费结余|—|17000元',
    ])
  })

  test('is given for a total that the chair sets or the text states, which no other sum changes', () => {
    const line = '预算20000元，已支出1000元，剩余19000元'
    const set = { kind: 'budget-set', amount: 20_000 } as const
    expect(printed(frozenPlanOf(costedDoc('added', UNDECIDED)), spend(1000), set)[0]).toBe(line)
    expect(printed(frozenPlanOf(costedDoc('added', '全年总预算20000元。', UNDECIDED)), spend(1000))[0]).toBe(
      line,
    )
  })

  test('stays as it was for a plan that an earlier release froze', () => {
    const frozen = frozenPlanOf(costedDoc('added', '三、其他安排', '四月份：', '1、体检（经费：每人200元）'))
    const { costs: _costs, budget: _budget, ...plan } = frozen.plan
    expect(printed({ ...frozen, plan }, spend(1000))[0]).toBe(
      '预算3000元，另有1项未计入，已支出1000元，剩余2000元',
    )
  })
})

test('next year’s draft keeps the decisions about sums', () => {
  const doc = decideAll(costedDoc('included', '另有报名费5000元。'), 'leftOut')
  const source = { front: blocksOfDoc(doc).front, nodes: storedNodes(doc), progress: null }
  const { front, blocks } = draftNextYear(source, 1, () => BlockId.parse('new'))
  expect(readPlan(front, blocks)).toMatchObject({
    title: '2028年工会工作计划',
    budget: { costsIncludeEntries: true, leftOut: [{ quote: '5000元', isDecided: true }] },
  })
})
