import { expect, test } from 'vitest'
import { Budget } from '../../../server/relay/budget.ts'
import { charged } from '../../../server/relay/charged.ts'

test('[W18] the time that the machine stands still is charged to nobody', () => {
  const time = new Budget(0, 100)
  charged(time, () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200))
  expect(time.isLeft()).toBe(true)
})

test('[W18] the time that the thread works is charged', () => {
  const time = new Budget(0, 10)
  const before = process.threadCpuUsage()
  charged(time, () => {
    while (process.threadCpuUsage(before).user < 50_000);
  })
  expect(time.isLeft()).toBe(false)
})
