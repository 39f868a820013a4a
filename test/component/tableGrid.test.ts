/** 任务表 as a grid: its selection, editing in the cell, and rows that follow their entries. */
import type { Locator } from 'playwright-core'
import { expect, test } from 'vitest'
import { violations, violationsInBoth } from '../harness/axe.ts'
import { hasFocus } from '../pages/controls.ts'
import { PHONE } from './harness/mount.ts'
import { storedText } from './harness/setup.ts'
import { mountTable, TABLE_PLAN } from './harness/table.ts'

/** Presses and releases the button at one point of the screen, as slowly as a person does. */
async function slowClick(target: Locator, clicks = 1): Promise<void> {
  const page = target.page()
  const frame = () =>
    page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done))))
  await target.hover()
  for (let clickCount = 1; clickCount <= clicks; clickCount++) {
    await page.mouse.down({ clickCount })
    await frame()
    await page.mouse.up({ clickCount })
    await frame()
  }
}

test('a drag, Shift and Ctrl+A select a range across groups, and ticks replace it', async () => {
  const plan = await mountTable()
  const { table, page } = plan
  await table.row('志愿服务').cell('owners').hover()
  await page.mouse.down()
  await table.row('春游').cell('budget').hover()
  await page.mouse.up()
  expect(await table.range()).toEqual(['志愿服务 owners', '志愿服务 budget', '春游 owners', '春游 budget'])
  expect([await table.focused(), await table.editor.root.count()]).toEqual(['志愿服务 owners', 0])
  expect(await violationsInBoth(table.root)).toEqual([])
  await plan.press('Shift+ArrowLeft', 'Shift+ArrowDown')
  expect(await table.range()).toEqual(['志愿服务 owners', '春游 owners', '生日慰问 owners'])
  await table
    .row('志愿服务')
    .cell('time')
    .click({ modifiers: ['Shift'] })
  expect(await table.range()).toEqual(['志愿服务 time', '志愿服务 owners'])
  await plan.press('ArrowUp')
  expect([await table.range(), await table.focused()]).toEqual([[], '召开职工大会 owners'])
  await plan.press('ControlOrMeta+a')
  expect(await table.range()).toHaveLength(7 * 5)
  await table.row('春游').checkbox.click()
  expect([await table.range(), await table.ticked()]).toEqual([[], ['春游']])
  await table.row('志愿服务').cell('time').click()
  expect(await table.ticked()).toEqual([])
})

test('on a desk a click selects, and the cell is edited in place without a button', async () => {
  const plan = await mountTable()
  const { table, editor } = plan
  const cell = table.row('春节送温暖').cell('budget')
  await cell.click()
  expect(await table.editor.root.count()).toBe(0)
  await cell.click()
  expect(await table.input.inputValue()).toBe('6000元')
  expect(await table.input.boundingBox()).toEqual(await cell.boundingBox())
  expect(await table.editor.button('保存').count()).toBe(0)
  await plan.type('80元/人')
  await table.editor.text('春节送温暖（负责人：李明；经费：80元/人）').waitFor()
  await plan.press('Alt+ArrowDown')
  await plan.type('4000')
  await plan.press('Enter')
  await expect.poll(() => table.group('2月').sum.textContent()).toBe('4,000元')
  await table.row('春游').cell('budget').click()
  await plan.type('700')
  await table.groupBy('owner')
  await expect.poll(() => editor.lines()).toContain('春游（经费：700元）')
  await expect.poll(() => hasFocus(table.viewButton)).toBe(true)
})

test.each([1, 2])(
  '[variant %$] %i clicks reach the cell that was pressed, though leaving another moves the rows',
  async (clicks) => {
    const plan = await mountTable()
    const { table, editor } = plan
    const colleague = await plan.openAs('member')
    await colleague.table.openTab()
    await table.row('召开职工大会').cell('budget').click()
    await plan.type('900')
    await colleague.table.add('添加到2月', '写春联')
    await expect.poll(() => editor.content()).toContain('写春联')
    await slowClick(table.row('春游').cell('budget'), clicks)
    await plan.type('2500')
    await plan.press('Enter')
    await expect.poll(() => editor.lines()).toContain('春游（经费：2500元）')
    expect(await editor.lines()).toContain('召开职工大会（经费：900元）')
  },
)

