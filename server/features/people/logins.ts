import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import type { UserId } from '#shared/plan/ids.ts'
import { mayInvite } from '#shared/record/permissions.ts'
import type { LoginBody } from '#shared/wire/routes/logins.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { LoginTarget, UsableLink } from '../../store/people/loginLinks.ts'
import type { Session } from '../../store/people/sessions.ts'
import type { Store } from '../../store/store.ts'
import { findArrivalLink } from '../move/arrivalLinks.ts'
import { actAs, anyRole, requireLink, type Services } from './authorize.ts'

/** Lifetime of a link for one's own second device. */
export const DEVICE_LINK_MS = 10 * 60 * 1000
/** Lifetime of a link that the chair or the operator has to pass on. */
export const RECOVERY_LINK_MS = DAY_MS

export type LoginLink = { token: string; expires: number }

/** Creates and audits a login link for `user`, in the caller's transaction (RULES H6). */
export async function issueLoginLink(
  store: Store,
  by: LoginTarget & { session?: string },
  user: UserId,
  lifetime: number,
  at: number,
): Promise<LoginLink> {
  const expires = at + lifetime
  const token = await store.loginLinks.create({ user, committee: by.committee }, by.user, expires, by.session)
  await store.journal.audit(by, at, { kind: 'login-link', user, expires })
  return { token, expires }
}

export const createDeviceLink = (services: Services, by: Session): Promise<LoginLink> =>
  actAs(services, by, anyRole, (caller, at) =>
    issueLoginLink(services.store, caller, caller.user, DEVICE_LINK_MS, at),
  )

/** Ends what lets somebody in besides their sessions, because a device that had one may have made it. */
export async function revokeLinksOf(store: Store, user: UserId): Promise<void> {
  await store.loginLinks.removeAll(user)
  await store.calendarFeeds.removeAll(user)
  await store.joinRequests.cancelApprovals(user)
}

/** A link for a member who lost their devices. Also returns the sessions ended by `endOthers`. */
export function createRecoveryLink(
  services: Services,
  by: Session,
  user: UserId,
  { endOthers }: LoginBody,
): Promise<{ link: LoginLink; ended: string[] }> {
  const { store } = services
  return actAs(services, by, mayInvite, async (caller, at) => {
    const member = await store.members.find(caller.committee, user)
    // An unclaimed name needs an invitation, which sets the role.
    if (member === null || member.joinedAt === null) throw new ApiError('not-found')
    if (endOthers) await revokeLinksOf(store, user)
    const link = await issueLoginLink(store, caller, user, RECOVERY_LINK_MS, at)
    return { link, ended: endOthers ? await store.sessions.endAll(user) : [] }
  })
}

/** A stored link, or one that the committee's old server made. Throws 'link-invalid'. */
export async function requireLoginLink(
  { store, now }: Services,
  token: string,
  signedIn: readonly Session[],
): Promise<UsableLink> {
  const stored = await store.loginLinks.find(token, now())
  if (stored === null) return requireLink(await findArrivalLink(store, token, now(), signedIn))
  return { ...requireLink(stored), use: () => store.loginLinks.remove(token) }
}

/**
 * Uses up a login link and replaces the browser's `current` session. Returns the new session's secret, or
 * null if the link's member is already signed in there.
 */
export async function redeemLoginLink(
  services: Services,
  token: string,
  current: Session | null,
): Promise<string | null> {
  const { store, now } = services
  const signedIn = current === null ? [] : [current]
  const { committee } = await requireLoginLink(services, token, signedIn)
  return store.transaction(
    async () => {
      const { user, use } = await requireLoginLink(services, token, signedIn)
      await use()
      if (current?.user === user) return null
      if (current !== null) await store.sessions.end(current.session)
      return store.sessions.create(user, committee, now())
    },
    { committee },
  )
}
