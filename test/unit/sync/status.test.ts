import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { debouncedStatus } from '../../../client/sync/status/debouncedStatus.ts'
import { createObservable } from '../../../client/lib/observable.ts'
import type { SyncState } from '../../../client/sync/planSession.ts'
import { type SaveStatus, saveStatusOf, statusRank } from '../../../client/sync/status/saveStatus.ts'

const calm: SyncState = {
  connected: true,
  connecting: false,
  pendingPlaces: 0,
  storedLocally: true,
  localStoreBroken: false,
  refused: null,
}
const says = (change: Partial<SyncState>): SaveStatus => saveStatusOf({ ...calm, ...change })

test('[L1] maps each sync state to a save status', () => {
  expect(says({})).toEqual({ kind: 'saved' })
  expect(says({ pendingPlaces: 2 })).toEqual({ kind: 'local', places: 2 })
  expect(says({ pendingPlaces: 2, storedLocally: false })).toEqual({ kind: 'writing' })
  expect(says({ connected: false })).toEqual({ kind: 'offline', places: 0 })
  expect(says({ connected: false, pendingPlaces: 3 })).toEqual({ kind: 'offline', places: 3 })
  expect(says({ connected: false, connecting: true })).toEqual({ kind: 'connecting' })
  expect(says({ connected: false, connecting: true, pendingPlaces: 1 })).toEqual({
    kind: 'offline',
    places: 1,
  })
  expect(says({ localStoreBroken: true, storedLocally: false, pendingPlaces: 1 })).toEqual({
    kind: 'broken',
    places: 1,
  })
  expect(says({ localStoreBroken: true })).toEqual({ kind: 'saved' })
  expect(says({ connected: false, refused: 'signed-out', pendingPlaces: 1 })).toEqual({
    kind: 'refused',
    code: 'signed-out',
    places: 1,
  })
  expect(says({ refused: 'not-allowed' })).toEqual({ kind: 'saved' })
})

test('saved ranks above local, and local above writing', () => {
  expect(statusRank({ kind: 'saved' })).toBeGreaterThan(statusRank({ kind: 'local', places: 1 }))
  expect(statusRank({ kind: 'local', places: 1 })).toBeGreaterThan(statusRank({ kind: 'writing' }))
})

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

test('[L1] a worse status shows at once and a better one after a delay, so typing does not flicker', () => {
  const facts = createObservable(calm)
  const chip = debouncedStatus(facts)
  const heard: string[] = []
  const forget = chip.subscribe(() => heard.push(chip.get().kind))
  for (let key = 0; key < 5; key++) {
    facts.set({ ...calm, storedLocally: false, pendingPlaces: 1 })
    facts.set({ ...calm, pendingPlaces: 1 })
    facts.set({ ...calm })
    vi.advanceTimersByTime(300)
  }
  expect(heard).toEqual(['writing'])
  vi.advanceTimersByTime(300)
  expect(heard).toEqual(['writing', 'saved'])
  facts.set({ ...calm, connected: false, pendingPlaces: 1 })
  facts.set({ ...calm, connected: false, pendingPlaces: 2 })
  expect(heard).toEqual(['writing', 'saved', 'offline', 'offline'])
  expect(chip.get()).toEqual({ kind: 'offline', places: 2 })
  forget()
  facts.set(calm)
  vi.advanceTimersByTime(1_000)
  expect(heard).toHaveLength(4)
})
