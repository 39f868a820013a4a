/** A chair's, a member's and a delegate's device, which meet whichever computer has the office's address. */
import { expect } from 'vitest'
import { call } from '../../../client/api/call.ts'
import { ResponseError } from '../../../client/api/errors.ts'
import { readStoredDocs } from '../../../client/sync/holdings/storedText.ts'
import { listNewer, uploadAgain } from '../../../client/sync/plans/afterRestore.ts'
import { createPlan } from '../../../client/sync/plans/createPlan.ts'
import type { PlanSession } from '../../../client/sync/planSession.ts'
import { knownPlans } from '../../../client/sync/storage/deviceIndex.ts'
import { makeApp } from '../../../server/http/app.ts'
import { Relay } from '../../../server/relay/relay.ts'
import { planScope } from '../../../server/store/record/journal.ts'
import type { Store } from '../../../server/store/store.ts'
import { PLUGINS } from '../../../server/plugins/index.ts'
import { BlockId, type EventId, type PlanId, type UserId } from '#shared/plan/ids.ts'
import { Me } from '#shared/wire/api.ts'
import { lostApi } from '#shared/wire/routes/lost.ts'
import { adopt } from '../../harness/adoption.ts'
import { quietOps } from '../../harness/ops.ts'
import { type Server, SyncDevice } from '../../harness/syncDevices.ts'
import { ANCHOR, newId, type TestApp, Visitor } from '../../harness/testApp.ts'
import { type } from '../../unit/sync/device.ts'
import { holdingsOf, marksIn } from './holdings.ts'
import { OFFLINE, Pieces } from './pieces.ts'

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

const visitor = ({ hono }: Server, store: Store, cookie: string): Visitor =>
  Object.assign(new Visitor({ hono, store, url: URL } as TestApp), { cookie })

