import type { PlanId } from '#shared/plan/ids.ts'
import { NetworkError } from '../../api/errors.ts'
import type { CopyOwner } from '../planSession.ts'
import { readCreation } from '../storage/deviceIndex.ts'
import type { Replica } from './replica.ts'
import { type CreationResult, sendCreation, UNREACHABLE } from './sendCreations.ts'

async function ensureCreated(me: CopyOwner, plan: PlanId, { copy }: Replica): Promise<CreationResult> {
  const creation = await readCreation(me.user.id, plan).catch((cause: unknown) => {
    console.warn('device index:', cause)
    // A plan that was created here has its first update under its own id, pending until the server has it.
    const row = copy.rows().find(({ key, pending }) => pending && key === plan)
    return row === undefined || copy.epoch !== undefined ? null : { plan, first: row.update }
  })
  return creation === null ? { kind: 'created' } : sendCreation(me, creation)
}

/** Sends a pending creation, and keeps a copy from before a recovery in use if it can. */
export async function prepareToJoin(me: CopyOwner, plan: PlanId, replica: Replica): Promise<CreationResult> {
  const answer = await ensureCreated(me, plan, replica)
  const { standing } = replica.copy.meta
  if (answer.kind !== 'created' || standing === null || standing.epoch === (me.epoch ?? standing.epoch))
    return answer
  try {
    const { recoveredEpoch } = await import('./recoveredEpoch.ts')
    const epoch = await recoveredEpoch(me.user.id, plan, replica.copy)
    if (epoch !== null && !replica.isStopped()) replica.saveMeta({ standing: { ...standing, epoch } })
    return answer
  } catch (cause) {
    if (!(cause instanceof NetworkError)) console.warn('comparing with the recovered text:', cause)
    return UNREACHABLE
  }
}
