import type { FileHash } from '#shared/plan/files/file.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { wasFileErased } from '#shared/record/erasures.ts'
import { ApiError } from '../../lib/apiError.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import type { Store } from '../../store/store.ts'
import { loadFrozen } from '../adoption/frozenPlan.ts'
import { adoptedVersions } from '../adoption/versions.ts'
import type { EventContext } from '../plans/hookTypes.ts'

export const isInFrozenText = async (store: Store, plan: PlanId, hash: FileHash): Promise<boolean> =>
  (await loadFrozen(store, plan))?.canonical.includes(hash) ?? false

/** Refuses a text whose images the plan lacks. A summary's may have been erased from the year's reports. */
export async function requireImages(store: Store, plan: PlanId, images: readonly FileHash[]): Promise<void> {
  const uploaded = await store.files.hashesOf(plan)
  const missing = images.filter((hash) => !uploaded.has(hash))
  if (missing.length === 0) return
  const { erasures } = await readRecordState(store, (await store.plans.find(plan))?.summarises ?? plan)
  throw new ApiError(
    missing.some((hash) => wasFileErased(erasures, hash)) ? 'images-erased' : 'images-missing',
  )
}

/** Takes erased files from the plan and from its summaries, which copy photos. A frozen text keeps its images. */
export async function removeFiles(
  { store, caller, plan }: EventContext,
  hashes: readonly FileHash[],
): Promise<void> {
  if (hashes.length === 0) return
  const { attached } = (await readRecordState(store, plan)).erasures
  const versions = new Set<PlanId | null>((await adoptedVersions(store, plan)).map(({ id }) => id))
  const plans = [
    ...(await store.plans.list(caller.committee)),
    ...(await store.plans.listDeleted(caller.committee)),
  ]
  const summaries = plans.filter(({ summarises }) => versions.has(summarises)).map(({ id }) => id)
  for (const hash of hashes.filter((one) => !attached.has(one)))
    for (const holder of [plan, ...summaries])
      if (!(await isInFrozenText(store, holder, hash))) await store.files.remove(holder, hash)
}
