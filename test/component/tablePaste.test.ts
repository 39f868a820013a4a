/** Rows that come back from a spreadsheet with their titles. */
import readExcelFile from 'read-excel-file/node'
import { expect, test } from 'vitest'
import { NEW_ANNEX } from '#shared/plan/blocks/block.ts'
import { frontOf } from '#shared/text/fromDoc.ts'
import { writeFront } from '#shared/text/toDoc.ts'
import { annexDoc } from '../fixtures/review/annexPlan.ts'
import { cellsOfText, fromWorkbook } from '../fixtures/workbook.ts'
import { violations } from '../harness/axe.ts'
import { choose } from '../pages/controls.ts'
import { type MountedPlan, NARROW } from './harness/mount.ts'
import { mountTable } from './harness/table.ts'

const PLAN = `2027年工会工作计划
一、工作目标
1、发展新会员（目标：30人；完成时限：6月底；负责人：王芳；经费：500元）
二、月度安排
三月份：
1、慰问女职工（负责人：王芳；经费：100元×40人）
2、召开职工大会（负责人：李明；经费：约200元）
3、走访困难职工（负责人：王芳；经费：600元）
4、志愿服务（时间：3月、4月；负责人：李明、陈静）
四月份：
1、组织春游（负责人：陈静；经费：300元/人）
九月份：
1、走访困难职工（负责人：王芳；经费：700元）
三、经费预算
1、办公费500元
2、培训费800元
合计1300元`

type Cells = string[]

async function copyAll({ table }: MountedPlan): Promise<Cells[]> {
  await table.row('发展新会员').select('title')
  await table.row('培训费').select('budget', 'Shift')
  const { text } = await table.copy()
  await table.row('发展新会员').select('title')
  return cellsOfText(text)
}

/** Replaces whole cells. */
const edited = (rows: Cells[], edits: Record<string, string>): Cells[] =>
  rows.map((row) => row.map((cell) => edits[cell] ?? cell))

const without = (rows: Cells[], title: string): Cells[] => rows.filter(([own]) => own !== title)

/** Expects the text to differ from `before` by just these replacements. */
function expectLines(
  { editor }: MountedPlan,
  before: string[],
  edits: Record<string, string>,
): Promise<void> {
  const lines = before.map((line) => Object.entries(edits).reduce((now, [a, b]) => now.replace(a, b), line))
  return expect.poll(() => editor.lines()).toEqual(lines)
}

test('the sums of a filtered sheet go to their own rows, also of one title, as one undo step', async () => {
  const plan = await mountTable(PLAN, NARROW)
  const { table, editor, page } = plan
  const preview = table.pastePreview
  const before = await editor.lines()
  const hers = [
    ['走访困难职工', '', '9月', '王芳', '750'],
    ['慰问女职工', '', '3月', '王芳', '4,000.00元'],
    ['走访困难职工', '', '3月', '王芳', '650'],
  ]
  await table.row('慰问女职工').select('title')
  await table.paste(fromWorkbook(hers))
  await expect
    .poll(() => preview.updates())
    .toEqual(['走访困难职工 9月经费 700元 → 750', '走访困难职工 3月经费 600元 → 650'])
  expect(await preview.leftOut()).toHaveLength(6)
  expect(await violations(page)).toEqual([])
  await preview.escape()
  await expect.poll(() => table.focused()).toBe('慰问女职工 title')
  expect(await editor.lines()).toEqual(before)

  await table.paste(fromWorkbook(hers))
  await preview.submit()
  await expectLines(plan, before, { '600元': '650元', '700元': '750元' })
  expect(await table.status.textContent()).toBe('已改2格。')
  await page.keyboard.press('ControlOrMeta+z')
  await expectLines(plan, before, {})
})

