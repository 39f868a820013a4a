/** Suggestions and conflicts' choices that meet a table which has changed since. */
import { expect, test } from 'vitest'
import type * as Y from 'yjs'
import { draftEvents } from '#shared/documents/review/draft.ts'
import { INITIAL_STATE } from '#shared/record/reduce.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { applyToDoc } from '#shared/writing/doc/applyToDoc.ts'
import { applySuggestion } from '#shared/writing/merge/accept.ts'
import { fork } from '../../harness/merge/replicas.ts'
import { testId } from '../../harness/ids.ts'
import { linesIn, planOf, tableOf } from '../../harness/operations.ts'
import { type Base, baseOf } from '../../harness/rows/base.ts'
import { type Edit, edited, type SetField, startOf, type Version } from '../../harness/rows/member.ts'
import { acceptLate, chooseMine, mergeOnReturn } from '../../harness/rows/product.ts'
import { TOTAL, viewOf } from '../../harness/rows/view.ts'

const set = (id: string, field: SetField, words: string): Edit => ({
  id,
  type: 'set',
  field,
  words,
  value: field === 'budget' ? words.replace(/\D/gu, '') : words,
})
const move = (id: string, month: number): Edit => ({ id, type: 'move', month })
const rename = (id: string, word: string): Edit => ({ id, type: 'rename', words: `举办${word}`, word })
const remove = (id: string): Edit => ({ id, type: 'delete' })
const total = (words: string): Edit => ({ id: TOTAL, type: 'total', words, value: words.replace(/\D/gu, '') })

/** The rows are known by these words of their titles. */
function planWith(text: string, ...words: string[]): Base {
  const base = baseOf(planOf(text))
  const names = words.map((word) => ({ id: word, word }))
  return { ...base, names, view: viewOf(base.text, names) }
}

const after = (base: Base, client: number, edits: Edit[], isWordsOnly = false): Y.Doc =>
  edits.reduce(
    (before: Version, edit) => {
      const next = edited(base, before, edit, isWordsOnly)
      if (typeof next === 'string') throw new Error(`${JSON.stringify(edit)} is ${next}`)
      return next
    },
    startOf(base, client),
  ).doc

function accepted(base: Base, theirs: Edit[], suggested: Edit[]): { outcomes: string[]; lines: string[] } {
  const doc = after(base, 2, theirs)
  const outcomes = acceptLate(base.doc, after(base, 3, suggested, true), doc).map(({ outcome }) => outcome)
  return { outcomes, lines: linesIn(base.read(doc)).slice(1) }
}

const schedule = (...rows: string[]): string => `## 一、月程安排${tableOf('时间|工作安排', ...rows)}`
const HEADER = '时间|工作安排'
const CELLS = planWith(
  schedule('5月|1.评选先进班组；2.举办合唱比赛；3.检查食堂卫生', '9月|1.看望退休教师'),
  '先进班组',
  '合唱比赛',
  '食堂卫生',
)

test('a suggested budget follows its task into another month’s cell', () => {
  expect(accepted(CELLS, [move('合唱比赛', 9)], [set('合唱比赛', 'budget', '650元')])).toEqual({
    outcomes: ['applied'],
    lines: [
      HEADER,
      '5月|1.评选先进班组；2.检查食堂卫生',
      '9月|1.看望退休教师；2.举办合唱比赛（经费：650元）',
    ],
  })
})

test('a suggested deletion asks if its task has moved to another cell', () => {
  expect(accepted(CELLS, [move('合唱比赛', 9)], [remove('合唱比赛')]).outcomes).toEqual(['changed'])
})

test('a budget for a deleted task does not go to its namesake in another month', () => {
  const base = planWith(schedule('5月|1.评选先进班组；2.检查食堂卫生', '9月|1.看望退休教师；2.检查食堂卫生'))
  const { id = testId(), text = '' } = base.text.blocks.find((block) => block.text.includes('班组')) ?? {}
  const retyped = (client: number, from: number, words: string): Y.Doc => {
    const doc = fork(client, base.doc)
    applyToDoc(
      doc,
      { steps: [{ type: 'edit', block: id, from, to: text.length, text: words }], decisions: {} },
      testId,
    )
    return doc
  }
  const doc = retyped(2, text.indexOf('；'), '')
  expect(acceptLate(base.doc, retyped(3, text.length, '（经费：650元）'), doc)).toEqual([
    { outcome: 'missing' },
  ])
  expect(linesIn(base.read(doc)).join()).not.toContain('650')
})

