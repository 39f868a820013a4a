/** The switch between the tasks' costs and the budget's lines. */
import { expect, test } from 'vitest'
import { combinationChange, twoTotalsOf } from '#shared/questions/combination.ts'
import { openQuestions } from '#shared/questions/questions.ts'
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

test('[R14] two totals are found where the text’s has not followed', () => {
  const two = { inText: { quote: expect.stringContaining('6,700') as string }, total: { value: 7270 } }
  const text = planOf(`${TASKS}${LINES}Total: £6,700`)
  expect(twoTotalsOf(written(text, { type: 'costsInclude', entries: false }))).toMatchObject(two)
  const table = planOf(TASKS + tableOf('Item|Amount', 'Events|£570', 'Insurance|£6,130', 'Total|£6,700'))
  expect(twoTotalsOf(switched(table, false))).toMatchObject(two)
})
