/**
 * The whole app in this process, on a temporary database and without a port. Its clock moves only when a test
 * sets it.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import * as Y from 'yjs'
import { z } from 'zod'
import { makeApp } from '../../server/http/app.ts'
import type { Ops } from '../../server/ops/ops.ts'
import { Relay } from '../../server/relay/relay.ts'
import type { Deps } from '../../server/features/deps.ts'
import { LogCompactor } from '../../server/store/compaction/compactor.ts'
import { openDatabase } from '../../server/store/open.ts'
import { randomId } from '../../server/store/secrets.ts'
import { databaseFile, SqliteConnection } from '../../server/store/sqlite/connection.ts'
import { Store } from '../../server/store/store.ts'
import { PLUGINS } from '../../server/plugins/index.ts'
import type { ServerPlugin } from '../../server/plugins/types.ts'
import { BlockId, EventId, PlanId } from '#shared/plan/ids.ts'
import { RefusalBody } from '#shared/plan/validation/refusals.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import type { PlanEventBody } from '#shared/record/events.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { InviteMade, Me, PlanCreated } from '#shared/wire/api.ts'
import { quietOps } from './ops.ts'
import { storeOn } from './store.ts'

export const newId = (): string => randomId()

/** A response with its parsed JSON body. */
export class Answer {
  readonly status: number
  readonly headers: Headers
  readonly body: unknown
  constructor(status: number, headers: Headers, body: unknown) {
    this.status = status
    this.headers = headers
    this.body = body
  }

  as<S extends z.ZodType>(schema: S): z.infer<S> {
    return schema.parse(this.body)
  }

  /** The status and the refusal code if there is one, such as `404 not-found`. */
  get said(): string {
    const refusal = RefusalBody.safeParse(this.body)
    return refusal.success ? `${this.status} ${refusal.data.refusal}` : String(this.status)
  }
}

type Extras = { headers?: Record<string, string>; raw?: string; address?: string }

/** An API client with a cookie jar. */
export class Visitor {
  readonly app: TestApp
  cookie = ''
  constructor(app: TestApp) {
    this.app = app
  }

  async send(method: string, path: string, body?: unknown, extras: Extras = {}): Promise<Answer> {
    const { app } = this
    const content = extras.raw ?? (body === undefined ? null : JSON.stringify(body))
    const response = await app.hono.request(
      `/api${path}`,
      {
        method,
        headers: { origin: app.url, cookie: this.cookie, ...extras.headers },
        ...(content === null ? {} : { body: content }),
      },
      { incoming: { socket: { remoteAddress: extras.address ?? '192.0.2.1' } } },
    )
    const cookie = response.headers.get('set-cookie')
    if (cookie !== null) this.cookie = cookie.split(';')[0] ?? ''
    const text = await response.text()
    return new Answer(response.status, response.headers, text === '' ? null : JSON.parse(text))
  }

  async me(): Promise<Me> {
    return (await this.send('GET', '/me')).as(Me)
  }

  event(plan: PlanId, body: PlanEventBody, id = newId()): Promise<Answer> {
    return this.send('POST', `/plans/${plan}/events`, { id, body })
  }

  async comment(plan: PlanId, text: string): Promise<EventId> {
    const id = EventId.parse(newId())
    const answer = await this.event(plan, { kind: 'comment', anchor: ANCHOR, text }, id)
    if (answer.status !== 201) throw new Error(`the comment was refused: ${answer.said}`)
    return id
  }

  async plan(source = '一、工作目标\n1、全年新建兴趣小组6个。\n'): Promise<PlanId> {
    const id = PlanId.parse(newId())
    const answer = await this.send('POST', '/plans', { id, first: firstOf(source) })
    return answer.as(PlanCreated).plan.id
  }
}

export const ANCHOR = {
  block: BlockId.parse('b1'),
  from: null,
  to: null,
  quote: '全年新建兴趣小组6个',
  before: '',
  after: '',
}

/** A plan's first update, as a client makes it, in base64. */
export function firstOf(source: string): string {
  const doc = new Y.Doc()
  let blocks = 0
  const read = readSource(source, () => {
    blocks += 1
    return BlockId.parse(`b${blocks}`)
  })
  writeBlocks(doc, read.front, read.blocks)
  return Buffer.from(Y.encodeStateAsUpdate(doc)).toString('base64')
}

