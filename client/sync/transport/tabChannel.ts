/**
 * Syncs a user's tabs of one plan over a BroadcastChannel, including ack state. Works offline.
 *
 * 1. Tabs exchange rows, so each knows which updates are pending, and can merge without the database.
 * 2. Every tab stores another tab's rows and sends the pending ones, since that tab may crash (RULES P3). Keys make
 *    this idempotent, and the relay acknowledges duplicates without logging them.
 * 3. Updates from the relay are forwarded, so no tab edits an older text than the tab that sends for it.
 * 4. Messages about another generation or epoch are ignored, because they depend on work that was set aside.
 * 5. A tab that has heard from no other posts no changes. The exchange of states after `hello` covers them.
 */
import * as Y from 'yjs'
import { newId } from '../../lib/newId.ts'
import type { LocalCopy } from '../storage/localCopy.ts'
import type { MergeReport } from '../storage/mergeReport.ts'
import type { SetAsideReason } from '../storage/setAsideRecord.ts'
import {
  isPendingRow,
  isSettledRow,
  type CopyMeta,
  settledRow,
  type UpdateRow,
  updatesOfRows,
} from '../storage/rows.ts'
import { contains, mergeAll } from '../yjs/updates.ts'

/** How long a claim waits for those of other tabs. Messages between tabs take a few milliseconds. */
export const CLAIM_MS = 250

/** What a tab tells the others about the copy that they share. */
export type TabChange =
  /** With the report, if the rows come from a merge. */
  | { kind: 'rows'; rows: readonly UpdateRow[]; report?: MergeReport }
  | { kind: 'acknowledged'; keys: readonly string[] }
  /** The sender has begun to set the copy aside. */
  | { kind: 'settingAside'; reason: SetAsideReason }
  | { kind: 'setAsideChanged' }

/** Asks for the rows that a document with this state vector lacks, and which of the `pending` ones are acknowledged. */
type Hello = { kind: 'hello'; vector: Uint8Array; pending: readonly UpdateRow[]; isReply: boolean }

type Message =
  | TabChange
  | Hello
  | { kind: 'claim'; tab: string }
  | { kind: 'bye' }
  /** Answers a `hello` about another copy. */
  | { kind: 'otherCopy' }

export type TabEvents = {
  changed: (change: TabChange) => void
  /** A tab has another copy, so this one may be obsolete. */
  otherCopy: () => void
}

export class TabChannel {
  private readonly channel: BroadcastChannel
  private readonly doc: Y.Doc
  private readonly copy: LocalCopy
  private readonly events: TabEvents
  private readonly id = newId()
  private isAlone = true
  private isClosed = false
  private claims = 0
  private claimedUntil = -Infinity

  constructor(name: string, doc: Y.Doc, copy: LocalCopy, events: TabEvents) {
    this.doc = doc
    this.copy = copy
    this.events = events
    this.channel = new BroadcastChannel(name)
    this.channel.addEventListener('message', ({ data }: MessageEvent<Message & { meta: CopyMeta }>) =>
      this.receive(data, data.meta),
    )
    this.hello(false)
  }

  tell(message: Message): void {
    if (!this.isAlone || message.kind === 'settingAside') this.post(message)
  }

  /** Asks the other tabs to leave the merge to this one, when the database cannot be the lock. Check `isClaimed` after it. */
  async claim(): Promise<void> {
    if (this.isClaimed()) return
    this.post({ kind: 'claim', tab: this.id })
    this.claims += 1
    await new Promise((resolve) => setTimeout(resolve, CLAIM_MS))
    this.claims -= 1
  }

  /** Whether another tab is about to merge without the database. */
  isClaimed(): boolean {
    return performance.now() < this.claimedUntil
  }

  close(): void {
    this.tell({ kind: 'bye' })
    this.isClosed = true
    this.channel.close()
  }

  private post(message: Message): void {
    const post: (data: unknown) => void = this.channel.postMessage.bind(this.channel)
    if (!this.isClosed) post({ ...message, meta: this.copy.meta })
  }

  private hello(isReply: boolean): void {
    const pending = this.copy.rows().filter(isPendingRow)
    this.post({ kind: 'hello', vector: Y.encodeStateVector(this.doc), pending, isReply })
  }

  private receive(message: Message, { generation, standing }: CopyMeta): void {
    const { copy } = this
    const isSameEpoch = standing === null || standing.epoch === (copy.epoch ?? standing.epoch)
    if (generation !== copy.meta.generation || !isSameEpoch) {
      if (message.kind === 'hello') this.post({ kind: 'otherCopy' })
      if (message.kind === 'hello' || message.kind === 'otherCopy') this.events.otherCopy()
      return
    }
    // Rows that come from another tab belong to its epoch, even if this tab has never connected.
    if (copy.epoch === undefined) copy.meta = { ...copy.meta, standing }
    this.isAlone = message.kind === 'bye'
    switch (message.kind) {
      case 'hello':
        this.answer(message)
        if (!message.isReply) this.hello(true)
        break
      case 'claim':
        if (this.claims === 0 || message.tab < this.id) this.claimedUntil = performance.now() + 2 * CLAIM_MS
        break
      case 'bye':
        this.hello(false)
        break
      case 'otherCopy':
        break
      case 'rows':
      case 'acknowledged':
      case 'settingAside':
      case 'setAsideChanged':
        this.events.changed(message)
    }
  }

  private answer({ vector, pending }: Hello): void {
    const { report } = this.copy
    const all = this.copy.rows()
    const settled = mergeAll(updatesOfRows(all.filter(isSettledRow)))
    // The acks go first: the other tab's acknowledged rows are a whole text only with those that it loaded as pending.
    if (pending.length > 0) {
      const state = Y.createSnapshot(
        Y.decodeUpdate(settled).ds,
        Y.decodeStateVector(Y.encodeStateVectorFromUpdate(settled)),
      )
      const keys = pending.filter(({ update }) => contains(state, update)).map(({ key }) => key)
      if (keys.length > 0) this.post({ kind: 'acknowledged', keys })
    }
    const rows = [settledRow(Y.diffUpdate(settled, vector)), ...all.filter(isPendingRow)]
    this.post(report.events.length > 0 ? { kind: 'rows', rows, report } : { kind: 'rows', rows })
  }
}
