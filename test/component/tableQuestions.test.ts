/** The questions that the task table asks in its rows, and the ways to them from an import and from 检查. */
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { documentOf } from '#shared/reading/inputs/textToBlocks.ts'
import { importPlan } from '#shared/writing/import/importPlan.ts'
import { withOwners } from '#shared/writing/import/withOwners.ts'
import { DOUBTFUL, SCHOOL_YEAR } from '../fixtures/plans.ts'
import { violations } from '../harness/axe.ts'
import { testId } from '../harness/ids.ts'
import { boxOf } from '../pages/controls.ts'
import { mount, type MountedPlan, mountPath, PHONE } from './harness/mount.ts'
import { mountTable, rowsOf, storedPlan, TABLE_PLAN } from './harness/table.ts'

const focus = (plan: MountedPlan) => expect.poll(() => plan.table.focused())
const text = (plan: MountedPlan) => expect.poll(() => plan.editor.content())
const SCHEDULE = '2027年工作计划\n一、指导思想\n围绕中心。\n二、月程安排\n'

test('[R5][R6] Alt+Q leads to each doubt, which is answered in its row by keyboard and undone in one step', async () => {
  const plan = await mount(DOUBTFUL)
  const { table } = plan
  await plan.editor.clickEnd('春游')
  await plan.press('Alt+q')
  await focus(plan).toBe('筹集慰问金600010000元 title')
  await table.row('筹集慰问金').text('数字可能少了一个连接号：6000-10000？').waitFor()
  expect(await table.row('筹集慰问金').answers()).toEqual(['600010000', '6000-10000', '更正…'])
  // A reading from prose is a row, and needs no answer.
  expect(await table.row('技能培训班').answers()).toEqual([])
  expect(await violations(plan.page)).toEqual([])
  await plan.press('Enter', 'ArrowRight', 'Enter')
  await text(plan).toContain('筹集慰问金6000—10000元')
  await expect.poll(() => table.row('筹集慰问金').answers()).toEqual([])
  await plan.press('ControlOrMeta+z')
  await table.row('筹集慰问金').button('6000-10000').waitFor()

  await plan.press('Alt+q')
  await focus(plan).toBe('完成调研35项 title')
  await plan.press('Enter', 'Enter')
  await expect.poll(() => table.row('完成调研').answers()).toEqual([])
  await text(plan).toContain('完成调研35项。')
  await focus(plan).toBe('完成调研35项 title')
})

test('[soak][R5][R9] two figures of one block are settled apart, by a button and by the form', async () => {
  const plan = await mountTable(
    '2026年工作计划\n一、工作目标\n1、筹集慰问金600010000元。\n2、完成调研35项，编印简报46期。',
  )
  const { table, correction } = plan
  await table.row('完成调研').answer('3-5')
  await table.row('编印简报').answer('更正…')
  await expect.poll(() => correction.focusedInput.inputValue()).toBe('46期')
  await correction.saveValue('6')
  await text(plan).toContain('完成调研3—5项，编印简报6期')
})

test('[soak][R5] a heading that may start with a list number takes one click', async () => {
  const plan = await mountTable(`${SCHEDULE}三、四月份：\n1、春游\n五月份：\n1、劳动竞赛\n2、体检`)
  const { table } = plan
  await table.row('春游').answer('4月')
  await expect.poll(() => table.group('4月').titles()).toEqual(['春游'])
  await table.button(/处待确认/u).waitFor({ state: 'detached' })
})

test('[R14] the sum menu in a row counts a sum that may be its budget, or leaves it out', async () => {
  const { table } = await mountTable(
    'Plan 2027\n## Schedule\nMarch:\n1. AGM in the hall. Hall hire is £45.\n2. Picnic (Budget: £5 a head)',
    { language: 'en' },
  )
  await table.row('Picnic').text('may be a rate').waitFor()
  await table.decideSum('£45', 'A cost of £45')
  await expect.poll(() => table.focused()).toMatch(/^AGM.* title$/u)
  await expect.poll(() => table.total.textContent()).toContain('Planned £45')
  await table.decideSum('£5', 'Not counted')
  await table.button(/to decide/u).waitFor({ state: 'detached' })
})

test.each([
  ['a desk', {}],
  ['a phone', PHONE],
])(
  '[variant %$] on %s a paste that leaves a question ends on the table, and can be undone there',
  async (_name, size) => {
    const plan = await mount('', size)
    const { editor, pasteNote, table } = plan
    await editor.root.click()
    await editor.paste({ text: DOUBTFUL })
    await table.row('完成调研').button('3-5').waitFor()
    expect(await violations(plan.page)).toEqual([])
    await pasteNote.button('撤销').click()
    await editor.root.waitFor()
    await text(plan).not.toContain('调研')
  },
)

test('an import ends on the table only if it has anything to decide', async () => {
  const app = await mountPath('/')
  await app.importDialog.importText(DOUBTFUL)
  await app.table.click('2处待确认')
  await app.pasteNote.text('识别到').waitFor()
  await focus(app).toBe('筹集慰问金600010000元 title')
  await app.remount('/')
  await app.importDialog.importText(SCHOOL_YEAR)
  await app.editor.root.waitFor()
  expect(app.page.url()).not.toContain('/table')
})

