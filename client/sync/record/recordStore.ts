import type { EventId, PlanId, UserId } from '#shared/plan/ids.ts'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import type { CommentDecision } from '#shared/record/consultation.ts'
import { erasureIn } from '#shared/record/entries.ts'
import type { ProposedEvent, RawEvent } from '#shared/record/events.ts'
import type { Circle, ThreadAudience } from '#shared/record/roles.ts'
import type { Anchor } from '#shared/text/anchorSchema.ts'
import {
  commitEarly,
  getEntries,
  getEntry,
  Idb,
  type Mode,
  requestResult,
  thenClose,
} from '../storage/idb.ts'
import { formStoreName, recordStoreName } from '../storage/names.ts'

/** An event in the outbox. */
export type Waiting = ProposedEvent & {
  /** Why the server refused it. */
  refused: RefusalCode | null
  /** It may have reached the server. */
  tried: boolean
}

/** What reopens an unfinished form or cell (ui/useDraft.ts). */
export type FormState = {
  name: string
  /** A hash of what the form was changing when the typing began. */
  basis: number
  value: unknown
  /** The event whose words the form changes. Its erasure deletes the draft (RULES J5). */
  source?: EventId | undefined
}

/**
 * An unfinished comment, reply, edit, answer or form. `key` is a `NewKey`, the thread's id, an `editKey`, an `answerKey` or,
 * for a form, random.
 */
export type RecordDraft = {
  key: string
  text: string
  anchor: Anchor | null
  suggestion?: string | undefined
  decision?: CommentDecision
  /** The audience that its box showed. */
  audience?: ThreadAudience | undefined
  /** Only a form has this. `label` tells its author where she typed; a recovery file carries no `state`. */
  form?: { label: string; state?: FormState } | undefined
}

export const draftHasWords = ({ text, suggestion }: RecordDraft): boolean =>
  text !== '' || suggestion !== undefined

export const editKey = (remark: EventId): string => `edit ${remark}`
export const answerKey = (thread: EventId): string => `answer ${thread}`

/** An author's name, their narrowest circle if that is known, and whether they have left or are a program. */
export type StoredName = [
  id: UserId,
  name: string,
  circle?: Circle | undefined,
  isOutsider?: true | undefined,
]

export type StoredRecord = {
  events: RawEvent[]
  waiting: Waiting[]
  drafts: RecordDraft[]
  names: StoredName[]
}

const ALL = ['events', 'outbox', 'drafts', 'names']

/**
 * One user's IndexedDB database for one plan's record, shared by their tabs (RULES J6, L2). An event leaves
 * the outbox in the transaction that stores it as accepted, so it is always in one of the two.
 */
export class RecordStore {
  readonly name: string
  private readonly db: Idb
  private readonly running = new Set<Promise<unknown>>()

  /** Without a plan, it has only drafts. */
  constructor(user: UserId, plan: PlanId | null) {
    this.name = plan === null ? formStoreName(user) : recordStoreName(user, plan)
    this.db = new Idb(this.name, (db) => {
      db.createObjectStore('events', { keyPath: 'seq' }).createIndex('id', 'id')
      db.createObjectStore('outbox', { keyPath: 'order', autoIncrement: true }).createIndex('id', 'id')
      db.createObjectStore('drafts', { keyPath: 'key' })
      db.createObjectStore('names')
    })
  }

  /** See `Idb.onLost`. */
  onLost(listener: () => void): () => void {
    return this.db.onLost(listener)
  }

  /** Reads everything but the events before `fromSeq`. */
  load(fromSeq = 0): Promise<StoredRecord> {
    return this.run('readonly', ALL, async (tx) => {
      return {
        events: await getEntries<RawEvent>(
          tx.objectStore('events'),
          fromSeq > 0 ? IDBKeyRange.lowerBound(fromSeq) : undefined,
        ),
        waiting: await getEntries<Waiting>(tx.objectStore('outbox')),
        drafts: await getEntries<RecordDraft>(tx.objectStore('drafts')),
        names: await getEntries<StoredName>(tx.objectStore('names')),
      }
    })
  }

