/** Deleting one row of a sentence or a cell removes its own words, and leaves its neighbours' words and sums. */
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
