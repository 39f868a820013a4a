import type * as Y from 'yjs'
import type { ChoiceResult } from '#shared/writing/merge/resolve.ts'
import { createObservable } from '../../lib/observable.ts'
import type { ChoiceOptions } from '../merge/conflicts.ts'
import { type Engine, loadEngine } from '../merge/loadEngine.ts'
import { CHOSEN } from '../merge/origins.ts'
import type { SetAsideWork } from '../planSession.ts'
import type { Idb } from '../storage/idb.ts'
import type { SetAsideRecord } from '../storage/setAsideRecord.ts'
import { deleteSetAside, updateSetAside } from '../storage/setAsideRecords.ts'
import { readSetAside } from '../storage/rows.ts'
import type { Replica } from './replica.ts'

/** Debounce for listing the edits again after the text changed. */
const QUIET_MS = 300
/** Delay before a merge is claimed again after the store failed. */
const RETRY_MS = 5_000

const awaitsMerge = ({ reason, base }: SetAsideRecord): boolean => reason === 'restored' && base !== null
const logWarning = (cause: unknown): void => console.warn('set aside:', cause)

/** A plan's set-aside work, compared with the current text. */
export class SetAsideStore {
  readonly list = createObservable<readonly SetAsideWork[]>([])
  records: readonly SetAsideRecord[] = []
  private readonly db: Idb
  private readonly replica: () => Replica | null
  private readonly onChange: () => void
  /** The ids of the records that exist only in memory. */
  private readonly unstored = new Set<string>()
  /** The ids of the records that this tab is merging now. */
  private readonly merging = new Set<string>()
  /** The ids of the records that have been compared with the text. */
  private readonly compared = new Set<string>()
  /** Each record's edits, until the text changes. */
  private listed = new WeakMap<SetAsideRecord, SetAsideWork['edits']>()
  private watched: Y.Doc | null = null
  private timer: ReturnType<typeof setTimeout> | undefined
  private retry: ReturnType<typeof setTimeout> | undefined

  /** `replica` gives the one whose text is shown and current. `onChange` is called when `pending` may have changed. */
  constructor(db: Idb, replica: () => Replica | null, onChange: () => void) {
    this.db = db
    this.replica = replica
    this.onChange = onChange
  }

  /** The number of records that hold back 已保存: their work is still to be merged, or is not offered yet. */
  pending(): number {
    return this.records.filter((record) => awaitsMerge(record) || !this.compared.has(record.id)).length
  }

  isStored(): boolean {
    return this.unstored.size === 0
  }

  addUnstored(record: SetAsideRecord): void {
    this.records = [...this.records, record]
    this.unstored.add(record.id)
  }

  /** Adds the records that the store holds. */
  load(stored: readonly SetAsideRecord[]): void {
    const ids = new Set(stored.map(({ id }) => id))
    this.records = [...stored, ...this.records.filter(({ id }) => !ids.has(id))]
  }

  /** Reads what another tab has merged, applied or dropped. */
  async reload(): Promise<void> {
    const stored = await this.db.run('readonly', 'aside', readSetAside).catch(logWarning)
    if (stored === undefined) return
    const own = this.records.filter(({ id }) => this.unstored.has(id) || this.merging.has(id))
    this.records = [...stored.filter(({ id }) => !this.merging.has(id)), ...own]
    this.onChange()
    await this.refresh()
  }

  /** Follows the text that is shown from now on. */
  watch(doc: Y.Doc | null): void {
    clearTimeout(this.retry)
    clearTimeout(this.timer)
    this.timer = undefined
    this.watched?.off('update', this.onUpdate)
    this.listed = new WeakMap()
    this.watched = doc
    doc?.on('update', this.onUpdate)
    if (doc !== null) void this.refresh()
  }

  /** Lists the edits that still differ. Once synced, drops records that have none. */
  async refresh(): Promise<void> {
    clearTimeout(this.timer)
    this.timer = undefined
    if (this.records.length === 0 && this.list.get().length === 0) return
    try {
      const engine = await loadEngine()
      for (const record of this.records.filter(awaitsMerge)) await this.mergeUnsynced(engine, record)
      const replica = this.replica()
      if (replica === null) return
      const isClaiming = (record: SetAsideRecord): boolean =>
        this.merging.has(record.id) && awaitsMerge(record)
      const list = this.records
        .filter((record) => !isClaiming(record))
        .map((record) => {
          const { id, at, reason } = record
          const edits = this.listed.get(record) ?? engine.setAsideEdits(record, replica.doc)
          this.listed.set(record, edits)
          return { id, at, reason, edits }
        })
      this.list.set(list)
      this.markCompared(list)
      // The text holds the work for certain only once the server has it.
      if (!replica.connected() || replica.acks.pendingPlaces() > 0) return
      for (const record of this.records) {
        const edits = this.merging.has(record.id) ? undefined : this.listed.get(record)
        const arrived = edits?.length ? engine.arrivedPlaces(record, replica.doc, edits) : []
        const isLastCopy = replica.storeState().broken && !this.unstored.has(record.id)
        if (edits?.length === 0 && !isLastCopy) void this.drop(record.id)
        else if (arrived.length > 0) void this.markDone(record.id, arrived, replica)
      }
    } catch (cause) {
      console.error('set aside:', cause)
      this.markCompared(this.records)
    }
  }

