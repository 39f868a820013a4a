/** Rebuilds the member list from what the devices knew of it. */
import type { UserId } from '#shared/plan/ids.ts'
import { MAX_NAME_LENGTH } from '#shared/plan/validation/limits.ts'
import { isProgramName } from '#shared/record/programs.ts'
import type { MemberRow } from '#shared/wire/api.ts'
import type { RecoveryFile } from './readRecoveryFile.ts'

export type RecoveredMember = MemberRow & { isRemoved?: true; isRoleUnknown?: true }

const isPerson = ([, name]: [UserId, string]): boolean => !isProgramName(name)

/** The names of API tokens, which are authors and never become members. */
export const recoverPrograms = (files: readonly RecoveryFile[]): Map<UserId, string> =>
  new Map(
    files.flatMap(({ names }) => names.filter((row) => !isPerson(row) && row[1].length <= MAX_NAME_LENGTH)),
  )

export const withNewestList = (files: readonly RecoveryFile[]): RecoveryFile | undefined =>
  files
    .filter(({ members }) => members !== undefined)
    .toSorted((a, b) => (b.members?.at ?? 0) - (a.members?.at ?? 0))[0]

/**
 * The newest member list decides. Whoever is not on it has left, unless they gave a file or acted after it was fetched.
 * A former member's name is taken only from that list's device: an older one may not know that it was erased.
 */
export function recoverPeople(files: readonly RecoveryFile[], at: number): Map<UserId, RecoveredMember> {
  const newest = withNewestList(files)
  const people = new Map<UserId, RecoveredMember>()
  const add = (person: Pick<RecoveredMember, 'id' | 'name'> & Partial<RecoveredMember>): void => {
    const name = person.name.slice(0, MAX_NAME_LENGTH)
    if (!people.has(person.id))
      people.set(person.id, { role: 'reader', joinedAt: at, listed: false, ...person, name })
  }
  for (const row of newest?.members?.rows ?? []) add(row)
  for (const { account } of files) add({ ...account.user, role: account.role, guest: account.guest })
  const events = files.flatMap(({ plans }) => plans.flatMap((plan) => plan.events))
  const active = new Set(events.filter((one) => one.at > (newest?.members?.at ?? 0)).map((one) => one.author))
  for (const [id, name] of files.flatMap(({ names }) => names.filter(isPerson)))
    if (newest === undefined || active.has(id)) add({ id, name, isRoleUnknown: true })
  for (const [id, name] of newest?.names.filter(isPerson) ?? []) add({ id, name, isRemoved: true })
  return people
}
