/** The reader counts some of these lines only while the total agrees, so a merge must not add them up under a stale one. */
import { expect, test } from 'vitest'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { costsIn, linesIn } from '../../harness/operations.ts'
import { accepted, dismiss, inBothOrders, make, merged, remove, retype, set, shared } from './apart.ts'

const WORKINGS = shared(`## 经费预算
1. 场地：400元（含灯光）
2. 布置用品（可重复使用）：
横幅：2条×35元=70元
3. 保险：21人×2元=42元
4. 号码布：12条(20个/条)×4元=48元
5. 奖励：男子组： 女子组：
奖杯：3人×40元=120元 奖牌：6人×15元=90元
锦旗：2人×25元=50元 纪念册：8人×10元=80元
合计：900元`)

const budgetOf = (text: ReadText) => [linesIn(text).at(-1), costsIn(text).length]
const titlesIn = (text: ReadText): string[] => costsIn(text).map(({ title }) => title)
const [hall, insurance] = [set('场地', { budget: '500元' }), set('保险', { budget: '52元' })]

test('two changed costs give the right total, and every cost still counts', () => {
  for (const { kept, conflicts } of inBothOrders(WORKINGS, [hall], [insurance]))
    expect([budgetOf(kept), conflicts]).toEqual([['合计：1010元', 8], []])
})

test.for([
  { colleague: [], total: '合计：910元' },
  { colleague: [hall], total: '合计：1010元' },
])('an accepted suggestion gives $total', ({ colleague, total }) => {
  const { outcomes, kept } = accepted(WORKINGS, colleague, [insurance])
  expect([outcomes, budgetOf(kept)]).toEqual([['applied'], [total, 8]])
})

test('a total that includes a dismissed line still follows', () => {
  for (const { kept, conflicts } of inBothOrders(WORKINGS, [hall, dismiss('120')], [insurance]))
    expect([linesIn(kept).at(-1), conflicts]).toEqual(['合计：1010元', []])
})

test('a cost that Use mine brings back is in the total again', () => {
  const { kept, mine } = merged(WORKINGS, [remove('奖杯')], [set('奖杯', { what: '奖杯和绶带' })])
  expect([kept, mine].map(budgetOf)).toEqual([
    ['合计：780元', 7],
    ['合计：900元', 8],
  ])
})

test('so is one that became a task', () => {
  const { mine } = merged(WORKINGS, [remove('锦旗')], [make('锦旗', 'monthlyItem')])
  expect(linesIn(mine).at(-1)).toBe('合计：900元')
})

const LIST = shared('## 经费预算\n茶点：600元\n奖杯：300元\n租车：100元\n合计：1000元')

test('a new total includes a cost that a colleague retyped without adding up', () => {
  for (const { kept } of inBothOrders(LIST, [retype('600', '700')], [set('奖杯', { budget: '350元' })]))
    expect(linesIn(kept).at(-1)).toBe('合计：1150元')
})

test('a total that would not add up is not written, but offered', () => {
  const { kept, conflicts, mine } = merged(
    LIST,
    [set('奖杯', { budget: '350元' })],
    [retype('租车：100元', '租车：每人20元')],
  )
  expect(conflicts).toMatchObject([{ theirs: '合计：1050元', ours: '合计：970元' }])
  expect([kept, mine].map((text) => linesIn(text).at(-1))).toEqual(['合计：1050元', '合计：970元'])
})

test('a suggestion after which the total would not add up asks first', () => {
  const { outcomes, kept } = accepted(LIST, [], [retype('租车：100元', '租车：每人20元')])
  expect([outcomes, linesIn(kept)]).toEqual([['changed'], linesIn(LIST.text)])
})

test('a cost that one member renames and the other deletes still counts, although the total no longer agrees', () => {
  const { kept, conflicts, mine } = merged(
    WORKINGS,
    [set('横幅', { what: '灯笼' })],
    [remove('横幅'), dismiss('120')],
  )
  expect(conflicts).toHaveLength(1)
  expect(titlesIn(kept)).toContain('灯笼')
  expect(titlesIn(mine)).toEqual(titlesIn(kept).filter((title) => title !== '灯笼'))
  expect(titlesIn(kept)).not.toContain('奖杯')
})