test('the badge, 检查, the table and the last look count the same questions, and 检查 leads to each', async () => {
  const plan = await mount(
    '2027年工作计划\n一、措施\n今年力争发展会员20名。\n二、月程安排\n三、四月份：\n1、春游\n五月份：\n1、体检（经费：300元/人）\n三、经费\n另有上级补助5000元。',
  )
  const { check, table, adoption, panel } = plan
  await panel.open(/^检查\s*3$/u)
  await check.text('3 处建议核对').waitFor()
  await check.text('3处待确认').waitFor()
  await expect.poll(() => check.root.locator('.check-place').count()).toBe(3)
  await check.quote('春游').click()
  await focus(plan).toBe('春游 title')
  await table.shows('2处待确认')
  await table.hasCount('2笔未计入')
  await check.quote('上级补助').click()
  await plan.chips.answer('上级补助', '不计入')
  await check.text('2 处建议核对').waitFor()
  await adoption.openRecordForm()
  await adoption.form.shows('还有 1 笔金额没有确定')
  await adoption.form.item('有 1 项可以有几种读法').click('去任务表')
  await focus(plan).toBe('春游 title')
})

test('[R14] the last look begins with money, and has one line for each kind', async () => {
  const { adoption } = await mount(
    `${SCHEDULE}三月：\n1、春游，车费200元（经费：250元）\n2、棋赛，奖品300元（经费：350元）\n三、经费来源\n上级补助5000元。\n行政拨款3000元。`,
  )
  await adoption.openRecordForm()
  await expect
    .poll(async () =>
      (await adoption.form.root.locator('.last-look-row > .grow').allInnerTexts()).slice(0, 2),
    )
    .toEqual([
      '还有 4 笔金额没有确定，合计可能不全',
      expect.stringMatching(/^经费是“250元”.*（同类的还有 1 处）$/u),
    ])
})

test.each([/^检查/u, /^意见/u])(
  '[soak] beside %s the table stays, with its total in view and each sum on one line',
  async (name) => {
    const more = Array.from(
      { length: 20 },
      (_, at) => `${at + 3}、活动${'甲乙丙丁'.repeat(2)}（经费：12345678元）`,
    )
    const plan = await mountTable(TABLE_PLAN.replace('三、经费', `${more.join('\n')}\n三、经费`), {
      width: 1366,
      height: 768,
    })
    const { table } = plan
    await plan.panel.open(name)
    await plan.panel.root.waitFor()
    await table.rows.last().scrollIntoViewIfNeeded()
    const [total, main, sum] = await Promise.all(
      [table.total, plan.scroller, table.rows.last().locator('.task-sum')].map(boxOf),
    )
    expect(total?.y).toBeGreaterThanOrEqual(main?.y ?? Infinity)
    expect(sum?.height).toBeLessThan(30)
    expect(await plan.scroller.evaluate((own) => own.scrollWidth - own.clientWidth)).toBe(0)
  },
)

test('[soak][R14] overspending leads 检查, and a finding about a field leads to its cell', async () => {
  const plan = await mount(TABLE_PLAN.replace('负责人：王芳；', ''))
  const { check } = plan
  await check.open()
  await expect.poll(() => check.quote('').first().innerText()).toBe('已安排的经费比总预算10,000元多出500元')
  await check.quote('发展新会员').click()
  await focus(plan).toBe('发展新会员 owners')
})

test('[R5] 检查 offers the plan’s years for a masked one, and one answer fills all that look alike', async () => {
  const plan = await mount(
    '2025—2026学年第一学期工作计划\n一、主要工作\n继续抓好20xx年的教师培训工作。\n20xx年办好食堂。\n二、月程安排\n九月份：\n1、开学典礼',
  )
  await plan.check.open()
  await plan.check.button(/^改为“2026”/u).click()
  await text(plan).toMatch(/继续抓好2026年的教师培训工作.*2026年办好食堂/su)
  await plan.press('ControlOrMeta+z')
  await text(plan).toContain('继续抓好20xx年的教师培训工作')
})

/** A plan whose lines were decided as they arrived. */
function jotted(text: string, people: string[] = []): Y.Doc {
  const { front, blocks } = withOwners(importPlan(documentOf(text), testId), people)
  const doc = new Y.Doc()
  writeBlocks(doc, front, blocks)
  return doc
}

test('[R21] one answer says whether the day or the month comes first, for every line', async () => {
  const plan = await mountTable(jotted('Garden club plan 2027\n03/05 Seed swap\n08/09 Apple day'))
  const { table } = plan
  await expect.poll(() => table.row('Seed swap').answers()).toEqual(['3 May', '5 March', '更正…'])
  expect(await table.row('Apple day').answers()).toEqual([])
  await table.row('Seed swap').answer('3 May')
  await rowsOf(plan).toEqual(['5 03/05 Seed swap', '9 08/09 Apple day'])
})

test('a jotted line is listed without its owner and its sum, and a new title keeps both', async () => {
  const plan = await mountTable(jotted('2027年工作计划\n3月\n修剪花木 罗志明 450', ['罗志明']))
  const { table } = plan
  await expect.poll(() => table.rows.locator('.task-title').allTextContents()).toEqual(['修剪花木'])
  await table.row('修剪花木').edit('title')
  await plan.press('Home')
  await plan.type('春季')
  await plan.press('Enter')
  await expect.poll(() => table.rows.locator('.task-title').allTextContents()).toEqual(['春季修剪花木'])
  await table.row('修剪花木').set('title', '补种树苗')
  await expect
    .poll(async () => (await storedPlan(plan)).monthly)
    .toMatchObject([
      { title: expect.stringMatching(/^补种树苗/u), owners: ['罗志明'], amount: { value: 450 } },
    ])
})
