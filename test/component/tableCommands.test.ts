/** Filling, clearing, deleting and reordering in 任务表. */
import { expect, test } from 'vitest'
import { fromWorkbook } from '../fixtures/workbook.ts'
import { violations } from '../harness/axe.ts'
import { boxOf } from '../pages/controls.ts'
import { PHONE } from './harness/mount.ts'
import { storedText } from './harness/setup.ts'
import { mountTable, TABLE_PLAN } from './harness/table.ts'

const PROSE = '全员参加。5月举办职工运动会，经费3000元。10月组织职工体检，经费6000元。'
const WITH_PROSE = TABLE_PLAN.replace('二、月度安排', `二、主要措施\n${PROSE}\n三、月度安排`).replace(
  '三、经费',
  '四、经费',
)

test('Ctrl+D fills down and Delete clears, each as one undo step', async () => {
  const plan = await mountTable()
  const { table, editor } = plan
  const before = await editor.lines()
  await table.row('春节送温暖').select('owners')
  await table.row('召开职工大会').select('budget', 'Shift')
  await plan.press('ControlOrMeta+d')
  await expect.poll(() => editor.lines()).toContain('召开职工大会（负责人：李明；经费：6000元）')
  expect(await table.status.textContent()).toBe('已改4格。')
  const filled = await editor.lines()
  await plan.press('Delete')
  await expect
    .poll(() => editor.lines())
    .toEqual(expect.arrayContaining(['春节送温暖', '慰问女职工', '召开职工大会']))
  expect(await table.range()).toHaveLength(6)
  await plan.press('ControlOrMeta+z')
  await expect.poll(() => editor.lines()).toEqual(filled)
  await plan.press('ControlOrMeta+z')
  await expect.poll(() => editor.lines()).toEqual(before)

  await table.row('慰问女职工').select('owners')
  await plan.press('ControlOrMeta+d')
  await expect.poll(() => table.row('慰问女职工').cell('owners').textContent()).toBe('李明')
  await table.row('春游').select('title')
  await plan.press('Delete')
  await expect.poll(() => table.warning.textContent()).toContain('“春游”的内容不能为空')
})

test('Delete, the bar and the menu delete rows without a question, and one undo brings them back', async () => {
  const plan = await mountTable()
  const { table, editor } = plan
  const before = await editor.lines()
  const tick = async (): Promise<void> => {
    for (const title of ['春节送温暖', '召开职工大会']) await table.row(title).checkbox.click()
  }
  const ways = [
    { count: 2, next: '慰问女职工', act: () => tick().then(() => plan.press('Delete')) },
    { count: 2, next: '慰问女职工', act: () => tick().then(() => table.bar.button('删除').click()) },
    { count: 1, next: '志愿服务', act: () => table.row('召开职工大会').choose('删除') },
  ]
  for (const { count, next, act } of ways) {
    await act()
    await expect.poll(() => table.rows.count()).toBe(7 - count)
    expect(await editor.content()).not.toContain('召开职工大会')
    expect(await table.status.textContent()).toBe(`已删除${count}项。`)
    await expect.poll(() => table.focused()).toBe(`${next} title`)
    await plan.press('ControlOrMeta+z')
    await expect.poll(() => editor.lines()).toEqual(before)
    await expect.poll(() => table.rows.count()).toBe(7)
  }
  await plan.press('ControlOrMeta+a', 'Delete')
  await expect.poll(() => table.rows.count()).toBe(0)
  await plan.press('ControlOrMeta+z')
  await expect.poll(() => editor.lines()).toEqual(before)
})

test('rows in running text get one question, whose answers remove their words or keep them', async () => {
  const plan = await mountTable(WITH_PROSE)
  const { table, editor } = plan
  const { deleteQuestion } = table
  const before = await editor.lines()
  await table.row('运动会').choose('删除')
  await deleteQuestion.text('有1项出自正文的这些话').waitFor()
  await expect.poll(() => plan.focusedText()).toBe('取消')
  await plan.press('Escape')
  await expect.poll(() => table.focused()).toContain('运动会')

  for (const [answer, prose] of [
    ['保留原文，不再计入', PROSE],
    ['从正文删去', '全员参加。'],
  ] as const) {
    for (const title of ['运动会', '体检', '春游']) await table.row(title).checkbox.click()
    await plan.press('Delete')
    await deleteQuestion.text('有2项出自正文的这些话').waitFor()
    expect(await violations(deleteQuestion.root)).toEqual([])
    await deleteQuestion.button(answer).click()
    await expect.poll(() => table.total.textContent()).toContain('10,500元')
    expect((await table.cells()).join()).not.toMatch(/运动会|体检/u)
    expect(await editor.lines()).toContain(prose)
    expect((await editor.lines()).includes('春游')).toBe(prose === PROSE)
    await expect.poll(() => table.focused()).toBe('生日慰问 title')
    await plan.press('ControlOrMeta+z')
    await expect.poll(() => table.total.textContent()).toContain('19,500元')
    expect(await editor.lines()).toEqual(before)
  }
})

