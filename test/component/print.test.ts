import { expect, test } from 'vitest'
import {
  cell,
  docOfNodes,
  FORMATTED_PLAN,
  FORMATTED_TEXT,
  headerRow,
  item,
  node,
  paragraph,
  row,
} from '../fixtures/formattedPlan.ts'
import { printedText } from '../harness/pdf.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { mount } from './harness/mount.ts'

test('print is black on white and has no marks or chips, also in dark mode', async () => {
  const { page, editor } = await mount(SCHOOL_YEAR, { dark: true })
  const styles = async () => ({
    color: await editor
      .items()
      .first()
      .evaluate((element) => getComputedStyle(element).color),
    hasChips: (await editor.find('.row-chip').filter({ visible: true }).count()) > 0,
    mark: await editor
      .markedWords()
      .first()
      .evaluate((mark) => getComputedStyle(mark).textDecorationLine),
  })
  await expect.poll(styles).toEqual({ color: 'rgb(233, 234, 236)', hasChips: true, mark: 'underline' })
  await page.emulateMedia({ media: 'print' })
  await expect.poll(() => styles()).toEqual({ color: 'rgb(31, 35, 41)', hasChips: false, mark: 'none' })
})

const TASKS = Array.from({ length: 30 }, (_, index) => `任务${index + 1}号`)
/** A paragraph, a list, a merged cell and a single row that are each longer than a page. */
const LONG_PLAN = FORMATTED_PLAN.toSpliced(
  -2,
  0,
  paragraph('永'.repeat(1300)),
  node('orderedList', {}, ...TASKS.map((task) => item(task))),
  node(
    'table',
    {},
    headerRow('阶段', '内容'),
    ...TASKS.map((task, index) => row(...(index === 0 ? [cell('全年', { rowspan: 30 })] : []), cell(task))),
    row(cell('说明'), cell('长'.repeat(1400))),
  ),
)

test.each([true, false])(
  'the browser prints numbered GB/T 9704 pages (margin boxes: %s)',
  async (hasMarginBoxes) => {
    const plan = await mount(docOfNodes(LONG_PLAN), { dark: true })
    if (!hasMarginBoxes) await plan.stub('window', 'CSSMarginRule')
    const text = (await printedText(plan.page, '-layout')).replaceAll(' ', '')
    const pages = text
      .split('\f')
      .slice(0, -1)
      .map((one) => one.split('\n').filter(Boolean))
    expect(pages.map((lines) => lines.at(-1))).toEqual(pages.map((_, index) => `—${index + 1}—`))
    expect(pages[0]?.slice(0, 4)).toEqual(FORMATTED_TEXT.normalize('NFKC').split('\n').slice(0, 4))
    expect(pages[1]?.slice(0, -1)).toEqual(Array(22).fill('永'.repeat(28)))
    expect([text.match(/永/gu)?.length, text.match(/长/gu)?.length]).toEqual([1300, 1400])
    expect(text.match(/任务\d+号/gu)).toEqual([...TASKS, ...TASKS])
    expect(text).toContain('30.任务30号')
    expect(pages.at(-1)?.slice(-3, -1)).toEqual(['青禾小学工会', '2027年1月8日'])
  },
)

test('[soak] a long title is printed in lines that end between its phrases', async () => {
  const { page, editor } = await mount('青杨路小学工会2026—2027学年度第一学期工作计划\n一、目标\n办好食堂。')
  await editor.block('办好食堂').waitFor()
  const lines = await printedText(page)
  expect(lines.replaceAll(' ', '')).toContain('青杨路小学工会2026—2027学年度第一学期\n工作计划(草案)')
})

test.each([true, false])(
  '[soak] an English plan has plain page numbers (margin boxes: %s)',
  async (hasMarginBoxes) => {
    const items = Array.from({ length: 60 }, (_, index) => `${index + 1}. Stall ${index + 1} at the fair`)
    const plan = await mount(`PTA work plan 2027\nCalendar\nJune:\n${items.join('\n')}`)
    await plan.editor.block('Stall 60').waitFor()
    if (!hasMarginBoxes) await plan.stub('window', 'CSSMarginRule')
    const text = await printedText(plan.page, '-layout')
    const pages = text.split('\f').slice(0, -1)
    expect(pages.map((page) => page.trim().split('\n').at(-1)?.trim())).toEqual(['1', '2'])
    expect(text.replace(/ +/gu, ' ').match(/\d+\. Stall.*/gu)).toEqual(items)
  },
)
