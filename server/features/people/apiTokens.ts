import type { CommitteeId, UserId } from '#shared/plan/ids.ts'
import { MAX_TOKEN_NAME_LENGTH } from '#shared/record/programs.ts'
import type { Role } from '#shared/record/roles.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { NewApiToken } from '../../store/people/apiTokens.ts'
import type { Session } from '../../store/people/sessions.ts'
import { tokenSession } from '../../store/people/tokenSession.ts'
import type { Store } from '../../store/store.ts'
import { findByName, requireName } from './names.ts'

/** The normalized name. Throws ApiError if it is unusable, or a person's. */
async function requireTokenName(store: Store, committee: CommitteeId, given: string): Promise<string> {
  const name = requireName(given, 'name', MAX_TOKEN_NAME_LENGTH)
  if (findByName(await store.members.listWithGuests(committee), name)) throw new ApiError('name-taken')
  return name
}

/** Creates and audits a token that is not yet bound to a plan (RULES H8). Its name gets a program's mark. */
export function createApiToken(
  store: Store,
  committee: CommitteeId,
  role: Role,
  at: number,
  given?: string,
  by?: UserId,
): Promise<NewApiToken> {
  return store.transaction(async () => {
    const checked = given === undefined ? undefined : await requireTokenName(store, committee, given)
    const created = await store.apiTokens.create(committee, role, at, checked)
    const { id, user, name } = created
    await store.journal.audit({ committee, user }, at, {
      kind: 'token-made',
      token: id,
      name,
      role,
      ...(by && { by }),
    })
    return created
  })
}

/** Returns false if no active token has this id. */
export function revokeApiToken(store: Store, id: string, at: number, by?: UserId): Promise<boolean> {
  return store.transaction(async () => {
    const token = await store.apiTokens.findById(id)
    if (token === null) return false
    await store.apiTokens.revoke(id, at)
    await store.journal.audit(token, at, { kind: 'token-revoked', token: id, ...(by && { by }) })
    return true
  })
}

/** Revokes the tokens that `user` made on the screen, and so may still hold. Returns the ids of their sessions. */
export async function revokeTokensOf(store: Store, by: Session, user: UserId, at: number): Promise<string[]> {
  const ended: string[] = []
  for (const { body } of await store.journal.audited(by.committee, ['token-made']))
    if (body.by === user && (await revokeApiToken(store, body.token, at, by.user)))
      ended.push(tokenSession(body.token))
  return ended
}

/** Returns how many were revoked. A script does not notice a restore, and would resend the edits that it undid. */
export async function revokeAllApiTokens(store: Store, at: number): Promise<number> {
  const working = await store.apiTokens.list()
  for (const { id } of working) await revokeApiToken(store, id, at)
  return working.length
}
