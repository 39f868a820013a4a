import type { Device } from '../device.ts'
import type { Hands } from './changeList.ts'

export function handsOf(device: Device): Hands {
  const { page, comments } = device
  return {
    evaluate: (run, argument) => page.evaluate(run as never, argument),
    click: async ({ x, y }, withShift) => {
      if (withShift) await page.keyboard.down('Shift')
      await page.mouse.click(x, y)
      if (withShift) await page.keyboard.up('Shift')
    },
    press: (keys) => page.keyboard.press(keys.replace('Control', 'ControlOrMeta')),
    type: (text) => page.keyboard.type(text),
    button: (name) => device.toolbar.use(name),
    comment: async (text) => {
      await comments.startOnSelection()
      await comments.draft.fill(text)
      await page.keyboard.press('ControlOrMeta+Enter')
      await comments.draft.waitFor({ state: 'detached' })
    },
    reload: async () => {
      await device.ready()
      await device.reload()
      await device.ready()
    },
  }
}
