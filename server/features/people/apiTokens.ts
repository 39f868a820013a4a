import type { CommitteeId } from '#shared/plan/ids.ts'
import type { Role } from '#shared/record/roles.ts'
import type { NewApiToken } from '../../store/people/apiTokens.ts'
import type { Store } from '../../store/store.ts'

/** Creates and audits a token that is not yet bound to a plan (RULES H8). */
export function createApiToken(
  store: Store,
  committee: CommitteeId,
  role: Role,
  at: number,
): Promise<NewApiToken> {
  return store.transaction(async () => {
    const created = await store.apiTokens.create(committee, role, at)
    const { id, user, name } = created
    await store.journal.audit({ committee, user }, at, { kind: 'token-made', token: id, name, role })
    return created
  })
}

/** Returns false if no active token has this id. */
export function revokeApiToken(store: Store, id: string, at: number): Promise<boolean> {
  return store.transaction(async () => {
    const token = await store.apiTokens.findById(id)
    if (token === null) return false
    await store.apiTokens.revoke(id, at)
    await store.journal.audit(token, at, { kind: 'token-revoked', token: id })
    return true
  })
}

/** For a restore. A script knows no epochs, and would send back all that it took away. Returns how many. */
export async function revokeAllApiTokens(store: Store, at: number): Promise<number> {
  const working = await store.apiTokens.list()
  for (const { id } of working) await revokeApiToken(store, id, at)
  return working.length
}
