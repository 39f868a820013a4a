import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { call } from '../../../client/api/call.ts'
import { NetworkError } from '../../../client/api/errors.ts'
import { type AuthState, loadMe } from '../../../client/sync/account/me.ts'
import { CommitteeId } from '#shared/plan/ids.ts'
import type { Me } from '#shared/wire/api.ts'
import { saveKnownPlan } from '../../../client/sync/storage/deviceIndex.ts'
import { signOut } from '../../../client/sync/plans/signOut.ts'
import { openPlanDatabase } from '../../../client/sync/storage/rows.ts'
import { unsentWork } from '../../../client/sync/holdings/holdings.ts'
import { othersWork, textOnDevice } from '../../../client/sync/plans/unsyncedWork.ts'
import { sessionApi } from '#shared/wire/routes/session.ts'
import { freshDevice, hong, ming, PLAN, stateWith, until } from './device.ts'

const meOf = ({ user }: typeof ming, name: string): Me => ({
  user: { ...user, name },
  committee: { id: CommitteeId.parse('kkkkkkkkkkkkkkkkkkkkkk'), name: '工会' },
  role: 'member',
  epoch: 'e1',
  url: 'http://plan.test',
  shareable: true,
})

let answer: (init: RequestInit | undefined, path: string) => Promise<Response>
beforeEach(() => {
  freshDevice()
  vi.stubGlobal('fetch', (path: string, init?: RequestInit) => answer(init, path))
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

const noCorrection = (): void => expect.unreachable()
const signedIn = (me: Me): void => {
  answer = () => Promise.resolve(Response.json(me))
}
/** The same server no longer knows the session. */
const signedOut = (): void => {
  answer = async (_init, path) =>
    path.startsWith('/api/server')
      ? Response.json({ installation: 'i1', epoch: 'e1', now: 0, clockFault: null })
      : Response.json({ refusal: 'signed-out' }, { status: 401 })
}
const offline = (): void => {
  answer = () => Promise.reject(new TypeError('no network'))
}

test('the current user comes from the server, or from the device when offline', async () => {
  const me = meOf(ming, '小明')
  signedIn(me)
  expect(await loadMe(noCorrection)).toEqual({ kind: 'signed-in', me, fresh: true })
  offline()
  expect(await loadMe(noCorrection)).toEqual({ kind: 'signed-in', me, fresh: false })
})

/** A request that hangs until aborted. */
const hanging = (init?: RequestInit): Promise<Response> =>
  new Promise((_resolve, reject) => {
    init?.signal?.addEventListener('abort', () => reject(new DOMException('aborted', 'AbortError')))
  })

test('[L5] on a hanging network the cached user is used, then corrected by the server’s response', async () => {
  const me = meOf(ming, '小明')
  signedIn(me)
  await loadMe(noCorrection)
  const later = Promise.withResolvers<Response>()
  answer = () => later.promise
  const corrections: AuthState[] = []
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  const who = loadMe((one) => corrections.push(one))
  await vi.advanceTimersByTimeAsync(3_000)
  expect(await who).toEqual({ kind: 'signed-in', me, fresh: false })
  later.resolve(Response.json(meOf(hong, '小红')))
  vi.useRealTimers()
  await until(() => corrections.length > 0)
  expect(corrections).toEqual([{ kind: 'signed-in', me: meOf(hong, '小红'), fresh: true }])
})

test('[L5] an unanswered request times out', async () => {
  answer = hanging
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  const asked = expect(call(sessionApi.me)).rejects.toBeInstanceOf(NetworkError)
  await vi.advanceTimersByTimeAsync(15_000)
  await asked
})

test('[L2] after signing out, the cached user is not used offline', async () => {
  signedIn(meOf(ming, '小明'))
  await loadMe(noCorrection)
  signedOut()
  expect(await loadMe(noCorrection)).toEqual({ kind: 'signed-out' })
  offline()
  expect(await loadMe(noCorrection)).toEqual({ kind: 'unreachable' })
})

/** Leaves two unsynced changes by Ming on the device. */
async function leaveUnsynced(): Promise<void> {
  signedIn(meOf(ming, '小明'))
  await loadMe(noCorrection)
  await saveKnownPlan(ming.user.id, { plan: PLAN, title: '年度计划', stage: 'draft', openedAt: 0 })
  const db = openPlanDatabase(ming.user.id, PLAN)
  await db.run('readwrite', 'rows', async (tx) => {
    const update = stateWith('小明的一段')
    tx.objectStore('rows').put({ key: 'k', update, pending: true, places: ['p1', 'p2'] })
  })
  db.close()
}

const UNSYNCED = { plan: PLAN, title: '年度计划', places: 2 }

test('[P3][L2] unsynced work stays recoverable when a session expires, but not after signing out', async () => {
  await leaveUnsynced()
  signedOut()
  await loadMe(noCorrection)
  await loadMe(noCorrection)
  expect(await othersWork(null)).toEqual([{ ...UNSYNCED, user: ming.user.id, name: '小明' }])
  await leaveUnsynced()
  await signOut()
  expect(await othersWork(null)).toEqual([])
})

test('[L2] the next person is offered what the last one left unsynced, as text only', async () => {
  await leaveUnsynced()
  signedIn(meOf(hong, '小红'))
  await loadMe(noCorrection)
  expect(await unsentWork([ming.user.id])).toMatchObject([{ plan: PLAN, work: { edits: 2 } }])
  expect(await unsentWork([hong.user.id])).toEqual([])
  expect(await othersWork(hong.user.id)).toEqual([{ ...UNSYNCED, user: ming.user.id, name: '小明' }])
  expect(await textOnDevice(ming.user.id, PLAN)).toContain('小明的一段')
})
