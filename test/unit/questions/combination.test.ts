/** The switch between the tasks' costs and the budget's lines. */
import { expect, test } from 'vitest'
import { combinationChange } from '#shared/questions/combination.ts'
import { totalFixes } from '#shared/questions/oneTotal.ts'
import { openQuestions } from '#shared/questions/questions.ts'
import { twoTotalsOf } from '#shared/questions/twoTotals.ts'
import { moneyOfPlan } from '#shared/reading/budget/remainder.ts'
import { applyToText } from '#shared/writing/change/change.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { readText } from '#shared/writing/write.ts'
import { testId } from '../../harness/ids.ts'
import { linesIn, planOf, tableOf, written } from '../../harness/operations.ts'

const TASKS = '## Schedule\nJune: Summer fete (Budget: £450)\nJuly: Quiz (Budget: £120)\n## Budget\n'
const LINES = 'Summer fete: £450\nQuiz: £120\nInsurance: £6,130\n'

const switched = (text: ReadText, includes: boolean): ReadText =>
  readText(applyToText(text, combinationChange(text, includes, testId)))
const totalsIn = ({ plan }: ReadText) => [
  moneyOfPlan(plan).totals[0]?.value,
  plan.budget?.stated?.amount.value,
]

test.each([
  [`${TASKS}${LINES}Total: £6,700`, ['Allotted to tasks (see the text): £570', 'Total: £7,270']],
  [
    '## 月度安排\n6月：游园（经费：570元）\n## 经费预算\n1、游园：570元\n2、保险：6130元\n合计：6700元',
    ['各项任务经费（见正文）：570元', '合计：7270元'],
  ],
])('[R14] the text’s total follows the switch, there and back: %#', (source, lastLines) => {
  const text = planOf(source)
  expect(linesIn(switched(text, true))).toEqual(linesIn(text))
  const added = switched(text, false)
  expect(linesIn(added).slice(-2)).toEqual(lastLines)
  expect([totalsIn(added), twoTotalsOf(added), openQuestions(added)]).toEqual([[7270, 7270], null, []])
  const back = switched(added, true)
  expect([linesIn(back), totalsIn(back), openQuestions(back)]).toEqual([linesIn(text), [6700, 6700], []])
})

test.each(['Total budget: £6,700', 'Total: £9,000'])(
  '[R14] the switch does not raise a limit: %s',
  (limit) => {
    const text = planOf(TASKS + LINES + limit)
    const added = switched(text, false)
    expect([linesIn(added), twoTotalsOf(added)]).toEqual([linesIn(text), null])
  },
)

const withAnnex = ({ front, blocks }: ReadText): ReadText =>
  readText({ front: { ...front, fields: 'annex' }, blocks })
const onTop = (text: ReadText): ReadText => written(text, { type: 'costsInclude', entries: false })
const fixesOf = (text: ReadText): string[] =>
  totalFixes(text, testId).map(({ name, total }) => `${name} ${total.value}`)

const BUDGETS = {
  lines: `${LINES}Total: £6,700`,
  list: '- Events: £570\n- Insurance: £6,130\n- Total: £6,700',
  table: tableOf('Item|Amount', 'Events|£570', 'Insurance|£6,130', 'Total|£6,700'),
  'numbered table': tableOf('No.|Item|Amount (£)', '1|Events|570', '2|Insurance|6130', '|Total|6700'),
  'stated budget': `Total budget: £9,000\n${LINES}Total: £6,700`,
}

test.each(Object.entries(BUDGETS))(
  '[R14] either answer leaves one total, and is undone by the other: %s',
  (_, budget) => {
    const text = onTop(planOf(TASKS + budget))
    expect(twoTotalsOf(text)).toMatchObject({ inText: { amount: { value: 6700 } }, total: { value: 7270 } })
    expect(fixesOf(text)).toEqual(['included 6700', 'added 7270'])
    const added = switched(text, false)
    expect(linesIn(added).join('\n')).toMatch(/Allotted to tasks.*570[^]*Total\W+7,?270/u)
    expect([twoTotalsOf(added), openQuestions(added)]).toEqual([null, []])
    expect(linesIn(switched(added, true))).toEqual(linesIn(text))
  },
)

test('[R14] a total that still has the tasks on top is found after a program has included them', () => {
  const added = switched(planOf(TASKS + BUDGETS.lines), false)
  expect(fixesOf(written(added, { type: 'costsInclude', entries: true }))).toEqual([
    'included 6700',
    'added 7270',
  ])
})

test('[R14] any other figure below the costs is a second total beside an annex', () => {
  const text = onTop(planOf(`${TASKS}${LINES}Total: £9,000`))
  expect(twoTotalsOf(text)).toBeNull()
  const printed = withAnnex(text)
  expect(
    totalFixes(printed, testId).map(({ change }) => linesIn(readText(applyToText(printed, change))).at(-1)),
  ).toEqual(['Total: £7,270', 'Total budget: £9,000'])
})

test.each([`Total budget: £9,000\n${LINES}`, `${LINES}Total: up to £9,000`, 'Total: £9,000'])(
  '[R14] a limit is no second total: %s',
  (budget) => expect(twoTotalsOf(withAnnex(onTop(planOf(TASKS + budget))))).toBeNull(),
)
