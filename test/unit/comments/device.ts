/**
 * A client device with in-memory IndexedDB, connected to the in-process app by a network that tests can
 * break. A `Tab` is one open page of a plan.
 */
import { IDBFactory, IDBKeyRange } from 'fake-indexeddb'
import { onTestFinished, vi } from 'vitest'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import type { StampedPlanEvent } from '#shared/record/events.ts'
import { Journal, type JournalViewer } from '../../../client/sync/record/journal.ts'
import { createObservable, shallowEqual } from '../../../client/lib/observable.ts'
import type { SyncState } from '../../../client/sync/planSession.ts'
import type { Visitor } from '../../harness/testApp.ts'

export class Device {
  /** The user whose cookie the browser sends. */
  visitor: Visitor
  /** Every request fails. */
  offline = false
  /** How many of the next POSTs reach the server but lose their response. */
  responsesToLose = 0
  /** Rewrites the server's responses. */
  tamper: (path: string, answer: unknown) => unknown = (_path, answer) => answer
  /** If set, responds immediately instead of the server. */
  answer: (() => unknown) | null = null
  readonly sent: string[] = []

  constructor(visitor: Visitor) {
    this.visitor = visitor
    vi.stubGlobal('IDBKeyRange', IDBKeyRange)
    vi.stubGlobal('indexedDB', new IDBFactory())
    vi.stubGlobal('fetch', (path: string, init: RequestInit) => this.fetch(path, init))
    onTestFinished(() => void vi.unstubAllGlobals())
  }

  private async fetch(path: string, { method = 'GET', body, headers }: RequestInit): Promise<Response> {
    if (this.offline) throw new TypeError('no network')
    this.sent.push(`${method} ${path}`)
    if (this.answer !== null) {
      const answer = this.answer()
      return { ok: true, json: async () => answer } as Response
    }
    const given = typeof body === 'string' ? (JSON.parse(body) as unknown) : undefined
    const extras = { headers: Object.fromEntries(new Headers(headers)) }
    const answer = await this.visitor.send(method, path.replace(/^\/api/, ''), given, extras)
    if (method === 'POST' && this.responsesToLose > 0) {
      this.responsesToLose -= 1
      throw new TypeError('the answer was lost')
    }
    return Response.json(this.tamper(path, answer.body), { status: answer.status })
  }

  posts(): number {
    return this.sent.filter((request) => request.startsWith('POST')).length
  }

  async open(plan: PlanId, visitor = this.visitor): Promise<Tab> {
    return new Tab(plan, await visitor.me())
  }
}

const CONNECTED: SyncState = {
  connected: true,
  connecting: false,
  pendingPlaces: 0,
  storedLocally: true,
  localStoreBroken: false,
  storage: 'disk',
  refused: null,
}

/** One tab's journal, on a minimal fake session. */
export class Tab {
  readonly journal: Journal
  readonly facts = createObservable<SyncState>(CONNECTED, shallowEqual)
  readonly access = createObservable<{ role: string } | null>(null)
  private readonly listeners = new Set<(seq: number, event?: unknown) => void>()

  constructor(plan: PlanId, me: JournalViewer & { user: { id: UserId } }) {
    const session = {
      plan,
      facts: this.facts,
      access: this.access,
      onRecord: (listener: (seq: number, event?: unknown) => void) => {
        this.listeners.add(listener)
        return () => this.listeners.delete(listener)
      },
    }
    this.journal = new Journal(me.user.id, session, me)
    onTestFinished(() => this.journal.close())
  }

  notify(seq = 0, event?: unknown): void {
    for (const listener of this.listeners) listener(seq, event)
  }

  connect(connected: boolean, pendingPlaces = 0): void {
    this.facts.set({ ...CONNECTED, connected, pendingPlaces })
  }

  /** Each thread as a string: `comment [待同步] > reply`. */
  threadTexts(): string[] {
    return this.journal.threads
      .get()
      .map(({ text, at, replies }) =>
        [`${text}${at === null ? ' 待同步' : ''}`, ...replies.map((reply) => reply.text)].join(' > '),
      )
  }
}

/** The plan's events on the server. */
export const eventsOf = async (visitor: Visitor, plan: PlanId): Promise<StampedPlanEvent[]> =>
  (await visitor.send('GET', `/plans/${plan}/events`)).body as StampedPlanEvent[]