test('[soak] a sorted table changes nothing, in any grouping and wherever its header is', async () => {
  const plan = await mountTable(PLAN)
  const { table, editor } = plan
  const before = await editor.lines()
  const sorted = (await copyAll(plan)).toReversed()
  const header = ['内容', '目标值', '时间', '负责人', '经费（元）']
  for (const [grouping, column, rows] of [
    ['month', 'title', sorted],
    ['owner', 'budget', sorted],
    ['section', 'title', sorted.toSpliced(3, 0, header)],
    ['month', 'owners', [header, ...sorted].map((row) => row.toReversed())],
  ] as const) {
    await table.groupBy(grouping)
    await table.row('组织春游').select(column)
    await table.copy()
    await table.paste(fromWorkbook(rows))
    await expect.poll(() => table.status.textContent()).toBe('内容相同，没有改动。')
  }
  expect(await editor.lines()).toEqual(before)

  await copyAll(plan)
  await table.paste(fromWorkbook(edited(sorted, { '30人': '40人', 800: '900', 700: '750' })))
  await expectLines(plan, before, { '30人': '40人', '800元': '900元', '1300元': '1400元', '700元': '750元' })
})

test('[soak] a row that was deleted in the sheet is named and kept, and the sheet’s total is not pasted', async () => {
  const plan = await mountTable(PLAN)
  const { table, editor } = plan
  const preview = table.pastePreview
  const before = await editor.lines()
  const rows = without(await copyAll(plan), '召开职工大会')
  await table.paste(fromWorkbook([...rows, ['合计', '', '', '', '7100'], ['', '', '', '', '7100']]))
  await expect.poll(() => preview.leftOut()).toEqual(['召开职工大会 · 3月 · 李明'])
  expect(await preview.answers()).toEqual(['合计 → 不粘贴', '（没有内容） → 不粘贴'])
  expect(await preview.summary.textContent()).toBe('内容相同，没有改动。')
  await preview.close()
  expect(await editor.lines()).toEqual(before)
})

test('she can say that a rename is a new row, and that a new row is a rename', async () => {
  const plan = await mountTable(PLAN)
  const { table, editor, page } = plan
  const preview = table.pastePreview
  const before = await editor.lines()
  const rows = without(edited(await copyAll(plan), { 慰问女职工: '慰问退休女职工' }), '组织春游')
  await table.paste(
    fromWorkbook([
      ['评选先进', '5名', '', '', ''],
      ['登山', '', '10月', '陈静', '900'],
      ...rows,
      ['报刊费', '', '', '', '200'],
    ]),
  )
  await expect
    .poll(() => preview.answers())
    .toEqual([
      '评选先进 → 添加为新的目标',
      '登山 → 添加为新的一项',
      '慰问退休女职工 → 改名，原为：慰问女职工 · 3月 · 王芳',
      '报刊费 → 添加到其他经费',
    ])
  await preview.answer('慰问退休女职工', '添加为新的一项')
  await preview.answer('登山', '组织春游')
  expect(await preview.leftOut()).toEqual(['慰问女职工 · 3月 · 王芳'])
  await preview.submit()
  await expect.poll(() => table.group('10月').titles()).toEqual(['登山'])
  expect(await table.group('4月').titles()).toEqual(['志愿服务'])
  expect(await table.group('3月').titles()).toEqual(expect.arrayContaining(['慰问女职工', '慰问退休女职工']))
  expect(await table.group('目标').titles()).toEqual(['发展新会员', '评选先进'])
  expect(await table.group('其他经费').titles()).toEqual(['办公费', '培训费', '报刊费'])
  await page.keyboard.press('ControlOrMeta+z')
  await expectLines(plan, before, {})
})

test('[soak] without its month, a title that two rows have is asked about', async () => {
  const plan = await mountTable(PLAN)
  const { table, editor } = plan
  const preview = table.pastePreview
  const before = await editor.lines()
  await table.row('组织春游').select('title')
  await table.paste({ text: '内容\t经费（万元）\t说明\n走访困难职工\t0.2\t秋季\n慰问女职工\t0.4\t' })
  await preview.text('不粘贴：说明').waitFor()
  await preview.answer('走访困难职工', '走访困难职工 · 9月')
  await preview.submit()
  await expectLines(plan, before, { '700元': '0.2万元' })
})

