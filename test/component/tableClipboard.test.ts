/** Copying and pasting between 任务表 and a spreadsheet. */
import { expect, test } from 'vitest'
import { cellsOfText, fromWorkbook, workbookHtml } from '../fixtures/workbook.ts'
import type { MountedPlan } from './harness/mount.ts'
import { startConsultation } from './harness/setup.ts'
import { mountTable, TABLE_PLAN } from './harness/table.ts'

const column = (...values: string[]) => fromWorkbook(values.map((value) => [value]))

async function expectOneUndo({ editor, page }: MountedPlan, before: string[]): Promise<void> {
  await page.keyboard.press('ControlOrMeta+z')
  await expect.poll(() => editor.lines()).toEqual(before)
}

test('a copy has sums as numbers and all other words as text, and pasting it back changes nothing', async () => {
  const plan = await mountTable(
    TABLE_PLAN.replace('志愿服务', '志愿服务（时间：3月8日；经费：约200元）').replace(
      '春游',
      '=1+1<b>"春游"',
    ),
  )
  const { table, editor } = plan
  const before = await editor.lines()
  await table.row('慰问女职工').select('title')
  await table.row('生日慰问').select('budget', 'Shift')
  const { text, html } = await table.copy()
  expect(cellsOfText(text)).toEqual([
    ['慰问女职工', '', '3月', '', '4000'],
    ['召开职工大会', '', '3月', '', ''],
    ['志愿服务', '', '3月8日', '', '约200元'],
    [`"'=1+1<b>""春游"""`, '', '4月', '', ''],
    ['生日慰问', '', '4月', '', '300元/人'],
  ])
  expect(html).toContain('<td x:num>4000</td>')
  for (const words of ['3月8日', '=1+1&lt;b>"春游"'])
    expect(html).toContain(`mso-number-format:"\\@"'>${words}</td>`)
  await expect.poll(() => table.status.textContent()).toBe('已复制25格。')

  const reformatted = text.replace('4000', '¥4,000.00 ').replace('3月8日', '2027/3/8')
  for (const clipboard of [{ text }, { html }, { text: `${reformatted}\r\n` }]) {
    await table.copy()
    await table.paste(clipboard)
    await expect.poll(() => table.status.textContent()).toBe('内容相同，没有改动。')
  }
  expect(await editor.lines()).toEqual(before)
})

test('each pasted value goes into its own cell, down and across groups, as one undo step', async () => {
  const plan = await mountTable()
  const { table, editor } = plan
  const before = await editor.lines()
  await table.row('召开职工大会').select('budget')
  await table.paste(column('500', '¥1,300.00', '200'))
  await expect
    .poll(() => editor.lines())
    .toEqual(
      expect.arrayContaining([
        '召开职工大会（经费：500元）',
        '志愿服务（经费：1300元）',
        '春游（经费：200元）',
      ]),
    )
  expect(await table.range()).toEqual(['召开职工大会 budget', '志愿服务 budget', '春游 budget'])
  expect(await table.status.textContent()).toBe('已改3格。')
  await expectOneUndo(plan, before)

  await table.row('志愿服务').select('time')
  await table.paste({ text: '2027/5/4\t陈静\t800\r\n4月 每周一次\t"孙丽\n王芳"\t\r\n' })
  await expect.poll(() => table.group('5月').titles()).toEqual(['志愿服务'])
  expect((await table.cells()).filter(([title]) => title === '春游' || title === '志愿服务')).toEqual([
    ['春游', '', expect.stringContaining('4月 每周一次'), '孙丽、王芳', ''],
    ['志愿服务', '', '5月4日', '陈静', '800元'],
  ])
  await expectOneUndo(plan, before)
})

test('[soak] one value fills a range, a copied budget keeps its working, and a cut clears', async () => {
  const { table, editor, page } = await mountTable()
  await table.row('慰问女职工').select('budget')
  await table.copy('ControlOrMeta+x')
  await expect.poll(() => editor.lines()).toContain('慰问女职工')
  await table.row('召开职工大会').select('budget')
  await table.row('志愿服务').select('budget', 'Shift')
  await page.keyboard.press('ControlOrMeta+v')
  await expect
    .poll(() => editor.lines())
    .toEqual(expect.arrayContaining(['召开职工大会（经费：100元×40人）', '志愿服务（经费：100元×40人）']))
})

test('[soak] a merged owner holds for each of its rows, a merged sum counts once, and a header row is passed over', async () => {
  const { table, editor } = await mountTable()
  await table.row('召开职工大会').select('owners')
  await table.paste({
    html: workbookHtml(
      '<tr><td>负责人<td>经费（元）<tr><td rowspan=2>陈静<td rowspan=2>900<tr></tr>' +
        '<tr><td colspan=2 style="mso-ignore:colspan">女职工委员会',
    ),
  })
  await expect
    .poll(() => editor.lines())
    .toEqual(
      expect.arrayContaining([
        '召开职工大会（负责人：陈静；经费：900元）',
        '志愿服务（负责人：陈静）',
        '春游（负责人：女职工委员会）',
      ]),
    )
})

