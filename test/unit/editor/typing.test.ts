/** What typed numbers, months and keys do to the text. test/component/writing.test.ts has real key events. */
import { expect, test } from 'vitest'
import { BlockId } from '#shared/plan/ids.ts'
import { SCHOOL_YEAR } from '../../fixtures/plans.ts'
import { importDoc } from '../../harness/exporting.ts'
import { findCommands } from '../../harness/merge/clientModules.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'
import { moveToMonth } from '../../harness/merge/moveToMonth.ts'

function typed(...lines: string[]): HeadlessEditor {
  const text = new HeadlessEditor()
  text.type(...lines)
  return text
}

test('[P4][T11] typed month headings create monthly items for everyone, and undo restores the typed text', () => {
  const text = new HeadlessEditor()
  const colleague = text.colleague()
  text.type('一、工作安排', '三月份：', '庆祝三八妇女节', '植树', '四月：', '1、教工春游', '')
  // Enter on the empty item ends the list.
  text.type('', '五月', '九月份：迎新', '')
  expect(colleague.listing()).toEqual([
    'heading1 一、工作安排',
    '三月份：',
    'monthlyItem3 庆祝三八妇女节',
    'monthlyItem3 植树',
    '四月：',
    'monthlyItem4 1、教工春游',
    'paragraph 五月',
    '九月份：',
    'monthlyItem9 迎新',
    'monthlyItem9',
  ])
  text.editor.commands.undo()
  expect(colleague.lines().at(-1)).toBe('九月份：迎新')
})

test('[T11] 3、4月份： is read as two months, not as list number 3', () => {
  expect(typed('3、4月份：', '春游', '', '3、五月份：', '运动会').listing()).toEqual([
    '3、4月份：',
    'monthlyItem3,4 春游',
    '3、五月份：',
    'monthlyItem5 运动会',
  ])
})

test('[T2][T11] 七、八月份： is read as two months, and an out-of-sequence heading number is kept', () => {
  const text = typed('一、目标', '二、安排', '七、八月份：', '防暑', '九、十月份：', '秋游', '')
  text.type('', '三、九月份要求', '五、保障', '')
  expect(text.listing()).toEqual([
    'heading1 一、目标',
    'heading1 二、安排',
    '七、八月份：',
    'monthlyItem7,8 防暑',
    '九、十月份：',
    'monthlyItem9,10 秋游',
    'heading1 三、九月份要求',
    'heading1 五、保障',
    'paragraph',
  ])
})

test('[T11] a month heading without items turns back into text', () => {
  const text = typed('三月份：', '五月：', '', '')
  expect(text.listing()).toEqual(['paragraph 三月份：', 'paragraph 五月：', 'paragraph'])
  text.press('Backspace', 'Enter', 'Backspace')
  expect(text.lines()).toEqual(['三月份：', '五月：'])
})

test('[T11] a section number ends a month, and a number typed in an item becomes its number', () => {
  const text = typed(
    '一、工作安排',
    '四月：',
    '1. 教工春游',
    '- 体检',
    '五月：',
    '二、工作目标',
    '新发展会员20名',
  )
  expect(text.listing()).toEqual([
    'heading1 一、工作安排',
    '四月：',
    'monthlyItem4 1.教工春游',
    'monthlyItem4 -体检',
    'paragraph 五月：',
    'heading1 二、工作目标',
    'paragraph 新发展会员20名',
  ])
})

test('Enter after a goal starts another, and on an empty goal ends the list', () => {
  const text = new HeadlessEditor()
  findCommands('mb')[0]?.run(text.editor)
  text.type('走访企业20家', '1、新发展会员30名', '', '正文')
  expect(text.lines()).toEqual(['走访企业20家', '新发展会员30名', '正文'])
  expect(text.listing().map((line) => line.split(' ')[0])).toEqual(['goal', 'goal', 'paragraph'])
})

test('numbered paragraphs continue, and renumber after an insertion, a move and a deletion', () => {
  const text = typed('1、甲', '乙', '3、丙', '', '完')
  const list = (): string => text.lines().join(' ')
  expect(list()).toBe('1、甲 2、乙 3、丙 完')
  text.selectAfter('甲')
  text.type('', '丁')
  expect(list()).toBe('1、甲 2、丁 3、乙 4、丙 完')
  text.press('Alt+ArrowUp')
  expect(list()).toBe('1、丁 2、甲 3、乙 4、丙 完')
  text.selectAfter('', '1、丁')
  text.press('Backspace', 'Backspace')
  expect(list()).toBe('1、甲 2、乙 3、丙 完')
})

test('a numbered paragraph that is moved under another heading is counted there', () => {
  const text = new HeadlessEditor(
    importDoc('# 计划\n## 学习\n没有序号\n## 制度\n1、甲\n\n2、乙\n## 活动\n1、丙\n\n2、丁\n\n3、戊'),
  )
  const list = (): string => text.lines().slice(2).join(' ')
  text.selectAfter('丙')
  text.press('Alt+ArrowUp')
  expect(list()).toBe('没有序号 制度 1、甲 2、乙 3、丙 活动 1、丁 2、戊')
  text.press('Alt+ArrowDown')
  expect(list()).toBe('没有序号 制度 1、甲 2、乙 活动 1、丙 2、丁 3、戊')
  text.selectAfter('甲')
  text.press('Alt+ArrowUp')
  expect(list()).toBe('没有序号 1、甲 制度 1、乙 活动 1、丙 2、丁 3、戊')
})

