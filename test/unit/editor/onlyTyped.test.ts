/** Typing changes only what was typed: signs, addresses and brackets. test/component/onlyTyped.test.ts has the clipboard. */
import { describe, expect, test } from 'vitest'
import { typedPlanOf } from '../../harness/merge/clientModules.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'
import { textOf } from '../../harness/operations.ts'

const SIGNS = [
  '午餐：25元 * 40人 * 3次',
  '车费：30元*两辆*2天',
  '__月__日',
  '时间 ____年__月__日 _待定_ ',
  '张**、李** 和 **王** ',
  '3~~5人，约 ~~8~~ 组',
  '`A组` ==B组== ',
]

function typed(...lines: string[]): HeadlessEditor {
  const text = new HeadlessEditor('2027年工会工作计划\n请大家留意。')
  text.selectAfter('请大家留意。')
  text.type('', ...lines)
  return text
}

function linksOf({ editor }: HeadlessEditor): [words: string, href: unknown][] {
  const links: [string, unknown][] = []
  editor.state.doc.descendants(({ marks, text = '' }) => {
    for (const { attrs } of marks) links.push([text, attrs['href']])
  })
  return links
}

test.each(SIGNS)('[T18] %s stays as it is typed or imported', (line) => {
  const text = typed(line)
  expect([text.lines().at(-1), linksOf(text)]).toEqual([line, []])
  const { blocks } = textOf(`2027年工会工作计划\n${`${line}。\n`.repeat(3)}`)
  expect(blocks.at(-1)?.text).toBe(`${line}。`)
})

test.each(SIGNS.slice(0, 3))('[T18] %s is no emphasis in Markdown either', (line) =>
  expect(textOf(`# 计划\n## 一、安排\n${line}，**务必**参加`).blocks.at(-1)?.text).toBe(`${line}，务必参加`),
)

describe('[T18] a typed address', () => {
  const ADDRESS = 'https://example.org/2026/baoming'

  test.each([
    [`${ADDRESS}，月底截止。 `],
    [`报名见${ADDRESS}填表`],
    [`See (${ADDRESS}), then reply`],
    [`See ${ADDRESS}. Reply by May`],
    [ADDRESS, '下一行'],
    [`1、报名${ADDRESS}`, '下一行', ''],
  ])('in %s is a link that ends with it', (...lines) =>
    expect(linksOf(typed(...lines))).toEqual([[ADDRESS, ADDRESS]]),
  )

  test('follows its edits, also for a colleague, and undo', () => {
    const text = typed(`${ADDRESS}，月底截止。`)
    const colleague = text.colleague()
    text.leave()
    text.selectAfter('org/202', '6')
    text.type('7')
    text.selectAfter('baoming')
    text.type('.html再看')
    const changed = 'https://example.org/2027/baoming.html'
    expect(linksOf(colleague)).toEqual([[changed, changed]])
    text.editor.commands.undo()
    expect(linksOf(colleague)).toEqual([[ADDRESS, ADDRESS]])
    text.selectAfter('', 'https://')
    text.editor.commands.deleteSelection()
    expect(linksOf(text)).toEqual([])
  })

  test.each(['报名见', '1、报名见'])('that Enter divides after %s leaves its rest no link', (start) => {
    const text = typed(`${start}${ADDRESS}，月底截止。`)
    text.leave()
    text.selectAfter('报名见')
    text.press('Enter')
    expect(linksOf(text)).toEqual([[ADDRESS, ADDRESS]])
    text.selectAfter('org/2026')
    text.press('Enter')
    expect(linksOf(text)).toEqual([['https://example.org/2026', 'https://example.org/2026']])
  })

  test('is left alone once its link is removed, and other words keep their target', () => {
    const text = typed(`${ADDRESS}，见报名表。`)
    text.selectAfter('', ADDRESS)
    text.editor.commands.unsetLink()
    text.selectAfter('见', '报名表')
    text.editor.commands.setLink({ href: ADDRESS })
    text.selectAfter('报名')
    text.type('登记')
    expect(linksOf(text)).toEqual([['报名登记表', ADDRESS]])
  })
})

describe('[T18] Enter just before a bracket', () => {
  test.each([
    ['1、春游（负责人：王芳；经费：3000元）', '春游'],
    ['1、春游（市郊）（经费：3000元（含车费））。', '春游'],
    ['1、春游。（经费：3000元）', '春游'],
    ['1、春游（3000元）', '春游'],
    ['1、春游【预算：900元】', '春游'],
    ['1、春游（负责人：王芳；经费：3000元）', '春游（'],
    ['1、春游（负责人：王芳；经费：3000元）', '王芳；'],
    ['1、春游（负责人：王芳；经费：3000元）', '3000元'],
    ['1、Spring outing (Budget: 3000元)', 'outing'],
  ])('leaves it in %s', (line, words) => {
    const text = new HeadlessEditor(`2027年工会工作计划\n一、月度安排\n三月份：\n${line}`)
    const rows = () => typedPlanOf(text.editor.state)?.plan.monthly ?? []
    const before = rows()
    text.selectAfter(words)
    text.type('', '读书会')
    expect(text.lines().slice(-2)).toEqual([line.slice(2), '读书会'])
    expect(rows().map(({ amount }) => amount)).toEqual([before[0]?.amount, null])
  })

  test.each(['（2）办好食堂。', '（以上均为暂定）另行通知。'])('splits prose before %s', (rest) => {
    const text = new HeadlessEditor(`2027年工会工作计划\n请大家留意。${rest}`)
    text.selectAfter('留意。')
    text.press('Enter')
    expect(text.lines().at(-2)).toBe('请大家留意。')
  })
})

const monthsOf = ({ editor }: HeadlessEditor) =>
  typedPlanOf(editor.state)?.plan.monthly.map(({ months }) => months)

describe('a dated task among the tasks of the last month', () => {
  const PLAN = '2027年工会工作计划\n一、月度安排\n四月份：\n1、春游\n七月份：\n1、暑期休养\n2、送清凉'

  test.each([
    ['11月组织一次读书会。', 7],
    ['11月，组织一次读书会。', 7],
    ['11月：组织一次读书会。', 11],
  ])('typed as %s leaves the task below it in month %i', (line, below) => {
    const text = new HeadlessEditor(PLAN)
    text.selectAfter('暑期休养')
    text.type('', line)
    text.leave()
    expect(monthsOf(text)).toEqual([[4], [7], [11], [below]])
  })

  test('that is given its date later moves no other task', () => {
    const text = new HeadlessEditor(PLAN)
    text.selectAfter('', '暑期')
    text.type('11月，秋季')
    text.leave()
    expect(monthsOf(text)).toEqual([[4], [11], [7]])
  })
})
