import { expect, test } from 'vitest'
import type { Device } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'
import { scriptWith } from '../harness/scripts.ts'
import { textFor } from '../harness/testServer.ts'

const { chair, newDevice } = await fullStack()

test('typing, an IME composition and a paste made before the controls have loaded are all kept', async () => {
  const controls = Promise.withResolvers<void>()
  const openWithoutControls = async (device: Device) => {
    const plan = await chair.createPlan('2026年工作计划\n一、指导思想\n服务职工。')
    await device.page.route(scriptWith('format-bar'), (route) =>
      controls.promise.then(() => route.continue()),
    )
    await device.page.goto(`${chair.server.url}/plan/${plan}`, { waitUntil: 'commit' })
    await device.editor.clickEnd('服务职工')
    return plan
  }

  const pasting = await newDevice(chair)
  await openWithoutControls(pasting)
  await pasting.press('Enter')
  await pasting.editor.paste({ text: '二、工作目标\n1、新建兴趣小组6个。' })
  expect(await pasting.editor.content()).not.toContain('兴趣小组')

  const typing = await pasting.newTab()
  const plan = await openWithoutControls(typing)
  await typing.type('abc')
  await expect.poll(() => textFor(chair, plan)).toContain('服务职工。abc')
  await typing.editor.compose('tuan')

  controls.resolve()
  await pasting.editor.goals('新建兴趣小组6个').waitFor()
  await typing.ready()
  await typing.page.keyboard.insertText('团结')
  await expect.poll(() => typing.editor.lines()).toContain('服务职工。abc团结')
  await typing.pressTimes('Control+z', 3)
  await expect.poll(() => typing.editor.lines()).toContain('服务职工。')
})