test('a row that was given its namesake’s month is asked about, and goes to the row that it resembles most', async () => {
  const plan = await mountTable(
    '2027年工会工作计划\n一、月度安排\n三月份：\n1、走访困难职工（负责人：高敏；经费：1000元）\n2、组织春游\n七月份：\n1、走访困难职工（负责人：孙涛；经费：500元）',
  )
  const { table, editor } = plan
  const preview = table.pastePreview
  await table.row('组织春游').select('title')
  await table.paste({ text: '内容\t时间\t负责人\t经费\n走访困难职工\t7月\t高敏\t1000' })
  await expect.poll(() => preview.answers()).toEqual(['走访困难职工 → 就是：走访困难职工 · 3月 · 高敏'])
  await preview.answer('走访困难职工', '7月 · 孙涛')
  await preview.shows('孙涛 → 高敏')
  await preview.answer('走访困难职工', '3月 · 高敏')
  await preview.submit()
  await expect.poll(() => table.group('7月').titles()).toEqual(['走访困难职工', '走访困难职工'])
  expect(await editor.content()).toContain('（负责人：孙涛；经费：500元）')
})

test('[soak] a new title is not taken for a rename only because some row has its sum', async () => {
  const { table } = await mountTable(PLAN)
  await table.row('组织春游').select('title')
  await table.paste({ text: '内容\t经费\n慰问女职工\t4000\n新春团拜\t700' })
  await expect.poll(() => table.pastePreview.answers()).toEqual(['新春团拜 → 添加为新的一项'])
})

test('[soak] rows that the table has are not doubled by a paste at ＋, unless they are for its month', async () => {
  const { table } = await mountTable(PLAN)
  await table.startRow('添加到9月')
  await table.paste({ text: '慰问女职工\t3月\t王芳\t4000\n组织春游\t\t陈静\t500' })
  await expect
    .poll(() => table.pastePreview.answers())
    .toEqual(['慰问女职工 → 就是：慰问女职工 · 3月 · 王芳', '组织春游 → 添加为新的一项'])
  await table.pastePreview.submit()
  await expect.poll(() => table.group('9月').titles()).toEqual(['走访困难职工', '组织春游'])
  expect(await table.status.textContent()).toBe('已添加1项。')
})

test('the exported workbook comes back with its numbers, headings and totals, or as a few of its rows', async () => {
  const plan = await mountTable(PLAN)
  const { table, editor, materials } = plan
  const before = await editor.lines()
  const [sheet] = await readExcelFile(await materials.downloadTasks('Excel'))
  await table.openTab()
  const rows = (sheet?.data ?? []).map((row) => row.map((cell) => String(cell ?? '')))
  await table.row('组织春游').select('title')
  await table.paste(fromWorkbook(edited(rows, { 700: '750' })))
  await table.pastePreview.submit()
  await expectLines(plan, before, { '700元': '750元' })
  await table.paste(fromWorkbook(edited(rows, { 200: '250' }).filter((row) => row.includes('李明'))))
  await table.pastePreview.submit()
  await expectLines(plan, before, { '700元': '750元', 约200元: '250元' })
})

test('the workbook of a compact annex is in its order, and its short titles still name their rows', async () => {
  const doc = annexDoc(
    '2027年工作计划\n一、月度安排\n九月份：\n1、跳绳比赛，周敏负责，1200元\n三月份：\n1、跳绳比赛，李明负责，800元',
  )
  writeFront(doc, { ...frontOf(doc), ...NEW_ANNEX })
  const plan = await mountTable(doc)
  const { table, editor, materials } = plan
  const before = await editor.lines()
  const [sheet] = await readExcelFile(await materials.downloadTasks('Excel'))
  const rows = (sheet?.data ?? []).map((row) => row.map((cell) => String(cell ?? '')))
  expect(rows.slice(2, 4).map((row) => row.slice(0, 3).join())).toEqual(['1,跳绳比赛,9月', '2,跳绳比赛,3月'])
  await table.openTab()
  await table.row('周敏').select('title')
  await table.paste(fromWorkbook(edited(rows, { 800: '850' })))
  await table.pastePreview.submit()
  await expectLines(plan, before, { '800元': '850元' })
})