/** Takes the function that closes an app. */
type OnEnd = (close: () => Promise<void>) => void

export class TestApp {
  readonly folder = mkdtempSync(join(tmpdir(), 'gongni-people-'))
  readonly db: SqliteConnection
  readonly store: Store
  readonly relay: Relay
  readonly ops: Ops
  readonly deps: Deps<ServerPlugin>
  readonly hono: ReturnType<typeof makeApp>
  readonly faults: unknown[] = []
  readonly url: string
  clock = Date.UTC(2026, 0, 8, 9)

  /** `database` is another app's `snapshot()` to start from. With `databaseUrl`, the store is in PostgreSQL. */
  constructor(
    url = 'http://127.0.0.1:9200',
    database?: Uint8Array,
    databaseUrl = '',
    epoch = 'epoch',
    onEnd: OnEnd = onTestFinished,
  ) {
    if (database !== undefined) writeFileSync(databaseFile(this.folder), database)
    this.db = new SqliteConnection(this.folder)
    this.store = databaseUrl === '' ? storeOn(this.db) : new Store(openDatabase(databaseUrl))
    this.url = url
    const { store } = this
    const now = (): number => this.clock
    const onFault = (cause: unknown): void => void this.faults.push(cause)
    const ops = quietOps(store, this.folder, onFault, now)
    this.ops = ops
    const compactor = new LogCompactor(store, onFault)
    this.relay = new Relay({ store: store.forRelay, compactor, epoch, now, onFault })
    this.deps = {
      store,
      plugins: PLUGINS,
      relay: this.relay,
      ops,
      epoch,
      now,
      url: () => url,
      origins: () => [url],
    }
    this.hono = makeApp(this.deps, this.folder)
    onEnd(async () => {
      await this.relay.close()
      compactor.close()
      await store.maintenance.close()
      if (databaseUrl !== '') this.db.close()
      rmSync(this.folder, { recursive: true })
    })
  }

  /** A copy of the database, so that tests can share a costly set-up. */
  snapshot(): Uint8Array {
    this.db.checkpoint()
    return readFileSync(databaseFile(this.folder))
  }

  /** The server after `backup`, an earlier `snapshot()`, was restored. */
  restored(backup: Uint8Array, onEnd?: OnEnd): TestApp {
    const app = new TestApp(this.url, backup, '', newId(), onEnd)
    app.db.run("INSERT OR REPLACE INTO meta VALUES ('restored', '1')")
    return app
  }

  /** Creates the committee and returns its chair. */
  async chair(): Promise<Visitor> {
    const chair = new Visitor(this)
    const token = await this.store.startLinks.create(this.clock)
    const answer = await chair.send('POST', '/start', { token, committee: '青杨路小学工会', chair: '王敏' })
    if (answer.status !== 201) throw new Error(`no committee was founded: ${answer.said}`)
    return chair
  }

  /** A link for a group. */
  async invite(
    chair: Visitor,
    role: 'member' | 'delegate' | 'reader',
    plan: PlanId | null = null,
    days = 7,
  ): Promise<InviteMade> {
    const body = { role, days, plan, maxUses: 30 }
    return (await chair.send('POST', '/invites', body)).as(InviteMade)
  }

  /** Invites a new person, lets them join and shares all plans with them. */
  async join(chair: Visitor, role: 'member' | 'delegate' | 'reader', name: string): Promise<Visitor> {
    const { token } = await this.invite(chair, role)
    const visitor = new Visitor(this)
    const answer = await visitor.send('POST', '/join', { token, name })
    if (answer.status !== 201) throw new Error(`${name} was not let in: ${answer.said}`)
    const { committee, user } = answer.as(Me)
    await this.store.transaction(() => this.store.shares.setAllPlans(committee.id, user.id, true))
    return visitor
  }

  /** One committee with a person of each role, and a plan of the chair's. */
  async committee() {
    const chair = await this.chair()
    const [member, delegate, reader] = [
      await this.join(chair, 'member', '李文'),
      await this.join(chair, 'delegate', '陈静'),
      await this.join(chair, 'reader', '赵强'),
    ]
    return { chair, member, delegate, reader, plan: await chair.plan() }
  }
}
