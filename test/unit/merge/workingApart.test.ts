/** Edits that the words alone would lose or put on another row. Each pair reaches the server in both orders. */
import { describe, expect, test } from 'vitest'
import { taskTableOf } from '#shared/reading/table/table.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { costWith, entryWith, linesIn, tableOf } from '../../harness/operations.ts'
import {
  accepted,
  addCost,
  addTask,
  dismiss,
  type Edit,
  inBothOrders,
  make,
  merged,
  operation,
  remove,
  retype,
  rowWith,
  set,
  shared,
  tableOfText,
} from './apart.ts'

const COSTS = '## 一、经费预算\n1、茶点：600元\n2、奖杯：1300元\n3、租车：100元\n合计：2000元'
const ITEMS = '## 一、月程安排\n5月：\n1、举办歌会\n2、检查食堂'
const PARAGRAPH = '## 一、主要工作\n5月举办歌会，5月检查食堂。'
const totalOf = ({ plan, blocks }: ReadText): number => taskTableOf(plan, blocks).totals[0]?.value ?? 0
const drop = (words: string): Edit => operation((text) => ({ type: 'drop', entry: rowWith(text, words) }))

test.for<[string, string, Edit[], Edit[]]>([
  [
    'a deletion, and a longer name',
    '## Schedule\nHold a quiz in May. Visit the mill in May.',
    [remove('quiz')],
    [set('quiz', { what: 'Hold a quiz and supper' })],
  ],
  [
    'a deleted cost that became a goal',
    COSTS,
    [remove('茶点')],
    [make('茶点', 'goal'), set('茶点', { owners: '马超' })],
  ],
  [
    'a deleted cost that became a task under a new name',
    COSTS,
    [remove('茶点')],
    [set('茶点', { what: '联欢' }), make('联欢', 'monthlyItem')],
  ],
  [
    'a deleted clause, whose sentence still gives a row',
    '## 一、主要工作\n每月放映一场电影，时间定在每月的第一个周五。',
    [remove('电影')],
    [set('电影', { due: '11月' })],
  ],
  [
    'a clause that was deleted in the text, whose sum stays',
    '## 一、主要工作\n3月举办歌会，预算300元。',
    [retype('3月举办歌会，', '')],
    [set('歌会', { owners: '马超' })],
  ],
  [
    'a goal, which cannot have the task’s new frequency',
    PARAGRAPH,
    [make('歌会', 'goal')],
    [set('歌会', { frequency: '每月一次' })],
  ],
  [
    'a goal, and a drop',
    '## 一、主要工作\n5月举办歌会（经费：300元）。',
    [make('歌会', 'goal')],
    [drop('歌会')],
  ],
  [
    'two deleted tasks of a paragraph',
    PARAGRAPH,
    [remove('歌会'), remove('食堂')],
    [set('歌会', { budget: '300元' }), set('食堂', { budget: '650元' })],
  ],
  [
    'each deletes the task that the other edits',
    PARAGRAPH,
    [set('歌会', { owners: '马超' }), remove('食堂')],
    [remove('歌会'), set('食堂', { budget: '650元' })],
  ],
])('one conflict, whose choices give each member’s rows: %s', ([, text, a, b]) => {
  const base = shared(text)
  const own = [a, b].map((edits) => tableOfText(merged(base, edits, []).kept))
  for (const [at, { kept, outcomes, mine }] of inBothOrders(base, a, b).entries()) {
    expect(outcomes).toEqual(['applied'])
    expect([kept, mine].map(tableOfText)).toEqual([own[at], own[1 - at]])
  }
})

function expectBoth(text: string, a: Edit[], b: Edit[], check: (kept: ReadText) => void): void {
  for (const { kept, conflicts } of inBothOrders(shared(text), a, b)) {
    expect(conflicts).toEqual([])
    check(kept)
  }
}

test('a goal that one member makes a task has the other’s date', () =>
  expectBoth(
    '## 一、工作目标\n建成阅览室2间。发展志愿者15名。',
    [set('阅览室', { due: '6月底前' })],
    [make('阅览室', 'monthlyItem')],
    (kept) => expect(tableOfText(kept)).toContain('monthlyItem|建成阅览室2间|6月底前'),
  ))

