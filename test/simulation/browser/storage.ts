/**
 * One device's IndexedDB: fake-indexeddb with delays and faults. That library has no hooks for them, so this file uses
 * its private members, and no other file does.
 */
import { IDBFactory } from 'fake-indexeddb'
import type { UpdateRow } from '../../../client/sync/storage/rows.ts'
import type { PlanEventBody } from '#shared/record/events.ts'
import type { Context, Moment } from '../world/context.ts'

export type StorageFault = 'slow' | 'slow to open' | 'fails to open' | 'aborts' | 'throws' | 'full' | 'dead'

/** A fault that is in force. It may spare all databases but the text's, and all tabs but some. */
export type Outage = { fault: StorageFault; isTextOnly: boolean; users?: readonly StorageUser[] }

/** A tab, as its storage sees it. */
export type StorageUser = { name: string; isAlive: () => boolean }

type RawDatabase = {
  connections: IDBDatabase[]
  processTransactions: () => void
  rawObjectStores: Map<string, { records: { values: () => Iterable<{ value: unknown }> } }>
}
type Database = IDBDatabase & { _closePending: boolean; _closed: boolean; _rawDatabase: RawDatabase }
type Transaction = IDBTransaction & {
  _state: 'active' | 'inactive' | 'committing' | 'finished'
  _started: boolean
  _requests: { request: IDBRequest }[]
  _rollbackLog: unknown[]
  _start: () => void
  _abort: (error: string) => void
}
type Running = { user: StorageUser; db: Database; isCommitRequested: boolean }

const isText = (database: string): boolean => database.endsWith('.text')
const unknownError = (): DOMException => new DOMException('simulated', 'UnknownError')

export class Storage {
  readonly outages = new Set<Outage>()
  /** The text's rows as of the last commit. */
  rows: readonly UpdateRow[] = []
  /** The record's accepted and unsent events as of the last commit. */
  events: readonly PlanEventBody[] = []
  writes = 0
  private factory = new IDBFactory()
  private readonly connections = new Map<Database, StorageUser>()
  private readonly running = new Map<Transaction, Running>()
  private readonly context: Context
  private readonly onMoment: (moment: Moment) => void

  constructor(context: Context, onMoment: (moment: Moment) => void) {
    this.context = context
    this.onMoment = onMoment
  }

  /** A tab's `indexedDB`. */
  factoryFor(user: StorageUser): Pick<globalThis.IDBFactory, 'open'> {
    return { open: (name, version) => this.open(user, name, version) }
  }

  /** Ends the browser's storage process. WebKit may not tell a page that its connections have closed. */
  disconnect(isAnnounced: boolean): void {
    for (const tx of Array.from(this.running.keys())) this.abort(tx, 'UnknownError')
    for (const db of Array.from(this.connections.keys())) {
      db.close()
      const event = { type: 'close', eventPath: [], initialized: true } as unknown as Event
      if (isAnnounced) this.context.clock.after(0, () => db.dispatchEvent(event))
    }
  }

  evict(): void {
    this.disconnect(true)
    this.factory = new IDBFactory()
    this.rows = []
    this.events = []
  }

  /** Ends a tab's transactions. After an orderly close, those that it had asked to commit still do. */
  release(user: StorageUser, isOrderly: boolean): void {
    for (const [tx, running] of Array.from(this.running)) {
      if (running.user !== user) continue
      for (const target of [tx, ...tx._requests.map(({ request }) => request)])
        target.dispatchEvent = () => true
      if (!(isOrderly && running.isCommitRequested)) this.abort(tx, 'AbortError')
    }
    for (const [db, owner] of Array.from(this.connections)) if (owner === user) db.close()
  }

  /** Whether a fault hits this operation, which is then counted. */
  private strikes(fault: StorageFault, user: StorageUser, database: string, probability = 1): boolean {
    const applies = (outage: Outage): boolean =>
      outage.fault === fault &&
      (isText(database) || !outage.isTextOnly) &&
      outage.users?.includes(user) !== false
    if (!Array.from(this.outages).some(applies) || !this.context.random.chance(probability)) return false
    this.context.count(`storage: ${fault}`)
    this.context.log(`${user.name}: storage ${fault} (${database.split('.').at(-1)})`)
    return true
  }

  private delay(): number {
    return this.context.random.duration(0.5, this.context.settings.latency.storage)
  }