test('[soak] a number that its column shows rounded is taken from the plain text', async () => {
  const { table } = await mountTable()
  const cases = [
    ['1235', '1234.56', '1,234.56元'],
    ['¥1,300', '1299.5', '1,299.5元'],
    ['1.2E+05', '123456', '123,456元'],
    ['###', '2500', '2,500元'],
    // This is no rounded form, so the HTML holds.
    ['800', '0.08', '800元'],
  ] as const
  await table.row('春游').select('owners')
  for (const [shown, exact, sum] of cases) {
    await table.paste({ html: fromWorkbook([['陈静', shown]]).html, text: `陈静\t${exact}\r\n` })
    await expect.poll(() => table.group('4月').sum.textContent()).toBe(sum)
  }
})

test('[soak] an open cell takes one cell without its quotation marks, and passes several on to the table', async () => {
  const plan = await mountTable()
  const { table, editor } = plan
  await table.row('春游').edit('owners')
  await table.paste({ text: '"陈静\n孙丽"\r\n' })
  expect(await table.input.inputValue()).toBe('陈静、孙丽')
  await plan.press('Enter')
  await expect.poll(() => editor.lines()).toContain('春游（负责人：陈静、孙丽）')
  await table.row('召开职工大会').edit('owners')
  await table.paste(column('陈静', '孙丽\n李明'))
  await expect
    .poll(() => editor.lines())
    .toEqual(expect.arrayContaining(['召开职工大会（负责人：陈静）', '志愿服务（负责人：孙丽、李明）']))
  expect(await table.input.count()).toBe(0)
  expect(await table.focused()).toBe('召开职工大会 owners')
})

test('[soak] rows pasted at ＋ become entries of that group, unless they have a month of their own', async () => {
  const plan = await mountTable()
  const { table, editor } = plan
  const before = await editor.lines()
  await table.button('添加到4月').click()
  await table.paste(column('读书会', '', '健步走', '观影'))
  await expect
    .poll(() => table.group('4月').titles())
    .toEqual(['春游', '生日慰问', '读书会', '健步走', '观影'])
  expect(await table.focused()).toBe('读书会 title')
  expect(await table.status.textContent()).toBe('已添加3项。')
  await expectOneUndo(plan, before)

  await table.button('添加到4月').focus()
  await table.paste(
    fromWorkbook([
      ['读书会', '', '陈静', '800'],
      ['体检', '10月', '', '2,000'],
    ]),
  )
  await expect.poll(() => table.group('10月').sum.textContent()).toBe('2,000元')
  expect(await editor.lines()).toContain('读书会（负责人：陈静；经费：800元）')
  expect(await table.status.textContent()).toContain('其中1项')

  await table.groupBy('owner')
  await table.button('添加到李明').click()
  await table.paste(column('订报刊', '换桌椅'))
  await expect.poll(() => table.group('李明').titles()).toEqual(['春节送温暖', '订报刊', '换桌椅'])
})

test('a paste that does not fit is refused whole, with the reason', async () => {
  const { table, editor } = await mountTable(TABLE_PLAN.replace('志愿服务', '志愿服务（时间：3月、4月）'))
  const before = await editor.lines()
  const refusals = [
    ['春游', 'budget', column('1', '2', '3'), '要粘贴3行，这里只有2行'],
    ['春游', 'owners', fromWorkbook([['陈静', '1', '2']]), '要粘贴3列，这里只有2列'],
    ['发展新会员', 'target', column('40人', '5次'), '“春节送温暖”的目标值不能在这里填写'],
    ['春游', 'budget', column('500', '陈静'), '“陈静”不像“生日慰问”的经费'],
    ['春游', 'owners', column('陈静', '800'), '“800”不像“生日慰问”的负责人'],
    ['春游', 'time', column('5月', '46454'), '“46454”不像“生日慰问”的时间'],
    ['春游', 'title', column('秋游', '#REF!'), '“#REF!”不像'],
    ['春游', 'title', { text: ' \r\n' }, '“春游”的内容不能为空'],
    ['志愿服务', 'budget', column('100', '200'), '“志愿服务”在表里出现了几次'],
    ['春游', 'budget', { text: '1\t1\n'.repeat(2501) }, '一次最多粘贴5000格'],
    ['发展新会员', 'title', { html: workbookHtml('<tr><td>1'.repeat(5001)) }, '一次最多粘贴5000格'],
    ['春游', 'budget', {}, '剪贴板里没有文字'],
  ] as const
  for (const [title, cell, clipboard, reason] of refusals) {
    await table.row('慰问女职工').select('time')
    await table.row(title).select(cell)
    await table.paste(clipboard)
    await expect.poll(() => table.warning.textContent()).toContain(reason)
  }
  await table.button('添加到4月').focus()
  await table.paste({ text: '读书会\t\t\t500\n\t\t陈静\t' })
  await expect.poll(() => table.warning.textContent()).toBe('没有改动：第2行没有内容。')
  expect(await editor.lines()).toEqual(before)
})

