/** A sum that was only partly read is not counted until the author types what it comes to. */
import { expect, test } from 'vitest'
import { totalBudget, uncountedSums } from '#shared/reading/budget/total.ts'
import { openQuestions } from '#shared/questions/questions.ts'
import type { DecideSum } from '#shared/writing/operations.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { allAbout } from '#shared/plan/decisions/decisions.ts'
import { costWith, entryWith, linesIn, planOf, tableOf, written } from '../../harness/operations.ts'

const inBudget = (body: string): ReadText =>
  planOf(`## ${/\p{Script=Han}/u.test(body) ? '经费预算' : 'Expenses'}\n${body}`)
const costsOf = ({ plan }: ReadText): string[] =>
  (plan.costs ?? []).map(({ title, amount }) => `${title} ${amount.value}`)

function counting({ plan }: ReadText): DecideSum {
  const [sum] = uncountedSums(plan)
  if (sum === undefined) throw new Error('no sum is left out')
  return { type: 'sum', sum, as: 'cost' }
}

test.each([
  ['饮水：80元/5桶/周', '饮水：80元/5桶/周（经费：960元）', '饮水'],
  ['1、饮水：16元/桶。', '1、饮水：16元/桶（经费：960元）。', '饮水'],
  ['饮水：16元每桶', '饮水：16元每桶（经费：960元）', '饮水'],
  ['饮水：每桶16元', '饮水：每桶16元（经费：960元）', '饮水'],
  ['饮水：每人20元', '饮水：每人20元（经费：960元）', '饮水'],
  ['饮水（经费：80元/5桶）', '饮水（经费：80元/5桶（合计960元））', '饮水'],
  ['PICNIC -$960', 'PICNIC -$960 (Budget: $960)', 'PICNIC'],
  ['Hall: € 1 960.', 'Hall: € 1 960 (Budget: €960).', 'Hall'],
  ['Hall: 1 960 €', 'Hall: 1 960 € (Budget: €960)', 'Hall'],
  [tableOf('Item|Cost', 'Hall|€80/5 days'), 'Hall|€80/5 days (total €960)', 'Hall'],
  [tableOf('项目|金额', '饮水|80元/5桶/周'), '饮水|80元/5桶/周（合计960元）', '饮水'],
])('%s counts only as the typed sum, and keeps its words', (body, line, title) => {
  const text = inBudget(body)
  expect(costsOf(text)).toEqual([])
  expect(text.plan.budget?.leftOut.map(({ reason }) => reason).join()).toMatch(/^(?:partial|rate)$/u)
  const after = written(text, { ...counting(text), total: '960' })
  expect([linesIn(after).at(-1), costsOf(after), openQuestions(after)]).toEqual([line, [`${title} 960`], []])
  expect(allAbout('sum', after.front.decisions)).toEqual([])
})

test('such a cost is edited and deleted like any other', () => {
  const text = inBudget('报刊：600元\n饮水：80元/5桶/周（经费：960元）')
  const entry = costWith(text, '饮水')
  const changed = written(text, { type: 'set', entry, changes: { what: '桶装水', budget: '1000' } })
  expect(linesIn(changed).at(-1)).toBe('桶装水：80元/5桶/周（经费：1000元）')
  expect(linesIn(written(text, { type: 'delete', entry })).at(-1)).toBe('报刊：600元')
})

test('a figure that was counted as it stood keeps its words too, and words without a sum are refused', () => {
  const open = inBudget('饮水：80元/5桶/周')
  expect(() => written(open, { ...counting(open), total: '看情况' })).toThrow('needsAmount')
  const text = written(open, counting(open))
  const after = written(text, { type: 'set', entry: costWith(text, '饮水'), changes: { budget: '960' } })
  expect([linesIn(after).at(-1), costsOf(after)]).toEqual(['饮水：80元/5桶/周（经费：960元）', ['饮水 960']])
})

test('a slash between costs is no rate, and the total of several sums overrules none', () => {
  expect(inBudget('奖品300元/茶点200元').plan.costs).toHaveLength(2)
  expect(costsOf(inBudget('奖品300元，午餐每人30元（合计900元）'))).toEqual(['奖品 300'])
})

test('a task’s partly read sum is a doubt, and in no total', () => {
  const { plan } = planOf('## 月度安排\n5月：订水，经费80元/5桶/周')
  expect([plan.monthly[0]?.doubt?.reason, totalBudget(plan).sums]).toEqual(['partial', []])
})

test.each(['组织春游，每人50元', '组织春游，每人50元，自愿参加'])(
  'the rate of %s needs no answer beside its own budget',
  (words) => {
    const text = planOf(`## 月度安排\n4月：${words}（经费：2000元）`)
    const after = written(text, { type: 'kind', of: entryWith(text, '春游'), kind: 'cost' })
    expect([costsOf(after), uncountedSums(after.plan)]).toEqual([[`${words} 2000`], []])
  },
)

test('a total that is entered for a figure that was left out counts', () => {
  const text = inBudget('Prizes: £50\nHall: KSh 5,000')
  const left = written(text, { ...counting(text), as: 'leftOut' })
  const after = written(left, { ...counting(text), total: '30' })
  expect(after.plan.costs?.map(({ amount }) => amount.value)).toEqual([50, 30])
})