test('[soak] a tick is not lost when leaving a cell moves its row to another month, or adds one', async () => {
  const plan = await mountTable()
  const { table } = plan
  await table.row('召开职工大会').cell('time').click()
  await plan.type('10月')
  await slowClick(table.row('生日慰问').checkbox)
  await table.group('10月').root.waitFor()
  await table.button('添加到2月').click()
  await plan.type('写春联')
  await slowClick(table.row('春游').checkbox)
  await table.row('写春联').root.waitFor()
  expect(await table.ticked()).toEqual(['春游', '生日慰问'])
})

test('[soak] by owner, Shift-click ticks only the rows between the clicks', async () => {
  const { table } = await mountTable(
    '2027年工作计划\n一、月度安排\n三月份：\n1、春游（负责人：陈静、王芳）\n2、体检（负责人：陈静）\n3、走访（负责人：王芳）\n4、培训（负责人：王芳）',
  )
  await table.groupBy('owner')
  await table.group('王芳').row('春游').checkbox.click()
  await table
    .group('王芳')
    .row('培训')
    .checkbox.click({ modifiers: ['Shift'] })
  expect(new Set(await table.ticked())).toEqual(new Set(['春游', '走访', '培训']))
})

test('[soak] a tick, the cursor and a range stay with their goals when a colleague writes one before them', async () => {
  const plan = await mountTable('2027年工作计划\n一、工作目标\n今年，发展新会员30人，建成职工书屋2间。')
  const { table } = plan
  const colleague = await plan.openAs('member')
  const writeFirst = async (words: string): Promise<void> => {
    await colleague.editor.clickEnd('今年')
    await colleague.press('Home')
    await colleague.page.keyboard.insertText(words)
  }
  await table.row('发展新会员').cell('owners').click()
  await plan.press('Shift+ArrowDown')
  const range = await table.range()
  await writeFirst('举办培训4场。')
  await table.row('举办培训').root.waitFor()
  expect([await table.range(), await table.focused()]).toEqual([range, range[0]])
  await table.row('举办培训').checkbox.click()
  await writeFirst('走访职工50人。')
  await table.row('走访职工').root.waitFor()
  await table.setSelected('owner', '王敏')
  await expect.poll(() => table.row('举办培训').cell('owners').textContent()).toBe('王敏')
  expect(await table.row('走访职工').cell('owners').textContent()).toBe('')
})

test('a name replaces the owner, Ctrl adds one, and initials find one', async () => {
  const plan = await mountTable(TABLE_PLAN.replace('王芳', '孙丽'))
  const { table } = plan
  const row = table.row('春节送温暖')
  const owners = () => row.cell('owners').textContent()
  await row.edit('owners')
  await table.editor.button('孙丽').click()
  await expect.poll(owners).toBe('孙丽')
  await row.edit('owners')
  await table.editor.button('王敏').click({ modifiers: ['ControlOrMeta'] })
  await plan.press('Enter')
  await expect.poll(owners).toBe('孙丽、王敏')
  await table.row('春游').cell('owners').click()
  await plan.type('sl')
  await table.editor.text('春游（负责人：孙丽）').waitFor()
  await plan.press('Enter')
  await plan.type('Sly')
  await plan.press('Enter')
  await expect.poll(() => table.row('生日慰问').cell('owners').textContent()).toBe('Sly')
  expect(await table.row('春游').cell('owners').textContent()).toBe('孙丽')
})

test('[soak] on a phone, ＋ adds a second owner', async () => {
  const { table } = await mountTable(TABLE_PLAN, PHONE)
  await table.row('春节送温暖').cell('owners').tap()
  await table.editor.button('再加一位').tap()
  await table.editor.button('王芳').tap()
  await expect.poll(() => table.row('春节送温暖').cell('owners').textContent()).toBe('李明、王芳')
})

