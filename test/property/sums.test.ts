import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { SUM_ROLES } from '#shared/plan/decisions/decision.ts'
import { decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { sumDecision } from '#shared/plan/decisions/parts.ts'
import { type BudgetEntry, totalBudget } from '#shared/reading/budget/total.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { sumsInProse } from '#shared/reading/reader/values/proseSums.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { readText } from '#shared/writing/write.ts'
import { sampled } from '../harness/cases.ts'
import { tableOf, textOf } from '../harness/operations.ts'

/** Each # becomes a figure that the text has nowhere else, so that a sum can be followed by its value. */
const CLAUSES = [
  '奖品#元',
  '春游：#元',
  '3月举办讲座，经费#元',
  '4月棋赛（经费：#元）',
  '（经费：#元）',
  '经费：#元',
  '每人#元',
  '共#元',
  '合计：#元',
  '小计#元',
  '其中饮用水#元',
  '全年预算#元',
  '全年费用控制在#元以内',
  '上级补助#元',
  '去年支出#元',
  '筹集助学金#元',
  '报名费#元',
  '每月办讲座，每次#元',
  '比上年增加#元',
  'Hall hire is £#',
  '10 April: Plant sale (£#)',
  'Raise at least £#',
  'Total £#',
  '开展走访',
]
const OPENINGS = ['', '', '1、', '（一）', '- ', '5月：', '## ']
const HEADINGS = [
  '## 经费预算',
  '## 活动安排',
  '## 工作目标',
  '## 经费来源',
  '### 支出',
  '## Budget',
  '## 去年工作回顾',
]
const HEADERS = [
  '项目|金额（元）|备注',
  '时间|工作内容|经费',
  '项目|去年|今年',
  'Item|Notes|Cost',
  '项目|单价|小计',
]

const clause = fc.constantFrom(...CLAUSES)
const line = fc
  .tuple(
    fc.constantFrom(...OPENINGS),
    fc.array(clause, { minLength: 1, maxLength: 3 }),
    fc.constantFrom('，', '。', '；', '\t', ''),
  )
  .map(([opening, clauses, joint]) => opening + clauses.join(joint))
const cell = fc.oneof(clause, fc.constantFrom('', '3月', '春游', '合计', '收入', '#元', '£#'))
const table = fc
  .tuple(fc.constantFrom(...HEADERS), fc.array(fc.tuple(cell, cell, cell), { minLength: 1, maxLength: 4 }))
  .map(([header, rows]) => tableOf(header, ...rows.map((row) => row.join('|'))))
const source = fc
  .array(
    fc.oneof(
      { arbitrary: line, weight: 5 },
      fc.constantFrom(...HEADINGS),
      table,
      fc.string({ maxLength: 12 }).filter((one) => !one.includes('#')),
    ),
    { maxLength: 10 },
  )
  .map((parts) => {
    let figure = 3000
    return `# 2027年工会工作计划\n\n${parts.join('\n\n').replace(/(?<!^|\n|#)#(?!#)|(?<=^|\n)#(?=元)/gu, () => String((figure += 7)))}`
  })

/** The roles of each sum that the money grammar finds, from the typed plan and its total alone. */
function rolesIn({ plan, text }: ReadText) {
  const { costs = [], income = [], budget } = plan
  const counted = [...totalBudget(plan).costs.keys()]
  const lists = {
    counted: costs,
    income,
    stated: budget?.stated ? [budget.stated] : [],
    subtotal: budget?.subtotals ?? [],
    leftOut: budget?.leftOut ?? [],
  }
  return text.blocks.flatMap((block) =>
    sumsInProse(block.text).map(({ start, end, amount }) => {
      const words = block.text.slice(start, end)
      const roles = Object.entries(lists).flatMap(([role, sums]) =>
        sums
          .filter((one) => one.block === block.id && one.start < end && start < one.start + one.quote.length)
          .map(() => role),
      )
      const isBudget = (entry: BudgetEntry) =>
        entry.amount?.value === amount.value || entry.words?.budget?.includes(words)
      const isOnlyWorking = counted.every((entry) => entry.amount?.value !== amount.value) && roles.length > 0
      return { words, roles: counted.some(isBudget) && !isOnlyWorking ? [...roles, 'counted'] : roles }
    }),
  )
}

test('[R14] each sum of any text is counted, the stated budget, a subtotal or left out', async () => {
  const seen = new Set()
  await fc.assert(
    fc.property(source, (markdown) => {
      const text = textOf(markdown)
      const sums = rolesIn(text)
      for (const { roles } of sums) seen.add(roles[0])
      expect(sums.filter(({ roles }) => roles.length !== 1)).toEqual([])
      expect(readPlan(text.front, text.blocks)).toEqual(text.plan)
    }),
    { numRuns: sampled(150, 20_000) },
  )
  // In prose, only a member says that a sum is income.
  expect(seen).toEqual(new Set(SUM_ROLES.filter((role) => role !== 'income')))
})

test('[R14] a sum gets the role that a member gives it, and every other sum still has one', async () => {
  await fc.assert(
    fc.property(source, fc.nat(), fc.constantFrom(...SUM_ROLES), (markdown, pick, role) => {
      const { front, blocks, plan } = textOf(markdown)
      const sums = [...(plan.costs ?? []), ...(plan.budget?.leftOut ?? []), ...(plan.budget?.subtotals ?? [])]
      const sum = sums[pick % sums.length]
      fc.pre(sum !== undefined)
      const after = rolesIn(
        readText({ front: { ...front, decisions: decisionsOf([sumDecision(sum, role)]) }, blocks }),
      )
      expect(after.filter(({ roles }) => roles.length !== 1)).toEqual([])
      for (const { roles } of after.filter(({ words }) => words === sum.quote)) expect(roles).toEqual([role])
    }),
    { numRuns: sampled(100, 20_000) },
  )
})
