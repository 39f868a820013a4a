import type { EventId } from '#shared/plan/ids.ts'
import type { ProposedEvent } from '#shared/record/events.ts'
import { getEntry } from './idb.ts'

/** The conflicts that a merge opened. `merged` is above 0 if it applied any of this person's edits. */
export type MergeSummary = { merged: number; conflicts: readonly EventId[] }

/** What merges leave to be done. It is stored in the transaction that stores the merged text. */
export type MergeReport = {
  /** Until it is dismissed. */
  summary: MergeSummary | null
  /** Conflicts that the journal does not have yet. */
  events: readonly ProposedEvent[]
}

/** The key in the `meta` store; the number is the format's version. */
const KEY = 'merge-report.1'

export const NO_REPORT: MergeReport = { summary: null, events: [] }

export const readReport = async (tx: IDBTransaction): Promise<MergeReport> =>
  (await getEntry<MergeReport>(tx.objectStore('meta'), KEY)) ?? NO_REPORT

export function writeMergeReport(tx: IDBTransaction, report: MergeReport): void {
  tx.objectStore('meta').put(report, KEY)
}

/** Adds a merge to a report. A retry merges the same edits again, so `merged` is replaced. */
export const addMerge = (
  report: MergeReport,
  hasMerged: boolean,
  events: readonly ProposedEvent[],
): MergeReport => ({
  summary: {
    merged: Number(hasMerged),
    conflicts: [...(report.summary?.conflicts ?? []), ...events.map(({ id }) => id)],
  },
  events: [...report.events, ...events],
})

/** Another tab's report, with the conflicts that only this tab knows. */
export const joinReports = (report: MergeReport, own: MergeReport): MergeReport => ({
  ...report,
  events: [...new Map([...own.events, ...report.events].map((event) => [event.id, event])).values()],
})
