/** What the year adds to a plan's exports: sheets of its workbook, the score sheet and the binder. */
import type { SheetTable } from '#shared/documents/export/sheetTable.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { reportedTables } from '#shared/plugins/year/export/progressTables.ts'
import { keptBudgetsOf } from '#shared/plugins/year/progress/yearBudget.ts'
import type { Progress } from '#shared/plugins/year/progress/rollUp.ts'
import type { KeptBudgets } from '#shared/reading/budget/kept.ts'
import { adoptedVersions } from '../../../features/adoption/versions.ts'
import type { Viewer } from '../../../features/export/viewer.ts'
import { ApiError } from '../../../lib/apiError.ts'
import { workerModule } from '../../../lib/workers/jobs.ts'
import type { DownloadHook } from '../../types.ts'
import type { Store } from '../../../store/store.ts'
import { loadBaseline, loadProgress } from '../progress/loadProgress.ts'
import { loadBinder, streamBinder } from './binder.ts'
import type * as Jobs from './jobs.ts'

const runJob = workerModule<typeof Jobs>(new URL('./jobs.ts', import.meta.url), { deadlineMs: 60_000 })

/** Progress draws on every adopted version, and an API token may have only this one. */
async function progressFor(store: Store, plan: PlanId, viewer: Viewer): Promise<Progress | null> {
  if (viewer.guest || (await store.frozenTexts.sealOf(plan)) === null) return null
  for (const { id } of await adoptedVersions(store, plan)) if (!(await viewer.sees(id))) return null
  return loadProgress(store, plan, viewer.role)
}

export async function progressSheets(store: Store, plan: PlanId, viewer: Viewer): Promise<SheetTable[]> {
  const progress = await progressFor(store, plan, viewer)
  return progress === null ? [] : reportedTables(progress)
}

/** Every viewer gets these, because a file shows only the figures of its own text. */
export async function storedKeptBudgets(store: Store, plan: PlanId): Promise<KeptBudgets | null> {
  const baseline = await loadBaseline(store, plan)
  return baseline && keptBudgetsOf(baseline, plan)
}

export const yearDownload: DownloadHook = async (deps, { plan, by, request }, viewer) => {
  const owner = { plan, user: by.user }
  if ('materials' in request) {
    const { materials } = request
    if (materials.kind !== 'binder') return undefined
    const outline = await runJob('runBinderJob', owner, async () =>
      loadBinder(deps, plan, await viewer(), materials),
    )
    return materials.outline ? outline : { ...outline, chunks: streamBinder(deps.store, outline.bytes) }
  }
  if (request.report !== 'scores') return undefined
  return runJob('writeScoreSheet', owner, async () => {
    const progress = await progressFor(deps.store, plan, await viewer())
    if (progress === null) throw new ApiError('not-found')
    return progress
  })
}
