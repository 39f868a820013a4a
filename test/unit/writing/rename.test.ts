/** A new title changes no other cell and no other row, and a budget that two rows share stays one sum. */
import { expect, test } from 'vitest'
import { withoutLabelled } from '#shared/plan/fields/fields.ts'
import { totalBudget } from '#shared/reading/budget/total.ts'
import type { EntryKind } from '#shared/reading/reader/fields/values.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { entryIn } from '#shared/writing/fields/entry.ts'
import { type ChangedWords, rewriteEntry } from '#shared/writing/fields/rewrite.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { readText, write } from '#shared/writing/write.ts'
import { decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { rowDecision } from '#shared/plan/decisions/parts.ts'
import { testId } from '../../harness/ids.ts'
import { entryWith, linesIn, rowsIn, textOf, written } from '../../harness/operations.ts'

function proseOf(lines: string): ReadText {
  const head = /\p{Script=Han}/u.test(lines) ? '2027年工作计划\n一、主要措施' : 'Work plan 2027\nActions'
  const { front, blocks } = textOf(`${head}\n${lines}`)
  return readText({ front: { ...front, fields: 'annex' }, blocks })
}

const set = (text: ReadText, words: string, changes: ChangedWords, kind?: EntryKind): ReadText =>
  written(text, { type: 'set', entry: entryWith(text, words, kind), changes })
const rowsOf = (text: ReadText): string[] =>
  rowsIn(text).map(({ cells }) => Object.values(cells).filter(Boolean).join('|'))
const totalOf = ({ plan }: ReadText): number[] => totalBudget(plan).sums.map(({ total }) => total.value)

test('a renamed item keeps its fields from a goal in an earlier clause, and its next budget counts once', () => {
  const text = proseOf('端午節禮券發給1200人，共計60萬元，福利組王美惠應於6月5日前發放完畢。')
  const shared = set(text, '王美惠', { owners: '王美惠', budget: '60萬元' })
  const renamed = set(shared, '王美惠', { what: '發放禮券' })
  expect(rowsOf(renamed)).toEqual(['端午節禮券發給1200人|1200人', '發放禮券|6月5日前|王美惠|60萬元'])
  expect(totalOf(set(renamed, '發放禮券', { budget: '72萬元' }))).toEqual([720_000])
})

test.each([
  ['提高素质。全年培训干部40人，加强学习。', '培训干部', '办培训班', ['办培训班|40人']],
  ['每人提建议3条，每班完成革新5项。', '革新', '搞革新', ['每人提建议3条|3条', '搞革新|5项']],
  ['每季召开一次理事会，每次餐费300元。', '理事会', '开理事会', ['开理事会|每季|300元/次']],
  ['年终尾牙预定12月下旬办理。', '尾牙', '办尾牙', ['办尾牙|12月下旬']],
  ['严格管理，实现安全生产零事故。', '零事故', '抓好安全', ['抓好安全|0']],
  ['Colin will order a skip for the weekend of 13 March.', 'skip', 'Order a skip', ['Order a skip|13 March']],
  [
    'We meet on August 24. Reps will inspect the canteen every month.',
    'canteen',
    'Canteen checks',
    ['We meet|August 24', 'Canteen checks|every month'],
  ],
])('in %s, the entry with %s becomes %s and keeps its values', (lines, words, what, rows) => {
  expect(rowsOf(set(proseOf(lines), words, { what }))).toEqual(rows)
})

test('a value that the new title states replaces the old one, and the entry beside it keeps its own', () => {
  const after = set(proseOf('6月举办讲座，参加者达200人。'), '讲座', { what: '7月举办讲座' })
  expect(rowsOf(after)).toEqual(['举办讲座|7月', '参加者达200人|200人|6月'])
})

test('an item that had its month from an occasion keeps it, and stays where it is', () => {
  const text = textOf(
    '2027年工作计划\n一、主要工作\n1、精心组织好三八妇女节的庆祝活动。\n2、四月份评选标兵。\n3、四月下旬换届。\n4、五月份举办棋赛。',
  )
  const after = set(text, '妇女节', { what: '举办插花课' })
  expect(rowsOf(after)).toEqual(['举办插花课|3月', ...rowsOf(text).slice(1)])
})

test('in a row of plain text, only the task’s cell is renamed', () => {
  const text = readText(
    readSource('Plan 2027\nSchedule\nJuly\nTask | Who | When\nBook the hall | Chair | July 15', testId),
  )
  expect(linesIn(set(text, 'hall', { what: 'Find a room' })).at(-1)).toContain(
    'Find a room | Chair | July 15',
  )
})

test('a later clause does not become a second item with the same budget', () => {
  const text = proseOf('每月召开一次会员大会，时间安排在每月最后一个周五下午（经费：4200元）。')
  const after = set(text, '会员大会', { what: '开会' })
  expect([rowsIn(after).length, totalOf(after)]).toEqual([1, totalOf(text)])
})

test('a sum that may be an income does not become a budget', () => {
  const text = textOf('2027年工作计划\n一、月程安排\n三月份：\n1、义卖，预计可收900元')
  expect(totalOf(set(text, '义卖', { what: '爱心义卖' }))).toEqual([])
})

test('an entry that was read from the old words too is named, and leaves its budget to the renamed one', () => {
  const text = proseOf('张婷预计在8月15日前回收问卷400份，印刷费5000元。')
  const entry = entryIn(text, entryWith(text, '问卷', 'goal'))
  const { dropped } = entry ? rewriteEntry(entry, { what: '做调查' }, 'zh-Hans') : { dropped: [] }
  expect(dropped.map(({ quote }) => quote)).toEqual(['张婷预计在8月15日前回收问卷400份，印刷费5000元'])
  expect(rowsOf(set(text, '问卷', { what: '做调查' }, 'goal'))).toEqual(['做调查|400份|8月15日前|5000元'])
})

test('a rejected entry gets no fields, which the paper would print', () => {
  const { front, blocks, plan } = proseOf('6月举办讲座，参加者达200人。')
  const decisions = decisionsOf(plan.goals.map((goal) => rowDecision(goal, 'dropped')))
  const after = set(readText({ front: { ...front, decisions }, blocks }), '讲座', { what: '7月举办讲座' })
  expect([linesIn(after).at(-1), rowsOf(after)]).toEqual(['7月举办讲座，参加者达200人。', ['举办讲座|7月']])
})

test.each([
  ['Hold a quiz in June, attract at least 50 people, budget £300.', 'quiz', '£400'],
  ['下半年，举办一次讲座（经费：300元）。', '讲座', '400元'],
])('in %s, a goal and an item that list one budget both get the new one', (lines, words, budget) => {
  const text = proseOf(lines)
  for (const keepsSentence of [false, true]) {
    const entry = entryWith(text, words, 'monthlyItem')
    const after = written(text, { type: 'set', entry, changes: { budget }, keepsSentence })
    expect([rowsIn(after).map(({ cells }) => cells.budget), totalOf(after)]).toEqual([
      [budget, budget],
      [400],
    ])
  }
})

test.each(['6月举办讲座，参加者达200人，经费600元。', '新建球场2个，6月举办球赛，经费600元。'])(
  '[R14] the one sum of %s counts once',
  (lines) => {
    expect(totalOf(proseOf(lines))).toEqual([600])
  },
)

test('an item of a list keeps its full stop', () => {
  const text = textOf('2027年工作计划\n一、月程安排\n三月份：\n1、组织春游。\n2、职工体检。')
  expect(linesIn(set(text, '春游', { what: '踏青' })).slice(-2)).toEqual(['1、踏青。', '2、职工体检。'])
})

test('a formula that replaces a sum which the sentence repeats is written as its result', () => {
  const text = proseOf('4月组织春游，共12000元（经费：12000元）。')
  expect(linesIn(set(text, '春游', { budget: '=160*80' })).at(-1)).toContain('共12800元（160元×80）')
})

test.each<[string, ChangedWords[], string]>([
  ['运动会，花费9500元', [{ what: '运动会' }, { budget: '9000元' }], '3月|运动会|9000元'],
  ['运动会（经费：9500元）', [{ budget: '9000元' }], '3月|运动会（经费：9000元）|9000元'],
  ['运动会（预算9500元）', [{ budget: '' }], '3月|运动会（预算9500元）（经费：—）|'],
])('the budget’s cell beside %s follows %j', (task, steps, line) => {
  const text = textOf(
    `# 2027年工作计划\n\n|月份|工作内容|经费|\n|---|---|---|\n|3月|${task}|9500元|\n|5月|体检|800元|`,
  )
  expect(linesIn(steps.reduce((now, changes) => set(now, '运动会', changes), text)).at(-2)).toBe(line)
})

test('a new title keeps the line’s number, and an aside that its row ends in', () => {
  const text = textOf(
    '说明如下。\n2. 比赛时间:5月8日下午以及6月1、2日三天(8日下午进行小组赛,2日下午进行决赛)',
  )
  const entry = { ...entryWith(text, '比赛时间'), index: 0 }
  let now = text
  for (const changes of [{ owners: '王芳' }, { due: '6月2日' }, { what: '羽毛球赛' }])
    now = written(now, { type: 'set', entry, changes })
  expect(rowsOf(now)).toContain('羽毛球赛|6月2日|王芳')
  expect(withoutLabelled(now.blocks.at(-1)?.text ?? '')).toBe(
    '2. 羽毛球赛(8日下午进行小组赛,2日下午进行决赛)',
  )
})

test('a name that would cost a scheme its item is refused', () => {
  const text = textOf('秋游方案\n一、活动时间：10月16日\n二、活动地点：西湖')
  const entry = entryWith(text, '10月16日')
  const { change, refused } = write(text, [{ type: 'set', entry, changes: { what: '工会工作' } }], testId)
  expect([change.steps, [...refused.values()]]).toEqual([[], ['losesRow']])
})

test('unnumbered prose keeps a row under its new name', () => {
  const text = proseOf('组织开展读书活动。')
  const entry = {
    block: text.blocks.at(-1)?.id ?? testId(),
    kind: 'monthlyItem',
    index: 0,
    span: { start: 0, end: 8 },
  } as const
  expect(rowsOf(written(text, { type: 'set', entry, changes: { what: '书香工会' } }))).toEqual(['书香工会'])
})
