/**
 * The interface of an open plan (session/openPlan.ts). The local copy loads first, then the relay connects. After a
 * refusal, `session` is replaced by one with a new document, and the editor must remount.
 *
 * 1. `session` is null until the local copy or the first sync has loaded. Editing an empty document would duplicate the
 *    initial content on merge.
 * 2. Set-aside work is never resent and a read-only session sends no edits, so refusals cannot loop (RULES L3).
 * 3. Leaving with unsaved work shows a warning (RULES L6).
 */
import type { Awareness } from 'y-protocols/awareness'
import type * as Y from 'yjs'
import type { EventId, PlanId, UserId } from '#shared/plan/ids.ts'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import type { OpenConflict, ConflictChoice } from '#shared/record/conflicts.ts'
import type { ChoiceResult } from '#shared/writing/merge/resolve.ts'
import type { AccessMessage } from '#shared/wire/messages.ts'
import type { ResponseError, NetworkError, StorageError } from '../api/errors.ts'
import type { PlanFiles } from './files/planFiles.ts'
import type { SetAsideReason, ResetReason } from './storage/setAsideRecord.ts'
import type { Journal } from './record/journal.ts'
import type { ChoiceOptions } from './merge/conflicts.ts'
import type { SetAsideEdit } from './merge/setAsideEdits.ts'
import type { MergeSummary } from './storage/mergeReport.ts'
import type { Observable } from '../lib/observable.ts'

/** The input of the save status (status/saveStatus.ts). */
export type SyncState = {
  /** A socket is open and the first sync is done. */
  connected: boolean
  /** The first attempt to connect is still under way. */
  connecting: boolean
  /** The number of blocks with unacknowledged changes, plus files to upload and work to merge after a restore. */
  pendingPlaces: number
  /** Everything typed is in this device's store. */
  storedLocally: boolean
  /** The local store is failing (private mode, quota). */
  localStoreBroken: boolean
  /**
   * 'blocked': the plan cannot go on until the store works again, or until `workWithoutStorage` is called.
   * 'memory': the page uses no store, so nothing outlives it that the server does not have.
   */
  storage: 'disk' | 'blocked' | 'memory'
  /** The server's refusal of this page: signed out, no such plan, creation denied. */
  refused: RefusalCode | null
}

/** Set-aside edits kept on this device (未能提交的修改). */
export type SetAsideWork = {
  id: string
  at: number
  reason: SetAsideReason
  edits: readonly SetAsideEdit[]
}

/** An open plan: document, presence and sync state. */
export type PlanSession = {
  plan: PlanId
  doc: Y.Doc
  body: Y.XmlFragment
  front: Y.Map<unknown>
  awareness: Awareness
  facts: Observable<SyncState>
  access: Observable<AccessMessage | null>
  journal: Journal
  files: PlanFiles
  /** Undecided conflicts (同时修改), oldest first. */
  conflicts: Observable<readonly OpenConflict[]>
  /** Writes the chosen version and records the decision, also offline. 'changed' and 'missing' leave it open. */
  decideConflict: (id: EventId, choice: ConflictChoice, options?: ChoiceOptions) => Promise<ChoiceResult>
  /** What the last merge of this device's edits did, until it is dismissed. */
  mergeSummary: Observable<MergeSummary | null>
  dismissMergeSummary: () => void
  setAsideEdits: Observable<readonly SetAsideWork[]>
  /** Why the text was reset to the relay's, until dismissed. */
  resynced: Observable<ResetReason | null>
  dismissResync: () => void
  /** Writes one edit of a record into the text. */
  applySetAside: (id: string, key: string, options?: ChoiceOptions) => Promise<ChoiceResult>
  dropSetAside: (id: string) => Promise<void>
  workWithoutStorage: OpenedPlan['workWithoutStorage']
  /** Subscribes to new journal events. */
  onRecord: (listener: (seq: number, event?: unknown) => void) => () => void
  close: () => Promise<void>
}

/** What the editor needs of a session. */
export type EditedText = Pick<PlanSession, 'plan' | 'doc' | 'awareness' | 'files'>

/** The owner of a local copy. `Me` satisfies this type. */
export type CopyOwner = { user: { id: UserId }; epoch?: string | undefined }

/** Why there is no session (yet): a refusal, nothing on this device and no network, or a store that cannot be read. */
export type OpenFailure = ResponseError | NetworkError | StorageError

export type OpenedPlan = {
  session: Observable<PlanSession | null>
  failure: Observable<OpenFailure | null>
  /** Goes on with a copy in memory while the store is blocked. What the store holds stays there for a later visit. */
  workWithoutStorage: () => void
  close: () => Promise<void>
}
