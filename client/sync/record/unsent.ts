import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { RecordStore, type StoredRecord } from './recordStore.ts'

/** Empty if the store fails. */
export function readStoredRecord(
  user: UserId,
  plan: PlanId,
  fromSeq = 0,
): Promise<Pick<StoredRecord, 'events' | 'waiting'>> {
  const store = new RecordStore(user, plan)
  return store
    .load(fromSeq)
    .catch(() => ({ events: [], waiting: [] }))
    .finally(() => store.close())
}

/** Drops the accepted events of a plan that this user no longer sees, and whose erasures would not reach them. */
export async function forgetRecord(user: UserId, plan: PlanId): Promise<void> {
  const store = new RecordStore(user, plan)
  await store.saveEvents([], true).catch((cause: unknown) => console.warn('journal:', cause))
  await store.close()
}
