/** Released versions did not record which of them closed a year, so it is inferred from what only the later one wrote. */
import type { Baseline } from '#shared/record/progress/baseline.ts'
import type { PlanState } from '#shared/record/subjects.ts'
import { isAdopted } from '#shared/record/visibility.ts'
import { readRecordState } from '../../../store/record/recordState.ts'
import type { Store } from '../../../store/store.ts'
import type { PlanRecord } from '../../../store/text/plans.ts'
import { loadFrozen } from '../../../features/adoption/frozenPlan.ts'
import { runPlanJob } from '../../../features/plans/runPlanJob.ts'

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

/** The year-end summary that was adopted first. */
async function closingSummary(store: Store, root: PlanRecord) {
  const adopted = (await store.plans.list(root.committee)).filter(
    ({ summary, summarises, stage }) => summary === 'year-end' && summarises === root.id && isAdopted(stage),
  )
  const texts = await Promise.all(adopted.map(async ({ id }) => ({ id, text: await loadFrozen(store, id) })))
  return texts.toSorted((a, b) => (a.text?.round.end?.at ?? 0) - (b.text?.round.end?.at ?? 0))[0]
}

export async function wasClosedBySecondRelease(
  store: Store,
  root: PlanRecord,
  baseline: Baseline,
  state: PlanState,
): Promise<boolean> {
  if (hasLaterEvents(state) || hasLaterReports(baseline, state)) return false
  const summary = await closingSummary(store, root)
  if (summary === undefined) return false
  return !(
    summary.text?.canonical.includes('"id":"summary-') ||
    hasLaterEvents(await readRecordState(store, summary.id)) ||
    // These marks outlast a summary's drafted text.
    (await runPlanJob('hasDraftedMarks', { plan: summary.id, user: null }, () =>
      store.texts.encoded(summary.id),
    ))
  )
}
