/** What a recovery needs besides texts and records: the member list, and each plan's origin and seal. */
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import type { HeldFacts, HeldMembers } from '#shared/wire/recoveryFile.ts'
import { inSoleStore, type Mode, requestResult } from './idb.ts'
import { factStoreName } from './names.ts'

/** `asOf` tells whether the seal must be fetched again. */
export type StoredFacts = HeldFacts & { asOf: string }

const run = <T>(user: UserId, mode: Mode, work: (store: IDBObjectStore) => IDBRequest<T>): Promise<T> =>
  inSoleStore([factStoreName(user), 'facts'], mode, (store) => requestResult(work(store)))

export const readMembers = (user: UserId): Promise<HeldMembers | undefined> =>
  run<HeldMembers | undefined>(user, 'readonly', (store) => store.get('members'))

export const saveMembers = (user: UserId, members: HeldMembers): Promise<unknown> =>
  run(user, 'readwrite', (store) => store.put(members, 'members'))

export const readFacts = (user: UserId, plan: PlanId): Promise<StoredFacts | undefined> =>
  run<StoredFacts | undefined>(user, 'readonly', (store) => store.get(plan))

export const saveFacts = (user: UserId, plan: PlanId, facts: StoredFacts): Promise<unknown> =>
  run(user, 'readwrite', (store) => store.put(facts, plan))

export const deleteFacts = (user: UserId, plan: PlanId): Promise<unknown> =>
  run(user, 'readwrite', (store) => store.delete(plan))

export async function forgetPeople(user: UserId, people: readonly UserId[]): Promise<void> {
  const members = await readMembers(user)
  if (members?.rows.some(({ id }) => people.includes(id)))
    await saveMembers(user, { ...members, rows: members.rows.filter(({ id }) => !people.includes(id)) })
}
