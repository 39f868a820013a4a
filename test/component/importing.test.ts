import { join } from 'node:path'
import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { expectAccessible } from '../harness/axe.ts'
import { boxOf } from '../pages/controls.ts'
import { mount, type MountedPlan, mountPath } from './harness/mount.ts'

const WORD_FILE = join(import.meta.dirname, '../fixtures/inputs/libreoffice.docx')

async function preview({ importDialog }: MountedPlan, text: string): Promise<void> {
  await importDialog.open()
  await importDialog.textbox.fill(text)
  await importDialog.text(/识别/u).last().waitFor()
}

test('an import goes to the cursor or to the end of the plan, and is scrolled into view', async () => {
  const plan = await mount(SCHOOL_YEAR)
  const { importDialog, editor } = plan
  await plan.append('每学期召开一次', '。')
  await preview(plan, '补充安排\n十月份：\n重阳节登山')
  await expectAccessible(importDialog)
  await expect.poll(() => importDialog.field('加在本计划最后').isChecked()).toBe(true)
  await importDialog.field('加在光标处').check()
  await importDialog.submit()
  await plan.pasteNote.root.waitFor()
  const lines = await editor.lines()
  expect(lines.indexOf('补充安排')).toBe(lines.findIndex((line) => line.startsWith('每学期召开一次')) + 1)

  await preview(plan, '最后的话\n一月份：\n团拜会')
  await importDialog.submit()
  await expect.poll(async () => (await boxOf(editor.block('最后的话'))).y).toBeLessThan(900)
  await expect
    .poll(async () => (await editor.lines()).indexOf('最后的话'))
    .toBe(lines.indexOf('青杨路小学工会委员会'))
})

test('[soak] an import inside a plan can become a new plan, whose note is shown once and has no undo', async () => {
  const plan = await mount('2026年工作计划\n一、工作目标\n1、新建兴趣小组6个。')
  const { id, pasteNote } = plan
  await preview(plan, '河湾街道工会2027年工作计划\n一、目标\n1、新建活动室2间。')
  await plan.importDialog.field('新建一份计划').check()
  await plan.importDialog.submit()
  await plan.editor.find('h1', '河湾街道').waitFor()
  expect(plan.id).not.toBe(id)
  await pasteNote.text('识别到 1 节、1 个目标').waitFor()
  await expect.poll(() => pasteNote.button('撤销').count()).toBe(0)
  await plan.remount()
  await plan.ready()
  await expect.poll(() => pasteNote.root.count()).toBe(0)
})

test('[P7] unsupported files are refused with a reason, and a Word file keeps its numbers and its table', async () => {
  const app = await mountPath('/')
  const { importDialog, editor } = app
  const summary = '识别到 6 节、2 个目标、6 项工作'
  await importDialog.open()
  await importDialog.chooseFile({ name: '计划.docx', buffer: Buffer.from('%PDF-1.7\n') })
  await importDialog.text('这是 PDF，不能直接导入').waitFor()
  // The message asks to paste into this field.
  await importDialog.textbox.waitFor()
  await importDialog.chooseFile({ name: '计划.doc', buffer: Buffer.from([0xd0, 0xcf, 0x11, 0xe0, 0, 0]) })
  await importDialog.text('另存为 .docx').waitFor()
  await expect.poll(() => importDialog.button('导入', { exact: true }).isDisabled()).toBe(true)

  await importDialog.chooseFile(WORD_FILE)
  await importDialog.text(summary).waitFor()
  await expectAccessible(importDialog)
  await importDialog.submit()
  await editor.find('h1', '梧桐小学工会').waitFor()
  await editor.find('[data-number^="二、"]', '工作目标').waitFor()
  await editor.find('td', '教师节座谈会').waitFor()
  await app.pasteNote.text(summary).waitFor()
})

test('of several plans in one text, the chosen ones are imported in order, without web clutter', async () => {
  const app = await mountPath('/')
  const { importDialog, home } = app
  const plans = ['海棠', '玉兰', '丁香'].map(
    (name, index) =>
      `${name}小学工会工作计划篇${'一二三'[index]}\n一、月程安排\n三月份：\n1、春游\n上一篇：无`,
  )
  await importDialog.open()
  await importDialog.textbox.fill(plans.join('\n'))
  await importDialog.text('这里面不止一份计划').waitFor()
  await expectAccessible(importDialog)
  await importDialog.text('已去掉 3 处网页内容').waitFor()
  await app.checkbox('玉兰').uncheck()
  await app.click('导入 2 份')
  await home.shows('已导入 2 份计划')
  await expect
    .poll(() => home.planTitles.allInnerTexts())
    .toEqual([expect.stringContaining('海棠'), expect.stringContaining('丁香')])
  await home.openPlan('丁香小学工会工作计划')
  await app.editor.block('春游').waitFor()
  await expect.poll(() => app.editor.lines()).not.toContain('上一篇：无')
})

test('[soak] the web clutter that an import removes can be restored', async () => {
  const app = await mountPath('/')
  await preview(app, '设为首页 | 网站地图\n海棠小学工会工作计划\n一、月程安排\n三月份：\n1、春游')
  await app.importDialog.button('恢复').click()
  await app.importDialog.text('保留了 1 处网页内容').waitFor()
  await app.importDialog.submit()
  await app.editor.block('设为首页').waitFor()
})

test('[soak] imported plans keep their previewed names and their original text as a version', async () => {
  const app = await mountPath('/')
  const body =
    '一、工作目标\n1、新建书屋2个，举办讲座4场。\n二、措施\n今年要举办技能培训班4期，让大家都能参加。'
  await preview(app, `以下供参考。\n【篇1】\n${body}\n【篇2】\n${body}`)
  await app.checkbox(/共 3 份，已选 2 份.*1 份未勾选：其中没有章节/u).waitFor()
  await app.checkbox('【篇2】').waitFor()
  await app.click('导入 2 份')
  await app.home.openPlan('【篇2】')
  await app.table.openPanel()
  await app.table.group('目标').heading.text('3项').waitFor()
  await app.table.hasCount('3项没有负责人')
  await app.history.open()
  await app.history.shows('导入的原文')
})

test('[soak] an import at the end lands before the signature', async () => {
  const plan = await mount('2027年工作计划\n一、总体要求\n坚持服务职工。\n柳湾学校工会\n2027年1月5日')
  await preview(plan, '女工部安排\n举办女职工讲座。')
  await plan.importDialog.submit()
  await expect
    .poll(async () => (await plan.editor.lines()).slice(2))
    .toEqual(['坚持服务职工。', '女工部安排', '举办女职工讲座。', '柳湾学校工会', '2027年1月5日'])
})