test.each([
  ['a desk', { width: 1440 }],
  ['a phone', PHONE],
])('[soak] on %s the question’s buttons fit, in English too', async (_name, size) => {
  const { table } = await mountTable(WITH_PROSE, { ...size, language: 'en' })
  await table.row('运动会').choose('Delete')
  const cancel = table.deleteQuestion.button('Cancel')
  await cancel.waitFor()
  expect((await boxOf(cancel)).x).toBeGreaterThan((await boxOf(table.deleteQuestion.root)).x + 8)
})

test('[soak] the question names a row that would go with the deleted words', async () => {
  const { table } = await mountTable('2027年工作计划\n一、月度安排\n三月份：\n1、办好春游，参与率达到90%')
  await table.group('3月').checkbox.click()
  await table.bar.button('删除').click()
  await table.deleteQuestion.text('没有选的1项也会删除').waitFor()
})

test('the items of a month are reordered by keys and by dragging, and stay in their month', async () => {
  const plan = await mountTable()
  const { table } = plan
  const march = () => table.group('3月').titles()
  await table.row('慰问女职工').select('owners')
  await plan.press('Alt+ArrowDown', 'Alt+ArrowDown')
  await expect.poll(march).toEqual(['召开职工大会', '志愿服务', '慰问女职工'])
  expect(await table.status.textContent()).toBe('“慰问女职工”现在是3项中的第3项。')
  expect(await table.focused()).toBe('慰问女职工 owners')
  await plan.press('Alt+ArrowDown')
  await expect.poll(() => table.status.textContent()).toContain('已经到头了')
  await plan.press('Shift+ArrowUp', 'Alt+ArrowUp')
  await expect.poll(march).toEqual(['志愿服务', '慰问女职工', '召开职工大会'])
  expect(await table.range()).toEqual(['志愿服务 owners', '慰问女职工 owners'])
  await plan.press('ControlOrMeta+z')
  await expect.poll(march).toEqual(['召开职工大会', '志愿服务', '慰问女职工'])

  await plan.press('Escape')
  await table.row('春游').dragAbove(table.row('志愿服务'))
  await table.row('慰问女职工').dragAbove(table.row('召开职工大会'))
  await expect.poll(march).toEqual(['慰问女职工', '召开职工大会', '志愿服务'])
  expect(await table.status.textContent()).toBe('“慰问女职工”现在是3项中的第1项。')
  expect(await table.group('4月').titles()).toEqual(['春游', '生日慰问'])
})

test('[soak] a row is dropped even if another cell has just come under the pointer', async () => {
  const { table } = await mountTable()
  const target = table.row('召开职工大会')
  const { mouse } = table.root.page()
  await table.row('志愿服务').root.hover()
  await table.row('志愿服务').root.locator('.task-grip').hover()
  await mouse.down()
  for (const x of [10, 12, 14]) await target.cell('owners').hover({ position: { x, y: 4 } })
  // As when the rows around it are laid out late.
  await target.root.evaluate((row) => row.style.setProperty('translate', '30px'))
  await mouse.up()
  await expect.poll(() => table.group('3月').titles()).toEqual(['慰问女职工', '志愿服务', '召开职工大会'])
})

test('[soak] a phone reorders through the menu, and an order that the text cannot hold is refused', async () => {
  const { table } = await mountTable(WITH_PROSE.replace('5月举办', '4月举办'), PHONE)
  await table.row('志愿服务').choose('上移')
  await expect.poll(() => table.group('3月').titles()).toEqual(['慰问女职工', '志愿服务', '召开职工大会'])
  await table.row('运动会').choose('下移')
  await expect.poll(() => table.warning.textContent()).toContain('的位置由它的时间或所在的段落决定')
})

test('in 建议模式 the commands become suggestions, which can only remove words', async () => {
  const plan = await mountTable(WITH_PROSE)
  const { table, suggesting, comments } = plan
  await suggesting.start()
  await table.row('春游').select('owners')
  await table.paste(fromWorkbook([['陈静', '800']]))
  await table.row('运动会').choose('删除')
  await table.deleteQuestion.text('建议模式里只能建议删去').waitFor()
  expect(await table.deleteQuestion.button('保留原文').count()).toBe(0)
  await table.deleteQuestion.button('从正文删去').click()
  await table.row('志愿服务').choose('上移')
  await expect.poll(() => table.group('3月').titles()).toEqual(['慰问女职工', '志愿服务', '召开职工大会'])
  await suggesting.submit(3)
  await comments.thread('陈静').root.waitFor()
  expect(await storedText(plan.id)).toContain(PROSE)
  expect(await storedText(plan.id)).not.toContain('陈静')
})
