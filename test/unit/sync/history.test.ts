import { expect, test, vi } from 'vitest'
import { NetworkError } from '../../../client/api/errors.ts'
import { saveBeforeImport, whenSaved } from '../../../client/features/history/versions.ts'
import type { PlanSession, SyncState } from '../../../client/sync/planSession.ts'
import { UserId } from '#shared/plan/ids.ts'

const SAVED: SyncState = {
  connected: true,
  connecting: false,
  pendingPlaces: 0,
  storedLocally: true,
  localStoreBroken: false,
  storage: 'disk',
  refused: null,
}
const ME = { user: { id: UserId.parse('u'.repeat(22)) } }

/** A fake session with only a changeable sync state. */
function sessionOf(first: Partial<SyncState>) {
  let facts = { ...SAVED, ...first }
  const listeners = new Set<() => void>()
  const session = {
    plan: 'p'.repeat(22),
    facts: {
      get: () => facts,
      subscribe: (listener: () => void) => {
        listeners.add(listener)
        return () => listeners.delete(listener)
      },
    },
  } as unknown as PlanSession
  const change = (next: Partial<SyncState>): void => {
    facts = { ...facts, ...next }
    for (const listener of listeners) listener()
  }
  return { session, change, listeners }
}

test('[W15] whenSaved waits for pending edits, and rejects when offline', async () => {
  await expect(whenSaved(sessionOf({}).session)).resolves.toBeUndefined()
  await expect(whenSaved(sessionOf({ connected: false }).session)).rejects.toBeInstanceOf(NetworkError)
  const waiting = sessionOf({ pendingPlaces: 2 })
  let isSaved = false
  const saved = whenSaved(waiting.session).then(() => (isSaved = true))
  waiting.change({ pendingPlaces: 1 })
  await Promise.resolve()
  expect(isSaved).toBe(false)
  waiting.change({ pendingPlaces: 0 })
  await saved
  expect(waiting.listeners.size).toBe(0)
  const cut = sessionOf({ pendingPlaces: 2 })
  const lost = expect(whenSaved(cut.session)).rejects.toBeInstanceOf(NetworkError)
  cut.change({ connected: false })
  await lost
})

test('saveBeforeImport does not block on an offline or unresponsive server', async () => {
  const fetching = vi.spyOn(globalThis, 'fetch')
  const warned = vi.spyOn(console, 'warn').mockImplementation(() => undefined)
  await saveBeforeImport(ME, sessionOf({ connected: false }).session)
  expect(fetching).not.toHaveBeenCalled()
  fetching.mockRejectedValueOnce(new TypeError('no network'))
  await saveBeforeImport(ME, sessionOf({}).session)
  expect(warned).toHaveBeenCalledOnce()
  vi.useFakeTimers()
  fetching.mockReturnValueOnce(Promise.withResolvers<Response>().promise)
  const kept = saveBeforeImport(ME, sessionOf({}).session)
  await vi.advanceTimersByTimeAsync(3_000)
  await expect(kept).resolves.toBeUndefined()
  vi.useRealTimers()
  vi.restoreAllMocks()
})
