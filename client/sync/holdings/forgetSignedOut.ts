/** Leaves only unsent work of those who signed out of this browser (RULES L2). */
import type { UserId } from '#shared/plan/ids.ts'
import { signedInAccounts } from '../account/accounts.ts'
import { fileCache } from '../files/fileCache.ts'
import { compactStorage } from '../storage/compact.ts'
import { deleteKnownPlan, deviceUsers, savedMe, saveKnownPlan } from '../storage/deviceIndex.ts'
import { deleteDatabase, releaseConnections } from '../storage/idb.ts'
import { baselineStoreName, factStoreName } from '../storage/names.ts'
import { allHoldings, type Holding, workOf } from './holdings.ts'
import { readStored } from './storedText.ts'
import { STORES } from './stores.ts'
import { hasWork } from './work.ts'

/** After a restore or a loss of the server, what it once acknowledged may be only here. */
async function mayBeLastCopy(user: UserId, { plan, known }: Holding, epoch: string | null): Promise<boolean> {
  if (known?.absence !== undefined) return true
  const { rows, meta } = await readStored(user, plan)
  return epoch !== null && rows.length > 0 && (meta.standing?.epoch ?? epoch) !== epoch
}

async function forgetSavedPlan(user: UserId, { plan, known, title }: Holding): Promise<void> {
  for (const store of STORES) await store.forgetSaved?.(user, plan)
  if (!hasWork(await workOf(user, plan))) return deleteKnownPlan(user, plan)
  // The index finds the work again. The plan is no longer copied here.
  await saveKnownPlan(user, { plan, title, stage: 'adopted', openedAt: 0, ...known, copied: undefined })
}

async function forgetSaved(user: UserId, epoch: string | null): Promise<void> {
  let hasLastCopy = false
  let needsFiles = false
  for (const holding of await allHoldings(user)) {
    const { work } = holding
    if (await mayBeLastCopy(user, holding, epoch)) hasLastCopy = true
    else await forgetSavedPlan(user, holding)
    // The server may lack the files of such work, although they wait for no upload.
    needsFiles ||= work.lost + work.refused + work.setAside > 0
  }
  if (hasLastCopy) return
  for (const name of [baselineStoreName, factStoreName]) await deleteDatabase(name(user))
  if (!needsFiles) await fileCache(user).forgetUploaded()
}

/** It may run again at any time, as after a tab that was still open has written to the stores. */
export async function forgetSignedOut(): Promise<void> {
  const me = await savedMe()
  const signedIn = new Set(me === null ? [] : signedInAccounts(me).map(({ user }) => user.id))
  const left = (await deviceUsers()).filter(
    ({ user, savedIn }) => savedIn !== undefined && !signedIn.has(user),
  )
  if (left.length === 0) return
  for (const { user, savedIn = null } of left) await forgetSaved(user, savedIn)
  await compactStorage()
  releaseConnections()
}
