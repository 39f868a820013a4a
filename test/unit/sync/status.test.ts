import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { debouncedStatus } from '../../../client/sync/status/debouncedStatus.ts'
import { createObservable } from '../../../client/lib/observable.ts'
import type { SyncState } from '../../../client/sync/planSession.ts'
import { type SaveStatus, saveStatusOf, statusRank } from '../../../client/sync/status/saveStatus.ts'

const idle: SyncState = {
  connected: true,
  connecting: false,
  pendingPlaces: 0,
  storedLocally: true,
  localStoreBroken: false,
  storage: 'disk',
  refused: null,
}
const statusWith = (change: Partial<SyncState>): SaveStatus => saveStatusOf({ ...idle, ...change })

test('[L1] maps each sync state to a save status', () => {
  expect(statusWith({})).toEqual({ kind: 'saved' })
  expect(statusWith({ pendingPlaces: 2 })).toEqual({ kind: 'local', places: 2 })
  expect(statusWith({ pendingPlaces: 2, storedLocally: false })).toEqual({ kind: 'writing' })
  expect(statusWith({ connected: false })).toEqual({ kind: 'offline', places: 0 })
  expect(statusWith({ connected: false, pendingPlaces: 3 })).toEqual({ kind: 'offline', places: 3 })
  expect(statusWith({ connected: false, connecting: true })).toEqual({ kind: 'connecting' })
  expect(statusWith({ connected: false, connecting: true, pendingPlaces: 1 })).toEqual({
    kind: 'offline',
    places: 1,
  })
  expect(statusWith({ localStoreBroken: true, storedLocally: false, pendingPlaces: 1 })).toEqual({
    kind: 'broken',
    places: 1,
  })
  expect(statusWith({ localStoreBroken: true })).toEqual({ kind: 'saved' })
  expect(statusWith({ connected: false, refused: 'signed-out', pendingPlaces: 1 })).toEqual({
    kind: 'refused',
    code: 'signed-out',
    places: 1,
  })
  expect(statusWith({ refused: 'not-allowed' })).toEqual({ kind: 'saved' })
})

test('saved ranks above local, and local above writing', () => {
  expect(statusRank({ kind: 'saved' })).toBeGreaterThan(statusRank({ kind: 'local', places: 1 }))
  expect(statusRank({ kind: 'local', places: 1 })).toBeGreaterThan(statusRank({ kind: 'writing' }))
})

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

test('[L1] a worse status shows at once and a better one after a delay, so typing does not flicker', () => {
  const facts = createObservable(idle)
  const chip = debouncedStatus(facts)
  const seen: string[] = []
  const unsubscribe = chip.subscribe(() => seen.push(chip.get().kind))
  for (let key = 0; key < 5; key++) {
    facts.set({ ...idle, storedLocally: false, pendingPlaces: 1 })
    facts.set({ ...idle, pendingPlaces: 1 })
    facts.set({ ...idle })
    vi.advanceTimersByTime(600)
  }
  expect(seen).toEqual(['writing'])
  vi.advanceTimersByTime(300)
  expect(seen).toEqual(['writing', 'saved'])
  facts.set({ ...idle, connected: false, pendingPlaces: 1 })
  facts.set({ ...idle, connected: false, pendingPlaces: 2 })
  expect(seen).toEqual(['writing', 'saved', 'offline', 'offline'])
  expect(chip.get()).toEqual({ kind: 'offline', places: 2 })
  unsubscribe()
  facts.set(idle)
  vi.advanceTimersByTime(1_000)
  expect(seen).toHaveLength(4)
})
