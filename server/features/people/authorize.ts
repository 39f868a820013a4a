import type { LinkEndReason } from '#shared/plan/validation/refusals.ts'
import type { Role } from '#shared/record/roles.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { Session } from '../../store/people/sessions.ts'
import { isTokenSession, tokenIdOf } from '../../store/people/tokenSession.ts'
import type { Store } from '../../store/store.ts'

/** What the operations in server/features/people and server/features/plans need. They reject with ApiError. */
export type Services = { store: Store; now: () => number }

export const anyRole = (): boolean => true

/**
 * Runs `work` as one transaction on behalf of a caller. The session and role are read again inside it, because
 * they may have changed while the request's body was arriving.
 */
export function actAs<T>(
  { store, now }: Services,
  { session, committee }: Pick<Session, 'session' | 'committee'>,
  isAllowed: (role: Role) => boolean,
  work: (caller: Session, at: number) => Promise<T>,
): Promise<T> {
  return store.transaction(
    async () => {
      const at = now()
      const caller = await (isTokenSession(session)
        ? store.apiTokens.findById(tokenIdOf(session))
        : store.sessions.findById(session, at))
      if (caller === null) throw new ApiError('signed-out')
      if (!isAllowed(caller.role)) throw new ApiError('not-allowed')
      return work(caller, at)
    },
    { committee },
  )
}

/** The link, if it can still be used. */
export function requireLink<T extends object>(link: T | LinkEndReason | null): T {
  if (link === null) throw new ApiError('link-invalid')
  if (typeof link === 'string') throw new ApiError('link-invalid', { reason: link })
  return link
}
