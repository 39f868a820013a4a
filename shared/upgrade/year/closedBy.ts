/** Released versions did not record which of them closed a year, so it is inferred from what only the later one wrote. */
import type { Baseline } from '#shared/record/progress/baseline.ts'
import type { PlanState } from '#shared/record/subjects.ts'

const KINDS_SINCE_A793E3D =
  /^(?:row-|criterion-|work-ticked|goal-counted|summary-answered|score-explained|meeting-planned|year-reopened)/u

/** Of the events before the closing: release 0.3 may have added others to a year that was closed already. */
function hasLaterEvents({ entries, rounds, progress }: PlanState): boolean {
  const last = progress.closed?.event ?? rounds.findLast(({ end }) => end !== null)?.end?.id
  for (const [id, { kind }] of entries) {
    if (KINDS_SINCE_A793E3D.test(kind ?? '')) return true
    if (id === last) break
  }
  return rounds.some(({ body }) => body !== undefined)
}

function hasLaterReports({ items }: Baseline, { progress: { reports } }: PlanState): boolean {
  const keys = new Set(items.flatMap(({ occurrences }) => occurrences.map(({ key }) => key)))
  return [...reports.values()].some(
    ({ work, asPlanned, participants, honour, outOf }) =>
      (asPlanned ?? participants ?? honour ?? outOf) !== undefined ||
      (work !== undefined && !keys.has(work) && !reports.has(work)),
  )
}

/** The year-end summary that was adopted first. `frontKeys` are those of its text's `front` map. */
export type ClosingSummary = { canonical: string; state: PlanState; frontKeys: readonly string[] }

/** From 0.3, a drafted summary has ids of its own, and marks that outlast its drafted text. */
const isLaterSummary = ({ canonical, state, frontKeys }: ClosingSummary): boolean =>
  canonical.includes('"id":"summary-') ||
  hasLaterEvents(state) ||
  frontKeys.some((key) => key === 'reports.1' || key.startsWith('drafted.1.'))

export const wasClosedBySecondRelease = (
  baseline: Baseline,
  state: PlanState,
  summary: ClosingSummary | null,
): boolean =>
  summary !== null && !hasLaterEvents(state) && !hasLaterReports(baseline, state) && !isLaterSummary(summary)

/** The same text as release 0.2 tracked it: no measures, short titles or merges, and every goal counted as a whole. */
export const asFirstReading = (baseline: Baseline): Baseline => ({
  ...baseline,
  reading: 0,
  items: baseline.items.map(({ title: _title, into: _into, ...item }) => item),
  goals: baseline.goals.map(({ title: _title, ...goal }) => ({ ...goal, perUnit: false, proposed: true })),
  measures: [],
})
