import { createObservable, type Observable } from '../../lib/observable.ts'
import { type RecordDraft, draftHasWords, type RecordStore } from './recordStore.ts'

type ByKey = ReadonlyMap<string, RecordDraft>

/** One user's unfinished comments and forms in one plan, or in none. Each change is in memory at once, and then on disk. */
export class FormDrafts implements Observable<ByKey> {
  private readonly all = createObservable<ByKey>(new Map())
  readonly get = this.all.get
  readonly subscribe = this.all.subscribe
  /** Whether the store has failed to take some words, which are now only in memory. */
  readonly isVolatile = createObservable(false)
  /** The keys of the drafts that a form in this tab is showing. */
  readonly shown = createObservable<ReadonlySet<string>>(new Set())
  private readonly store: Pick<RecordStore, 'saveDraft'>
  private readonly onDeleted: () => void
  /** The changes that are not on disk yet. */
  private readonly unstored = new Map<string, RecordDraft>()
  /** The keys whose last write failed. */
  private readonly failed = new Set<string>()
  /** The comment boxes in which this tab has typed. They show `all`, so another tab's words must not replace theirs. */
  private readonly typedHere = new Set<string>()

  constructor(store: Pick<RecordStore, 'saveDraft'>, onDeleted: () => void) {
    this.store = store
    this.onDeleted = onDeleted
  }

  /** An empty draft deletes the one with its key. */
  keep(draft: RecordDraft): void {
    const { key } = draft
    const all = new Map(this.get())
    if (draft.text === '' && draft.anchor === null) all.delete(key)
    else all.set(key, draft)
    if (all.has(key) && draft.form === undefined) this.typedHere.add(key)
    else this.typedHere.delete(key)
    this.all.set(all)
    this.unstored.set(key, draft)
    for (const due of new Set([key, ...this.failed])) void this.write(due)
  }

  discard(key: string): void {
    this.keep({ key, text: '', anchor: null })
  }

  /** Marks a draft as shown in its form. Returns the function that removes the mark. */
  show(key: string): () => void {
    this.shown.set(new Set([...this.shown.get(), key]))
    return () => this.shown.set(new Set([...this.shown.get()].filter((other) => other !== key)))
  }

  /** Whether a form has words, or is open in this tab. */
  isBegun(key: string): boolean {
    return this.get().has(key) || this.shown.get().has(key)
  }

  /** Takes over what the store holds, which another tab may have changed, and repeats the writes that failed. */
  restore(stored: readonly RecordDraft[]): void {
    const isNewerHere = ({ key }: RecordDraft): boolean => this.unstored.has(key) || this.typedHere.has(key)
    const drafts = [
      ...stored.filter((draft) => !isNewerHere(draft)),
      ...[...this.get().values()].filter(isNewerHere),
    ]
    if (drafts.length + this.get().size > 0) this.all.set(new Map(drafts.map((draft) => [draft.key, draft])))
    for (const key of this.failed) void this.write(key)
  }

  /** Has the next `restore` write every draft again, because the browser may have cleared the store. */
  markUnstored(): void {
    for (const [key, draft] of this.get()) {
      if (!this.unstored.has(key)) this.unstored.set(key, draft)
      this.failed.add(key)
    }
  }

  private async write(key: string): Promise<void> {
    const draft = this.unstored.get(key)
    if (draft === undefined) return
    try {
      await this.store.saveDraft(draft)
      if (this.unstored.get(key) === draft) this.unstored.delete(key)
      this.failed.delete(key)
      if (!draftHasWords(draft)) this.onDeleted()
    } catch (cause) {
      console.warn('drafts:', cause)
      if (this.unstored.has(key)) this.failed.add(key)
    }
    this.isVolatile.set([...this.failed].some((failed) => this.get().has(failed)))
  }
}
