import type * as Y from 'yjs'
import type { EventId } from '#shared/plan/ids.ts'
import type { ConflictChoice } from '#shared/record/conflicts.ts'
import type { ChoiceResult } from '#shared/writing/merge/resolve.ts'
import type { StoredChange } from '#shared/text/merge/storedChange.ts'
import type { Journal } from '../record/journal.ts'
import { createObservable } from '../../lib/observable.ts'
import { loadEngine } from './loadEngine.ts'
import { asChoice } from './origins.ts'
import type { MergeReport, MergeSummary } from '../storage/mergeReport.ts'

/** `patch` is applied instead of the conflict's, to keep both versions. The record has it as a choice of ours. */
export type ChoiceOptions = { force?: boolean; patch?: StoredChange | undefined }

export const isChoiceSettled = (outcome: ChoiceResult): boolean =>
  outcome === 'applied' || outcome === 'unchanged'

/** Publishes the conflicts that this device's merges found, and records decisions. */
export class Conflicts {
  readonly summary = createObservable<MergeSummary | null>(null)
  private readonly updateReport: (change: (report: MergeReport) => MergeReport) => void
  private readonly journal: Journal
  private readonly writableDoc: () => Y.Doc | null
  /** Handed to the outbox and still in the stored report. */
  private readonly unpublished = new Set<EventId>()

  constructor(journal: Journal, writableDoc: () => Y.Doc | null, updateReport: Conflicts['updateReport']) {
    this.updateReport = updateReport
    this.journal = journal
    this.writableDoc = writableDoc
    journal.waiting.subscribe(() => this.forgetPublished())
  }

  /** Takes up a stored report. Its event ids are fixed, so doing it twice publishes once. */
  take({ summary, events }: MergeReport): void {
    for (const { id, body } of events) {
      this.journal.propose(body, id)
      this.unpublished.add(id)
    }
    this.forgetPublished()
    this.summary.set(summary)
  }

  readonly dismissSummary = (): void => {
    this.summary.set(null)
    this.updateReport((report) => ({ ...report, summary: null }))
  }

  /** The edit is exclusive: if two members choose at once, the later one merges, and it takes effect once. */
  readonly decide = async (
    id: EventId,
    choice: ConflictChoice,
    options: ChoiceOptions = {},
  ): Promise<ChoiceResult> => {
    const { applyChoice } = await loadEngine()
    const { journal } = this
    const conflict = journal.conflicts.get().find((one) => one.id === id)
    const doc = this.writableDoc()
    if (conflict === undefined) return 'unchanged'
    if (doc === null) return 'missing'
    const wanted = { ...conflict, patch: options.patch ?? conflict.patch }
    const outcome = asChoice(doc, () => applyChoice(doc, wanted, choice, options), {
      undo: () => journal.propose({ kind: 'conflict-reopened', event: id }),
      redo: () => journal.propose({ kind: 'conflict-decided', event: id, choice }),
    })
    if (!isChoiceSettled(outcome)) return outcome
    if (journal.waiting.get().some((event) => event.id === id && event.refused !== null)) journal.drop(id)
    else journal.propose({ kind: 'conflict-decided', event: id, choice })
    return outcome
  }

  private forgetPublished(): void {
    const waiting = new Set(this.journal.waiting.get().map(({ id }) => id))
    const done = [...this.unpublished].filter((id) => !waiting.has(id))
    if (done.length === 0) return
    for (const id of done) this.unpublished.delete(id)
    this.updateReport((report) => ({
      ...report,
      events: report.events.filter(({ id }) => !done.includes(id)),
    }))
  }
}