describe('a budget stays with a row whose old title has passed to another', () => {
  const renames = [set('歌会', { what: '组织郊游' }), set('食堂', { what: '举办歌会' })]
  test.for<[string, string, Edit[]]>([
    ['in items', ITEMS, renames],
    ['in a paragraph', PARAGRAPH, renames],
    ['in a table', `## 一、月程安排${tableOf('时间|工作|经费', '5月|举办歌会|', '5月|检查食堂|')}`, renames],
    ['by typing', ITEMS, [retype('举办歌会', '组织郊游'), retype('检查食堂', '举办歌会')]],
  ])('%s', ([, text, edits]) =>
    expectBoth(text, edits, [set('歌会', { budget: '500元' })], (kept) =>
      expect(tableOfText(kept)).toEqual(['monthlyItem|组织郊游|5月|500元', 'monthlyItem|举办歌会|5月']),
    ),
  )

  test('in costs', () =>
    expectBoth(
      COSTS,
      [set('茶点', { what: '饮料' }), set('奖杯', { what: '茶点' })],
      [set('茶点', { budget: '500元' })],
      (kept) =>
        expect(linesIn(kept).slice(1)).toEqual([
          '1、饮料：500元',
          '2、茶点：1300元',
          '3、租车：100元',
          '合计：1900元',
        ]),
    ))
})

test('a dismissed sum stays dismissed when both type in its paragraph', () =>
  expectBoth(
    '## 一、其他\n上年结余1800元。',
    [dismiss('1800'), retype('元。', '元。账目已经公开。')],
    [retype('上年结余', '据统计去年共剩下')],
    ({ plan }) => expect(plan.budget?.leftOut).toMatchObject([{ quote: '1800元', isDecided: true }]),
  ))

test.for<[string, Edit[], Edit[], string[]]>([
  [
    'a new section',
    [addTask('送清凉', 7), addCost('茶点', '300元')],
    [addTask('迎新', 9)],
    ['七月份：', '九月份：', '二、经费预算'],
  ],
  [
    'later months',
    [addTask('送清凉', 7), addTask('登高', 10)],
    [addTask('暑期托管', 7), addTask('迎新', 9)],
    ['七月份：', '九月份：', '十月份：'],
  ],
])('what both add below the last month leaves each month once and in order: %s', ([, a, b, headings]) =>
  expectBoth('## 一、月程安排\n七月份：\n1、检查食堂', a, b, (kept) =>
    expect(linesIn(kept).filter((line) => /月份|预算/u.test(line))).toEqual(headings),
  ),
)

test('a cell is numbered again although one of its tasks became a goal', () =>
  expectBoth(
    `## 一、月程安排${tableOf('月份|主要工作', '5月|1.举办歌会；2.检查食堂；3.看望退休教师', '9月|1.迎新')}`,
    [make('食堂', 'goal')],
    [remove('歌会')],
    (kept) => expect(linesIn(kept)).toContain('5月|1.检查食堂；2.看望退休教师'),
  ))

test.for(['食堂！', '食堂。马超'])(
  'what is typed beside a table edit is not lost in a replay: %s',
  (words) => {
    const { mine } = merged(
      shared(PARAGRAPH),
      [remove('歌会')],
      [set('歌会', { owners: '马超' }), retype('食堂。', words)],
    )
    expect(linesIn(mine).join()).toContain(words)
  },
)

test('a dropped task stays dropped whichever of two sums is chosen', () => {
  const base = shared('## 一、主要工作\n5月举办歌会，经费300元。')
  const edits = [set('歌会', { budget: '500元' }), drop('歌会')]
  for (const { kept, mine, outcomes } of inBothOrders(base, edits, [set('歌会', { budget: '800元' })]))
    expect([outcomes, tableOfText(kept), tableOfText(mine)]).toEqual([['applied'], [], []])
})

test('a task that moved to another cell is there once after choosing a label that was typed behind it', () => {
  const base = shared(
    `## 一、月程安排${tableOf('月份|主要工作', '5月|1.举办歌会；2.检查食堂', '9月|1.迎新')}`,
  )
  const { mine } = merged(base, [set('食堂', { due: '9月' })], [retype('食堂', '食堂（时间：5月）')])
  expect(tableOfText(mine).filter((row) => row.includes('食堂'))).toHaveLength(1)
})

