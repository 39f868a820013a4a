/** A tab has one journal per plan, shared by the plan's page, its progress and background syncs. */
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { createObservable, shallowEqual } from '../../lib/observable.ts'
import { poll } from '../../lib/poll.ts'
import { recordStoreName } from '../storage/names.ts'
import { type JournalHost, Journal, type JournalViewer } from './journal.ts'

/** The journal closes with its last holder. */
export type HeldJournal = { journal: Journal; close: () => Promise<void> }

/** The holders of a journal, as one host. */
class Holders implements JournalHost {
  readonly plan: PlanId
  readonly facts = createObservable({ connected: false, pendingPlaces: 0 }, shallowEqual)
  readonly access = createObservable<{ role: string } | null>(null)
  /** Null for a holder without a session. */
  readonly all: (JournalHost | null)[] = []
  private readonly listeners = new Set<Parameters<JournalHost['onRecord']>[0]>()
  private stopPolling: (() => void) | null = null

  constructor(plan: PlanId) {
    this.plan = plan
  }

  readonly isPolled = (): boolean => this.all.includes(null)

  readonly onRecord: JournalHost['onRecord'] = (listener) => {
    this.listeners.add(listener)
    return () => this.listeners.delete(listener)
  }

  /** Returns the function that removes it. */
  add(session: JournalHost | null): () => void {
    const stops = [
      session?.onRecord(this.announce),
      session?.facts.subscribe(this.update),
      session?.access?.subscribe(this.update),
    ]
    this.all.push(session)
    this.update()
    if (session === null) this.fetchWithoutSocket()
    return () => {
      for (const stop of stops) stop?.()
      this.all.splice(this.all.indexOf(session), 1)
      if (this.all.length > 0) this.update()
      else this.stopPolling?.()
    }
  }

  private readonly announce = (seq: number, event?: unknown): void => {
    for (const listener of this.listeners) listener(seq, event)
  }

  private readonly fetchWithoutSocket = (): void => {
    if (this.isPolled() && !this.facts.get().connected) this.announce(0)
  }

  private readonly update = (): void => {
    const facts = this.all.flatMap((session) => session?.facts.get() ?? [])
    if (this.isPolled()) this.stopPolling ??= poll(this.fetchWithoutSocket)
    this.access.set(this.all.findLast((session) => session?.access?.get())?.access?.get() ?? null)
    this.facts.set({
      connected: facts.some(({ connected }) => connected),
      pendingPlaces: Math.max(0, ...facts.map(({ pendingPlaces }) => pendingPlaces)),
    })
  }
}

const open = new Map<string, { holders: Holders; journal: Journal }>()

/** A session's socket keeps the journal current. Without one it polls, so that reporting needs neither text nor socket. */
export function openJournal(
  me: JournalViewer & { user: { id: UserId } },
  plan: PlanId,
  session: JournalHost | null = null,
): HeldJournal {
  const key = recordStoreName(me.user.id, plan)
  const holders = open.get(key)?.holders ?? new Holders(plan)
  const remove = holders.add(session)
  // An import may have written to the store since the first holder read it.
  open.get(key)?.journal.resync()
  const journal = open.get(key)?.journal ?? new Journal(me.user.id, holders, me)
  open.set(key, { holders, journal })
  const close = async (): Promise<void> => {
    remove()
    if (holders.all.length > 0) return
    open.delete(key)
    await journal.close()
  }
  return { journal, close }
}