test('a suggestion of an earlier release, which does not know the namesakes, stays in its cell', () => {
  const draft = {
    id: 'draft',
    base: readTree(CELLS.doc).body,
    doc: after(CELLS, 3, [set('合唱比赛', 'budget', '650元')], true),
  }
  const stored = draftEvents(draft, CELLS.doc, INITIAL_STATE, 'author').map(({ body }) => ({
    ...body,
    base: body.base && { ...body.base, tasks: undefined },
  }))
  const doc = after(CELLS, 2, [move('合唱比赛', 9)])
  expect(stored.map((one) => applySuggestion(doc, one))).toEqual([{ outcome: 'missing' }])
})

test('a suggested name for a cell’s last task keeps a colleague’s budget', () => {
  const { lines } = accepted(CELLS, [set('食堂卫生', 'budget', '650元')], [rename('食堂卫生', '棋赛')])
  expect(lines).toContain('5月|1.评选先进班组；2.举办合唱比赛；3.举办棋赛（经费：650元）')
})

test('a suggested budget follows a task that got another name, also in another cell', () => {
  const [renamed, budget] = [rename('食堂卫生', '棋赛'), set('食堂卫生', 'budget', '650元')]
  expect(accepted(CELLS, [renamed], [budget]).lines).toContain(
    '5月|1.评选先进班组；2.举办合唱比赛；3.举办棋赛（经费：650元）',
  )
  expect(accepted(CELLS, [renamed, move('食堂卫生', 9)], [budget]).lines).toContain(
    '9月|1.看望退休教师；2.举办棋赛（经费：650元）',
  )
})

test('a new task in the place of a deleted one does not get its budget', () => {
  const added: Edit = {
    id: '棋赛',
    type: 'add',
    kind: 'monthlyItem',
    words: '举办棋赛',
    near: '合唱比赛',
    month: 5,
  }
  const { outcomes, lines } = accepted(
    CELLS,
    [set('食堂卫生', 'budget', '650元')],
    [remove('食堂卫生'), added],
  )
  expect(outcomes).toEqual(['changed'])
  expect(lines).toContain('5月|1.评选先进班组；2.举办合唱比赛；3.检查食堂卫生（经费：650元）')
})

test('deleting a cell’s first task is one suggestion with the other tasks’ numbers', () => {
  const { outcomes, lines } = accepted(CELLS, [], [remove('先进班组')])
  expect(outcomes).toEqual(['applied'])
  expect(lines).toContain('5月|1.举办合唱比赛；2.检查食堂卫生')
})

test('a label that a neighbour has got meanwhile is no obstacle', () => {
  const base = planWith('## 一、工作目标\n建成母婴室2间；培训班组长60人；评选先进5名。', '母婴室', '班组长')
  expect(accepted(base, [set('母婴室', 'owners', '马超')], [set('班组长', 'owners', '林娟')])).toEqual({
    outcomes: ['applied'],
    lines: ['建成母婴室2间（负责人：马超）；培训班组长60人（负责人：林娟）；评选先进5名。'],
  })
})

const MONTHS = planWith(
  '## 一、月程安排\n3月：\n1、召开职代会\n5月：\n1、检查食堂卫生\n2、举办合唱比赛',
  '食堂卫生',
)

test('an item’s new month and day are one suggestion', () => {
  const { outcomes, lines } = accepted(MONTHS, [], [set('食堂卫生', 'time', '3月12日')])
  expect(outcomes).toEqual(['applied'])
  expect(lines.slice(0, 3)).toEqual(['3月：', '1、召开职代会', '2、检查食堂卫生（时间：3月12日）'])
})

