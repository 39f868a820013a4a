import type * as Y from 'yjs'
import type { FileContent, FileHash } from '#shared/plan/files/file.ts'
import { filesInUpdate } from '#shared/plan/files/filesInUpdate.ts'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { routeUrl } from '#shared/wire/route.ts'
import { fileApi } from '#shared/wire/routes/files.ts'
import { ResponseError } from '../../api/errors.ts'
import { backoff } from '../../lib/backoff.ts'
import { createObservable, type Observable, shallowEqual } from '../../lib/observable.ts'
import { fileCache } from './fileCache.ts'
import { loadFile, sendFile } from './transfer.ts'

const MIN_RETRY_MS = 1_000
const MAX_RETRY_MS = 60_000

/** An open plan's images and attachments. Uploads are queued on the device and sent while connected. */
export class PlanFiles {
  /** For the save status. `volatile` means that a pending upload exists only in memory. */
  readonly status = createObservable({ pending: 0, writing: false, volatile: false }, shallowEqual)
  private readonly user: UserId
  private readonly plan: PlanId
  private readonly connection: Observable<{ connected: boolean }>
  private readonly pending = new Set<FileHash>()
  private writes = 0
  private sending = false
  private closed = false
  private retry: ReturnType<typeof setTimeout> | undefined
  private retries = 0

  constructor(user: UserId, plan: PlanId, connection: Observable<{ connected: boolean }>) {
    this.user = user
    this.plan = plan
    this.connection = connection
    let wasConnected = connection.get().connected
    connection.subscribe(() => {
      const { connected } = connection.get()
      if (connected && !wasConnected) void this.resume()
      wasConnected = connected
    })
    void this.resume()
  }

  /** Null if the file is not on this device and cannot be downloaded now. */
  load(hash: FileHash): Promise<FileContent | null> {
    return loadFile(this.user, this.plan, hash)
  }

  /** Where the server offers a file as a download. */
  address(hash: FileHash, name: string): string {
    return routeUrl(fileApi.get, { plan: this.plan, hash }, { name })
  }

  /** Stores a prepared file on this device and queues its upload. */
  add(file: FileContent & { hash: FileHash }): Promise<void> {
    return this.enqueue([file.hash], fileCache(this.user).put(file.hash, file))
  }

  /** Queues every image that a local edit inserts, whether pasted, imported or restored. */
  watch(doc: Y.Doc): void {
    doc.on('update', (update, _origin, _doc, { local }) => {
      const hashes = local ? filesInUpdate(update) : []
      if (hashes.length > 0) void this.enqueue(hashes)
    })
  }

  close(): void {
    this.closed = true
    clearTimeout(this.retry)
  }

  private async enqueue(hashes: readonly FileHash[], contentStored?: Promise<void>): Promise<void> {
    this.writes += 1
    this.publish()
    await Promise.all([contentStored, fileCache(this.user).enqueue(this.plan, hashes)])
    this.writes -= 1
    this.schedule(hashes)
  }

  /** Picks up what an earlier visit or another tab left in the queue. */
  private async resume(): Promise<void> {
    this.schedule(await fileCache(this.user).queued(this.plan))
  }

  private schedule(hashes: readonly FileHash[]): void {
    for (const hash of hashes) this.pending.add(hash)
    this.publish()
    void this.flush()
  }

  private async flush(): Promise<void> {
    if (this.sending) return
    this.sending = true
    clearTimeout(this.retry)
    for (const hash of this.pending) {
      if (this.closed || !this.connection.get().connected) break
      if (!(await this.send(hash))) continue
      await fileCache(this.user).dequeue(this.plan, hash)
      this.pending.delete(hash)
      this.retries = 0
      this.publish()
    }
    this.sending = false
    if (this.pending.size === 0 || this.closed || !this.connection.get().connected) return
    this.retry = setTimeout(() => void this.flush(), backoff(this.retries, MIN_RETRY_MS, MAX_RETRY_MS))
    this.retries += 1
  }

  /** False if it should be retried. Only losing the right to write is final; the edit is then set aside too. */
  private send(hash: FileHash): Promise<boolean> {
    return sendFile(this.user, this.plan, hash).then(
      () => true,
      (error: unknown) => error instanceof ResponseError && error.code === 'not-allowed',
    )
  }

  private publish(): void {
    const writing = this.writes > 0
    const volatile = !writing && [...this.pending].some((hash) => fileCache(this.user).isVolatile(hash))
    this.status.set({ pending: this.pending.size + this.writes, writing, volatile })
  }
}
