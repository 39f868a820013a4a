import type { FileContent, FileHash } from '#shared/plan/files/file.ts'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { memoize } from '#shared/plan/lib/memoize.ts'
import { getEntries, getEntry, Idb, type Mode, requestResult } from '../storage/idb.ts'
import { fileStoreName } from '../storage/names.ts'

const MAX_CACHE_BYTES = 200 * 1024 * 1024

/** A file that a plan needs and the server may not have. */
export type PendingUpload = { plan: PlanId; hash: FileHash }
type Entry = { hash: FileHash; size: number; at: number }

const uploadsIn = (tx: IDBTransaction): Promise<PendingUpload[]> => getEntries(tx.objectStore('uploads'))

/** Drops the oldest files beyond `maxBytes`, except those waiting for upload. */
async function evict(tx: IDBTransaction, maxBytes = MAX_CACHE_BYTES): Promise<void> {
  const queued = new Set((await uploadsIn(tx)).map(({ hash }) => hash))
  let total = 0
  for (const { hash, size } of (await getEntries<Entry>(tx.objectStore('entries'))).sort(
    (a, b) => b.at - a.at,
  )) {
    total += size
    if (total <= maxBytes || queued.has(hash)) continue
    tx.objectStore('entries').delete(hash)
    tx.objectStore('contents').delete(hash)
  }
}

/** One user's files and upload queue on this device. What IndexedDB fails to store is kept in memory. */
class FileCache {
  private readonly db: Idb
  private readonly unstoredFiles = new Map<FileHash, FileContent>()
  private unstoredUploads: PendingUpload[] = []

  constructor(user: UserId) {
    this.db = new Idb(fileStoreName(user), (db) => {
      db.createObjectStore('contents')
      db.createObjectStore('entries', { keyPath: 'hash' })
      db.createObjectStore('uploads', { keyPath: ['plan', 'hash'] })
    })
  }

  /** Null if the store failed. */
  private run<T>(mode: Mode, work: (tx: IDBTransaction) => Promise<T>): Promise<T | null> {
    return this.db.run(mode, ['contents', 'entries', 'uploads'], work).catch((cause: unknown) => {
      console.warn('file cache:', cause)
      return null
    })
  }

  async get(hash: FileHash): Promise<FileContent | null> {
    const read = (tx: IDBTransaction) => getEntry<FileContent>(tx.objectStore('contents'), hash)
    return this.unstoredFiles.get(hash) ?? (await this.run('readonly', read)) ?? null
  }

  /** The file can be read at once, before the write completes. */
  async put(hash: FileHash, { type, bytes }: FileContent): Promise<void> {
    this.unstoredFiles.set(hash, { type, bytes })
    const result = await this.run('readwrite', (tx) => {
      tx.objectStore('contents').put({ type, bytes }, hash)
      tx.objectStore('entries').put({ hash, size: bytes.length, at: Date.now() })
      return evict(tx)
    })
    if (result !== null) this.unstoredFiles.delete(hash)
  }

  async enqueue(plan: PlanId, hashes: readonly FileHash[]): Promise<void> {
    if (hashes.length === 0) return
    const uploads = hashes.map((hash) => ({ plan, hash }))
    const result = await this.run('readwrite', async (tx) => {
      for (const upload of uploads) tx.objectStore('uploads').put(upload)
    })
    if (result === null) this.unstoredUploads.push(...uploads)
  }

  async dequeue(plan: PlanId, hash: FileHash): Promise<void> {
    this.unstoredUploads = this.unstoredUploads.filter((one) => one.plan !== plan || one.hash !== hash)
    await this.run('readwrite', (tx) => requestResult(tx.objectStore('uploads').delete([plan, hash])))
  }

  /** Drops files that were erased from a plan, unless another plan's text still waits to upload them. */
  async forget(plan: PlanId, hashes: readonly FileHash[]): Promise<void> {
    for (const hash of hashes) {
      await this.dequeue(plan, hash)
      if (!this.unstoredUploads.some((one) => one.hash === hash)) this.unstoredFiles.delete(hash)
      await this.run('readwrite', async (tx) => {
        if ((await uploadsIn(tx)).some((one) => one.hash === hash)) return
        for (const store of ['entries', 'contents']) tx.objectStore(store).delete(hash)
      })
    }
  }

  /** Drops every file that waits for no upload. */
  async forgetUploaded(): Promise<void> {
    await this.run('readwrite', (tx) => evict(tx, 0))
  }

  async queued(plan: PlanId): Promise<FileHash[]> {
    return (await this.uploads()).filter((one) => one.plan === plan).map(({ hash }) => hash)
  }

  /** The whole queue. */
  async uploads(): Promise<PendingUpload[]> {
    const stored = (await this.run('readonly', uploadsIn)) ?? []
    return [...stored, ...this.unstoredUploads]
  }

  /** Whether closing the page would lose this file or its place in the queue. */
  isVolatile(hash: FileHash): boolean {
    return this.unstoredFiles.has(hash) || this.unstoredUploads.some((one) => one.hash === hash)
  }
}

export const fileCache = memoize((user: UserId) => new FileCache(user))