test('an item moves although a colleague has given it another name', () => {
  const { outcomes, lines } = accepted(MONTHS, [rename('食堂卫生', '象棋友谊赛')], [move('食堂卫生', 3)])
  expect(outcomes).toEqual(['applied'])
  expect(lines.slice(0, 3)).toEqual(['3月：', '1、召开职代会', '2、举办象棋友谊赛'])
})

test('a total and a row number are no suggestions, and follow', () => {
  const rows = tableOf('序号|项目|金额（元）', '1|图书|800', '2|球拍|450', '3|奖状|100', '|合计|1350')
  const base = planWith(`## 一、经费预算${rows}`, '图书', '球拍')
  expect(accepted(base, [set('球拍', 'budget', '500')], [remove('图书')])).toEqual({
    outcomes: ['applied'],
    lines: ['序号|项目|金额（元）', '1|球拍|500', '2|奖状|100', '|合计|600'],
  })
})

test('a second total budget asks, also above costs that have a total', () => {
  const base = planWith('## Budget\nBooks: £80\nBats: £45\nTotal: £125')
  const { outcomes, lines } = accepted(base, [total('£900')], [total('£750')])
  expect(outcomes).toEqual(['changed'])
  expect(lines.join()).not.toContain('750')
})

test('a goal that was made a cost stays one when its neighbour is renamed', () => {
  const base = planWith('## 一、工作目标\n建成母婴室2间，培训班组长60人。', '母婴室', '班组长')
  const theirs: Edit[] = [
    set('母婴室', 'budget', '700元'),
    { id: '母婴室', type: 'makeCost' },
    set('母婴室', 'budget', '900元'),
  ]
  const doc = after(base, 2, theirs)
  const renamed: Edit = { id: '班组长', type: 'rename', words: '培训安全员60人', word: '安全员' }
  expect(acceptLate(base.doc, after(base, 3, [renamed], true), doc)).toEqual([{ outcome: 'applied' }])
  expect(base.read(doc).plan.costs?.map(({ amount }) => amount.value)).toEqual([900])
})

const MERGED = `## 一、月程安排${tableOf('月份|工作内容|负责人', '5月|评选先进班组|', '^|举办合唱比赛|', '9月|看望退休教师|')}`

test('a suggested owner follows its row among merged cells', () => {
  const { outcomes, lines } = accepted(
    planWith(MERGED, '合唱比赛'),
    [move('合唱比赛', 10)],
    [set('合唱比赛', 'owners', '林娟')],
  )
  expect(outcomes).toEqual(['applied'])
  expect(lines).toContain('10月|举办合唱比赛|林娟')
})

test('a suggested owner follows its task when two change places among merged cells', () => {
  const swapped: Edit = { id: '合唱比赛', type: 'reorder', place: 'before', other: '先进班组' }
  const { lines } = accepted(
    planWith(MERGED, '先进班组', '合唱比赛'),
    [swapped],
    [set('合唱比赛', 'owners', '林娟')],
  )
  expect(lines.slice(1, 3)).toEqual(['5月|举办合唱比赛|林娟', '评选先进班组|'])
})

test('two goals that change places in a sentence are one suggestion', () => {
  const base = planWith(
    '## 一、工作目标\n表彰25名优秀班组长和安全员;建成2间母婴(哺乳)休息室。',
    '班组长',
    '母婴',
  )
  const swapped: Edit = { id: '班组长', type: 'reorder', place: 'after', other: '母婴' }
  expect(accepted(base, [set('班组长', 'owners', '马超')], [swapped]).outcomes).toEqual(['applied'])
})

test('of two neighbours that change places, the one that was moved is suggested', () => {
  const base = planWith(
    '## 一、主要工作\n9月召开职代会\n9月检查食堂卫生\n9月举办合唱比赛',
    '职代会',
    '食堂卫生',
  )
  const moved: Edit = { id: '职代会', type: 'reorder', place: 'after', other: '食堂卫生' }
  const other: Edit = { id: '食堂卫生', type: 'reorder', place: 'before', other: '职代会' }
  expect(accepted(base, [remove('食堂卫生')], [moved]).outcomes).not.toContain('missing')
  expect(accepted(base, [remove('职代会')], [other]).outcomes).not.toContain('missing')
})