  /**
   * Stores accepted events, removes them from the outbox and applies erasures (RULES J5). `previous` is the hash
   * before them. False, with nothing written, if another tab has stored a different history, as happens around a restore.
   */
  saveEvents(events: readonly RawEvent[], replace: boolean, previous?: string): Promise<boolean> {
    return this.run('readwrite', ['events', 'outbox', 'drafts'], async (tx) => {
      const store = tx.objectStore('events')
      if (replace) store.clear()
      // Read up front: a year of reports would otherwise wait for two lookups each.
      const seqs = events.map(({ seq }) => seq).sort((a, b) => a - b)
      const range = IDBKeyRange.bound((seqs[0] ?? 0) - 1, seqs.at(-1) ?? 0)
      const existing = await getEntries<RawEvent>(store, range)
      const hashes = new Map(events.map(({ seq, hash }) => [seq, hash]))
      if (existing.some(({ seq, hash }) => (hashes.get(seq) ?? previous ?? hash) !== hash)) return false
      const erasedHashes = new Set(existing.filter(({ body }) => body === null).map(({ hash }) => hash))
      const outbox = await getEntries<Waiting>(tx.objectStore('outbox'))
      const waiting = new Set(outbox.map(({ id }) => id))
      for (const event of events) {
        // A slower tab must not write back a body that another tab has erased.
        if (!erasedHashes.has(event.hash)) store.put(event)
        if (waiting.has(event.id)) await dropWaiting(tx, event.id)
        const erased = erasureIn(event)?.event
        if (erased === undefined) continue
        await dropDraftsOf(tx, erased)
        const target = await getEntry<RawEvent>(store.index('id'), erased)
        if (target !== undefined) store.put({ ...target, body: null, salt: null, standIn: undefined })
      }
      return true
    })
  }

  /** Appends an event to the outbox, or updates it in place. */
  saveWaiting(waiting: Waiting & { order?: unknown }): Promise<void> {
    // A loaded event has its key, which may be another event's if the browser has cleared the store since.
    const { order: _loaded, ...event } = waiting
    return this.run('readwrite', 'outbox', async (tx) => {
      const outbox = tx.objectStore('outbox')
      const order = await requestResult(outbox.index('id').getKey(event.id))
      outbox.put(order === undefined ? event : { ...event, order })
    })
  }

  dropWaiting(id: EventId): Promise<void> {
    return this.run('readwrite', 'outbox', (tx) => dropWaiting(tx, id))
  }

  saveDraft(draft: RecordDraft): Promise<void> {
    // A deletion waits for the outbox, which may be storing the event that the draft has become.
    if (!draftHasWords(draft))
      return this.run('readwrite', ['drafts', 'outbox'], async (tx) => {
        tx.objectStore('drafts').delete(draft.key)
      })
    return this.run('readwrite', 'drafts', (tx) => {
      tx.objectStore('drafts').put(draft)
      return commitEarly(tx, false)
    })
  }

  /** Stores the current members. The others keep their names, as the authors of what they wrote. */
  saveMembers(members: readonly StoredName[]): Promise<void> {
    return this.run('readwrite', 'names', async (tx) => {
      const store = tx.objectStore('names')
      const current = new Set(members.map(([id]) => id))
      for (const [id, name, circle] of await getEntries<StoredName>(store))
        if (!current.has(id)) store.put([id, name, circle, true] satisfies StoredName, id)
      for (const member of members) store.put(member, member[0])
    })
  }

  deleteNames(users: readonly UserId[]): Promise<void> {
    return this.run('readwrite', 'names', async (tx) => {
      for (const user of users) tx.objectStore('names').delete(user)
    })
  }

  /** Keeps only the outbox and the drafts. */
  forgetAccepted(): Promise<void> {
    return this.run('readwrite', ['events', 'names'], async (tx) => {
      for (const store of tx.objectStoreNames) tx.objectStore(store).clear()
    })
  }

  /** Closes after the running transactions. */
  async close(): Promise<void> {
    await Promise.allSettled(this.running)
    this.db.close()
  }

  private run<T>(
    mode: Mode,
    stores: string | string[],
    work: (tx: IDBTransaction) => Promise<T>,
  ): Promise<T> {
    const done = this.db.run(mode, stores, work)
    this.running.add(done)
    const forget = (): void => void this.running.delete(done)
    done.then(forget, forget)
    return done
  }
}

/** Uses the record of a plan that need not be open. */
export const withRecord = <T>(
  user: UserId,
  plan: PlanId | null,
  use: (store: RecordStore) => Promise<T>,
): Promise<T> => thenClose(new RecordStore(user, plan), use)

export const loadRecord = (user: UserId, plan: PlanId | null, fromSeq = 0): Promise<StoredRecord> =>
  withRecord(user, plan, (store) => store.load(fromSeq))

async function dropDraftsOf(tx: IDBTransaction, erased: EventId): Promise<void> {
  const drafts = tx.objectStore('drafts')
  for (const { key, form } of await getEntries<RecordDraft>(drafts))
    if (key === editKey(erased) || form?.state?.source === erased) drafts.delete(key)
}

async function dropWaiting(tx: IDBTransaction, id: EventId): Promise<void> {
  const outbox = tx.objectStore('outbox')
  const order = await requestResult(outbox.index('id').getKey(id))
  if (order !== undefined) outbox.delete(order)
}