  private open(user: StorageUser, name: string, version?: number): IDBOpenDBRequest {
    const { clock, random } = this.context
    const request: EventTarget & { result?: unknown; error?: unknown } = new EventTarget()
    const emit = (type: string): void => {
      if (user.isAlive()) request.dispatchEvent(new Event(type))
    }
    const begin = (): void => {
      if (!user.isAlive()) return
      if (this.strikes('fails to open', user, name) || this.strikes('dead', user, name)) {
        request.error = unknownError()
        return emit('error')
      }
      const real = this.factory.open(name, version)
      for (const type of ['upgradeneeded', 'success'])
        real.addEventListener(type, () => {
          request.result = real.result
          if (type === 'success') this.adopt(real.result as Database, user)
          emit(type)
        })
    }
    if (isText(name)) this.onMoment('opening')
    clock.after(
      this.strikes('slow to open', user, name) ? random.duration(4_000, 9_000) : this.delay(),
      begin,
    )
    return request as IDBOpenDBRequest
  }

  private adopt(db: Database, user: StorageUser): void {
    this.connections.set(db, user)
    const begin = db.transaction.bind(db)
    db.transaction = (...args) => this.schedule(begin(...args) as Transaction, db, user)
    // The library's own `close` polls until all transactions have ended, and virtual time would never pass.
    db.close = () => {
      db._closePending = db._closed = true
      db._rawDatabase.connections = db._rawDatabase.connections.filter((other) => other !== db)
      this.connections.delete(db)
    }
  }

  /** Makes a transaction take time before its first request and before its commit, where faults can reach it. */
  private schedule(tx: Transaction, db: Database, user: StorageUser): Transaction {
    const { clock, random } = this.context
    const running = { user, db, isCommitRequested: false }
    this.running.set(tx, running)
    const [next, commit] = [tx._start.bind(tx), tx.commit.bind(tx)]
    const later = (delay: number, run: () => void): void =>
      void clock.after(delay, () => tx._state !== 'finished' && run())
    tx.commit = () => {
      commit()
      running.isCommitRequested = true
    }
    tx._start = () => {
      if (tx._state === 'finished') return this.forget(tx)
      if (!tx._started) {
        tx._started = true
        if (isText(db.name) && tx.mode === 'readwrite')
          this.onMoment(tx.objectStoreNames.contains('aside') ? 'loading' : 'writing')
        later(
          this.strikes('slow', user, db.name, 0.6) ? random.duration(100, 4_000) : this.delay(),
          tx._start,
        )
      } else if (tx._requests.length > 0) next()
      else {
        tx._state = 'committing'
        later(this.delay(), () => this.commit(tx, running, next))
      }
    }
    tx.addEventListener('abort', () => this.forget(tx))
    this.makePutsFallible(tx, running)
    return tx
  }

  /** A `put` can also throw at once, in the middle of the function that fills a transaction. */
  private makePutsFallible(tx: Transaction, { user, db }: Running): void {
    if (tx.mode !== 'readwrite') return
    for (const name of Array.from(tx.objectStoreNames)) {
      const store = tx.objectStore(name)
      const put = store.put.bind(store)
      store.put = (...args) => {
        if (this.strikes('throws', user, db.name, 0.5)) throw unknownError()
        return put(...args)
      }
    }
  }

  private commit(tx: Transaction, { user, db }: Running, complete: () => void): void {
    const hasWritten = tx._rollbackLog.length > 0
    if (hasWritten && this.strikes('full', user, db.name)) return this.abort(tx, 'QuotaExceededError')
    if (this.strikes('aborts', user, db.name, 0.5)) return this.abort(tx, 'UnknownError')
    if (hasWritten) {
      this.writes += 1
      this.context.log(`${user.name}: commits ${Array.from(tx.objectStoreNames).join('+')}`)
    }
    const all = (store: string): unknown[] =>
      Array.from(db._rawDatabase.rawObjectStores.get(store)?.records.values() ?? [], ({ value }) => value)
    if (hasWritten && tx.objectStoreNames.contains('rows')) this.rows = all('rows') as UpdateRow[]
    if (hasWritten && tx.objectStoreNames.contains('outbox'))
      this.events = (['events', 'outbox'].flatMap(all) as { body: PlanEventBody | null }[]).flatMap(
        ({ body }) => body ?? [],
      )
    if (hasWritten && this.rows.some(({ key }) => /^~\d/u.test(key))) this.context.count('compacted rows')
    complete()
    this.forget(tx)
  }

  private abort(tx: Transaction, error: string): void {
    if (tx._state !== 'finished') tx._abort(error)
    this.forget(tx)
  }

  /** Lets the next transaction start, also if the tab no longer gets this one's events. */
  private forget(tx: Transaction): void {
    this.running.get(tx)?.db._rawDatabase.processTransactions()
    this.running.delete(tx)
  }
}