test('[T12] a plan has one title, which a command can move and which survives being emptied or split', () => {
  const text = new HeadlessEditor()
  const makeTitle = (): unknown => findCommands('计划名称')[0]?.run(text.editor)
  makeTitle()
  text.type('计划', '新的计划')
  expect(text.listing()).toEqual(['heading0 计划', 'paragraph 新的计划'])
  makeTitle()
  expect(text.listing()).toEqual(['paragraph 计划', 'heading0 新的计划'])
  text.selectAfter('计划')
  makeTitle()
  text.press('Backspace', 'Backspace', 'Backspace', 'Backspace')
  text.type('总计划')
  expect(text.listing()).toEqual(['heading0 总计划', 'paragraph 新的计划'])
  text.selectAfter('总计')
  text.press('Enter')
  expect(text.listing()).toEqual(['heading0 总计', 'paragraph 划', 'paragraph 新的计划'])
})

test('[T12] deleting everything leaves an empty title', () => {
  const text = new HeadlessEditor('2026年工会工作计划\n一、工作目标\n走访企业20家')
  text.editor.commands.selectAll()
  text.press('Delete')
  text.type('2027年工会工作计划')
  expect(text.listing()).toEqual(['heading0 2027年工会工作计划'])
})

test('[T4] Alt+↑ moves an item and renumbers the list', () => {
  const text = new HeadlessEditor(SCHOOL_YEAR)
  text.selectAfter('会员例会')
  text.type('两次')
  text.press('Alt+ArrowUp')
  expect(text.listing().join('¶')).toMatch(/ 1、会员例会两次¶\S+ 2、表彰先进教育工作者¶/u)
})

test('moving an item of an English plan to a new month creates an English heading', () => {
  const text = new HeadlessEditor(
    'Union work plan 2026\n\nSchedule\nFebruary:\n1. Prepare the annual budget\n2. Spring outing',
  )
  moveToMonth(text.editor, BlockId.parse(text.editor.state.doc.lastChild?.attrs['id']), [4])
  expect(text.listing().filter((line) => line.endsWith(':'))).toEqual(['February:', 'April:'])
})

test('[T9] Tab and Shift+Tab change a section’s level', () => {
  const text = new HeadlessEditor(SCHOOL_YEAR)
  text.selectAfter('丰富文体活动')
  text.press('Shift+Tab')
  expect(text.listing()).toContain('heading1 四、丰富文体活动')
  expect(text.listing().join('¶')).toContain('heading1 五、月程安排')
  text.press('Tab')
  expect(text.listing()).toContain('heading2 （三）丰富文体活动')
})

test('Backspace below a table and Delete above it stop at the table', () => {
  const table = '| 项目 | 经费 |\n|---|---|\n| 文体活动 | 8000 |'
  const text = new HeadlessEditor(importDoc(`# 工会工作计划\n经费如下。\n\n${table}\n\n未尽事宜另行通知。`))
  const before = text.lines().join('¶')
  text.selectAfter('', '未尽')
  text.press('Home', 'Backspace', 'Backspace', 'Backspace')
  text.type('1')
  text.selectAfter('经费如下。')
  text.press('Delete', 'Delete', 'Delete')
  text.type('2')
  expect(text.lines().join('¶')).toBe(before.replace('未尽', '1未尽').replace('如下。', '如下。2'))
})

test('[T11] number signs start a heading, and an English month alone on a line starts that month', () => {
  const text = typed(
    '## Aims',
    '### Welfare',
    'May we count on you',
    'October',
    'Quiz night',
    'Nov 2027',
    'Fair',
  )
  expect(text.listing()).toEqual([
    'heading1 Aims',
    'heading2 Welfare',
    'paragraph May we count on you',
    'October',
    'monthlyItem10 Quiz night',
    'Nov 2027',
    'monthlyItem11 Fair',
  ])
})

test.each([
  ['goal', '## Calendar', 'heading1 Calendar'],
  ['goal', '### Welfare', 'heading2 Welfare'],
  ['monthlyItem', '# Budget', 'heading1 Budget'],
  ['monthlyItem', '#### 经费', 'heading3 经费'],
])('[T11] after Enter in a %s, %s is a heading, and undo restores the typed signs', (type, line, heading) => {
  const text = typed('Recruit 20 members')
  text.editor.commands.setNode(type)
  const colleague = text.colleague()
  text.press('Enter')
  text.type(line)
  expect(colleague.listing()).toEqual([`${type} Recruit 20 members`, heading])
  text.editor.commands.undo()
  expect(colleague.listing().at(-1)).toBe(`${type} 2.${line.split(' ')[0]}`)
})

test('[T11] number signs keep a month’s heading, and are text inside an item', () => {
  expect(typed('October', 'Room # 4', 'November', '## Budget').listing()).toEqual([
    'October',
    'monthlyItem10 Room # 4',
    'paragraph November',
    'heading1 Budget',
  ])
})
