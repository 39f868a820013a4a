/** Words in a form or cell that was not saved. `remount` stands in for a reload. */
import { expect, test } from 'vitest'
import { expectAccessible } from '../harness/axe.ts'
import { DraftsNote } from '../pages/drafts.ts'
import { PHONE } from './harness/mount.ts'
import { fillStorage, storedText } from './harness/setup.ts'
import { mountTable, TABLE_PLAN } from './harness/table.ts'

test('[L12] an entry’s form reopens with its words, and Esc discards them', async () => {
  const plan = await mountTable()
  const { table, correction: form } = plan
  const note = new DraftsNote(plan.page)
  await table.row('春游').openFields()
  await form.input('owners').fill('赵老师')
  await plan.remount()
  await expect.poll(() => note.lines()).toEqual(['月度工作 春游 · 赵老师'])
  await table.row('春游').openFields()
  await form.root.getByText('这是上次填写的内容').waitFor()
  expect(await form.input('owners').inputValue()).toBe('赵老师')
  await plan.press('Escape')
  await form.root.waitFor({ state: 'detached' })
  await plan.remount()
  await table.row('春游').openFields()
  expect([await form.input('owners').inputValue(), await note.lines()]).toEqual(['', []])
})

test('[soak][L12] a cell that a colleague has changed since opens with her value, and the words stay offered', async () => {
  const plan = await mountTable(TABLE_PLAN, PHONE)
  const note = new DraftsNote(plan.page)
  await plan.table.row('春节送温暖').cell('budget').tap()
  await plan.table.input.fill('5000')
  const colleague = await plan.openAs('member')
  await colleague.table.openTab()
  await colleague.table.row('春节送温暖').set('budget', '7000')
  await plan.remount()
  await plan.table.row('春节送温暖').cell('budget').getByText('7,000').tap()
  await expect.poll(() => plan.table.input.inputValue()).toBe('7000元')
  await plan.table.editor.button('保存').tap()
  await expect.poll(() => note.lines()).toEqual(['经费 春节送温暖 · 5000'])
  expect(await storedText(plan.id)).toContain('7000元')
  await expectAccessible(note, { inBothSchemes: true })

  await note.click('丢弃')
  await plan.confirmation.click('丢弃')
  await note.root.waitFor({ state: 'detached' })
})

test('[soak][L12] the words of a deleted entry and of a new row are offered, and the new row reopens', async () => {
  const plan = await mountTable()
  const note = new DraftsNote(plan.page)
  await plan.table.row('春游').edit('budget')
  await plan.type('800')
  await plan.remount()
  await plan.table.button('添加到2月').click()
  await plan.type('写春联')
  await plan.remount()
  await plan.shell.tab('正文').click()
  await plan.editor.clickEnd('春游')
  await plan.pressTimes('Backspace', 4)
  await expect.poll(() => storedText(plan.id)).not.toContain('春游')
  await expect.poll(async () => (await note.lines()).toSorted()).toEqual(['内容 写春联', '经费 春游 · 800'])
  await plan.table.openTab()
  await plan.table.button('添加到2月').click()
  await expect.poll(() => plan.table.input.inputValue()).toBe('写春联')
})

test('[soak][L12] typing over a cell that is not open leaves its earlier words offered', async () => {
  const plan = await mountTable()
  await plan.table.row('春游').edit('owners')
  await plan.type('赵老师')
  await plan.remount()
  await plan.table.row('志愿服务').edit('owners')
  await plan.press('ArrowDown')
  await expect.poll(() => plan.table.focused()).toBe('春游 owners')
  await plan.editor.compose('wang')
  await plan.page.keyboard.insertText('王')
  expect(await plan.table.input.inputValue()).toBe('王')
  expect(await new DraftsNote(plan.page).lines()).toEqual(['负责人 春游 · 赵老师'])
})

test('[L12] while the store fails, the page says so and asks before leaving', async () => {
  const plan = await mountTable()
  const repair = await fillStorage(plan)
  const asks = () => plan.page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })))
  const warning = plan.page.getByText('这台设备存不下正在填写的内容')
  await plan.table.row('春游').edit('owners')
  await plan.type('赵')
  await warning.waitFor()
  await expect.poll(asks).toBe(true)

  // The plan stays open behind Home, because the words are only in its memory.
  const table = new URL(plan.page.url()).pathname
  await plan.remount('/')
  await plan.page.locator('.app-note[role=alert]').waitFor()
  await plan.remount(table)
  await plan.table.row('春游').edit('owners')
  await plan.press('End')

  await repair()
  await plan.type('老师')
  await warning.waitFor({ state: 'detached' })
  await expect.poll(asks).toBe(false)
  await plan.remount()
  await expect.poll(() => new DraftsNote(plan.page).lines()).toEqual(['负责人 春游 · 赵老师'])
})