const CHOICES: [title: string, Base, theirs: Edit[], ours: Edit[], rows: Record<string, object | null>][] = [
  [
    'a task’s month and name',
    planWith(schedule('5月|1.评选先进班组；2.检查食堂卫生（预算：300元）', '9月|1.看望退休教师'), '食堂卫生'),
    [move('食堂卫生', 7), rename('食堂卫生', '棋赛')],
    [move('食堂卫生', 9), rename('食堂卫生', '联欢会')],
    { 联欢会: { time: '9月', budget: '300' }, 棋赛: null },
  ],
  [
    'a task’s month and owner in a cell',
    CELLS,
    [move('合唱比赛', 7), set('合唱比赛', 'owners', '马超')],
    [move('合唱比赛', 9), set('合唱比赛', 'owners', '林娟')],
    { 合唱比赛: { time: '9月', owners: '林娟' } },
  ],
  [
    'a task’s month and owner among merged cells',
    planWith(MERGED, '合唱比赛'),
    [move('合唱比赛', 7), set('合唱比赛', 'owners', '马超')],
    [move('合唱比赛', 10), set('合唱比赛', 'owners', '林娟')],
    { 合唱比赛: { time: '10月', owners: '林娟' } },
  ],
]

test.for(CHOICES)(
  'Use mine holds for both of two conflicts, in either order: %s',
  ([, base, theirs, ours, rows]) => {
    const { doc, conflicts } = mergeOnReturn(base.doc, after(base, 3, ours), after(base, 2, theirs))
    const names = Object.keys(rows).map((word) => ({ id: word, word }))
    for (const order of [conflicts, conflicts.toReversed()]) {
      const chosen = fork(300, doc)
      expect(order.map((conflict) => chooseMine(chosen, conflict))).toEqual(['applied', 'applied'])
      const view = viewOf(base.read(chosen), names)
      expect(Object.fromEntries(names.map(({ id }) => [id, view.get(id)?.values ?? null]))).toMatchObject(
        rows,
      )
    }
  },
)

test('a suggested new task stays in its month when that month’s only task has moved', () => {
  const base = planWith('## 一、月程安排\n五月份：\n1、举办合唱比赛\n十月份：\n1、看望退休教师', '合唱比赛')
  const added: Edit = {
    id: '义卖',
    type: 'add',
    kind: 'monthlyItem',
    words: '举办义卖',
    near: '合唱比赛',
    month: 5,
  }
  const doc = after(base, 2, [move('合唱比赛', 7)])
  expect(acceptLate(base.doc, after(base, 3, [added], true), doc)).toEqual([{ outcome: 'applied' }])
  const { monthly } = base.read(doc).plan
  expect(monthly.map(({ task, months }) => `${task} ${months.join()}`).toSorted()).toEqual([
    '举办义卖 5',
    '举办合唱比赛 7',
    '看望退休教师 10',
  ])
})

test('a suggested new task of a month does not join the end of that month', () => {
  const base = planWith(
    '## 一、月程安排\n三月份：\n1、召开职代会\n五月下旬：\n1、举办合唱比赛\n十月份：\n1、看望退休教师',
    '合唱比赛',
  )
  const added: Edit = {
    id: '义卖',
    type: 'add',
    kind: 'monthlyItem',
    words: '举办义卖',
    near: '合唱比赛',
    month: 5,
  }
  const doc = fork(2, base.doc)
  acceptLate(base.doc, after(base, 3, [added], true), doc)
  const ofMay = base.read(doc).plan.monthly.filter(({ months }) => months.includes(5))
  expect(ofMay.map(({ task, part }) => [task, part !== null])).toEqual([
    ['举办义卖', false],
    ['举办合唱比赛', true],
  ])
})

