import { expect, onTestFinished, test, vi } from 'vitest'
import { WebSocket } from 'ws'
import { openPlan } from '../../client/sync/session/openPlan.ts'
import type { PlanSession } from '../../client/sync/planSession.ts'
import { saveStatusOf } from '../../client/sync/status/saveStatus.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { textFor } from '../harness/testServer.ts'
import { openRaw } from '../harness/rawClient.ts'
import { firstUpdate, foundCommittee, newPlanId, type Person, Server } from '../harness/relayProcess.ts'
import { canMount, SmallDisk } from '../harness/smallDisk.ts'
import { freshDevice, shown, type } from '../unit/sync/device.ts'

/** The browser's WebSocket, with a person's cookie. */
function socketOf({ cookie, server }: Person): typeof globalThis.WebSocket {
  class WithCookie extends WebSocket {
    constructor(url: string, protocols: string[]) {
      super(url, protocols, { headers: { cookie }, origin: server.url })
    }
  }
  return WithCookie as unknown as typeof globalThis.WebSocket
}

const kind = (session: PlanSession): string => saveStatusOf(session.facts.get()).kind
const readiness = async ({ url }: Server): Promise<number> => (await fetch(`${url}/readyz`)).status

const PART = '长'.repeat(20_000)

/** A server on a small tmpfs, with a member's session open on it. */
async function onSmallDisk() {
  const server = new Server({ GONGNI_LOG_LEVEL: 'fatal' })
  const disk = new SmallDisk(server.data, '16m')
  onTestFinished(async () => {
    vi.unstubAllGlobals()
    await server.stop('SIGKILL')
    disk.remove()
    await server.remove()
  })
  await server.start()
  const chair = await foundCommittee(server)
  const member = await chair.bring('member', '李老师')
  const plan = await chair.createPlan(SCHOOL_YEAR)
  freshDevice()
  vi.stubGlobal('location', { protocol: 'http:', host: new URL(server.url).host })
  const { fetch } = globalThis
  vi.stubGlobal('fetch', (path: string, init: RequestInit = {}) => {
    const headers = new Headers(init.headers)
    headers.set('cookie', member.cookie)
    headers.set('origin', server.url)
    return fetch(path.startsWith('/') ? `${server.url}${path}` : path, { ...init, headers })
  })
  const opened = openPlan({ user: member.me.user }, plan, { Socket: socketOf(member) })
  onTestFinished(() => opened.close())
  const session = await shown(opened)
  await vi.waitUntil(() => kind(session) === 'saved', 10_000)
  return { server, disk, chair, plan, session }
}

test.skipIf(!canMount)(
  '[P1][P3][L1] on a full disk edits stay pending, and are saved once there is space (needs root)',
  async () => {
    const { server, disk, chair, plan, session } = await onSmallDisk()
    const pid = server.pid()
    const reader = await openRaw(chair, plan)
    disk.fill()
    const written: string[] = []
    // Writes succeed until the space that the WAL already holds is used up.
    while (kind(session) === 'saved') {
      const words = `〔第${written.length}段〕`
      type(session.doc, words + PART)
      written.push(words)
      await vi.waitUntil(() => ['saved', 'offline'].includes(kind(session)), 20_000)
    }
    const last = written.at(-1) ?? ''
    expect(session.facts.get()).toMatchObject({ pendingPlaces: 1, storedLocally: true })
    expect(reader.text()).not.toContain(last)
    await expect.poll(() => readiness(server)).toBe(503)
    const [id, first] = [newPlanId(), firstUpdate(SCHOOL_YEAR + PART)]
    expect((await chair.request('POST', '/plans', { id, first })).status).toBe(500)

    disk.empty()
    await vi.waitUntil(() => kind(session) === 'saved', 30_000)
    const text = await textFor(chair, plan)
    for (const words of written) expect(text.split(words)).toHaveLength(2)
    expect((await chair.request('POST', '/plans', { id, first })).status).toBe(201)
    await expect.poll(() => readiness(server)).toBe(200)
    expect(server.pid()).toBe(pid)

    // A clean stop needs no free space.
    disk.fill()
    expect(await server.stop('SIGTERM')).toBe(0)
    // Takes the space that the stop released.
    disk.fill()
    await expect(server.start()).rejects.toThrow('ended with 1')
    await expect.poll(() => server.log).toContain('cannot be used: database or disk is full')
    disk.empty()
    await server.start()
    expect(await textFor(chair, plan)).toBe(text)
  },
)
