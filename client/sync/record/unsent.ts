import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { loadRecord, type StoredRecord, withRecord } from './recordStore.ts'

/** Empty if the store fails. */
export const readStoredRecord = (
  user: UserId,
  plan: PlanId,
  fromSeq = 0,
): Promise<Pick<StoredRecord, 'events' | 'waiting'>> =>
  loadRecord(user, plan, fromSeq).catch(() => ({ events: [], waiting: [] }))

/** Drops the accepted events of a plan that this user no longer sees, and whose erasures would not reach them. */
export const forgetRecord = (user: UserId, plan: PlanId): Promise<unknown> =>
  withRecord(user, plan, (store) => store.saveEvents([], true)).catch((cause: unknown) =>
    console.warn('journal:', cause),
  )