const CELLS = `## 一、月程安排${tableOf('月份|主要工作', '5月|1.检查食堂；2.举办歌会（预算：900元）', '9月|1.迎新')}`

test('a new task does not inherit the drop of the deleted one in its place', () => {
  const { mine } = merged(
    shared(CELLS),
    [make('歌会', 'goal'), drop('歌会')],
    [addTask('举办棋赛', 5), remove('歌会')],
  )
  expect(tableOfText(mine)).toContain('monthlyItem|举办棋赛|5月')
})

test('nor does a task that a choice brings back inherit its neighbour’s', () => {
  const { mine } = merged(
    shared('## 一、主要工作\n5月举办歌会。确保3万名技工轮训任务的完成。'),
    [remove('歌会'), make('轮训', 'monthlyItem'), drop('轮训')],
    [set('轮训', { target: '91' }), set('歌会', { budget: '300元' })],
  )
  expect(tableOfText(mine)).toContain('monthlyItem|举办歌会|5月|300元')
})

test('nor that of a deleted neighbour which had become a goal', () => {
  const { mine } = merged(
    shared('## 一、主要工作\n5月举办歌会，6月检查食堂，地点设在后楼。'),
    [remove('歌会'), make('食堂', 'goal'), drop('食堂')],
    [remove('食堂'), set('歌会', { due: '4月' })],
  )
  expect(tableOfText(mine)).toEqual(['monthlyItem|举办歌会|4月'])
})

test('a new name for a cost that became a goal does not go to the new cost in its place', () => {
  const { mine } = merged(
    shared('## 一、经费预算\n场地：100元\n锦旗：20人×28元=560元 纪念册：26人×15元=390元\n合计：1050元'),
    [make('纪念册', 'goal'), retype('560元', '560元，朗诵会580元')],
    [set('纪念册', { what: '灯谜会' })],
  )
  expect(tableOfText(mine)).toContain('cost|朗诵会|580')
})

test('a deleted line comes back as the cost that its editor made of it, although its deleter had confirmed those words', () => {
  const retarget = set('赞助', { target: '90元' })
  const { mine } = merged(
    shared('## 一、主要工作\n5月举办歌会。\n## 二、其他事项\n争取赞助5000元。'),
    [retarget, remove('赞助')],
    [retarget, set('赞助', { budget: '2510元' }), make('赞助', 'cost')],
  )
  expect(tableOfText(mine)).toEqual([
    'monthlyItem|举办歌会|5月',
    expect.stringMatching(/^cost\|.*赞助.*2510$/u),
  ])
})

test.for([
  ['drops', drop('歌会'), []],
  ['makes a cost of', make('歌会', 'cost'), [expect.stringMatching(/^cost.*800$/u)]],
] as const)(
  'if one member %s a task and the other confirms it, its sum goes with the choice',
  ([, edit, rows]) => {
    const base = shared('## 一、主要工作\n3月举办歌会，由郑军负责，预算800元。')
    const task = tableOfText(base.text)
    const results = inBothOrders(base, [edit], [set('歌会', { owners: '郑军' })])
    expect(results.map(({ conflicts }) => conflicts.length)).toEqual([1, 1])
    expect(results.map(({ kept, mine }) => [kept, mine].map(tableOfText))).toEqual([
      [rows, task],
      [task, rows],
    ])
    expect(results.map(({ kept, mine }) => [kept, mine].map(totalOf))).toEqual([
      [rows.length * 800, 800],
      [800, rows.length * 800],
    ])
  },
)

test('a task that both made of a goal stays dropped, with the budget that its dropper gave it', () => {
  const base = shared('## 一、工作目标\n1、新建职工书屋37个；培养技术能手32名。')
  const asTask = make('书屋', 'monthlyItem')
  const dropping = [asTask, set('书屋', { budget: '1260元' }), drop('书屋')]
  for (const { kept, conflicts } of inBothOrders(base, dropping, [drop('技术能手'), asTask]))
    expect([conflicts, tableOfText(kept), totalOf(kept)]).toEqual([[], [], 0])
})

const PRIZES = `## 一、经费预算
场地：800元
奖杯：30人×24元=720元 奖牌：10人×34元=340元
锦旗：29人×35元=1015元 纪念册：5人×33元=165元
合计：3040元`

