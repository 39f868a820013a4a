/**
 * Syncs a user's tabs of one plan over a BroadcastChannel, including ack state. Works offline.
 *
 * 1. Every tab also sends other tabs' changes to the relay, which acknowledges duplicates without logging them.
 * 2. Messages of another generation (localStore.ts) are ignored: they depend on rejected work.
 * 3. A tab stores even another tab's change before sending it, since that tab may crash (RULES P3). Keys make this
 *    idempotent. A full state is broadcast only once it is stored.
 * 4. Updates from the relay are forwarded, so no tab edits an older text than the tab that sends for it.
 * 5. A tab that has heard from no other posts no changes. The exchange of states after `hello` covers them.
 */
import * as Y from 'yjs'
import type { PendingUpdate } from './ackTracker.ts'
import { applyIfNew } from '../yjs/applyUpdate.ts'
import type { MergeReport } from '../storage/mergeReport.ts'

/** The origin of another tab's transaction, with its pending updates. */
export class TabOrigin {
  readonly entries: readonly PendingUpdate[]
  constructor(entries: readonly PendingUpdate[]) {
    this.entries = entries
  }
}

type Message =
  | { kind: 'hello'; generation: number; vector: Uint8Array }
  | {
      kind: 'state'
      generation: number
      /** In a reply to `hello`: the sender's state vector, so that the new tab can send its diff. */
      vector: Uint8Array | null
      update: Uint8Array
      pending: PendingUpdate[]
    }
  | { kind: 'update'; generation: number; update: Uint8Array; entry: PendingUpdate }
  | { kind: 'remote'; generation: number; update: Uint8Array }
  | { kind: 'report'; generation: number; report: MergeReport }
  | { kind: 'stored'; keys: readonly string[] }
  | { kind: 'replaced'; generation: number }
  | { kind: 'bye'; generation: number }

export type TabEvents = {
  pending: () => PendingUpdate[]
  /** A change that another tab made, before it is applied. */
  received: (update: Uint8Array, entry: PendingUpdate) => void
  /** An update that another tab got from the relay. */
  remote: (update: Uint8Array) => void
  merged: (report: MergeReport) => void
  /** Resolves when the current state is stored locally. */
  whenStored: () => Promise<void>
  /** Pending updates that this document already contains. */
  known: (entries: readonly PendingUpdate[]) => void
  stored: (keys: readonly string[]) => void
  /** Another tab started a new generation. */
  replaced: () => void
}

export type TabChannel = {
  remote: (update: Uint8Array) => void
  /** Announces a merge; `before` is the state vector before it. */
  merged: (report: MergeReport, before: Uint8Array) => void
  update: (update: Uint8Array, entry: PendingUpdate) => void
  stored: (keys: readonly string[]) => void
  replaced: (generation: number) => void
  close: () => void
}

export function openTabChannel(name: string, doc: Y.Doc, generation: number, events: TabEvents): TabChannel {
  const channel = new BroadcastChannel(name)
  const post: (message: Message) => void = channel.postMessage.bind(channel)
  let isAlone = true
  const tellOthers = (message: Message): void => {
    if (!isAlone) post(message)
  }
  const askWhoIsThere = (): void => {
    isAlone = true
    post({ kind: 'hello', generation, vector: Y.encodeStateVector(doc) })
  }

  const apply = (update: Uint8Array, entries: readonly PendingUpdate[]): void => {
    if (!applyIfNew(doc, update, new TabOrigin(entries))) events.known(entries)
  }
  let closed = false
  const sendState = (vector: Uint8Array, ours: Uint8Array | null): void => {
    const update = Y.encodeStateAsUpdate(doc, vector)
    const pending = events.pending()
    void events.whenStored().then(() => {
      if (!closed) post({ kind: 'state', generation, vector: ours, update, pending })
    })
  }

  channel.addEventListener('message', ({ data }: MessageEvent<Message>) => {
    isAlone = false
    if (data.kind === 'stored') {
      events.stored(data.keys)
      return
    }
    if (data.generation > generation) events.replaced()
    if (data.generation !== generation) return
    switch (data.kind) {
      case 'hello':
        sendState(data.vector, Y.encodeStateVector(doc))
        break
      case 'state':
        apply(data.update, data.pending)
        if (data.vector !== null) sendState(data.vector, null)
        break
      case 'update':
        events.received(data.update, data.entry)
        apply(data.update, [data.entry])
        break
      case 'remote':
        events.remote(data.update)
        break
      case 'report':
        events.merged(data.report)
        break
      case 'bye':
        askWhoIsThere()
        break
      case 'replaced':
    }
  })
  askWhoIsThere()

  return {
    remote: (update) => tellOthers({ kind: 'remote', generation, update }),
    merged: (report, before) => {
      if (closed) return
      sendState(before, null)
      post({ kind: 'report', generation, report })
    },
    update: (update, entry) => tellOthers({ kind: 'update', generation, update, entry }),
    stored: (keys) => tellOthers({ kind: 'stored', keys }),
    replaced: (next) => post({ kind: 'replaced', generation: next }),
    close: () => {
      if (!closed) tellOthers({ kind: 'bye', generation })
      closed = true
      channel.close()
    },
  }
}
