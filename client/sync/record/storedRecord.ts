import type { FileHash } from '#shared/plan/files/file.ts'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { isErasure } from '#shared/record/erasable.ts'
import { findLost, isResentBy } from '#shared/record/lost.ts'
import { INITIAL_STATE, reducePending } from '#shared/record/reduce.ts'
import { ResponseError } from '../../api/errors.ts'
import { checkAbsence } from './absence.ts'
import { keepLost } from './lostStore.ts'
import { offerLost } from './offerLost.ts'
import { withRecord } from './recordStore.ts'
import { SeenEvents } from './seenEvents.ts'

/**
 * Brings the record of a plan that is not open up to date, which applies its erasures and offers what the server has
 * lost. Returns the files that it still attaches. Rejects like `call`.
 */
export const refreshStoredRecord = (user: UserId, plan: PlanId): Promise<ReadonlySet<FileHash>> =>
  withRecord(user, plan, async (store) => {
    const { events, waiting } = await store.load()
    const seen = new SeenEvents(plan)
    seen.restore(events)
    const update = async (): Promise<void> => {
      const applied = await seen.update([], true)
      await keepLost(user, plan, applied.lost ?? [])
      await store.saveEvents(applied.events, applied.replace)
    }
    try {
      await update()
      // Only an open plan sends its outbox, and an erasure there may be of a lost event.
      const mustWait = waiting.some(({ body, refused }) => refused === null && isErasure(body.kind))
      if (!mustWait && (await offerLost(user, plan)).hasSettled) await update()
    } catch (error) {
      if (!(error instanceof ResponseError && error.code === 'not-found')) throw error
      const absence = await checkAbsence(user, plan)
      if (absence !== 'missing') {
        // No erasure would reach this copy. The user's own words stay, if a restore hid the plan.
        const own = findLost(events, []).filter((one) => isResentBy(user, one) || isErasure(one.body.kind))
        if (absence === 'hidden') await keepLost(user, plan, own)
        await store.saveEvents([], true)
        return reducePending(INITIAL_STATE, user, waiting).erasures.attached
      }
    }
    return reducePending(seen.state, user, waiting).erasures.attached
  })
