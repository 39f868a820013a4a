/** 任务表 beside colleagues, comments, 建议模式, a restore and the vote. */
import { expect, test } from 'vitest'
import { PlanId } from '#shared/plan/ids.ts'
import { adopt } from '../harness/adoption.ts'
import { violations } from '../harness/axe.ts'
import { boxOf } from '../pages/controls.ts'
import { DraftsNote } from '../pages/drafts.ts'
import { PHONE } from './harness/mount.ts'
import { startConsultation, storedText } from './harness/setup.ts'
import { mountTable } from './harness/table.ts'

test('a colleague’s edits do not move the open cell, and merge with it', async () => {
  const plan = await mountTable()
  const colleague = await plan.openAs('member')
  const { table } = plan
  await table.row('春游').edit('budget')
  await plan.type('8')
  const place = await boxOf(table.input)
  await colleague.editor.clickEnd('春游')
  await colleague.page.keyboard.insertText('踏青')
  await colleague.table.openTab()
  await colleague.table.add('添加到2月', '写春联')
  await colleague.table.row('春游').set('time', '10月')
  await expect.poll(() => plan.editor.monthHeadings().allTextContents()).toContain('十月份：')
  await plan.type('00')
  expect(await boxOf(table.input)).toMatchObject({ x: place.x, y: place.y })
  await plan.press('Tab')
  await expect.poll(() => table.focused()).toBe('春游踏青 go')
  await expect.poll(() => table.group('10月').sum.textContent()).toBe('800元')
  await expect.poll(() => colleague.editor.lines()).toContain('春游踏青（经费：800元）')
})

test('a cell that a colleague changed meanwhile shows her words before it is saved', async () => {
  const plan = await mountTable()
  const colleague = await plan.openAs('member')
  await plan.table.row('春节送温暖').edit('budget')
  await plan.type('5000')
  await colleague.table.openTab()
  await colleague.table.row('春节送温暖').set('budget', '7000')
  await expect.poll(() => plan.editor.content()).toContain('7000元')
  await plan.press('Enter')
  await expect.poll(() => plan.table.editor.alert().textContent()).toContain('经费：7000元')
  await plan.press('Enter')
  await expect.poll(() => colleague.table.group('2月').sum.textContent()).toBe('5,000元')
})

test('[T5] undo takes back an owner that the merge has rewritten, and names a row that it must leave', async () => {
  const plan = await mountTable()
  const colleague = await plan.openAs('member')
  await colleague.table.openTab()
  await colleague.tab.setOffline(true)
  await colleague.table.row('春节送温暖').set('budget', '7000')
  await colleague.table.row('春游').set('owners', '李老师')
  await plan.table.row('春游').set('budget', '800')
  await expect.poll(() => storedText(plan.id)).toContain('800元')
  await colleague.tab.setOffline(false)
  await expect.poll(() => plan.table.row('春游').cell('owners').textContent()).toBe('李老师')
  await plan.table.row('春节送温暖').set('budget', '5000')
  await expect.poll(() => colleague.editor.content()).toContain('5000元')
  await colleague.press('ControlOrMeta+z')
  await expect.poll(() => plan.editor.lines()).toContain('春游（经费：800元）')
  await colleague.press('ControlOrMeta+z')
  await colleague.text('未能撤销或重做：春节送温暖').first().waitFor()
  expect(await storedText(plan.id)).toContain('5000元')
})

test('offline, two fields of one row merge, and two sums for one cell are a conflict on its row', async () => {
  const plan = await mountTable()
  const colleague = await plan.openAs('member')
  await colleague.table.openTab()
  await colleague.tab.setOffline(true)
  await colleague.table.row('春游').set('owners', '李老师')
  await colleague.table.row('春节送温暖').set('budget', '7000')
  await plan.table.row('春游').set('budget', '800')
  await plan.table.row('春节送温暖').set('budget', '5000')
  await expect.poll(() => storedText(plan.id)).toContain('5000元')
  await colleague.tab.setOffline(false)
  await expect.poll(() => plan.table.row('春游').cell('owners').textContent()).toBe('李老师')
  await expect.poll(() => plan.table.row('春游').cell('budget').textContent()).toBe('800元')
  await plan.table.row('春节送温暖').button('同时修改').click()
  await plan.conflicts.card('7000').root.waitFor()
})

test('[soak] a delegate reads the table on a phone, and her comment shows on its row', async () => {
  const plan = await mountTable()
  await startConsultation(plan.id)
  const { table, comments, shell } = await plan.openAs('delegate', PHONE)
  await table.openTab()
  await table.row('春游').cell('title').waitFor()
  await expect.poll(() => table.root.locator('input').count()).toBe(0)
  expect(await violations(table.root)).toEqual([])
  await table.row('春游').choose('提意见')
  await expect.poll(() => comments.draftQuote.textContent()).toContain('春游')
  await comments.post('请安排在周末')
  await shell.closePanel()
  await table.row('春游').button('1条意见').waitFor()
  await plan.table.row('春游').button('1条意见').click()
  await plan.comments.activeThread.text('请安排在周末').waitFor()
  await expect.poll(() => plan.table.grid.isVisible()).toBe(true)
})

