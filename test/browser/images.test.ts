import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { openBallot } from '../harness/adoption.ts'
import { violations } from '../harness/axe.ts'
import { PHONE } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'
import { geotagged } from '../harness/images.ts'
import { imageWidths } from '../pages/controls.ts'

const { chair, member, open } = await fullStack()

test('[soak] on a phone, a photo picked offline survives a restart, is unsaved until uploaded, and reaches the ballot', async () => {
  const id = await chair.createPlan(SCHOOL_YEAR)
  const phone = await open(chair, id, PHONE)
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
  await phone.reopen()
  await expect.poll(() => phone.editor.imageWidths()).toEqual([120])

  const allowUploads = await phone.blockRequests('*/files')
  await phone.goOnline()
  const colleague = await open(member, id)
  await colleague.editor.text('图片暂时无法显示').waitFor()
  await phone.saveStatus.waitFor({ state: 'attached' })
  await expect.poll(() => phone.status('saved').count()).toBe(0)
  await allowUploads()
  await phone.reload()
  await phone.ready()
  await expect.poll(() => imageWidths(colleague.editor.root.getByAltText('书画展'))).toEqual([120])

  await openBallot(chair, id, [chair, member])
  await colleague.button('投票', { exact: true }).click()
  await expect
    .poll(() => imageWidths(colleague.page.getByRole('dialog').getByAltText('书画展')))
    .toEqual([120])
})
