/** What a mounted page talks to: the product's routes and relay inside the test process, new for each test. */
import type { Request } from 'playwright-core'
import { onTestFinished } from 'vitest'
import type { WebSocket } from 'ws'
import * as Y from 'yjs'
import type { Admitted } from '../../../server/relay/transport/upgrade.ts'
import { PlanId } from '#shared/plan/ids.ts'
import { SCHEMA_VERSION } from '#shared/text/schema.ts'
import { PlanCreated } from '#shared/wire/api.ts'
import { MemorySocket } from '../../harness/inProcessRelay.ts'
import { Client, ready } from '../../harness/rawClient.ts'
import { newId, TestApp, type Visitor } from '../../harness/testApp.ts'

/** Nothing listens here: every request is intercepted. Browsers treat localhost as a secure context. */
export const ORIGIN = 'http://localhost:9200'

const NAMES = { member: '李老师', delegate: '王代表', reader: '赵读者' }
export type Role = 'chair' | keyof typeof NAMES

/** The first test's empty database. Copying it is much cheaper than running the migrations. */
let emptyDatabase: Uint8Array | undefined

export class Backend {
  app = new TestApp(ORIGIN, emptyDatabase)
  private readonly users = new Map<Role, Promise<Visitor>>()

  private readonly closeRestored: (() => Promise<void>)[] = []

  constructor() {
    // Hooks run in reverse, so a restored app closes after the pages that were mounted before it.
    onTestFinished(async () => {
      for (const close of this.closeRestored) await close()
    })
    emptyDatabase ??= this.app.snapshot()
    // These tests do not check durability.
    this.app.db.sqlite.exec('PRAGMA synchronous=OFF')
    // The browser's clock runs, so this one must too.
    Object.defineProperty(this.app, 'clock', { get: Date.now })
  }

  /** Replaces the server by a restore of an earlier `app.snapshot()`. Take the pages offline first. */
  async restore(backup: Uint8Array): Promise<void> {
    const restored = this.app.restored(backup, (close) => void this.closeRestored.push(close))
    this.app = Object.defineProperty(restored, 'clock', { get: Date.now })
    for (const user of this.users.values()) Object.assign(await user, { app: this.app })
  }

  /** The committee's user with this role, created on first use. */
  user(role: Role): Promise<Visitor> {
    const user =
      this.users.get(role) ??
      (role === 'chair'
        ? this.app.chair()
        : this.user('chair').then((chair) => this.app.join(chair, role, NAMES[role])))
    this.users.set(role, user)
    return user
  }

  async createPlan(source: string | Y.Doc): Promise<PlanId> {
    const chair = await this.user('chair')
    if (typeof source === 'string') return chair.plan(source)
    const first = Buffer.from(Y.encodeStateAsUpdate(source)).toString('base64')
    return (await chair.send('POST', '/plans', { id: newId(), first })).as(PlanCreated).plan.id
  }

  /** The typed plan that the API derives from the stored text. */
  async typedPlan(plan: string): Promise<unknown> {
    return (await (await this.user('chair')).send('GET', `/plans/${plan}/plan`)).body
  }

  async respond(request: Request, role: Role): Promise<Response> {
    const body = request.postDataBuffer()
    const { cookie } = await this.user(role)
    const init = {
      method: request.method(),
      headers: { ...request.headers(), origin: ORIGIN, cookie, 'content-length': String(body?.length ?? 0) },
      body: body && new Uint8Array(body),
    }
    // Routes expect bindings, which are empty without a socket.
    return this.app.hono.request(request.url(), init, {})
  }

  /**
   * Connects to the relay in memory, if the socket's route admits this user. `onSocket` is called synchronously, so
   * that it misses no event.
   */
  async dial<T>(plan: string, role: Role, onSocket: (socket: MemorySocket) => T): Promise<T | null> {
    const { cookie } = await this.user(role)
    let result: T | null = null
    const admit = ({ person: { user, session } }: Admitted): void => {
      const member = { user: user.id, name: user.name, session }
      result = onSocket(new MemorySocket(this.app.relay, PlanId.parse(plan), member, SCHEMA_VERSION))
    }
    const headers = { cookie, origin: ORIGIN, upgrade: 'websocket' }
    await this.app.hono.request(`/sync/text/${plan}`, { headers }, { admit })
    return result
  }

  /** A colleague without a page: a synced Y.Doc. */
  async connect(plan: string, role: Role = 'member'): Promise<Client> {
    const client = await this.dial(
      plan,
      role,
      (socket) => new Client(socket as unknown as WebSocket, new Y.Doc()),
    )
    if (client === null) throw new Error(`the ${role} may not open the plan`)
    onTestFinished(() => client.close())
    return ready(client)
  }
}
