import type { Context } from 'hono'
import { stampPublicKey } from '#shared/documents/review/stampKeys.ts'
import { mayInvite } from '#shared/record/permissions.ts'
import type { Account, Me } from '#shared/wire/api.ts'
import { deviceApi } from '#shared/wire/routes/devices.ts'
import { sessionApi } from '#shared/wire/routes/session.ts'
import type { Deps } from '../../features/deps.ts'
import { deviceLabel, listDevices, signOutDevice } from '../../features/people/devices.ts'
import { formerNames } from '../../features/people/renaming.ts'
import { isShareable } from '../../lib/addresses.ts'
import { ApiError } from '../../lib/apiError.ts'
import { isLocalRequest } from '../../lib/clientAddress.ts'
import type { Session } from '../../store/people/sessions.ts'
import { browserSessions, lacksOwnCookie, sessionForPlan, setSessionCookies } from './auth.ts'
import type { Handle } from './router.ts'

export const accountOf = async (
  { store }: Deps,
  { user, name, committee, committeeName, role, guest }: Session,
): Promise<Account> => ({
  user: { id: user, name },
  committee: {
    id: committee,
    name: committeeName,
    isFederation: (await store.federations.has(committee)) || undefined,
    stampKey: stampPublicKey(await store.meta.stampSecret(committee)),
  },
  role,
  guest: guest || undefined,
  movingTo: (await store.moves.find('departure', committee))?.to,
})

export async function meOf(deps: Deps, c: Context, session: Session): Promise<Me> {
  const url = deps.url()
  const others = (await browserSessions(deps, c)).filter(({ committee }) => committee !== session.committee)
  const former = await formerNames(deps.store, session.committee)
  return {
    ...(await accountOf(deps, session)),
    formerNames: former.length === 0 ? undefined : former,
    others:
      others.length === 0 ? undefined : await Promise.all(others.map((other) => accountOf(deps, other))),
    epoch: deps.epoch,
    installation: await deps.store.meta.installation(),
    url,
    shareable: isShareable(url),
    hasSettings: (deps.openSettings && mayInvite(session.role) && isLocalRequest(c)) || undefined,
  }
}

/** Puts a new session in the cookie, in place of its committee's last one, and returns its user. Throws ApiError. */
export async function signIn(deps: Deps, c: Context, secret: string): Promise<Me> {
  const session = await deps.store.sessions.find(secret, deps.now())
  if (session === null) throw new ApiError('signed-out')
  await setSessionCookies(deps, c, [secret], (committee) => committee !== session.committee)
  return meOf(deps, c, session)
}

/** The caller's session, and signed-in devices. */
export function sessionRoutes(handle: Handle, deps: Deps): void {
  const { store, relay } = deps

  handle(sessionApi.me, async ({ c, by, query }) => {
    const { plan, committee } = query()
    const sessions = await browserSessions(deps, c)
    const chosen =
      (await sessionForPlan(deps, sessions, plan)) ??
      sessions.find((one) => one.committee === committee) ??
      by
    try {
      // Every page load calls this route, so a login in use never expires.
      const renewed = await Promise.all(
        sessions.map(({ session }) => store.sessions.renew(session, deps.now())),
      )
      if (renewed.includes(true) || (sessions.length > 0 && lacksOwnCookie(deps, c)))
        await setSessionCookies(deps, c, [], () => true)
      if (sessions.length > 0)
        await store.devices.touch(chosen.session, deviceLabel(c.req.header('user-agent')), deps.now())
    } catch (cause) {
      // A full disk must not stop people from reading.
      deps.ops.fault(cause)
    }
    return meOf(deps, c, chosen)
  })

  // All committees, so that none stays open on a shared computer.
  handle(sessionApi.logout, async ({ c }) => {
    const endSessions = async (): Promise<void> => {
      for (const { session } of await browserSessions(deps, c)) {
        await store.sessions.end(session)
        relay.endSession(session)
      }
    }
    await setSessionCookies(deps, c, [], () => false, endSessions)
  })

  handle(deviceApi.list, ({ by, params }) => listDevices(deps, by, params().user))

  handle(deviceApi.signOut, async ({ by, params }) => {
    const { user, device } = params()
    await signOutDevice(deps, by, user, device)
    relay.endSession(device)
  })
}