test('[soak] what a colleague does before the paste or during its preview misdirects nothing', async () => {
  const plan = await mountTable(PLAN)
  const { table, editor } = plan
  const preview = table.pastePreview
  const colleague = (await plan.openAs('member')).table
  await colleague.openTab()
  const rows = edited(await copyAll(plan), { 600: '650', 700: '750', 800: '900', 4000: '4500' })
  await colleague.row('慰问女职工').set('title', '三八节活动')
  await colleague.row('组织春游').choose('删除')
  await expect.poll(() => table.group('4月').titles()).toEqual(['志愿服务'])
  await table.paste(fromWorkbook(rows))
  await expect.poll(() => preview.answers()).toEqual(['组织春游 → 不粘贴'])

  await colleague.group('3月').row('走访困难职工').choose('删除')
  await colleague.group('9月').row('走访困难职工').set('owners', '孙莉')
  await colleague.row('培训费').set('budget', '1000')
  await expect.poll(() => editor.lines()).toContain('合计1500元')
  await preview.primaryButton.click()
  await preview.alert().getByText('“走访困难职工”已被删除').waitFor()
  expect(await preview.answers()).toContain('走访困难职工 → 不粘贴')
  await preview.submit()
  await expect
    .poll(() => editor.lines())
    .toEqual(
      expect.arrayContaining([
        '三八节活动（负责人：王芳；经费：4500元）',
        '走访困难职工（负责人：孙莉；经费：750元）',
        '合计1500元',
      ]),
    )
  expect(await editor.content()).not.toMatch(/650|春游/u)
  expect(await table.status.textContent()).toContain('已改2格。 有2格在复制后改过')
})

test('a sheet that would replace a colleague’s newer value shows that first, also after she has left the table', async () => {
  const plan = await mountTable(PLAN)
  const { table, editor } = plan
  const preview = table.pastePreview
  const colleague = (await plan.openAs('member')).table
  await colleague.openTab()
  const rows = await copyAll(plan)
  await colleague.row('培训费').set('budget', '1000')
  await expect.poll(() => table.row('培训费').cell('budget').textContent()).toBe('1,000元')
  await table.paste(fromWorkbook(edited(rows, { 800: '900' })))
  await expect.poll(() => preview.updates()).toEqual(['培训费 经费 1000元 → 900'])
  await preview.escape()

  await table.showText()
  await table.openTab()
  await table.row('发展新会员').select('title')
  await table.paste(fromWorkbook(rows))
  await expect.poll(() => preview.updates()).toEqual(['培训费 经费 1000元 → 800'])
  await preview.escape()
  expect(await editor.lines()).toContain('合计1500元')
})

test('[soak] in suggesting mode the paste is a suggestion for its own row', async () => {
  const plan = await mountTable(PLAN)
  const { table, suggesting } = plan
  await suggesting.start()
  await table.row('慰问女职工').select('title')
  await table.paste(fromWorkbook([['走访困难职工', '', '9月', '王芳', '750']]))
  await table.pastePreview.submit()
  await expect
    .poll(() => table.root.locator('[data-changed]').allTextContents())
    .toEqual(['750元建议修改，原为700元'])
})

test('[soak] a title reaches a row that is not drawn', async () => {
  const items = Array.from({ length: 205 }, (_, at) => `${at + 1}、走访第${at + 1}分会`)
  const { table, editor } = await mountTable(`2027年工作计划\n一、月度安排\n三月份：\n${items.join('\n')}`)
  expect(await table.rows.count()).toBe(200)
  await table.row('走访第1分会').select('title')
  await table.paste({ text: '走访第204分会\t3月\t\t300' })
  await table.pastePreview.submit()
  await expect.poll(() => table.row('走访第204分会').cell('budget').textContent()).toBe('300元')
  expect((await editor.lines()).filter((line) => line.includes('300元'))).toHaveLength(1)
})

test('columns are known by the importer’s names, and she says where any other goes', async () => {
  const { table, editor, page } = await mountTable(PLAN)
  const preview = table.pastePreview
  await table.row('慰问女职工').select('title')
  await table.paste(
    fromWorkbook([
      ['责任人', '工作内容', '预算（万元）', '啥时候'],
      ['高敏', '新春团拜', '0.3', '1月'],
    ]),
  )
  await preview.text('不粘贴：啥时候').waitFor()
  await choose(page.getByRole('combobox', { name: '“啥时候”贴到哪一栏' }), '时间')
  await preview.submit()
  await expect
    .poll(() => table.row('新春团拜').cell('budget').textContent())
    .toMatch(/^(?:0\.3万|3,?000)元$/u)
  expect(await table.row('新春团拜').cell('time').textContent()).toContain('1月')
  expect((await editor.lines()).find((line) => line.includes('新春团拜'))).toContain('高敏')
})
