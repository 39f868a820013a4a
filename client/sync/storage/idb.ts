/**
 * An IndexedDB connection that opens lazily and reopens after the browser closes it. Each operation is one transaction
 * and settles on completion, which with `strict` durability means on disk.
 *
 * 1. On an open database the transaction starts synchronously, so writes in `pagehide` are not lost.
 * 2. Failures reject the promise; nothing throws synchronously.
 */
export type Durability = 'strict' | 'relaxed'

/** Creates the stores of a new database. */
export type Upgrade = (db: IDBDatabase) => void

/** The result of one request inside a transaction. */
export const resultOf = <T>(request: IDBRequest<T>): Promise<T> =>
  new Promise((resolve, reject) => {
    request.addEventListener('success', () => resolve(request.result))
    request.addEventListener('error', () => reject(asError(request.error)))
  })

const asError = (cause: unknown): Error =>
  cause instanceof Error ? cause : new Error('IndexedDB failed', { cause })

/** WebKit could crash on a commit with requests pending (its bug 271300). View transitions came after the fix. */
export const isEarlyCommitSafe = (): boolean =>
  navigator.vendor !== 'Apple Computer, Inc.' || 'ViewTransition' in globalThis

/** Otherwise it would commit only after the page has heard back, which a closing tab never does. */
export async function commitEarly(tx: IDBTransaction, isLeaving: boolean): Promise<void> {
  if (isLeaving || isEarlyCommitSafe()) tx.commit()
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
  private current: IDBDatabase | null = null
  private opening: Promise<IDBDatabase> | null = null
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

  private open(): Promise<IDBDatabase> {
    this.opening ??= new Promise<IDBDatabase>((resolve, reject) => {
      const timer = setTimeout(() => reject(new Error(`IndexedDB does not answer: ${this.name}`)), OPEN_MS)
      const request = indexedDB.open(this.name, 1)
      request.addEventListener('upgradeneeded', () => this.upgrade(request.result))
      request.addEventListener('error', () => reject(asError(request.error)))
      request.addEventListener('success', () => {
        clearTimeout(timer)
        const db = request.result
        const forget = (): void => {
          if (this.current === db) this.current = null
        }
        db.addEventListener('close', forget)
        db.addEventListener('versionchange', () => {
          forget()
          db.close()
        })
        if (this.closed) db.close()
        else {
          this.current = db
          releases.add(this.release)
        }
        resolve(db)
      })
    }).finally(() => {
      this.opening = null
    })
    return this.opening
  }

  /** Runs a transaction and resolves with the result of `work` after commit. */
  run<T>(
    mode: 'readonly' | 'readwrite',
    stores: string | string[],
    work: (tx: IDBTransaction) => Promise<T>,
    durability: Durability = 'strict',
  ): Promise<T> {
    const attempt = (db: IDBDatabase): Promise<T> => {
      const tx = db.transaction(stores, mode, { durability })
      const complete = new Promise<void>((resolve, reject) => {
        tx.addEventListener('complete', () => resolve())
        tx.addEventListener('abort', () => reject(asError(tx.error)))
      })
      const value = work(tx)
      return Promise.all([value, complete]).then(([result]) => result)
    }
    if (this.current !== null) {
      try {
        return attempt(this.current)
      } catch {
        // The connection was closed; reopen it below.
        this.current = null
      }
    }
    return this.open().then(attempt)
  }

  close(): void {
    this.closed = true
    this.release()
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
