import { expect, onTestFinished, test, vi } from 'vitest'
import { warnOnLeave } from '../../../client/lib/warnOnLeave.ts'

test('[L6] the warning sets returnValue, which Chrome needs before 119, and only while work is at risk', () => {
  const page = new EventTarget()
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page))
  vi.stubGlobal('removeEventListener', page.removeEventListener.bind(page))
  onTestFinished(() => void vi.unstubAllGlobals())
  const leave = () => {
    const event = new Event('beforeunload', { cancelable: true })
    Object.defineProperty(event, 'returnValue', { value: '', writable: true })
    page.dispatchEvent(event)
    return [event.defaultPrevented, Reflect.get(event, 'returnValue')]
  }
  let isAtRisk = false
  const stop = warnOnLeave(() => isAtRisk)
  expect(leave()).toEqual([false, ''])
  isAtRisk = true
  expect(leave()).toEqual([true, 'unsaved'])
  stop()
  expect(leave()).toEqual([false, ''])
})
