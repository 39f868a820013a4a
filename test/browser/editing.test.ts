/** Editing journeys that need a real network, service worker, reload or second tab. The rest is in test/component. */
import mammoth from 'mammoth'
import { expect, test } from 'vitest'
import { PlanId } from '#shared/plan/ids.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { openBallot } from '../harness/adoption.ts'
import { violations } from '../harness/axe.ts'
import { PHONE } from '../harness/device.ts'
import { zipEntry } from '../harness/exporting.ts'
import { fullStack } from '../harness/fullStack.ts'
import { geotagged } from '../harness/images.ts'
import { logRows } from '../harness/testServer.ts'
import { imageWidths } from '../pages/controls.ts'

const { server, chair, member, open, newDevice } = await fullStack()

test('[T6] an IME composition loses nothing while a colleague types in the same block', async () => {
  const id = await chair.createPlan(SCHOOL_YEAR)
  const [a, b] = await Promise.all([open(chair, id), open(member, id)])
  const item = '教工春季趣味运动会'
  await a.editor.clickEnd(item)
  await b.editor.clickStart(item)
  await a.editor.blockWithCaretAtStart(item).waitFor()
  for (const [index, text] of ['g', 'gong', 'gonghui'].entries()) {
    await a.editor.compose(text)
    await b.type(`b${index}`)
    await a.editor.block(`b${index}`).waitFor()
  }
  await a.page.keyboard.insertText('工会')
  expect(await a.convergedWith(b)).toContain(`b0b1b2${item}工会`)
})

test('[P3][P4] without a service worker, typing and tools work offline and merge with a colleague’s edits', async () => {
  const id = await chair.createPlan(SCHOOL_YEAR)
  const a = await (await newDevice(chair)).openPlan(id)
  const b = await open(member, id)
  await a.page.waitForLoadState('networkidle')
  await a.goOffline()
  await a.editor.clickEnd('慰问困难教职工')
  await a.type('另加5人次')
  await b.editor.clickEnd('慰问困难教职工')
  await b.type('，含退休教师')
  await a.editor.clickEnd('教工书画展')
  await a.type('', '教工合唱比赛')
  await a.editor.clickEnd('坚持以教职工为本')
  await a.toolbar.use('插入表格')
  await a.toolbar.table.button('下方插入行').click()
  await a.toolbar.use('查找')
  await a.findBar.query.fill('合唱')
  await expect.poll(() => a.findBar.position()).toBe('1/1')
  await a.status('offline').waitFor()
  await b.ready()

  await a.goOnline()
  await b.editor.block('教工合唱比赛').waitFor()
  const goal = (await a.convergedWith(b)).find((line) => line.includes('慰问困难教职工'))
  expect(goal).toContain('另加5人次')
  expect(goal).toContain('，含退休教师')
  expect(await b.editor.find('tr').count()).toBe(4)
  await a.ready()
})

test('two tabs of one user edit together, and only a colleague is shown as present', async () => {
  const id = await chair.createPlan(SCHOOL_YEAR)
  const first = await open(chair, id)
  const second = await (await first.newTab()).openPlan(id)
  await first.editor.clickEnd('教工书画展')
  await first.type('（第一页）')
  await expect.poll(() => second.editor.lines()).toContain('教工书画展（第一页）')
  await second.editor.clickEnd('会员例会')
  await second.type('（第二页）')
  await expect.poll(() => first.editor.lines()).toContain('会员例会（第二页）')
  await first.ready()
  expect(await first.people.count()).toBe(0)
  const colleague = await open(member, id)
  await expect.poll(() => first.people.allInnerTexts()).toEqual(['李'])
  await expect.poll(() => colleague.people.count()).toBe(1)
})

test('[T3] reloading an imported plan shows the same panel styles, and reloading and closing write nothing', async () => {
  const plan = await (await newDevice(chair)).goto('/')
  await plan.importDialog.importText(SCHOOL_YEAR)
  await plan.ready()
  const id = PlanId.parse(plan.id)
  await plan.months.open()
  const styles = await plan.months.styles()
  const rows = logRows(server, id)
  await plan.page.reload()
  await plan.ready()
  await plan.months.open()
  expect(await plan.months.styles()).toEqual(styles)
  await plan.page.close({ runBeforeUnload: true })
  expect(logRows(server, id)).toBe(rows)
})

test('offline, the export dialog writes Word and JSON files with the unsynced edit, and prints', async () => {
  const plan = await open(chair, await chair.createPlan(SCHOOL_YEAR))
  const dialog = plan.exportDialog
  await plan.goOffline()
  await plan.editor.clickEnd('教工书画展')
  await plan.page.keyboard.insertText('暨摄影展')
  await plan.toolbar.use('红头和文号')
  await plan.editor.masthead('红头').fill('校工会文件')
  await dialog.open()
  const buffer = await dialog.download('Word 文档')
  expect((await mammoth.extractRawText({ buffer })).value).toContain('暨摄影展')
  await dialog.text('已生成 青杨路小学工会2026年工作计划（草案）.docx').waitFor()

  expect(zipEntry(buffer, 'word/document.xml')).toContain('校工会文件')
  expect(await dialog.text('红头').count()).toBe(0)
  expect(await violations(plan.page)).toEqual([])
  await dialog.expand('更多格式')
  expect(String(await dialog.download('JSON'))).toContain('暨摄影展')

  await dialog.button('另存为 PDF').click()
  await dialog.printCopy.waitFor({ state: 'attached' })

  // The header's buttons still fit on the narrowest tablet.
  await plan.page.setViewportSize({ width: 768, height: 1024 })
  expect(await plan.header.root.evaluate((header) => header.scrollWidth)).toBeLessThanOrEqual(768)
})

test('on a phone, a photo picked offline survives a reload, is unsaved until uploaded, and reaches the ballot', async () => {
  const id = await chair.createPlan(SCHOOL_YEAR)
  const phone = await open(chair, id, PHONE)
  const context = phone.page.context()
  await phone.goOffline()
  await phone.editor.clickEnd('教工书画展')
  await phone.toolbar.tool('格式').click()
  await phone.toolbar.insertImages([
    { name: '照片.jpg', mimeType: 'image/jpeg', buffer: geotagged('jpg', 6) },
    { name: '通知.jpg', mimeType: 'image/jpeg', buffer: Buffer.from('不是图片') },
  ])
  await phone.text('未能添加“通知.jpg”。不支持这种格式').waitFor()
  await phone.editor.images().tap()
  await phone.imageTools.altText.fill('书画展')
  expect(await violations(phone.page)).toEqual([])
  await phone.reload()
  await expect.poll(() => phone.editor.imageWidths()).toEqual([120])

  await context.route('**/files', (route) => route.abort())
  await phone.goOnline()
  const colleague = await open(member, id)
  await colleague.editor.text('图片暂时无法显示').waitFor()
  expect(await phone.status('saved').count()).toBe(0)
  await context.unroute('**/files')
  await phone.reload()
  await phone.ready()
  await expect.poll(() => imageWidths(colleague.editor.root.getByAltText('书画展'))).toEqual([120])

  await openBallot(chair, id, [chair, member])
  await colleague.button('投票', { exact: true }).click()
  await expect
    .poll(() => imageWidths(colleague.page.getByRole('dialog').getByAltText('书画展')))
    .toEqual([120])
})