test('建议模式 marks changed cells with their old words, new rows and deleted ones', async () => {
  const plan = await mountTable()
  const { table, suggesting } = plan
  const changed = table.root.locator('[data-changed]')
  await suggesting.start()
  await table.row('春节送温暖').set('budget', '5000')
  await expect.poll(() => changed.allTextContents()).toEqual(['5,000元建议修改，原为6000元'])
  await table.add('添加到2月', '写春联')
  await expect.poll(() => changed.count()).toBe(3)
  await plan.press('ControlOrMeta+z')
  await table.row('志愿服务').goButton.click()
  // The text takes the focus a frame later.
  await expect.poll(() => plan.editor.hasFocus()).toBe(true)
  await plan.press('End')
  await plan.pressTimes('Backspace', 4)
  await table.openTab()
  await expect.poll(() => table.group('已删除').titles()).toEqual(['志愿服务'])
  expect(await changed.count()).toBe(1)
  expect(await violationsInBoth(table.root)).toEqual([])
})

test('a conflict about a deleted row has a row of its own, and not its neighbour’s', async () => {
  const plan = await mountTable()
  const colleague = await plan.openAs('member')
  await colleague.table.openTab()
  await colleague.tab.setOffline(true)
  await colleague.table.row('志愿服务').set('budget', '700')
  await plan.table.showText()
  await plan.editor.clickEnd('志愿服务')
  await plan.pressTimes('Backspace', 6)
  await plan.status('saved').waitFor()
  expect(await storedText(plan.id)).not.toContain('志')
  await colleague.tab.setOffline(false)
  const { table } = colleague
  const badge = table.group('已删除').row('志愿服务').button('同时修改')
  await badge.waitFor()
  expect(await table.button('同时修改').count()).toBe(1)
  expect(await violations(table.root)).toEqual([])
  await badge.click()
  await colleague.conflicts.card('700').root.waitFor()
})

test('the grid is one tab stop, and keys reach a group’s sum and the buttons in a cell', async () => {
  const plan = await mountTable(TABLE_PLAN.replace('1、春游', '1、春游，可申请补助900元'))
  const { table } = plan
  const tabStops = () =>
    table.grid.locator('*').evaluateAll((all) => all.filter(({ tabIndex }) => tabIndex >= 0).length)
  const { heading, sum } = table.group('4月')
  await table.row('春游').button('900元计入吗？').waitFor()
  expect(await tabStops()).toBe(1)
  await table.row('志愿服务').cell('title').click()
  await plan.press('ArrowDown', 'ArrowRight', 'ArrowRight')
  expect(await hasFocus(sum)).toBe(true)
  expect([
    await heading.root.getByRole('rowheader').getAttribute('aria-colspan'),
    await sum.getAttribute('aria-colindex'),
    await table.grid.getByRole('columnheader', { name: '经费' }).getAttribute('aria-colindex'),
  ]).toEqual(['4', '6', '6'])
  await plan.press('ArrowLeft', 'ArrowDown', 'Enter')
  expect(await hasFocus(table.row('春游').button('900元计入吗？'))).toBe(true)
  expect(await tabStops()).toBe(1)
  await plan.press('Escape', 'F2')
  await table.input.waitFor()
  await plan.press('Escape', 'Enter', 'Enter')
  await plan.page.getByRole('menuitemradio', { name: '不计入' }).press('Enter')
  await table.row('春游').button('900元计入吗？').waitFor({ state: 'detached' })
  expect(await table.focused()).toMatch(/^春游.* title$/u)
})

test('a move of the selection, or an edit, renders only the rows that it changes', async () => {
  const plan = await mountTable()
  const { table } = plan
  // React stores an element's props on it, and replaces them when it renders the element again.
  const rendered = await table.grid.evaluateHandle((grid) => {
    const seen = new WeakSet<object>()
    return () =>
      [...grid.querySelectorAll('.task-row')].flatMap((row) => {
        const props = Object.entries(row).find(([name]) => name.startsWith('__reactProps'))?.[1] as object
        return !seen.has(props) && seen.add(props) ? row.querySelector('.task-title')?.textContent : []
      })
  })
  const renderedRows = () => rendered.evaluate((list) => list())
  await table.row('召开职工大会').cell('budget').click()
  expect(await renderedRows()).toHaveLength(7)
  await plan.type('300')
  await plan.press('Enter')
  await expect.poll(() => table.group('3月').sum.textContent()).toBe('4,300元')
  expect(await renderedRows()).toEqual(['召开职工大会', '志愿服务'])
  await plan.press('Shift+ArrowDown')
  expect(await renderedRows()).toEqual(['志愿服务', '春游'])
})
