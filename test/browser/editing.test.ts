/** Editing journeys that need a real network, reload or second tab. The rest is in test/component. */
import mammoth from 'mammoth'
import { expect, test } from 'vitest'
import { PlanId } from '#shared/plan/ids.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { violations } from '../harness/axe.ts'
import { zipEntry } from '../harness/exporting.ts'
import { fullStack } from '../harness/fullStack.ts'
import { logRows, textFor } from '../harness/testServer.ts'

const { server, chair, member, open, visit } = await fullStack()

test('[T3][T6] an imported plan is written in two tabs, and with an IME while a colleague types in the same block', async () => {
  const first = await visit(chair, '/')
  await first.importDialog.importText(SCHOOL_YEAR)
  await first.ready()
  const id = PlanId.parse(first.id)

  // Reloading shows the same panel styles. Reloading, opening and closing write nothing.
  await first.table.openPanel()
  const styles = await first.table.styles()
  const imported = logRows(server, id)
  await first.reload()
  await first.ready()
  await first.table.openPanel()
  await expect.poll(() => first.table.styles()).toEqual(styles)
  const second = await (await first.newTab()).openPlan(id)
  expect(logRows(server, id)).toBe(imported)

  await first.append('教工书画展', '（第一页）')
  await expect.poll(() => second.editor.lines()).toContain('教工书画展（第一页）')
  await second.append('会员例会', '（第二页）')
  await expect.poll(() => first.editor.lines()).toContain('会员例会（第二页）')
  await expect.poll(() => textFor(chair, id)).toMatch(/^(?=.*第一页)(?=.*第二页)/su)
  for (const tab of [first, second]) await tab.ready()
  const written = logRows(server, id)

  // Only a colleague is shown as present, and two tabs count once.
  await expect.poll(() => first.people.count()).toBe(0)
  const colleague = await open(member, id)
  await expect.poll(() => first.people.allInnerTexts()).toEqual(['李'])
  await expect.poll(() => colleague.people.count()).toBe(1)
  await Promise.all([second.page.waitForEvent('close'), second.page.close({ runBeforeUnload: true })])
  expect(logRows(server, id)).toBe(written)

  const item = '教工春季趣味运动会'
  await first.editor.clickEnd(item)
  await colleague.editor.clickStart(item)
  await first.editor.blockWithCaretAtStart(item).waitFor()
  for (const [index, text] of ['g', 'gong', 'gonghui'].entries()) {
    await first.editor.compose(text)
    await colleague.type(`b${index}`)
    await first.editor.block(`b${index}`).waitFor()
  }
  await first.page.keyboard.insertText('工会')
  expect(await first.convergedWith(colleague)).toContain(`b0b1b2${item}工会`)
})

test('offline, the tab of files writes Word and JSON files with the unsynced edit, and prints', async () => {
  const plan = await open(chair, await chair.createPlan(SCHOOL_YEAR))
  const { materials } = plan
  await plan.goOffline()
  await plan.editor.clickEnd('教工书画展')
  await plan.page.keyboard.insertText('暨摄影展')
  await plan.toolbar.use('红头和文号')
  await plan.editor.masthead('红头').fill('校工会文件')
  await materials.open()
  const buffer = await materials.download('计划正文')
  expect((await mammoth.extractRawText({ buffer })).value).toContain('暨摄影展')
  await materials.text('已生成 青杨路小学工会2026年工作计划（草案）.docx').waitFor()

  expect(zipEntry(buffer, 'word/document.xml')).toContain('校工会文件')
  await expect.poll(() => materials.text('红头').count()).toBe(0)
  expect(await violations(plan.page)).toEqual([])
  expect(String(await materials.downloadFormat('json'))).toContain('暨摄影展')

  await materials.button('打印/PDF').click()
  await materials.printCopy.waitFor({ state: 'attached' })

  // The header's buttons still fit on the narrowest tablet.
  await plan.page.setViewportSize({ width: 768, height: 1024 })
  await expect.poll(() => plan.header.root.evaluate((header) => header.scrollWidth)).toBeLessThanOrEqual(768)
})