test('a value that comes back as it was copied does not undo a colleague’s newer one', async () => {
  const plan = await mountTable()
  const { table, editor } = plan
  const colleague = await plan.openAs('member')
  await table.row('春节送温暖').select('budget')
  await table.row('慰问女职工').select('budget', 'Shift')
  await table.copy()
  await colleague.table.openTab()
  await colleague.table.row('春节送温暖').set('budget', '7000')
  await expect.poll(() => table.group('2月').sum.textContent()).toBe('7,000元')
  await table.paste(column('6000', '3000'))
  await expect.poll(() => table.status.textContent()).toContain('已改1格。 有1格在复制后改过')
  expect(await editor.content()).toMatch(/7000元.*3000元/su)
  await table.paste(column('6000', '3000'))
  await expect.poll(() => table.group('2月').sum.textContent()).toBe('6,000元')
})

test('a delegate copies cells, and can neither cut nor paste', async () => {
  const plan = await mountTable()
  await startConsultation(plan.id)
  const { table, editor, page } = await plan.openAs('delegate')
  await table.openTab()
  const before = await editor.lines()
  await table.row('春节送温暖').select('owners')
  await page.keyboard.press('Shift+ArrowRight')
  expect((await table.copy('ControlOrMeta+x')).text).toBe('李明\t6000')
  await table.paste(column('陈静'))
  await expect.poll(() => table.status.textContent()).toBe('已复制2格。')
  expect(await editor.lines()).toEqual(before)
})

test('[soak] a new title replaces only the words that the cell showed, and ticked rows are copied whole', async () => {
  const { table, editor } = await mountTable(
    '2027年工会工作计划\n一、主要措施\n5月举办职工运动会，经费3000元。\n',
  )
  await table.row('运动会').checkbox.click()
  const { text } = await table.copy()
  expect(cellsOfText(text)).toEqual([[expect.stringContaining('职工运动会'), '5月', '', '3000']])
  await table.paste({ text: text.replace('职工运动会', '趣味运动会').replace('3000', '2500') })
  await table.pastePreview.submit()
  await expect.poll(() => editor.lines()).toContain('5月举办趣味运动会，经费2500元。')
})

test('costs take a title and a sum, over their rows and at their ＋, and nothing else', async () => {
  const plan = await mountTable(
    '2027年工会工作计划\n一、经费预算\n1、办公费500元\n2、培训费800元\n合计1300元',
  )
  const { table, editor } = plan
  const before = await editor.lines()
  const costs = async () => (await table.cells()).map((cells) => `${cells[0]} ${cells.at(-1)}`)
  await table.row('办公费').select('title')
  await table.row('培训费').select('budget', 'Shift')
  const { text } = await table.copy()
  expect(text).toBe('办公费\t\t\t500\r\n培训费\t\t\t800')
  await table.paste({ text: text.replace('\t\t800', '\t陈静\t900') })
  await expect.poll(() => table.warning.textContent()).toContain('“培训费”的负责人不能在这里填写')
  await table.paste({ text: text.replace('500', '600').replace('800', '') })
  await expect.poll(() => table.warning.textContent()).toContain('“培训费”需要一个金额')
  expect(await editor.lines()).toEqual(before)

  await table.paste({ text: '办公用品\t¥600.00\n培训费\t900' })
  await table.pastePreview.submit()
  await expect.poll(costs).toEqual(['办公用品 600元', '培训费 900元'])
  await table.grid.locator('[data-group=costs] [data-cell=add]').click()
  await table.paste({ text: '报刊费\t200\n场地费\t1,000' })
  await expect.poll(costs).toEqual(['办公用品 600元', '培训费 900元', '报刊费 200元', '场地费 1,000元'])
  await table.row('场地费').choose('上移')
  await table.row('培训费').choose('删除')
  await expect.poll(costs).toEqual(['办公用品 600元', '场地费 1,000元', '报刊费 200元'])
  expect(await editor.lines()).toContain('合计1800元')
})

test('[soak][R18] a paste over the item of a scheme says that the plan’s title changed with it', async () => {
  const { table } = await mountTable('秋游方案\n一、活动时间：10月16日\n二、活动地点：西湖')
  await table.row('秋游').select('title')
  await table.paste(column('登山比赛'))
  await expect.poll(() => table.warning.allTextContents()).toEqual(['标题也随之改为“登山比赛方案”。'])
})
