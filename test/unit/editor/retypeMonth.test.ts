import { expect, test } from 'vitest'
import {
  addFirstTask,
  drawnMonths,
  retypeMonth,
  runOperations,
  typedPlanOf,
} from '../../harness/merge/clientModules.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'
import { testId } from '../../harness/ids.ts'

const plan = (...lines: string[]) =>
  new HeadlessEditor(['2027年工作计划', '一、月度安排', ...lines].join('\n'))
const twoMonths = () => plan('三月份：', '1、跳绳比赛。', '2、读书会。', '四月份：', '1、春游。', '2、体检。')

function monthOf({ editor }: HeadlessEditor, heading: string) {
  const month = drawnMonths(editor.state).find(({ words }) => words === heading)
  if (month === undefined) throw new Error(`no heading ${heading}`)
  return month
}

const retype = (page: HeadlessEditor, heading: string, words: string): boolean =>
  retypeMonth(page.editor, monthOf(page, heading), words)

/** Each heading with its tasks, as their rows have them. */
function schedule({ editor }: HeadlessEditor): string[] {
  const rows = typedPlanOf(editor.state)?.plan.monthly ?? []
  return drawnMonths(editor.state).map(({ words, tasks }) =>
    [
      words,
      ...tasks.map(
        ({ id, node }) => `${rows.find(({ block }) => block === id)?.months.join()}/${node.textContent}`,
      ),
    ].join(' '),
  )
}

test.each([
  ['5月', '5月 5/跳绳比赛。 5/读书会。'],
  ['七、八月份：', '七、八月份： 7,8/跳绳比赛。 7,8/读书会。'],
  ['（一）五月份', '（一）五月份 5/跳绳比赛。 5/读书会。'],
  ['3月的工作：', '3月的工作： 3/跳绳比赛。 3/读书会。'],
  ['May', 'May 5/跳绳比赛。 5/读书会。'],
  ['四月份：', '四月份： 4/跳绳比赛。 4/读书会。'],
  ['五月份：拔河。', '五月份： 5/拔河。 5/跳绳比赛。 5/读书会。'],
])('a heading that is retyped as %s keeps its tasks in place, and is one undo step', (words, expected) => {
  const page = twoMonths()
  const [colleague, before] = [page.colleague(), page.listing()]
  expect(retype(page, '三月份：', words)).toBe(true)
  expect(schedule(colleague)).toEqual([expected, '四月份： 4/春游。 4/体检。'])
  page.editor.commands.undo()
  expect(colleague.listing()).toEqual(before)
})

test('a task’s own month follows the heading, also past a note', () => {
  const page = plan('三月份：', '1、跳绳比赛（时间：3月）。', '2、读书会。')
  const { editor } = page
  const second = monthOf(page, '三月份：').tasks[1]?.position ?? 0
  const note = editor.schema.node('paragraph', { id: testId() }, editor.schema.text('注：雨天改期。'))
  editor.view.dispatch(editor.state.tr.setNodeAttribute(second, 'monthHeading', '').insert(second, note))
  retype(page, '三月份：', '五月份：')
  expect(schedule(page)).toEqual(['五月份： 5/跳绳比赛（时间：5月）。 5/读书会。'])
})

test('the number of a numbered heading is not taken for a month', () => {
  const page = plan('1、1月份：', '跳绳比赛。', '2、三月份：', '读书会。', '3、四月份：', '春游。')
  retype(page, '2、三月份：', '2、3月份：')
  expect(schedule(page)[1]).toBe('2、3月份： 3/读书会。')
})

test('an emptied heading joins its tasks to the month above, or leaves them without one', () => {
  const page = twoMonths()
  retype(page, '四月份：', '')
  expect(schedule(page)).toEqual(['三月份： 3/跳绳比赛。 3/读书会。 3/春游。 3/体检。'])
  retype(page, '三月份：', ' ')
  const rows = typedPlanOf(page.editor.state)?.plan.monthly
  expect(rows?.map(({ months }) => months)).toEqual([[], [], [], []])
  expect(page.lines().slice(2)).toEqual(['跳绳比赛。', '读书会。', '春游。', '体检。'])
})

test('words that are no month become a line, and the tasks keep their month', () => {
  const page = twoMonths()
  const before = schedule(page)
  expect(retype(page, '四月份：', '春季活动')).toBe(false)
  expect(page.lines().slice(3, 6)).toEqual(['读书会。', '春季活动', '春游。'])
  expect(schedule(page)).toEqual(before)
})

test('the heading of tasks without a month can be retyped as a month', () => {
  const page = twoMonths()
  runOperations(page.editor, [
    { type: 'add', id: testId(), kind: 'monthlyItem', months: [], changes: { what: '慰问职工' } },
  ])
  retype(page, '其他：', '六月份：')
  expect(schedule(page).at(-1)).toMatch(/^六月份： 6\/慰问职工/u)
})

test('a new first task takes over the heading', () => {
  const page = twoMonths()
  addFirstTask(page.editor, monthOf(page, '四月份：').tasks[0].id)
  page.type('植树。')
  expect(schedule(page)).toEqual(['三月份： 3/跳绳比赛。 3/读书会。', '四月份： 4/植树。 4/春游。 4/体检。'])
})

test.each(['1、', '（1）'])(
  'numbers like %s stay consecutive when a month gains a first task, or joins another',
  (style) => {
    const numbered = (...tasks: string[]) => tasks.map((task, at) => style.replace('1', `${at + 1}`) + task)
    const page = plan(
      '三月份：',
      ...numbered('跳绳。', '读书。'),
      '四月份：',
      ...numbered('春游。', '体检。'),
    )
    addFirstTask(page.editor, monthOf(page, '四月份：').tasks[0].id)
    page.type('植树。')
    expect(page.listing().slice(-3)).toEqual(
      numbered('植树。', '春游。', '体检。').map((one) => `monthlyItem4 ${one}`),
    )
    retype(page, '四月份：', '')
    expect(page.listing().slice(-5)).toEqual(
      numbered('跳绳。', '读书。', '植树。', '春游。', '体检。').map((one) => `monthlyItem3 ${one}`),
    )
  },
)