test('a suggestion that clears a time in the task’s cell does not override a colleague’s new month', () => {
  const table = tableOf(
    '序号|时间|工作内容',
    '1|5月|评选先进班组',
    '2|5月|举办合唱比赛',
    '3|9月|看望退休教师',
  )
  const base = planWith(`## 一、月程安排${table}`, '合唱比赛')
  const { outcomes, lines } = accepted(base, [move('合唱比赛', 11)], [set('合唱比赛', 'time', '')])
  expect(outcomes).toEqual(['changed'])
  expect(lines).toContain('3|11月|举办合唱比赛')
})

test('a draft that adds, renames and deletes in one cell keeps a colleague’s value on the renamed task', () => {
  const base = planWith(
    schedule('5月|1.举办书画展览；2.检查食堂卫生', '9月|1.看望退休教师'),
    '书画展览',
    '食堂卫生',
  )
  const added: Edit = {
    id: '义卖',
    type: 'add',
    kind: 'monthlyItem',
    words: '举办义卖',
    near: '书画展览',
    month: 5,
  }
  const suggested = [added, rename('食堂卫生', '棋类比赛'), remove('书画展览')]
  expect(accepted(base, [set('食堂卫生', 'owners', '马超')], suggested)).toEqual({
    outcomes: ['applied'],
    lines: [HEADER, '5月|1.举办棋类比赛（负责人：马超）；2.举办义卖', '9月|1.看望退休教师'],
  })
})

test('our decision about a sum can still be chosen after the choice of our budget', () => {
  const table = tableOf('时间|工作内容|经费（元）', '5月|举办合唱比赛|800', '9月|看望退休教师|500')
  const base = planWith(`## 一、月程安排${table}`, '合唱比赛')
  const dropped = after(base, 2, [{ id: '合唱比赛', type: 'drop' }])
  const theirs = mergeOnReturn(base.doc, after(base, 3, [set('合唱比赛', 'budget', '900元')]), dropped).doc
  const ours = after(base, 4, [{ id: '合唱比赛', type: 'makeCost' }, set('合唱比赛', 'budget', '1100元')])
  const { doc, conflicts } = mergeOnReturn(base.doc, ours, theirs)
  expect(conflicts.map((conflict) => chooseMine(doc, conflict))).toEqual(['applied', 'applied'])
  expect(base.read(doc).plan.costs?.map(({ amount }) => amount.value)).toEqual([1100])
})

const addItem = (id: string, near: string, month: number): Edit => ({
  id,
  type: 'add',
  kind: 'monthlyItem',
  words: `举办${id}`,
  near,
  month,
})
const TASK_LINES = planWith(
  schedule('5月|1.评选先进班组¶2.举办合唱比赛', '9月|1.看望退休教师'),
  '先进班组',
  '合唱比赛',
  '退休教师',
)
const NUMBERED = planWith(
  `## 一、月程安排${tableOf('序号|时间|工作内容', '1|5月|评选先进班组', '2|5月|举办合唱比赛', '3|9月|看望退休教师')}`,
  '合唱比赛',
)

test.for<[string, Base, theirs: Edit[], suggested: Edit[]]>([
  [
    'a day for a task that has left its month',
    TASK_LINES,
    [move('先进班组', 11)],
    [remove('合唱比赛'), set('先进班组', 'time', '5月12日')],
  ],
  [
    'a month for a task whose time was cleared',
    NUMBERED,
    [set('合唱比赛', 'time', '')],
    [move('合唱比赛', 12)],
  ],
  [
    'a new task of a month whose cell now has another task’s day',
    TASK_LINES,
    [set('退休教师', 'time', '9月10日')],
    [addItem('义卖', '退休教师', 9)],
  ],
  [
    'a day for a month’s cell that now has a second task',
    TASK_LINES,
    [addItem('义卖', '退休教师', 9)],
    [set('退休教师', 'time', '9月10日')],
  ],
])('a suggestion asks first if a time would not be as meant: %s', ([, base, theirs, suggested]) => {
  expect(accepted(base, theirs, suggested).outcomes).toContain('changed')
  expect(new Set(accepted(base, [], suggested).outcomes)).toEqual(new Set(['applied']))
})

