/**
 * An IndexedDB connection that opens lazily and reopens after the browser closes it. Each operation is one transaction
 * and settles on completion, which with `strict` durability means on disk.
 *
 * 1. On an open database the transaction starts synchronously, so writes in `pagehide` are not lost.
 * 2. Failures reject the promise; nothing throws synchronously.
 */
export type Durability = 'strict' | 'relaxed'

export type Mode = 'readonly' | 'readwrite'

/** Creates the stores of a new database. */
export type Upgrade = (db: IDBDatabase) => void

export type StoreWork<T> = (store: IDBObjectStore) => T | Promise<T>

/** The result of one request inside a transaction. */
export const requestResult = <T>(request: IDBRequest<T>): Promise<T> =>
  new Promise((resolve, reject) => {
    request.addEventListener('success', () => resolve(request.result))
    request.addEventListener('error', () => reject(asError(request.error)))
  })

export const getEntry = <T>(source: IDBObjectStore | IDBIndex, key: IDBValidKey): Promise<T | undefined> =>
  requestResult(source.get(key) as IDBRequest<T | undefined>)

export const getEntries = <T>(store: IDBObjectStore, keys?: IDBKeyRange): Promise<T[]> =>
  requestResult(store.getAll(keys) as IDBRequest<T[]>)

/** Uses a database or a store once, and then closes it. */
export const thenClose = <Db extends { close: () => unknown }, T>(
  db: Db,
  use: (db: Db) => Promise<T>,
): Promise<T> => use(db).finally(() => db.close())

const asError = (cause: unknown): Error =>
  cause instanceof Error ? cause : new Error('IndexedDB failed', { cause })

/** WebKit could crash on a commit with requests pending (its bug 271300). View transitions came after the fix. */
export const isEarlyCommitSafe = (): boolean =>
  navigator.vendor !== 'Apple Computer, Inc.' || 'ViewTransition' in globalThis

/** Otherwise it would commit only after the page has heard back, which a closing tab never does. */
export async function commitEarly(tx: IDBTransaction, isLeaving: boolean): Promise<void> {
  if (isLeaving || isEarlyCommitSafe()) tx.commit()
}

/** False where the browser has no IndexedDB at all, as in some lockdown modes. It then holds no earlier work either. */
export function hasIndexedDb(): boolean {
  try {
    return Boolean(globalThis.indexedDB)
  } catch {
    // A browser that forbids storage throws on reading the property.
    return false
  }
}

/** Timeout for opening, which a hung profile or blocked upgrade can stall. */
const OPEN_MS = 5_000

/** Each closes one of this tab's open connections. */
const releases = new Set<() => void>()

/** Closes every connection after its running transactions. The next transaction opens it again. */
export function releaseConnections(): void {
  for (const release of releases) release()
}

export class Idb {
  readonly name: string
  private readonly upgrade: Upgrade
  private readonly lossListeners = new Set<() => void>()
  private current: IDBDatabase | null = null
  private opening: PromiseWithResolvers<IDBDatabase> | null = null
  private closed = false
  private readonly release = (): void => {
    releases.delete(this.release)
    this.current?.close()
    this.current = null
  }

  constructor(name: string, upgrade: Upgrade) {
    this.name = name
    this.upgrade = upgrade
  }

  /** Reports that the browser ended the connection, after which the data may be gone. Returns the cleanup function. */
  onLost(listener: () => void): () => void {
    this.lossListeners.add(listener)
    return () => this.lossListeners.delete(listener)
  }

  private lose(db: IDBDatabase): void {
    if (this.current !== db) return
    this.release()
    for (const listener of this.lossListeners) listener()
  }

  private async open(): Promise<IDBDatabase> {
    if (this.opening !== null) return this.opening.promise
    const request = indexedDB.open(this.name, 1)
    const { promise, reject } = (this.opening = Promise.withResolvers<IDBDatabase>())
    const timer = setTimeout(() => reject(new Error(`IndexedDB does not answer: ${this.name}`)), OPEN_MS)
    request.addEventListener('upgradeneeded', () => this.upgrade(request.result))
    request.addEventListener('error', () => reject(asError(request.error)))
    request.addEventListener('success', () => this.adopt(request.result))
    return promise.finally(() => {
      clearTimeout(timer)
      this.opening = null
    })
  }

  /** A request that timed out may still succeed, and then serves the attempt that is waiting now. */
  private adopt(db: IDBDatabase): void {
    if (this.closed || this.current !== null) db.close()
    else {
      this.current = db
      releases.add(this.release)
      db.addEventListener('close', () => this.lose(db))
      db.addEventListener('versionchange', () => this.current === db && this.release())
    }
    this.opening?.resolve(this.current ?? db)
  }

  /** Runs a transaction and resolves with the result of `work` after commit. If `work` throws, nothing is written. */
  run<T>(
    mode: Mode,
    stores: string | string[],
    work: (tx: IDBTransaction) => Promise<T>,
    durability: Durability = 'strict',
  ): Promise<T> {
    const attempt = (db: IDBDatabase): Promise<T> => {
      const tx = db.transaction(stores, mode, { durability })
      return complete(tx, work).catch((cause: unknown) => {
        // Some browsers report the end of their storage process only by this error.
        if (cause instanceof DOMException && cause.name === 'UnknownError') this.lose(db)
        throw cause
      })
    }
    const db = this.current
    if (db !== null) {
      try {
        return attempt(db)
      } catch {
        // The connection was closed without an event, so it is opened again below.
        this.lose(db)
      }
    }
    return this.open().then(attempt)
  }

  /** `run` on one object store. */
  inStore<T>(mode: Mode, name: string, work: StoreWork<T>): Promise<T> {
    return this.run(mode, name, async (tx) => work(tx.objectStore(name)))
  }

  close(): void {
    this.closed = true
    this.release()
  }
}

/** Runs one transaction on a database that has one object store. */
export const inSoleStore = <T>(
  [database, name, options]: [string, string, IDBObjectStoreParameters?],
  mode: Mode,
  work: StoreWork<T>,
): Promise<T> =>
  thenClose(new Idb(database, (created) => created.createObjectStore(name, options)), (db) =>
    db.inStore(mode, name, work),
  )

async function complete<T>(tx: IDBTransaction, work: (tx: IDBTransaction) => Promise<T>): Promise<T> {
  const committed = new Promise<void>((resolve, reject) => {
    tx.addEventListener('complete', () => resolve())
    tx.addEventListener('abort', () => reject(asError(tx.error)))
  })
  const run = async (): Promise<T> => {
    try {
      return await work(tx)
    } catch (cause) {
      abort(tx)
      throw cause
    }
  }
  return (await Promise.all([run(), committed]))[0]
}

function abort(tx: IDBTransaction): void {
  try {
    tx.abort()
  } catch {
    // The transaction has already ended.
  }
}

/** Also resolves when blocked by another tab. The deletion completes when that tab closes. */
export const deleteDatabase = (name: string): Promise<void> =>
  new Promise((resolve, reject) => {
    const request = indexedDB.deleteDatabase(name)
    request.addEventListener('success', () => resolve())
    request.addEventListener('blocked', () => resolve())
    request.addEventListener('error', () => reject(asError(request.error)))
  })
