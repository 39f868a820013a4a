/** Times that leave the month open, in 任务表. */
import { expect, test } from 'vitest'
import { fromWorkbook } from '../fixtures/workbook.ts'
import { mountTable } from './harness/table.ts'

const ITEMS = `2027年工作计划
一、月度安排
三月份：
1、春游
2、合唱排练（时间：周六上午9:00）
3、读书会（时间：第3周）
4、插花课（时间：8日）`

const IN_PROSE = '2027年工作计划\n一、主要工作\n1、组织秋游（时间：第3周）。'

test.each([
  ['typed', '5'],
  ['picked', '5月'],
  ['pasted', '5月'],
])(
  '[variant %$] a month that is %s where the cell asks for one goes beside the words',
  async (way, month) => {
    const plan = await mountTable(IN_PROSE)
    const { table, editor } = plan
    const row = table.row('秋游')
    await row.text('哪个月？').first().waitFor()
    if (way === 'typed') await row.set('time', month)
    else if (way === 'picked') {
      await row.edit('time')
      await table.editor.button(month).click()
    } else {
      await row.select('time')
      await table.paste(fromWorkbook([[month]]))
    }
    await table.group('5月').row('秋游').root.waitFor()
    expect(await editor.content()).toContain('组织秋游（时间：第3周（5月））')
  },
)

test('filling and moving keep each row’s words, and only typing over a month beside them removes them', async () => {
  const plan = await mountTable(ITEMS)
  const { table, editor } = plan
  const items = () => expect.poll(async () => (await editor.lines()).slice(2).toSorted())
  await table.row('春游').select('time')
  await table.row('读书会').select('time', 'Shift')
  await plan.press('ControlOrMeta+d')
  await items().toContain('读书会（时间：第3周（3月））')
  await table.group('3月').checkbox.click()
  await table.setSelected('month', '9月')
  await items().toEqual([
    '合唱排练（时间：周六上午9:00）',
    '插花课（时间：9月8日）',
    '春游',
    '读书会（时间：第3周（9月））',
  ])
  await table.row('读书会').edit('time')
  await table.editor.button('10月').click()
  await items().toContain('读书会（时间：第3周（10月））')
  await table.row('读书会').set('time', '11月')
  await table.group('11月').row('读书会').root.waitFor()
  expect(await editor.content()).not.toContain('第3周')
})

test('[soak] a row that is added under 未定月份 says so in its words', async () => {
  const { table, editor } = await mountTable(ITEMS)
  await table.row('春游').checkbox.click()
  await table.setSelected('month', '未定月份')
  await table.add('添加到未定月份', '整理档案')
  await expect.poll(() => editor.lines()).toContain('整理档案（时间：待定）')
  await table.group('未定月份').row('整理档案').root.waitFor()
})
