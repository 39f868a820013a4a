/** A chair's, a member's and a delegate's device, which meet whichever computer has the office's address. */
import { expect } from 'vitest'
import { ApiError } from '../../../client/api/errors.ts'
import { listNewer, uploadAgain } from '../../../client/sync/plans/afterRestore.ts'
import { createPlan } from '../../../client/sync/plans/createPlan.ts'
import type { PlanSession } from '../../../client/sync/planSession.ts'
import { makeApp } from '../../../server/http/app.ts'
import { Relay } from '../../../server/relay/relay.ts'
import { planScope } from '../../../server/store/record/journal.ts'
import type { Store } from '../../../server/store/store.ts'
import { BlockId, type EventId, type PlanId, type UserId } from '#shared/plan/ids.ts'
import { Me } from '#shared/wire/api.ts'
import { lostApi } from '#shared/wire/routes/lost.ts'
import { quietOps } from '../../harness/ops.ts'
import { type Server, SyncDevice } from '../../harness/syncDevices.ts'
import { ANCHOR } from '../../harness/testApp.ts'
import { type } from '../../unit/sync/device.ts'
import { holdingsOf, marksIn } from './holdings.ts'

const URL = 'http://127.0.0.1:9200'
const FRONT = { title: null, organisation: null, period: null, kind: null, numbering: [] }
const ACTS = [
  'edit',
  'edit',
  'comment',
  'comment',
  'comment',
  'reply',
  'erase',
  'erase',
  'decide',
  'plan',
] as const

type Host = { store: Store; data: string }
type Remark = { id: EventId; plan: PlanId; author: UserId; isComment: boolean; isErased: boolean }

export class Devices {
  committee = ''
  private readonly office: { clock: number; faults: unknown[] }
  private readonly all: SyncDevice[] = []
  private readonly plans: PlanId[] = []
  private readonly remarks = new Map<string, Remark>()
  /** By user, the erasures that their device has ever seen; by epoch, those that its server was told of. */
  private readonly erasures = new Map<string, Set<string>>()
  private chairCookie = ''
  private marks = 0

  constructor(office: Devices['office']) {
    this.office = office
  }

  async join(host: Host): Promise<void> {
    const { store } = host
    const { clock } = this.office
    const [committee] = await store.committees.list()
    if (committee === undefined) throw new Error('no committee')
    this.committee = committee.id
    for (const role of ['member', 'delegate'] as const)
      await store.transaction(() => store.members.add(committee.id, { name: role, role }, clock))
    const members = await store.members.list(committee.id)
    await this.serve(host, async (server) => {
      for (const role of ['chair', 'member', 'delegate']) {
        const user = members.find((member) => member.role === role)
        if (user === undefined) throw new Error(`no ${role}`)
        const cookie = `gongni=${await store.sessions.create(user.id, committee.id, clock)}`
        const me = Me.parse(await (await server.hono.request('/api/me', { headers: { cookie } }, {})).json())
        this.all.push(new SyncDevice(me, cookie))
        this.chairCookie ||= cookie
      }
      await this.addPlan(server, this.device(0))
      const body = JSON.stringify({ users: [this.device(2).me.user.id], allPlans: true })
      const headers = { cookie: this.chairCookie, origin: URL }
      expect((await server.hono.request('/api/access', { method: 'PATCH', headers, body }, {})).status).toBe(
        200,
      )
    })
  }

  /** One device connects, syncs and does one thing. */
  use(host: Host, pick: number): Promise<void> {
    return this.serve(host, async (server) => {
      const device = this.device(pick)
      const user = device.me.user.id
      const [before, recordBefore] = [await holdingsOf(user), await this.marksOn(server)]
      const listed = await this.sync(server, device)
      const [after, record] = [await holdingsOf(user), await this.marksOn(server)]

      for (const mark of [...before.shown, ...before.announced])
        if (!this.remarks.get(mark)?.isErased)
          expect(after.shown.has(mark) || after.announced.has(mark), `${mark} vanished in silence`).toBe(true)
      for (const mark of record.filter((one) => !recordBefore.includes(one)))
        expect(this.remarks.get(mark)?.author, `${mark} was replayed`).toBe(user)
      if (listed === null) return
      for (const mark of [...before.shown, ...before.announced]) {
        const remark = this.remarks.get(mark)
        if (remark?.author === user && remark.isComment && !remark.isErased && listed.includes(remark.plan))
          expect(record, 'an own comment is sent again').toContain(mark)
      }
      await this.expectErased(server, user, listed, before.erased)

      const plan = listed[Math.floor(pick / 30) % listed.length]
      if (plan !== undefined) await this.act(server, device, plan, pick)
      const seen = (await holdingsOf(user)).erased
      await this.expectErased(server, user, listed, seen)
    })
  }