test('in 建议模式, edits in the table become suggestions and leave the text alone', async () => {
  const plan = await mountTable()
  const { table, suggesting, comments } = plan
  await suggesting.start()
  await table.row('春游').set('budget', '800')
  await expect.poll(() => table.total.textContent()).toContain('11,300元')
  await suggesting.submit(1)
  await expect.poll(() => table.total.textContent()).toContain('10,500元')
  await comments.thread().root.click()
  await comments.thread().decide('采纳')
  await expect.poll(() => table.row('春游').cell('budget').textContent()).toBe('800元')
})

test('after a restore the table shows the restored text, keeps the later edit aside, and takes new ones', async () => {
  const plan = await mountTable()
  const backup = plan.backend.app.snapshot()
  await plan.table.row('春游').set('budget', '800')
  await expect.poll(() => storedText(plan.id)).toContain('800元')
  // The device must have the server's acknowledgement: work that was never synced would be merged instead.
  await plan.status('saved').waitFor()
  await plan.tab.setOffline(true)
  await plan.backend.restore(backup)
  await plan.tab.setOffline(false)
  await expect.poll(() => plan.table.total.textContent()).toContain('10,500元')
  await plan.setAsideEdits.counting(1).waitFor()
  await plan.table.row('春游').set('owners', '李明')
  await expect.poll(() => storedText(plan.id)).toContain('春游（负责人：李明）')
})

test('adoption closes an open cell and leaves the table to be read, and only then is there a 执行 tab', async () => {
  const plan = await mountTable()
  const { table, shell } = plan
  await table.row('春游').edit('budget')
  await expect.poll(() => shell.tab('执行').count()).toBe(0)
  await adopt(await plan.backend.user('chair'), PlanId.parse(plan.id))
  await shell.tab('执行').waitFor()
  await table.grid.and(plan.page.locator('[aria-readonly=true]')).waitFor()
  await expect.poll(() => table.root.locator('input').count()).toBe(0)
  await expect.poll(() => table.total.textContent()).toContain('10,500元')
})

/** Leaves 5000 in an open cell that a colleague has meanwhile set to 7000. */
async function conflictingCell() {
  const plan = await mountTable()
  const colleague = await plan.openAs('member')
  await plan.table.row('春节送温暖').edit('budget')
  await plan.type('5000')
  await colleague.table.openTab()
  await colleague.table.row('春节送温暖').set('budget', '7000')
  await expect.poll(() => plan.editor.content()).toContain('7000元')
  return plan
}

test('[soak] a cell that cannot be saved stays in view when the grouping is changed', async () => {
  const plan = await conflictingCell()
  await plan.table.groupBy('owner')
  await expect.poll(() => plan.table.editor.alert().textContent()).toContain('经费：7000元')
  expect(await plan.table.input.inputValue()).toBe('5000')
  await plan.table.editor.button('保存').click()
  await expect.poll(() => plan.table.group('李明').sum.textContent()).toBe('5,000元')
  await expect.poll(() => new DraftsNote(plan.page).lines()).toEqual([])
})

test('leaving the tab gives back the words of a cell that could not be saved', async () => {
  const plan = await conflictingCell()
  await plan.shell.tab('正文').click()
  await expect.poll(() => new DraftsNote(plan.page).lines()).toEqual(['经费 春节送温暖 · 5000'])
  expect(await plan.editor.content()).toContain('7000元')
})

test.each(['a cell', 'the form'])(
  '[variant %$] freezing the plan gives back what was being typed in %s',
  async (place) => {
    const plan = await mountTable()
    const { table, correction: form } = plan
    await table.row('志愿服务').edit('budget')
    await plan.type('300')
    await plan.press('Escape')
    await table.row('志愿服务').openFields()
    await form.input('owners').fill('王芳')
    await plan.press('Escape')
    await form.root.waitFor({ state: 'detached' })
    if (place === 'a cell') await table.row('春游').edit('owners')
    else await table.row('春游').openFields()
    await (place === 'a cell' ? table.input : form.input('owners')).fill('赵老师')
    await adopt(await plan.backend.user('chair'), PlanId.parse(plan.id))
    // What she discarded with Esc is not among it.
    await expect
      .poll(() => new DraftsNote(plan.page).lines())
      .toEqual([expect.stringMatching(/ 春游 · 赵老师$/u)])
  },
)
