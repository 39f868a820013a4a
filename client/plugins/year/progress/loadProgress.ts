import type { SheetTable } from '#shared/documents/export/sheetTable.ts'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { reportedTables } from '#shared/plugins/year/export/progressTables.ts'
import { keptBudgetsOf } from '#shared/plugins/year/progress/yearBudget.ts'
import { type Progress, rollUp } from '#shared/plugins/year/progress/rollUp.ts'
import type { KeptBudgets } from '#shared/reading/budget/kept.ts'
import { reducePending } from '#shared/record/reduce.ts'
import type { Stage } from '#shared/record/roles.ts'
import type { PlanState } from '#shared/record/subjects.ts'
import { isAdopted } from '#shared/record/visibility.ts'
import { ResponseError, NetworkError } from '../../../api/errors.ts'
import { SeenEvents } from '../../../sync/record/seenEvents.ts'
import { readCachedBaseline } from '../../../sync/storage/baselineCache.ts'
import { readStoredRecord } from '../../../sync/record/unsent.ts'
import { fetchBaseline } from './watchProgress.ts'

function ignoreNotFound(error: unknown): null {
  if (error instanceof ResponseError && error.code === 'not-found') return null
  throw error
}

const ignoreUnavailable = (error: unknown): null =>
  error instanceof NetworkError ? null : ignoreNotFound(error)

type Year = Pick<PlanState, 'summaryAnswers'> & { progress: Progress }

/** One reading for an export: the server's, or offline this device's, with unsent reports. Null if neither has any. */
export async function loadYear(user: UserId, plan: PlanId): Promise<Year | null> {
  const cached = await readCachedBaseline(user, plan)
  const current = (await fetchBaseline(user, plan, cached).catch(ignoreUnavailable)) ?? cached
  if (current === null) return null
  const { baseline, roster } = current
  const { events, waiting } = await readStoredRecord(user, baseline.root)
  const seen = new SeenEvents(baseline.root)
  seen.restore(events)
  await seen.update([], true).catch(ignoreUnavailable)
  const { stage, progress, summaryAnswers } = reducePending(
    seen.state,
    user,
    waiting.filter(({ refused }) => refused === null),
  )
  return isAdopted(stage) ? { progress: rollUp(baseline, progress, roster), summaryAnswers } : null
}

/** A plan that was only just adopted has no reports to miss. */
export async function loadProgressSheets(user: UserId, plan: PlanId, stage: Stage): Promise<SheetTable[]> {
  const year = await loadYear(user, plan)
  if (year === null && stage !== 'adopted') throw new NetworkError()
  return year === null ? [] : reportedTables(year.progress)
}

/** Null also for somebody who may not read the year. */
export async function loadYearKeptBudgets(user: UserId, plan: PlanId): Promise<KeptBudgets | null> {
  // Without a stored baseline, a network failure must not pass for a year that keeps nothing.
  if ((await readCachedBaseline(user, plan)) === null)
    await fetchBaseline(user, plan, null).catch(ignoreNotFound)
  const year = await loadYear(user, plan)
  return year && keptBudgetsOf(year.progress.baseline, plan)
}
