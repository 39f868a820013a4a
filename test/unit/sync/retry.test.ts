import { expect, onTestFinished, test, vi } from 'vitest'
import * as Y from 'yjs'
import { freshDevice, openTab, shown, stateWith, until } from './device.ts'
import { SimRelay } from './simRelay.ts'

test.each([
  [1006, 0, [300, 600]],
  [1006, 0.5, [450, 900]],
  [1009, 0, [7_500]],
  [1013, 0.5, [11_250]],
])('[P7] close code %i with jitter %d reconnects after %j ms', async (code, jitter, expected) => {
  freshDevice()
  vi.stubGlobal('fetch', () => Promise.reject(new TypeError('no network')))
  onTestFinished(() => {
    vi.unstubAllGlobals()
  })
  const relay = new SimRelay()
  Y.applyUpdate(relay.doc, stateWith('指导思想'))
  const opened = openTab(relay)
  onTestFinished(() => opened.close())
  const session = await shown(opened)
  await until(() => session.facts.get().connected)
  const timers = vi.spyOn(globalThis, 'setTimeout')
  const random = vi.spyOn(Math, 'random').mockReturnValue(jitter)
  onTestFinished(() => {
    timers.mockRestore()
    random.mockRestore()
  })
  relay.down = true
  relay.cut(code)
  await until(() => !session.facts.get().connected)
  // Ignore y-websocket's own timers, which do nothing: the session schedules reconnects itself.
  const waits = () => timers.mock.calls.filter(([call]) => call.name === 'connect').map(([, wait]) => wait)
  await until(() => waits().length >= expected.length)
  expect(waits().slice(0, expected.length)).toEqual(expected)
})