test('a suggested move and date ask, and move no sum, after a colleague renamed a task of the sentence', () => {
  const base = planWith(
    '## 一、主要工作\n2月召开职代会（负责人：马超；预算：200元），6月检查食堂卫生（负责人：林娟；预算：900元），7月看望退休教师。',
    '食堂卫生',
    '退休教师',
  )
  const moved: Edit = { id: '食堂卫生', type: 'reorder', place: 'after', other: '退休教师' }
  const doc = after(base, 2, [rename('退休教师', '棋赛')])
  const results = acceptLate(base.doc, after(base, 3, [set('食堂卫生', 'time', '7月'), moved], true), doc)
  expect(results.map(({ outcome }) => outcome)).toEqual(['changed'])
  const rows = base
    .read(doc)
    .plan.monthly.map(({ title, months, amount }) => [title, [months, amount?.value]])
  expect(Object.fromEntries(rows)).toEqual({
    召开职代会: [[2], 200],
    举办棋赛: [[7], undefined],
    检查食堂卫生: [[6], 900],
  })
})

test('a suggested deletion and a new task in its place do not take over a colleague’s owner', () => {
  const base = planWith(
    '## 一、月程安排\n5月：\n举办茶艺课（预算：300元）；\n举办书画展；\n检查食堂卫生。\n9月：\n看望退休教师。',
    '书画展',
    '食堂卫生',
  )
  const suggested = [addItem('义卖', '书画展', 5), remove('书画展'), move('食堂卫生', 11)]
  const { outcomes, lines } = accepted(base, [set('书画展', 'owners', '马超')], suggested)
  expect(outcomes).toContain('changed')
  expect(lines).toContain('举办书画展（负责人：马超）；')
})

test('a suggested name and a new line like the old name leave a colleague’s budget on the renamed task', () => {
  const base = planWith(
    '## Schedule\nMay\n• Paint the hut\n• Hold a fire drill\nJuly\n• Visit the mill',
    'fire',
  )
  const suggested: Edit[] = [
    { id: 'fire', type: 'rename', words: 'Hold the summer picnic', word: 'picnic' },
    { id: 'rescue', type: 'add', kind: 'monthlyItem', words: 'Hold a rescue drill', near: 'fire', month: 5 },
  ]
  expect(accepted(base, [set('fire', 'budget', '£60')], suggested).lines).toEqual(
    expect.arrayContaining([
      expect.stringMatching(/picnic \(Budget: £60\)$/u),
      expect.stringMatching(/rescue drill$/u),
    ]),
  )
})

const titled = (words: string, word: string): Edit[] => [{ id: '安全', type: 'rename', words, word }]

test('a suggested title asks first after a colleague’s, although they change different words', () => {
  const base = planWith('## 一、主要工作\n每月召开一次安全例会，通报情况。', '安全')
  const theirs = titled('每月召开一次安全交流会', '交流会')
  expect(accepted(base, theirs, titled('每月召开一次安全例会和演练', '演练')).outcomes).toEqual(['changed'])
})

test('bringing a task back does not make a cost of the sum beside it', () => {
  const base = planWith(
    '## 一、主要工作\n4月举办羽毛球赛。5月组织踏青。球馆在校外，场地费约合每人15元。',
    '羽毛球',
    '踏青',
    '场地',
  )
  const theirs = after(base, 2, [{ id: '场地', type: 'count' }, remove('羽毛球'), remove('踏青')])
  const ours = after(base, 3, [{ id: '场地', type: 'dismiss' }, set('羽毛球', 'owners', '马超')])
  const { doc, conflicts } = mergeOnReturn(base.doc, ours, theirs)
  expect(conflicts.map((conflict) => chooseMine(doc, conflict))).toEqual(['applied', 'applied'])
  expect(linesIn(base.read(doc)).slice(1)).toEqual([
    '4月举办羽毛球赛（负责人：马超）。球馆在校外，场地费约合每人15元。',
  ])
  expect(base.read(doc).plan.costs ?? []).toEqual([])
})