export class Devices {
  committee = ''
  private readonly office: { clock: number; faults: unknown[] }
  private readonly all: SyncDevice[] = []
  private readonly plans: PlanId[] = []
  private readonly remarks = new Map<string, Remark>()
  /** By user, the erasures that their device has ever seen; by epoch, those that its server was told of. */
  private readonly erasures = new Map<string, Set<string>>()
  private readonly pieces = new Pieces()
  /** It gets only reports. */
  private adopted: PlanId | undefined
  private chairCookie = ''
  private guestCookie = ''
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
      const chair = visitor(server, store, this.chairCookie)
      const access = { users: [this.device(2).me.user.id], allPlans: true }
      expect((await chair.send('PATCH', '/access', access)).status).toBe(200)
      this.adopted = await chair.plan()
      await adopt(chair, this.adopted)
      const guest = await store.transaction(() =>
        store.members.add(committee.id, { name: 'guest', role: 'delegate' }, clock),
      )
      this.guestCookie = `gongni=${await store.sessions.create(guest.id, committee.id, clock)}`
      await chair.send('PATCH', '/access', { users: [guest.id], allPlans: true })
      await store.transaction(() => store.members.setGuest(committee.id, guest.id, true))
      for (const device of this.all) await this.sync(server, device)
    })
  }

  /** One device connects, syncs and does one thing. */
  use(host: Host, pick: number): Promise<void> {
    return this.serve(host, async (server) => {
      const device = this.device(pick)
      const user = device.me.user.id
      // What had synced of a plan that is deleted or no longer shared may go, its erasures included.
      const hidden = await this.hiddenFrom(server, device)
      if (hidden.length > 0) this.erasures.delete(user)
      const [before, recordBefore] = [await holdingsOf(user, hidden), await this.marksOn(server)]
      const listed = await this.sync(server, device)
      const [after, record] = [await holdingsOf(user), await this.marksOn(server)]

      for (const mark of [...before.shown, ...before.announced])
        if (!this.remarks.get(mark)?.isErased)
          expect(after.shown.has(mark) || after.announced.has(mark), `${mark} vanished in silence`).toBe(true)
      for (const mark of record.filter((one) => !recordBefore.includes(one)))
        expect(this.remarks.get(mark)?.author, `${mark} was replayed`).toBe(user)
      await this.expectAccounted(server, user)
      if (listed === null) return
      for (const mark of [...before.shown, ...before.announced]) {
        const remark = this.remarks.get(mark)
        if (remark?.author === user && remark.isComment && !remark.isErased && listed.includes(remark.plan))
          expect(record, 'an own comment is sent again').toContain(mark)
      }
      await this.expectErased(server, user, listed, before.erased)

      const plan = listed[Math.floor(pick / 30) % listed.length]
      if (plan !== undefined) await this.act(server, device, plan, pick)
      const seen = (await holdingsOf(user, hidden)).erased
      await this.expectErased(server, user, listed, seen)
    })
  }

  /** One device writes one thing without a network. */
  async workOffline(pick: number): Promise<void> {
    const device = this.device(pick)
    const { role, user } = device.me
    const kinds = Object.entries(OFFLINE).slice(role === 'delegate' ? 1 : 0)
    const [kind, write] = kinds[Math.floor(pick / 3) % kinds.length] ?? expect.unreachable()
    const held = (await knownPlans(user.id)).filter(({ plan }) => this.plans.includes(plan))
    const plan =
      kind === 'report' && pick % 2 === 0 ? this.adopted : held[Math.floor(pick / 20) % held.length]?.plan
    if (plan === undefined || (await readStoredDocs(user.id, plan)).doc === null) return
    const mark = `[${kind}${(this.marks += 1)}]`
    await device.openOffline(plan, async (session) => {
      const id = await write(session, mark, user.id)
      await expect.poll(() => session.journal.stored.get(), { interval: 5 }).toBe(true)
      if (id) this.remarks.set(mark, { id, plan, author: user.id, isComment: false, isErased: false })
    })
    this.pieces.add(mark, plan, user.id)
  }

  /** The chair deletes a plan or brings it back, or changes whether the delegate sees drafts. */
  hideOrShow(host: Host, pick: number): Promise<void> {
    return this.serve(host, async (server) => {
      const chair = visitor(server, host.store, this.chairCookie)
      const plan = this.plans[Math.floor(pick / 4) % this.plans.length]
      const access = { users: [this.device(2).me.user.id], allPlans: pick % 8 < 4 }
      if (pick % 4 === 0) await chair.send('PATCH', '/access', access)
      else if ((await chair.send('POST', `/trash/${plan}/restore`)).status >= 400 && pick % 2 === 1)
        await chair.send('DELETE', `/plans/${plan}`)
    })
  }

  /** One person starts again at a new address, with her recovery file. */
  moveAddress(host: Host, pick: number): Promise<void> {
    return this.serve(host, async (server) => {
      const device = this.device(pick)
      const user = device.me.user.id
      if ((await host.store.committees.list())[0]?.id !== this.committee) return
      const { shown, announced } = await holdingsOf(user, await this.hiddenFrom(server, device))
      this.pieces.carry(user, new Set([...shown, ...announced]))
      this.erasures.delete(user)
      const file = await device.moveAddress()
      await device.import(server, file)
      await this.sync(server, device)
      await this.expectAccounted(server, user)
      expect(await device.import(server, file), 'a second import').toEqual([])
    })
  }

  /** A guest claims that somebody's comment was erased, or posts her own words under its id. */
  offerFalsely(host: Host, pick: number): Promise<void> {
    return this.serve(host, async (server) => {
      const guest = visitor(server, host.store, this.guestCookie)
      // She cannot know the id of one that was never sent.
      const remarks = [...this.remarks.values()].filter(({ isComment }) => isComment)
      const target = remarks[Math.floor(pick / 3) % remarks.length]
      if (target === undefined) return
      const { id, plan, author } = target
      const offer = (body: object): Promise<unknown> =>
        guest.send('POST', `/plans/${plan}/lost-events`, { events: [{ id: newId(), author, at: 0, body }] })
      if (pick % 3 === 0) await offer({ kind: 'erase', event: id })
      else if (pick % 3 === 1) await offer({ kind: 'content-erased', item: id, fields: ['text'], files: [] })
      // Its author then keeps it, and the chair decides.
      else if (
        (await guest.event(plan, { kind: 'comment', anchor: ANCHOR, text: '冒名' }, id)).status === 201
      )
        target.isComment = false
    })
  }

  private expectAccounted({ deps }: Server, user: UserId): Promise<void> {
    return this.pieces.expectAccounted(deps.store, user, (mark) => this.remarks.get(mark)?.isErased === true)
  }

  private async hiddenFrom(server: Server, device: SyncDevice): Promise<PlanId[]> {
    device.connect(server)
    const hidden: PlanId[] = []
    for (const id of this.plans) {
      const answer = await call(lostApi.presence, { params: { id }, from: device.me.user.id }).catch(
        () => null,
      )
      if (answer?.presence === 'hidden') hidden.push(id)
    }
    return hidden
  }

  /** Returns the plans that the server lists, or null if it does not know the device. */
  private async sync(server: Server, device: SyncDevice): Promise<PlanId[] | null> {
    const home = await device.visit(server).catch((error: unknown) => {
      if (error instanceof ResponseError && error.code === 'signed-out') return null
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
    for (const plan of [...listed, ...(this.adopted ? [this.adopted] : [])]) await device.open(server, plan)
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
    const deps = { store, plugins: PLUGINS, relay, ops, epoch, now, url: () => URL, origins: () => [URL] }
    await work({ deps, hono: makeApp(deps, data) }).finally(() => relay.close())
  }
}
