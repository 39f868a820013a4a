import { expect, test, vi } from 'vitest'
import { createIdleGc } from '../../../server/ops/idleGc.ts'

const MIB = 1024 * 1024

test('a large heap is collected once when idle, and a small heap never', () => {
  let [busy, heap] = [0, 50 * MIB]
  const collect = vi.fn<() => void>(() => {
    heap = 60 * MIB
  })
  const tick = createIdleGc({ busy: () => busy, heap: () => heap, connections: () => 1, collect })
  heap = 100 * MIB
  tick()
  heap = 400 * MIB
  busy = 0.5
  tick()
  expect(collect).not.toHaveBeenCalled()
  busy = 0.001
  for (let ticks = 0; ticks < 3; ticks++) tick()
  expect(collect).toHaveBeenCalledTimes(1)
  heap = 120 * MIB
  tick()
  expect(collect).toHaveBeenCalledTimes(1)
  heap = 130 * MIB
  tick()
  expect(collect).toHaveBeenCalledTimes(2)
})

test('the heap is collected again after most connections have closed', () => {
  let [heap, connected] = [50 * MIB, 0]
  const collect = vi.fn<() => void>(() => {
    heap = connected === 0 ? 60 * MIB : 180 * MIB
  })
  const tick = createIdleGc({ busy: () => 0, heap: () => heap, connections: () => connected, collect })
  connected = 3000
  heap = 400 * MIB
  tick()
  heap = 200 * MIB
  connected = 2000
  for (let ticks = 0; ticks < 3; ticks++) tick()
  expect(collect).toHaveBeenCalledTimes(1)
  connected = 0
  for (let ticks = 0; ticks < 3; ticks++) tick()
  expect(collect).toHaveBeenCalledTimes(2)
  expect(heap).toBe(60 * MIB)
})

test('the collection threshold is lower with no connections', () => {
  let [heap, connected] = [50 * MIB, 1]
  const collect = vi.fn<() => void>(() => {
    heap = 50 * MIB
  })
  const tick = createIdleGc({ busy: () => 0, heap: () => heap, connections: () => connected, collect })
  heap = 80 * MIB
  tick()
  expect(collect).not.toHaveBeenCalled()
  connected = 0
  tick()
  tick()
  expect(collect).toHaveBeenCalledTimes(1)
})