test('our name can be chosen after our owner, where only a mark ends the renamed task', () => {
  const base = planWith('## 一、主要工作\n办好各类兴趣小组，督促各小组每月活动一次，发挥骨干作用。', '督促')
  const theirs = after(base, 2, [set('督促', 'owners', '孙敏'), rename('督促', '亲子游')])
  const ours = after(base, 3, [
    set('督促', 'owners', '王芳'),
    { id: '督促', type: 'rename', words: '督促各小组和登山队每月活动一次', word: '登山队' },
  ])
  const { doc, conflicts } = mergeOnReturn(base.doc, ours, theirs)
  expect(conflicts.map((conflict) => chooseMine(doc, conflict))).toEqual(['applied', 'applied'])
  expect(base.read(doc).plan.monthly).toMatchObject([
    { title: expect.stringContaining('登山队'), owners: ['王芳'] },
  ])
})

test.for<[string, Edit[], Edit[]]>([
  ['one member', [{ id: '拔河', type: 'count' }, set('拔河', 'budget', '1800元')], []],
  ['two members', [{ id: '拔河', type: 'count' }], [set('拔河', 'budget', '1800元')]],
])('a budget that replaced a counted rate survives a later merge: %s', ([, first, second]) => {
  const base = planWith(
    '## 一、主要工作\n11月举办拔河比赛，每人补贴40元。\n12月看望退休教师。',
    '拔河',
    '退休',
  )
  const theirs = mergeOnReturn(base.doc, after(base, 3, second), after(base, 2, first)).doc
  const { plan } = base.read(
    mergeOnReturn(base.doc, after(base, 4, [set('退休', 'owners', '马超')]), theirs).doc,
  )
  expect([plan.monthly[0]?.amount?.value, plan.costs ?? []]).toEqual([1800, []])
})

test('our decision about one of a block’s sums can be chosen after our month', () => {
  const base = planWith(
    '## Schedule\nRun a quiz in May (Budget: £30). Hold a concert in May (Budget: £900).',
    'concert',
  )
  const theirs = after(base, 2, [set('concert', 'time', 'April'), { id: 'concert', type: 'makeCost' }])
  const ours = after(base, 3, [move('concert', 12), { id: 'concert', type: 'drop' }])
  const { doc, conflicts } = mergeOnReturn(base.doc, ours, theirs)
  expect(conflicts.map((conflict) => chooseMine(doc, conflict))).toEqual(['applied', 'applied'])
  expect(base.read(doc).plan.costs ?? []).toEqual([])
})

/** The text after Use mine on each conflict in turn, none of which may need force. */
function withAllMine(base: Base, theirs: Edit[], ours: Edit[]): string[] {
  const { doc, conflicts } = mergeOnReturn(base.doc, after(base, 3, ours), after(base, 2, theirs))
  expect(conflicts.map((conflict) => chooseMine(doc, conflict))).toEqual(['applied', 'applied'])
  return linesIn(base.read(doc)).slice(1)
}

test('two choices in a month’s merged cell leave each value in its column', () => {
  const base = planWith(
    `## 一、月程安排${tableOf('序号|月份|工作内容|负责人|预算（元）', '1|4月|组织植树活动|刘强|1500', '2|^|举办歌会||', '3|9月|看望退休教师||500')}`,
    '植树',
    '歌会',
  )
  const theirs = [remove('植树'), set('歌会', 'owners', '马超')]
  expect(withAllMine(base, theirs, [set('植树', 'budget', '1700元'), remove('歌会')]).slice(1)).toEqual([
    '1|4月|组织植树活动|刘强|1700',
    '2|9月|看望退休教师||500',
  ])
})

test('a new cost is added while the two lines that it replaces are in conflict', () => {
  const base = planWith(
    '## Budget\nPrizes: £235\nHall hire: £55\nRefreshments: £115\nTotal: £405',
    'Prizes',
    'Hall hire',
    'Refreshments',
  )
  const added: Edit = {
    id: 'canal walk',
    type: 'add',
    kind: 'cost',
    words: 'canal walk',
    near: 'Prizes',
    budget: '£70',
  }
  const theirs = after(base, 2, [set('Hall hire', 'budget', '£100'), set('Refreshments', 'budget', '£40')])
  const ours = after(base, 3, [remove('Hall hire'), remove('Refreshments'), added])
  const { doc, conflicts } = mergeOnReturn(base.doc, ours, theirs)
  expect(
    base
      .read(doc)
      .plan.costs?.map(({ amount }) => amount.value)
      .sort(),
  ).toEqual([100, 235, 40, 70])
  expect(conflicts).toHaveLength(2)
})

