/**
 * Devices with the client's real sync layer, at one address whose server a test can replace. They share one IndexedDB,
 * where every name includes the user, and take turns. Call `freshDevice()` first.
 */
import { vi } from 'vitest'
import { readSavedFile } from '../../client/sync/holdings/readSavedFile.ts'
import { recoveryFile } from '../../client/sync/holdings/recoveryFile.ts'
import { importWork } from '../../client/sync/plans/importWork.ts'
import { deleteDatabase } from '../../client/sync/storage/idb.ts'
import { compareWithServer } from '../../client/sync/plans/afterRestore.ts'
import { loadHomePlans, type HomePlan } from '../../client/sync/plans/homePlans.ts'
import { syncClosedPlan } from '../../client/sync/plans/sendUnsynced.ts'
import type { PlanSession } from '../../client/sync/planSession.ts'
import { openPlan } from '../../client/sync/session/openPlan.ts'
import type { makeApp } from '../../server/http/app.ts'
import type { Admitted } from '../../server/relay/transport/upgrade.ts'
import type { Deps } from '../../server/features/deps.ts'
import { PlanId } from '#shared/plan/ids.ts'
import { SCHEMA_VERSION } from '#shared/text/schema.ts'
import type { Me } from '#shared/wire/api.ts'
import { MemorySocket } from './inProcessRelay.ts'

export type Server = { hono: ReturnType<typeof makeApp>; deps: Deps }
type Line = { server: Server; cookie: string }

let line: Line | null = null

function send(path: string, init: RequestInit, bindings: object = {}): Promise<Response> {
  if (line === null) return Promise.reject(new TypeError('no network'))
  const headers = new Headers(init.headers)
  headers.set('origin', line.server.deps.url())
  headers.set('cookie', line.cookie)
  if (init.body instanceof Uint8Array) headers.set('content-length', String(init.body.length))
  return Promise.resolve(line.server.hono.request(path, { ...init, headers }, bindings))
}

/** The part of WebSocket that y-websocket uses. */
class Socket {
  static readonly OPEN = 1
  readonly OPEN = 1
  onopen?: () => void
  onclose?: (event: { code: number }) => void
  onmessage?: (event: { data: ArrayBuffer }) => void
  private socket: MemorySocket | undefined
  private isClosed = false

  constructor(url: string) {
    const [{ pathname }, relay] = [new URL(url), line?.server.deps.relay]
    const admit = ({ person: { user, session } }: Admitted): void => {
      if (relay === undefined || this.isClosed) return
      const plan = PlanId.parse(pathname.split('/').at(-1))
      this.socket = new MemorySocket(relay, plan, { user: user.id, name: user.name, session }, SCHEMA_VERSION)
      this.socket.on('open', () => this.onopen?.())
      this.socket.on('message', (data: ArrayBuffer) => this.onmessage?.({ data }))
      this.socket.on('close', (code: number) => this.onclose?.({ code }))
    }
    const closeIfRefused = (): void => {
      if (!this.socket) this.onclose?.({ code: 1006 })
    }
    send(pathname, { headers: { upgrade: 'websocket' } }, { admit }).then(closeIfRefused, closeIfRefused)
  }

  get readyState(): number {
    return this.socket?.readyState ?? 0
  }

  send(bytes: Uint8Array): void {
    this.socket?.send(bytes)
  }

  close(): void {
    this.isClosed = true
    this.socket?.terminate()
  }
}

const isSaved = ({ facts, journal }: PlanSession): boolean =>
  facts.get().connected &&
  facts.get().pendingPlaces === 0 &&
  journal.isCurrent.get() &&
  journal.waiting.get().every(({ refused }) => refused !== null)

export class SyncDevice {
  readonly me: Me
  private readonly cookie: string
  private readonly storage = new Map<string, string>()

  constructor(me: Me, cookie: string) {
    this.me = me
    this.cookie = cookie
  }

  /** Gives this device the network. */
  connect(server: Server): void {
    line = { server, cookie: this.cookie }
    const { storage } = this
    vi.stubGlobal('fetch', send)
    vi.stubGlobal('WebSocket', Socket)
    vi.stubGlobal('localStorage', {
      getItem: (key: string) => storage.get(key) ?? null,
      setItem: (key: string, value: string) => storage.set(key, value),
    })
  }

  /** What the app does on the home page, without opening a plan. Rejects if the server does not know the user. */
  async visit(server: Server): Promise<HomePlan[]> {
    this.connect(server)
    let plans: HomePlan[] = []
    await Promise.all([
      loadHomePlans(this.me, (home) => void (plans = home.plans)),
      compareWithServer(this.me.user.id, server.deps.epoch),
    ])
    return plans
  }

  /** Saves the recovery file, and starts again with nothing, as the browser does at another address. */
  async moveAddress(): Promise<Blob> {
    const file = await recoveryFile(this.me)
    for (const { name = '' } of await indexedDB.databases())
      if (name.includes(this.me.user.id)) await deleteDatabase(name)
    this.storage.clear()
    return file
  }

  /** Returns the plans of which the file had something new. */
  async import(server: Server, blob: Blob): Promise<PlanId[]> {
    this.connect(server)
    const file = await readSavedFile(blob)
    if (typeof file === 'string') throw new Error(`the file is ${file}`)
    const me = { ...this.me, epoch: server.deps.epoch }
    return (await importWork(me, file)).map(({ id }) => id)
  }

  /** Opens a stored plan without a network, runs `work`, and closes the plan. */
  async openOffline(plan: PlanId, work: (session: PlanSession) => unknown): Promise<void> {
    line = null
    const opened = openPlan(this.me, plan)
    await work(await vi.waitUntil(() => opened.session.get(), { timeout: 30_000, interval: 5 }))
    await opened.close()
  }

  /** Opens a plan, runs `work`, and closes the plan once everything is saved. */
  async open(server: Server, plan: PlanId, work?: (session: PlanSession) => unknown): Promise<void> {
    this.connect(server)
    if (!(await syncClosedPlan(this.me, plan, new AbortController().signal)))
      throw new Error('the plan did not sync')
    if (work === undefined) return
    const opened = openPlan(this.me, plan)
    const saved = (): Promise<PlanSession> =>
      vi.waitUntil(() => [opened.session.get()].find((one) => one !== null && isSaved(one)), {
        timeout: 30_000,
        interval: 5,
      })
    await work(await saved())
    await saved()
    await opened.close()
  }
}