  /** Returns the plans that the server lists, or null if it does not know the device. */
  private async sync(server: Server, device: SyncDevice): Promise<PlanId[] | null> {
    const home = await device.visit(server).catch((error: unknown) => {
      if (error instanceof ApiError && error.code === 'signed-out') return null
      throw error
    })
    if (home === null) return null
    const listed = home
      .filter(({ id, refused }) => refused === null && this.plans.includes(id))
      .map(({ id }) => id)
    for (const { plan, absence } of await listNewer(device.me.user.id)) {
      // The chair leaves it to the member, so that some plans stay missing for a while.
      if (absence !== 'missing' || device.me.role !== 'member') continue
      await uploadAgain(device.me, plan)
      listed.push(plan)
    }
    for (const plan of listed) await device.open(server, plan)
    return this.plans.filter((plan) => listed.includes(plan))
  }

  /** What a device has seen erased is off this server from now on, unless the backup had it and the chair is asked. */
  private async expectErased(
    server: Server,
    user: UserId,
    listed: PlanId[],
    seen: Set<string>,
  ): Promise<void> {
    const setOf = (key: string): Set<string> => {
      if (!this.erasures.has(key)) this.erasures.set(key, new Set())
      return this.erasures.get(key) ?? new Set()
    }
    const [known, told] = [setOf(user), setOf(server.deps.epoch)]
    for (const id of seen) known.add(id)
    const response = await server.hono.request(
      '/api/lost-events',
      { headers: { cookie: this.chairCookie } },
      {},
    )
    const [asked, record] = [
      marksIn(lostApi.list.response.parse(await response.json())),
      await this.marksOn(server),
    ]
    for (const [mark, { id, plan }] of this.remarks) {
      if (known.has(id) && listed.includes(plan)) told.add(id)
      if (told.has(id) && !asked.includes(mark)) expect(record, 'erased words came back').not.toContain(mark)
    }
  }

  private async act(server: Server, device: SyncDevice, plan: PlanId, pick: number): Promise<void> {
    const { role, user } = device.me
    const chosen = ACTS[Math.floor(pick / 3) % ACTS.length]
    const act = role === 'delegate' && chosen !== 'reply' && chosen !== 'erase' ? 'comment' : chosen
    const mark = `[${act}${(this.marks += 1)}]`
    if (act === 'plan') return this.plans.length < 3 ? this.addPlan(server, device) : undefined
    const note = (id: EventId): void =>
      void this.remarks.set(mark, {
        id,
        plan,
        author: user.id,
        isComment: act === 'comment',
        isErased: false,
      })
    await device.open(server, plan, async ({ doc, journal }: PlanSession) => {
      const threads = journal.threads.get().filter(({ text }) => text !== null)
      const [last, erasable] = [
        threads.at(-1),
        threads.findLast(({ author }) => role === 'chair' || author === user.id),
      ]
      if (act === 'edit') type(doc, mark)
      if (act === 'comment') note(journal.propose({ kind: 'comment', anchor: ANCHOR, text: mark }))
      if (act === 'reply' && last) note(journal.propose({ kind: 'reply', thread: last.id, text: mark }))
      if (act === 'decide') journal.propose({ kind: 'meeting-planned', details: { place: mark } })
      if (act !== 'erase' || erasable === undefined) return
      journal.erase(erasable.id)
      for (const remark of this.remarks.values()) remark.isErased ||= remark.id === erasable.id
      await expect.poll(() => journal.state.get().entries.get(erasable.id)?.kind, { interval: 5 }).toBeNull()
    })
  }

  private async addPlan(server: Server, device: SyncDevice): Promise<void> {
    device.connect(server)
    const blocks = [{ id: BlockId.parse('b1'), kind: 'paragraph', text: '正文' } as const]
    const { plan } = await createPlan(device.me, FRONT, blocks)
    this.plans.push(plan)
    await device.open(server, plan)
  }

  private async marksOn({ deps: { store } }: Server): Promise<string[]> {
    return marksIn(await Promise.all(this.plans.map((plan) => store.journal.all(planScope(plan)))))
  }

  private device(pick: number): SyncDevice {
    const device = this.all[pick % this.all.length]
    if (device === undefined) throw new Error('nobody has joined')
    return device
  }

  private async serve({ store, data }: Host, work: (server: Server) => Promise<void>): Promise<void> {
    const now = (): number => this.office.clock
    const onFault = (cause: unknown): void => void this.office.faults.push(cause)
    const epoch = await store.meta.epoch()
    const relay = new Relay({
      store: store.forRelay,
      compactor: { compact: () => undefined },
      epoch,
      now,
      onFault,
    })
    const ops = quietOps(store, data, onFault, now)
    const deps = { store, relay, ops, epoch, now, url: () => URL, origins: () => [URL] }
    await work({ deps, hono: makeApp(deps, data) }).finally(() => relay.close())
  }
}