  /** Applies one set-aside edit as a new local edit. */
  async apply(id: string, key: string, options: ChoiceOptions = {}): Promise<ChoiceResult> {
    const { applyChoice, isChoiceSettled } = await loadEngine()
    const edits = this.list.get().find((one) => one.id === id)?.edits ?? []
    const edit = edits.find((one) => one.key === key)
    const replica = this.replica()
    if (edit === undefined || replica === null) return 'missing'
    const { doc } = replica
    const outcome = doc.transact(() => applyChoice(doc, edit, 'ours', options), CHOSEN)
    if (!isChoiceSettled(outcome)) return outcome
    const done = edits.some((other) => other !== edit && other.place === edit.place) ? key : edit.place
    // A merge that is still due would write the edit a second time, so the author chooses the rest too.
    if (this.records.some((one) => one.id === id && awaitsMerge(one)))
      void this.change(id, () => ({ base: null }), replica)
    void this.markDone(id, [done], replica)
    await this.refresh()
    return outcome
  }

  async drop(id: string): Promise<void> {
    this.records = this.records.filter((record) => record.id !== id)
    this.list.set(this.list.get().filter((one) => one.id !== id))
    const wasStored = !this.unstored.delete(id)
    this.onChange()
    if (wasStored) await deleteSetAside(this.db, id).then(this.tellTabs, logWarning)
  }

  readonly refreshSoon = (): void => {
    if (this.records.length > 0) this.timer ??= setTimeout(() => void this.refresh(), QUIET_MS)
  }

  private readonly onUpdate = (): void => {
    this.listed = new WeakMap()
    this.refreshSoon()
  }

  private markCompared(records: readonly { id: string }[]): void {
    for (const { id } of records) this.compared.add(id)
    this.onChange()
  }

  private readonly tellTabs = (): void => this.replica()?.tabs?.tell({ kind: 'setAsideChanged' })

  /** A finished block must not be offered again when it is edited later. */
  private markDone(id: string, done: readonly string[], replica: Replica): Promise<void> {
    return this.change(id, (record) => ({ done: [...record.done, ...done] }), replica)
  }

  /** Changes a record that `replica` has taken work from. The stored one follows only once that work is stored. */
  private async change(
    id: string,
    change: (record: SetAsideRecord) => Partial<SetAsideRecord>,
    replica: Replica,
  ): Promise<void> {
    this.records = this.records.map((one) => (one.id === id ? { ...one, ...change(one) } : one))
    if (this.unstored.has(id)) return
    await replica.whenStored()
    // A failing store may lack work that the server has, and a restore can take it from there.
    const { stored, broken } = replica.storeState()
    if (stored && !broken) await updateSetAside(this.db, id, change).then(this.tellTabs, logWarning)
  }

  /** Takes a record's base, so that only one tab merges it. While the store fails, the work stays pending and is listed. */
  private async claimBase(id: string): Promise<Uint8Array | null | 'failed'> {
    try {
      const claimed = this.unstored.has(id)
        ? this.records.find((one) => one.id === id)
        : await updateSetAside(this.db, id, () => ({ base: null }))
      return claimed?.base ?? null
    } catch (cause) {
      logWarning(cause)
      clearTimeout(this.retry)
      if (this.watched !== null) this.retry = setTimeout(this.refreshSoon, RETRY_MS)
      return 'failed'
    }
  }

  /** After a restore, merges the work that was never synced, once the server's text is here. */
  private async mergeUnsynced(engine: Engine, record: SetAsideRecord): Promise<void> {
    const { id } = record
    if (this.replica()?.connected() !== true || this.merging.has(id)) return
    this.merging.add(id)
    this.compared.delete(id)
    const base = await this.claimBase(id)
    const replica = this.replica()
    try {
      if (base === 'failed') return
      this.records = this.records.map((one) => (one.id === id ? { ...one, base: null } : one))
      if (!base || !replica?.mayWrite) return
      const mine = replica.doc.transact(() => engine.mergeUnsynced(base, record, replica.doc), CHOSEN)
      void this.change(id, () => ({ mine }), replica)
    } finally {
      this.merging.delete(id)
    }
  }
}
