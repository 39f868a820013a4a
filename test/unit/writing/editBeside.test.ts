/** Deleting or renaming one row of a sentence or a cell leaves its neighbours' words and sums. */
import { expect, test } from 'vitest'
import { costsIn, costWith, entryWith, linesIn, planOf, tableOf, written } from '../../harness/operations.ts'

function withCost(body: string, words: string) {
  const text = planOf(body)
  return written(text, { type: 'kind', of: entryWith(text, words), kind: 'cost' })
}

test.for([
  ['## 一、主要工作\n5月举办合唱比赛，6月检查食堂卫生（预算：200元）。', '食堂', '5月举办合唱比赛。'],
  [
    '## Calendar\nHold a disco in May, and paint the hut in June (Budget: £80).',
    'hut',
    'Hold a disco in May.',
  ],
  [
    `## 一、月程安排${tableOf('时间|工作安排', '5月|1.举办合唱比赛；2.检查食堂卫生（负责人：马超；预算：200元）；3.植树')}`,
    '食堂',
    '5月|1.举办合唱比赛；2.植树',
  ],
] as const)('a cost that was a task goes alone, with its fields: %s', ([body, words, left]) => {
  const text = withCost(body, words)
  expect(linesIn(written(text, { type: 'delete', entry: costWith(text, words) })).at(-1)).toBe(left)
})

const TWO_TASKS = '## 一、主要工作\n5月举办合唱比赛（经费：700元），6月组织长跑（经费：200元）。'

test.for([
  [TWO_TASKS, '长跑', '饮用水', '5月举办合唱比赛（经费：700元），饮用水（时间：6月；经费：200元）。'],
  [
    '## Calendar\nWe will hold a disco in May and run a quiz in June with a budget of $200.',
    'quiz',
    'Prizes',
    'We will hold a disco in May and Prizes (Date: June; Budget: $200).',
  ],
] as const)(
  'a cost that was a task stays apart under a name with no month: %s',
  ([body, words, what, line]) => {
    const text = withCost(body, words)
    const after = written(text, { type: 'set', entry: costWith(text, words), changes: { what } })
    expect(linesIn(after).at(-1)).toBe(line)
    expect(costsIn(after)).toMatchObject([{ title: what, amount: { value: 200 } }])
    expect(after.plan.monthly.map(({ amount }) => amount)).toEqual(
      text.plan.monthly.map(({ amount }) => amount),
    )
  },
)

test('such a name cannot be suggested if the task before it would take its words', () => {
  const text = { ...withCost(TWO_TASKS, '长跑'), isWordsOnly: true }
  const entry = costWith(text, '长跑')
  expect(() => written(text, { type: 'set', entry, changes: { what: '饮用水' } })).toThrow('notSuggestible')
})

test('a cost whose title reaches back over a goal leaves that goal', () => {
  const plan = planOf('## 一、工作目标\n发展志愿者15名，上年结余300元。')
  const counts = (plan.plan.budget?.leftOut ?? []).map((sum) => ({ type: 'sum', sum, as: 'cost' }) as const)
  const text = written(plan, ...counts)
  const after = written(text, { type: 'delete', entry: costWith(text, '结余') })
  expect(linesIn(after).at(-1)).toBe('发展志愿者15名。')
})

test('a goal leaves the sum of a cost before it, although that label now ends the paragraph', () => {
  const text = withCost(
    '## 一、工作目标\n建成母婴室2间（负责人：马超）；培训班组长60人（预算：900元）；发展志愿者15名。',
    '班组长',
  )
  const after = written(text, { type: 'delete', entry: entryWith(text, '志愿者') })
  expect(linesIn(after).at(-1)).toBe('建成母婴室2间（负责人：马超）；培训班组长60人（本项经费：900元）。')
  expect(costsIn(after).map(({ amount }) => amount.value)).toEqual([900])
})