test('a third member’s deletion asks too, although a figure in words changed before the rename', () => {
  const base = planWith('## 一、工作目标\n新建二十家职工小家，发展志愿者15名。', '小家', '志愿者')
  const renamed: Edit = { id: '小家', type: 'rename', words: '新建35家职工小家和驿站', word: '驿站' }
  const first = after(base, 2, [remove('志愿者'), set('小家', 'target', '35家'), renamed])
  const second = mergeOnReturn(base.doc, after(base, 3, [remove('小家')]), first)
  const third = mergeOnReturn(base.doc, after(base, 4, [remove('小家')]), second.doc)
  expect([second.conflicts.length, third.conflicts.length]).toEqual([1, 1])
})

test('a new cost with the sum of a deleted line is no part of that line’s conflict', () => {
  const base = planWith('## 经费预算\n1. 茶点：500元\n2. 奖杯：300元\n合计：800元', '茶点', '奖杯')
  const added: Edit = { id: '音响', type: 'add', kind: 'cost', words: '音响', near: '奖杯', budget: '300元' }
  const theirs = [added, remove('茶点'), remove('奖杯')]
  const ours = [set('茶点', 'budget', '620元'), set('奖杯', 'budget', '240元')]
  expect(withAllMine(base, theirs, ours).at(-1)).toBe('合计：1160元')
})

test('a suggested day does not reach the task beside it, whose suggested deletion is refused', () => {
  const base = planWith(
    `## 一、月程安排${tableOf('序号|月份|工作内容|负责人', '1|4月|组织植树活动|刘强', '2|^|举办歌会|', '3|9月|看望退休教师|')}`,
    '植树',
    '歌会',
  )
  const suggested = [remove('歌会'), set('植树', 'time', '11月19日')]
  const { lines } = accepted(base, [set('歌会', 'owners', '马超')], suggested)
  expect(lines.slice(1, 3)).toEqual(['1|4月|组织植树活动|刘强', '2|举办歌会|马超'])
})

test('a budget reaches a task whose deletion by a third member is still a conflict', () => {
  const base = planWith('## 一、主要工作\n• 5月看望退休教师，由刘强负责\n• 9月举办歌会', '退休')
  const first = after(base, 2, [set('退休', 'owners', '马超'), set('退休', 'time', '')])
  const second = mergeOnReturn(base.doc, after(base, 3, [remove('退休')]), first)
  const third = mergeOnReturn(base.doc, after(base, 4, [set('退休', 'budget', '650元')]), second.doc)
  expect([third.conflicts, base.read(third.doc).plan.monthly[0]?.amount?.value]).toEqual([[], 650])
})

test('a suggested deletion asks if a colleague has dated its task in the time cell', () => {
  const base = planWith(schedule('5月|1.评选先进班组¶2.举办合唱比赛', '9月|1.看望退休教师'), '退休教师')
  const { outcomes, lines } = accepted(base, [set('退休教师', 'time', '9月10日')], [remove('退休教师')])
  expect(outcomes).toEqual(['changed'])
  expect(lines.at(-1)).toBe('9月10日|1.看望退休教师')
})

test('a date that a draft moves from the sentence into a label is one suggestion, and stays', () => {
  const base = planWith('## 一、月度安排\n1、5月1日举办“五.一”劳动节模范茶话会和技能展示。', '茶话会')
  const words = '举办“五.一”劳动节模范茶话会和联欢会和技能展示'
  const { outcomes, lines } = accepted(base, [], [{ id: '茶话会', type: 'rename', words, word: '联欢会' }])
  expect(lines.at(-1)).toContain('时间：5月1日')
  expect(outcomes).toEqual(['applied'])
})
