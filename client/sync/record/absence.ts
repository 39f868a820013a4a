import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { lostApi } from '#shared/wire/routes/lost.ts'
import { call } from '../../api/call.ts'
import { ResponseError } from '../../api/errors.ts'
import { cachedRoots } from '../storage/baselineCache.ts'
import {
  type Absence,
  creationOf,
  type KnownPlan,
  knownPlans,
  saveKnownPlan,
} from '../storage/deviceIndex.ts'
import { thenClose } from '../storage/idb.ts'
import { openPlanDatabase, readMeta } from '../storage/rows.ts'
import { announceKept } from './lostStore.ts'

/** The epoch in which this device last opened the plan's text. */
async function epochOf(user: UserId, plan: PlanId): Promise<string | undefined> {
  const meta = await thenClose(openPlanDatabase(user, plan), (db) =>
    db.run('readonly', 'meta', readMeta),
  ).catch(() => null)
  return meta?.standing?.epoch
}

async function askAbsence(user: UserId, plan: PlanId): Promise<Absence | undefined> {
  if ((await creationOf(user, plan)) !== null) return undefined
  try {
    const { presence, epoch } = await call(lostApi.presence, { params: { id: plan }, from: user })
    if (presence === 'hidden') return ((await epochOf(user, plan)) ?? epoch) === epoch ? undefined : presence
    return presence === 'missing' ? presence : undefined
  } catch (error) {
    if (error instanceof ResponseError && error.code === 'not-found') return undefined
    throw error
  }
}

/**
 * Finds out whether a restore explains that the server does not list a plan of this device, and notes that in the
 * device's index. Undefined for a plan that is there, or was deleted in the usual way. Rejects like `call`.
 */
export async function checkAbsence(user: UserId, plan: PlanId): Promise<Absence | undefined> {
  const absence = await askAbsence(user, plan)
  const known = (await knownPlans(user)).find((one) => one.plan === plan)
  if (known?.absence === absence) return absence
  // Progress is reported without the text, so such a plan has no entry yet.
  const entry: KnownPlan = known ?? { plan, title: null, stage: 'adopted', openedAt: Date.now() }
  if (known !== undefined || (await cachedRoots(user)).includes(plan))
    await saveKnownPlan(user, { ...entry, absence })
  announceKept()
  return absence
}
