/** The cursor and undo while a colleague edits. test/component/collaboration.test.ts has compositions and the mouse. */
import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../../fixtures/plans.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'

/** Each edit has its own paragraph, `<name>依靠基层力量。`. The colleague's cursor starts after the name. */
const EDITS: [name: string, edit: (colleague: HeadlessEditor) => unknown, result: string][] = [
  ['输入', (one) => one.type('xy'), '输入xy依靠基层工会力量。'],
  ['删除', (one) => one.press('Delete'), '删除靠基层工会力量。'],
  [
    '加粗',
    (one) => {
      one.selectAfter('加粗', '依靠基层工力量。')
      one.editor.commands.toggleBold()
    },
    '加粗依靠基层工会力量。',
  ],
  ['拆分', (one) => one.press('Enter'), '拆分¶依靠基层工会力量。'],
  ['空行', (one) => one.press('Home', 'Enter'), '¶¶空行依靠基层工会力量。'],
  ['合并', (one) => one.press('Home', 'Backspace'), '。合并依靠基层工会力量。'],
  ['移动', (one) => one.press('Alt+ArrowUp'), '移动依靠基层工会力量。¶空行'],
  ['转换', ({ editor }) => editor.commands.toggleHeading({ level: 2 }), '转换依靠基层工会力量。'],
  ['列表', ({ editor }) => editor.commands.toggleBulletList(), '列表依靠基层工会力量。'],
]

test('[T8] a cursor stays with its text through a colleague’s edits', () => {
  const lines = EDITS.map(([name]) => `${name}依靠基层力量。`)
  const text = new HeadlessEditor(['2027年工作计划', '一、总体要求', ...lines, '二、工作目标'].join('\n'))
  const colleague = text.colleague()
  for (const [name, edit, result] of EDITS) {
    text.selectAfter(`${name}依靠基层`)
    text.type('工')
    const before = text.editor.getJSON()
    colleague.selectAfter(name)
    edit(colleague)
    expect(text.editor.getJSON(), name).not.toEqual(before)
    text.type('会')
    for (const one of [text, colleague]) expect(one.lines().join('¶')).toContain(result)
  }
})

test('[T5] undo reverts only one’s own edits', () => {
  const text = new HeadlessEditor(SCHOOL_YEAR)
  const colleague = text.colleague()
  const before = text.lines()
  text.selectAfter('教工书画展')
  text.type('甲写的')
  colleague.selectAfter('会员例会')
  colleague.type('乙写的')
  expect(colleague.lines()).toContain('教工书画展甲写的')
  text.editor.commands.undo()
  for (const one of [text, colleague])
    expect(one.lines()).toEqual(before.map((line) => line.replace('会员例会', '会员例会乙写的')))
})

test('[T5] undo keeps a colleague’s text and figure, and says when it skips a step', () => {
  const text = new HeadlessEditor(
    '2027年工作计划\n一、工作目标\n1.新建工会组织20家。\n二、月度安排\n三月份：\n1.举办讲座。\n2.走访困难职工。\n四月份：\n1.组织健步走。',
  )
  const colleague = text.colleague()
  let skipped = 0
  text.editor.on('undoSkipped', () => skipped++)
  text.selectAfter('走访困难职工。')
  text.type('', '安全检查')
  colleague.selectAfter('安全检查')
  colleague.type('，由赵敏负责')
  text.editor.commands.undo()
  expect(colleague.listing().join('¶')).toContain('走访困难职工。¶monthlyItem3 3.，由赵敏负责¶')
  expect(skipped).toBe(0)

  text.selectAfter('组织', '20')
  text.type('45')
  colleague.selectAfter('组织', '45')
  colleague.type('30')
  text.editor.commands.undo()
  expect(skipped).toBe(1)
  expect(text.lines()).toContain('新建工会组织30家。')
})
