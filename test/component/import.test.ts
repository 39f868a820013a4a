import { join } from 'node:path'
import { expect, test } from 'vitest'
import writeExcelFile from 'write-excel-file/node'
import { writeJson } from '#shared/documents/export/json.ts'
import { docOfNodes, FORMATTED_PLAN, FORMATTED_TEXT } from '../fixtures/formattedPlan.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { violations } from '../harness/axe.ts'
import { choose, dismiss } from '../pages/controls.ts'
import { mount, type MountedPlan, mountPath } from './harness/mount.ts'

const storedItems = (plan: MountedPlan, ...monthly: object[]): Promise<void> =>
  expect.poll(() => plan.backend.typedPlan(plan.id)).toMatchObject({ plan: { monthly } })

test('imported text is structured, reaches a colleague, and is undone in one step', async () => {
  const a = await mount('')
  const b = await a.openAs('member')
  await a.importDialog.importText(SCHOOL_YEAR)
  await a.pasteNote.text(/识别到 7 节、\d+ 个目标、\d+ 项工作/u).waitFor()
  expect(await a.convergedWith(b)).toContain('庆祝“三八”妇女节活动')
  await expect.poll(() => b.editor.titles()).toEqual(['青杨路小学工会2026年工作计划'])
  await b.editor.monthHeadings('三月份').waitFor()
  await a.pasteNote.button('撤销').click()
  await expect.poll(() => b.editor.content()).toBe('')
})

test('[soak] a .doc lists what it loses, and a workbook keeps the chosen columns while it is edited', async () => {
  const plan = await mountPath('/')
  const { editor, importDialog: dialog } = plan
  await dialog.open()
  await dialog.chooseFile(join(import.meta.dirname, '../fixtures/inputs/libreoffice.doc'))
  await dialog.text(/识别到.*6 项工作/u).waitFor()
  await dialog.omissions.text('自动编号').waitFor()
  expect(await violations(dialog.root)).toEqual([])

  await dialog.chooseFile(join(import.meta.dirname, '../fixtures/inputs/schedule.xls'))
  await dialog.text(/识别到.*4 项工作/u).waitFor()

  const rows = [['云岭中学工会工作计划'], ['何时', '做啥'], ['4月', '棋艺'], ['12月', '书屋']]
  await dialog.chooseFile({ name: '计划.xlsx', buffer: Buffer.from(await writeExcelFile(rows).toBuffer()) })
  await choose(dialog.column('做啥'), '其他')
  await choose(dialog.column('做啥'), '工作内容')
  await dialog.text('识别到 2 项工作').waitFor()
  await dialog.submit()
  await plan.ready()
  await editor.find('th', '做啥').click()
  await plan.press('End')
  await plan.type('呢')
  await editor.find('th[data-column-role=task]', '呢').waitFor()
  await storedItems(plan, { months: [4] }, { months: [12] })
})

test.each([1440, 390])(
  '[variant %$] a pasted table follows its column types and strikethrough, %i px wide',
  async (width) => {
    const plan = await mount('云岭中学工会工作计划\n办好食堂。', { width })
    const { editor, toolbar } = plan
    await editor.clickEnd('办好食堂。')
    await editor.paste({ text: '时间\t事项\t找谁\n4月\t举办棋赛\t林芳\n12月\t清点图书\t周平' })
    await editor.find('td', '林芳').click()
    // The tools stay while the select takes the focus.
    await toolbar.columnRole().click()
    await dismiss(plan.page, 'listbox')
    await choose(toolbar.columnRole(), '负责人')
    await storedItems(plan, { owner: '林芳' }, { owner: '周平' })
    await editor.text('举办棋赛').click({ clickCount: 3 })
    await plan.press('ControlOrMeta+Shift+S')
    await storedItems(plan, { task: '清点图书' })
  },
)

test('[soak] columns can be chosen for one of several plans', async () => {
  const { importDialog: dialog } = await mountPath('/')
  const plans = ['一', '二'].map(
    (number) =>
      `篇${number}：工会工作计划\n一、指导思想\n${'办好职工食堂。'.repeat(40)}\n二、活动安排\n时间,事项\n4月,举办棋赛\n5月,清点图书`,
  )
  await dialog.open()
  await dialog.textbox.fill(plans.join('\n'))
  await dialog.plans('2 项工作').first().uncheck()
  await choose(dialog.column('事项').last(), '其他')
  await expect.poll(() => dialog.plans('2 项工作').count()).toBe(1)
  await dialog.text('已选 1 份').waitFor()
})

test('[soak] a JSON export imports as a new plan, and into the same plan with new block ids', async () => {
  const plan = await mountPath('/')
  const { editor, importDialog: dialog } = plan
  const json = Buffer.from(writeJson(docOfNodes(FORMATTED_PLAN)).text)
  await dialog.open()
  await dialog.chooseFile({ name: '计划.json', buffer: Buffer.from(json.toString().slice(0, 500)) })
  await dialog.text('文件已损坏').waitFor()
  await dialog.chooseFile({ name: '计划.json', buffer: json })
  await dialog.submit()
  await plan.ready()
  expect((await editor.copyAll()).text).toBe(FORMATTED_TEXT)

  await dialog.importFile('计划.json', json)
  await editor.find('ol[start="3"]').nth(1).waitFor()
  const ids = await editor.blockIds()
  expect(new Set(ids).size).toBe(ids.length)
})
