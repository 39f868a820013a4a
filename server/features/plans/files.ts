import type { FileHash } from '#shared/plan/files/file.ts'
import type { PreparedFile } from '#shared/plan/files/prepareFile.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { wasFileErased } from '#shared/record/erasures.ts'
import { fileApi } from '#shared/wire/routes/files.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { Session } from '../../store/people/sessions.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import type { Store } from '../../store/store.ts'
import { actAs, type Services } from '../people/authorize.ts'
import { type Caller, canSeePlan, requirePlan } from './access.ts'

const isErased = async (store: Store, plan: PlanId, hash: FileHash): Promise<boolean> =>
  wasFileErased((await readRecordState(store, plan)).erasures, hash)

/** Links a file only if the caller can already read it, so that knowing a hash grants nothing. */
async function linkIfVisible(store: Store, caller: Caller, plan: PlanId, hash: FileHash): Promise<boolean> {
  for (const source of await store.files.plansWith(caller.committee, hash)) {
    if (!(await canSeePlan(store, caller, source))) continue
    await store.files.link(plan, hash)
    return true
  }
  return false
}

/** Gives a plan created on the server the images in its first update. Runs in the caller's transaction. */
export async function inheritFiles(
  store: Store,
  caller: Caller,
  plan: PlanId,
  files: readonly FileHash[],
): Promise<void> {
  for (const hash of files) await linkIfVisible(store, caller, plan, hash)
}

export const linkFile = (services: Services, by: Session, plan: PlanId, hash: FileHash): Promise<boolean> =>
  actAs(services, by, fileApi.link.role, async (caller) => {
    await requirePlan(services.store, caller, plan)
    if (await isErased(services.store, plan, hash)) return false
    return linkIfVisible(services.store, caller, plan, hash)
  })

/** Allowed at every stage: reports on an adopted plan have attachments, and a file alone changes no text. */
export const addFile = (services: Services, by: Session, plan: PlanId, file: PreparedFile): Promise<void> =>
  actAs(services, by, fileApi.upload.role, async (caller) => {
    await requirePlan(services.store, caller, plan)
    // A device that was offline may still have it queued. Attaching it again lifts this.
    if (await isErased(services.store, plan, file.hash)) throw new ApiError('closed')
    await services.store.files.add(plan, file)
  })
