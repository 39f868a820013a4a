import type { TextStore } from '../store/text/textStore.ts'
import { closeRevoked, MOVING_CLOSE } from './connection/connection.ts'
import type { Room } from './room.ts'

export type WatchDeps = {
  store: TextStore
  rooms: () => Iterable<Room>
  epoch: string
  now: () => number
  onFault: (cause: unknown) => void
}

/** Changes by another process must reach connections within a second (RULES W6). */
const POLL_INTERVAL_MS = 400
/** Sessions expire without a write, so access is also refreshed periodically. */
const POLLS_PER_REFRESH = 25

/**
 * Propagates role, stage and session changes to open connections (RULES W6, H3). Routes call `refresh`; other
 * processes' changes are found by polling. The authoritative write check is in the append transaction.
 */
export class AccessWatcher {
  private readonly deps: WatchDeps
  private readonly timer: ReturnType<typeof setInterval>
  private seen: number | null = null
  private polls = 0
  private needsRefresh = false
  private busy = false
  private isFailing = false

  constructor(deps: WatchDeps) {
    this.deps = deps
    this.timer = setInterval(() => void this.poll(), POLL_INTERVAL_MS)
  }

  stop(): void {
    clearInterval(this.timer)
  }

  refresh(): void {
    this.needsRefresh = true
    void this.poll()
  }

  private async poll(): Promise<void> {
    if (this.busy) return
    this.busy = true
    try {
      this.polls = (this.polls + 1) % POLLS_PER_REFRESH
      const changes = await this.deps.store.changes()
      const changed = changes !== this.seen
      this.seen = changes
      if (changed || this.polls === 0) this.needsRefresh = true
      while (this.needsRefresh) {
        this.needsRefresh = false
        await this.refreshAll()
      }
      this.isFailing = false
    } catch (cause) {
      this.needsRefresh = true
      if (!this.isFailing) this.deps.onFault(cause)
      this.isFailing = true
    } finally {
      this.busy = false
    }
  }

  private async refreshAll(): Promise<void> {
    const { store, rooms, now, epoch } = this.deps
    const open = [...rooms()].flatMap((room) =>
      Array.from(room.connections(), (connection) => {
        const { user, session } = connection.person
        return { room, connection, plan: room.plan, user: user.id, session }
      }),
    )
    const all = await store.accessOfAll?.(open, now())
    for (const [index, { room, connection, plan, user, session }] of open.entries()) {
      const access = all === undefined ? await store.access(plan, user, session, now()) : all[index]
      if (access?.isMoving) connection.close(...MOVING_CLOSE)
      else if (access) room.setAccess(connection, access, epoch)
      else closeRevoked(connection, 'not-allowed')
    }
  }
}
