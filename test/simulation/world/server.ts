/** The real routes, relay and store, as a process that can crash and whose database can be restored. */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { makeApp } from '../../../server/http/app.ts'
import { pool } from '../../../server/lib/workers/jobs.ts'
import { ClockWatch } from '../../../server/ops/clockWatch.ts'
import { Relay } from '../../../server/relay/relay.ts'
import { randomId } from '../../../server/store/secrets.ts'
import { databaseFile, SqliteConnection } from '../../../server/store/sqlite/connection.ts'
import type { Store } from '../../../server/store/store.ts'
import type { Ballot } from '../../harness/adoption.ts'
import { backupRoundTrip } from '../../harness/backupRoundTrip.ts'
import { storeOn } from '../../harness/store.ts'
import { type TestApp, Visitor } from '../../harness/testApp.ts'
import { Timers } from './clock.ts'
import { type Committee, ORIGIN } from './committee.ts'
import type { Context } from './context.ts'
import type { Connection } from './network.ts'
import { ServerContent } from './serverContent.ts'

/** A tmpfs if there is one: the simulation does not check the disk's durability. */
const TEMP = existsSync('/dev/shm') ? '/dev/shm' : tmpdir()

// Threads would take real time, so the pool's jobs run in this process.
const load = createRequire(import.meta.url)
pool.run = async ({ filename, name, input }) => {
  const jobs = load(fileURLToPath(filename)) as Record<string, (input: unknown) => unknown>
  return structuredClone(await jobs[name]?.(structuredClone(input)))
}

export type CommitFault = 'slow' | 'fails' | 'fails when written'

/** The fault that the simulation itself causes, and that the relay rightly reports. */
class DiskError extends Error {}

export type Backup = { file: Uint8Array; ballot: Ballot | null }

type Process = { db: SqliteConnection; store: Store; relay: Relay; hono: ReturnType<typeof makeApp> }

export class Server {
  /** Null while the server is down. */
  process: Process | null = null
  timers: Timers
  epoch = 'first'
  ballot: Ballot | null = null
  backup: Backup
  commitFault: CommitFault | null = null
  onCommitting = (): void => undefined
  content = new ServerContent()
  /** Whether something may have been committed since `content` was read. */
  hasChanged = true
  readonly connections = new Set<Connection>()
  private readonly folder = mkdtempSync(join(TEMP, 'gongni-simulation-'))
  private readonly context: Context
  private readonly committee: Committee
  private readonly onFault: (cause: unknown) => void

  constructor(context: Context, committee: Committee, onFault: (cause: unknown) => void) {
    this.context = context
    this.committee = committee
    this.onFault = onFault
    this.timers = new Timers(context.clock)
    this.backup = { file: committee.database, ballot: null }
    writeFileSync(databaseFile(this.folder), committee.database)
  }

  start(): void {
    if (this.process !== null) return
    this.timers = new Timers(this.context.clock)
    const db = new SqliteConnection(this.folder)
    // Nobody else opens the file, and taking its locks for each query is slow.
    db.sqlite.exec('PRAGMA locking_mode=EXCLUSIVE')
    const store = storeOn(db)
    const { epoch } = this
    if (epoch !== 'first') db.run("INSERT OR REPLACE INTO meta VALUES ('restored', '1')")
    const { now } = Date
    // What a crashed process had begun fails on its closed database.
    const fault = (cause: unknown): void => {
      if (this.process?.db === db && !(cause instanceof DiskError)) this.onFault(cause)
    }
    const append: Store['forRelay']['append'] = (batch, at) =>
      this.commit(() => store.forRelay.append(batch, at))
    const compactor = { compact: () => undefined }
    const relay = new Relay({ store: { ...store.forRelay, append }, compactor, epoch, now, onFault: fault })
    const ops = { ...this.committee.ops, clock: new ClockWatch(store, now, this.committee.ops.log), fault }
    const deps = { store, plugins: [], relay, ops, epoch, now, url: () => ORIGIN, origins: () => [ORIGIN] }
    this.process = { db, store, relay, hono: makeApp(deps, null) }
    this.hasChanged = true
  }

  /** Takes time before the write and after it. A crash stops the timers, so the relay never hears the outcome. */
  private async commit<T>(write: () => Promise<T>): Promise<T> {
    const { timers, context } = this
    const { random, settings } = context
    const pass = async (failure: CommitFault): Promise<void> => {
      const [least, most] = this.commitFault === 'slow' ? [100, 2_500] : [1, settings.latency.commit]
      await new Promise((resolve) => void timers.setTimeout(resolve, random.duration(least, most)))
      if (this.commitFault !== failure || random.chance(0.3)) return
      context.count(`commit: ${failure}`)
      context.log(`a commit ${failure}`)
      throw new DiskError(failure)
    }
    this.onCommitting()
    await pass('fails')
    const outcome = await write().finally(() => (this.hasChanged = true))
    await pass('fails when written')
    return outcome
  }

  /** Only what was committed survives. */
  crash(): void {
    this.timers.stop()
    this.process?.db.close()
    this.process = null
    for (const connection of Array.from(this.connections)) connection.cut()
  }

  async compact(): Promise<void> {
    await this.process?.store.texts.compact(this.committee.plan, Date.now())
  }

  takeBackup(): void {
    this.process?.db.checkpoint()
    this.backup = { file: readFileSync(databaseFile(this.folder)), ballot: this.ballot }
  }

  /** Starts again from the last backup, in a new epoch. */
  restore(epoch = randomId()): void {
    this.crash()
    writeFileSync(databaseFile(this.folder), this.backup.file)
    this.ballot = this.backup.ballot
    this.epoch = epoch
    this.content = new ServerContent()
    this.start()
  }

  /** Brings `content` up to date. */
  read(): void {
    if (this.process !== null) this.content.read(this.process.db, this.committee.plan)
    this.hasChanged = false
  }

  /** Null while the server is down. `bindings` are those of the HTTP listener. */
  async answer(path: string, init: RequestInit, cookie: string, bindings = {}): Promise<Response | null> {
    const headers = new Headers(init.headers)
    headers.set('origin', ORIGIN)
    headers.set('cookie', cookie)
    if (init.body instanceof Uint8Array) headers.set('content-length', String(init.body.length))
    const request = { method: init.method ?? 'GET', body: init.body ?? null, headers }
    const response = await this.process?.hono.request(path, request, bindings)
    this.hasChanged ||= request.method !== 'GET'
    return response ?? null
  }

  /** The chair, who has no device and calls the routes directly. */
  chair(): Visitor {
    const app = { ...this.process, url: ORIGIN } as unknown as TestApp
    return Object.assign(new Visitor(app), { cookie: this.committee.chairCookie })
  }

  /** Stops the server. It first stores the text as a snapshot, which the verifier compares with the log. */
  async roundTrip(): Promise<void> {
    await this.compact()
    this.crash()
    await backupRoundTrip(this.folder, TEMP)
  }

  dispose(): void {
    this.crash()
    rmSync(this.folder, { recursive: true })
  }
}
