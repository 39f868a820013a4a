import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { geotagged, imageFile } from '../harness/images.ts'
import { ORIGIN } from './harness/backend.ts'
import { mount, type MountedPlan, mountPath, PHONE } from './harness/mount.ts'

const widths = ({ editor }: MountedPlan) => expect.poll(() => editor.imageWidths())

test('images are pasted, dropped, resized, printed and moved to another plan; linked images are not fetched', async () => {
  const plan = await mount(SCHOOL_YEAR)
  const { editor, imageTools } = plan
  await editor.clickEnd('教工书画展')
  await editor.paste({ html: `<p>见图<img src="${ORIGIN}/linked.png"></p>`, text: '见图' })
  await plan.text('其中的图片没有粘贴进来').waitFor()
  await editor.transferImage('paste', imageFile('webp'))
  await widths(plan).toEqual([240])
  await editor.transferImage('drop', geotagged('jpg', 6))
  await widths(plan).toEqual([120, 240])
  expect(plan.tab.requests.join()).not.toContain('linked.png')
  expect(String(await plan.page.pdf()).match(/\/Subtype \/Image/gu)).toHaveLength(2)

  await editor.images().first().click()
  await imageTools.size.fill('30')
  await imageTools.align('右对齐')
  await editor.images().first().click()
  await plan.press('ControlOrMeta+x')
  await widths(plan).toEqual([240])
  await plan.ready()

  await plan.remount(`/plan/${await plan.backend.createPlan(SCHOOL_YEAR)}`)
  await plan.ready()
  await editor.clickEnd('教工书画展')
  await plan.press('ControlOrMeta+v')
  const colleague = await plan.openAs('member')
  await widths(colleague).toEqual([120])
  await expect.poll(() => colleague.editor.imagesPlaced('right', 30).count()).toBe(1)
})

test('[soak] a plan pasted over one of two adjacent images replaces only that image', async () => {
  const plan = await mount(SCHOOL_YEAR)
  const { editor } = plan
  await editor.clickEnd('教工书画展')
  for (const type of ['png', 'gif'] as const) await editor.transferImage('paste', imageFile(type))
  await widths(plan).toEqual([240, 240])
  await editor.images().first().click()
  await editor.paste({ text: '一、经费\n1、全年慰问职工20人。' })
  await widths(plan).toEqual([240])
  await expect.poll(() => editor.content()).toMatch(/教工书画展.*慰问职工20人/u)
})

test('[soak] offline, the tab of files prints an image, and its JSON brings it to a new plan on another device', async () => {
  const plan = await mount(SCHOOL_YEAR)
  await plan.tab.setOffline(true)
  await plan.editor.transferImage('drop', geotagged('jpg', 8))
  await widths(plan).toEqual([120])
  await plan.materials.open()
  // While the browser's own printing lasts, it makes no PDF.
  await plan.stub('window', 'print', () => undefined)
  await plan.materials.button('打印/PDF').click()
  await plan.materials.printCopy.waitFor({ state: 'attached' })
  expect(String(await plan.page.pdf())).toMatch(/\/Subtype \/Image\s+\/Width (?:120|240)/u)
  const json = await plan.materials.downloadFormat('json')

  const importer = await mountPath('/', { role: 'member' })
  await importer.importDialog.importFile('a.json', json)
  await importer.ready()
  await widths(await importer.openAs('chair', PHONE)).toEqual([120])
})