test('a deleted cost is not taken for the new cost in its line', () => {
  const { mine } = merged(shared(PRIZES), [make('锦旗', 'goal')], [addCost('陶艺课', '90元'), remove('锦旗')])
  expect(tableOfText(mine).filter((row) => /锦旗|陶艺课/u.test(row))).toEqual(['cost|陶艺课|90'])
})

test('a 合计 that includes dismissed lines keeps one that a choice puts beside another sum', () => {
  const { mine } = merged(
    shared(PRIZES),
    [make('奖牌', 'goal')],
    [drop('纪念册'), drop('奖杯'), make('奖牌', 'monthlyItem')],
  )
  expect(linesIn(mine)).toContain('合计：3040元')
})

test('a choice that brings back a deleted clause of another sentence shows it', () => {
  const { conflicts, mine } = merged(
    shared('## 一、其他事项\n去年购置音响花了2600元，目前状况良好。争取赞助5000元。'),
    [remove('赞助'), retype('，目前状况良好', '')],
    [set('赞助', { owners: '马超' })],
  )
  const texts = [conflicts.map(({ ours }) => ours), linesIn(mine)]
  expect(texts.map((lines) => lines.join().includes('状况良好'))).toEqual([true, true])
})

test('choosing a dropped goal over a task leaves it dropped', () => {
  const { kept, mine } = merged(
    shared('## 一、工作目标\n征集建议18条。培养能手28名。'),
    [drop('能手'), make('建议', 'monthlyItem')],
    [set('建议', { budget: '440元' }), drop('建议')],
  )
  const kinds = [kept, mine].map((text) => tableOfText(text).filter((row) => row.includes('建议')))
  expect(kinds).toEqual([[expect.stringMatching(/^monthlyItem/u)], []])
})

test('a cost that one member dismisses and another makes a row of the schedule is a question', () => {
  const schedule = tableOf('时间|工作|经费', '5月|举办歌会|300')
  const costs = tableOf('项目|金额（元）', '保险|700', '奖杯|1300')
  const base = shared(`## 一、月程安排${schedule}\n## 二、经费预算${costs}`)
  const dismissed = operation((text) => ({ type: 'drop', entry: costWith(text, '保险') }))
  const texts = inBothOrders(base, [make('保险', 'monthlyItem')], [dismissed]).flatMap(({ kept, mine }) => [
    kept,
    mine,
  ])
  expect(texts.map((text) => tableOfText(text).join().includes('保险'))).toEqual([true, false, false, true])
})

test('a cost still counts although it now equals the lines below it', () => {
  const base = shared(
    '## 一、经费预算\n1、场地：600元\n2、保险：440元\n3、布置用品：\n横幅：170元\n合计：1210元',
  )
  for (const { kept } of inBothOrders(base, [addCost('跳绳', '70元')], [set('保险', { budget: '240元' })])) {
    expect(tableOfText(kept)).toEqual(['cost|场地|600', 'cost|保险|240', 'cost|横幅|170', 'cost|跳绳|70'])
    expect(linesIn(kept).at(-1)).toBe('合计：1080元')
  }
})

describe('a late suggestion for a task that has become a goal', () => {
  test.for<[string, string, Edit]>([
    ['a new name', PARAGRAPH, set('歌会', { what: '组织郊游' })],
    [
      'another month’s cell',
      CELLS,
      operation((text) => ({ type: 'move', entry: entryWith(text, '歌会'), months: [9] })),
    ],
  ])('does not make it a task again unasked: %s', ([, text, edit]) => {
    const { outcomes, kept } = accepted(shared(text), [make('歌会', 'goal')], [edit])
    expect(outcomes).toEqual(['changed'])
    expect(tableOfText(kept).filter((row) => row.includes('歌会'))).toEqual([expect.stringMatching(/^goal/u)])
  })

  test('applies if it stays a goal', () => {
    const { outcomes, kept } = accepted(
      shared(ITEMS),
      [make('歌会', 'goal')],
      [set('歌会', { owners: '马超' })],
    )
    expect(outcomes).toEqual(['applied'])
    expect(tableOfText(kept)).toContainEqual(expect.stringMatching(/^goal.*歌会.*马超/u))
  })
})
