import type { CommitteeId } from '#shared/plan/ids.ts'
import { MAX_LOGINS_PER_MINUTE } from '#shared/plan/validation/limits.ts'
import { CERTIFICATE_TYPE, httpsApi } from '#shared/plugins/office/routes.ts'
import type { Deps } from '../../../features/deps.ts'
import { requireLink } from '../../../features/people/authorize.ts'
import { ApiError } from '../../../lib/apiError.ts'
import { clientAddressResolver } from '../../../lib/clientAddress.ts'
import type { FailedAttemptLimiter } from '../../../ops/limits/failedAttemptLimiter.ts'
import { RateLimiter } from '../../../ops/limits/rateLimiter.ts'
import { SessionTransfers } from './moves.ts'
import { isOnLanHttps, sessionSecrets, setSessionCookies } from '../../../http/routes/auth.ts'
import type { Handle } from '../../../http/routes/router.ts'
import { meOf } from '../../../http/routes/session.ts'

/** https on the LAN: its certificate authority, and the move from the http address. */
export function httpsRoutes(handle: Handle, deps: Deps, guesses: FailedAttemptLimiter): void {
  const { store, relay, https, now } = deps
  const moves = new SessionTransfers(now)
  const rate = new RateLimiter(MAX_LOGINS_PER_MINUTE, now)
  const clientOf = clientAddressResolver(deps.trustedProxies ?? [])

  const findSessions = async (secrets: readonly string[]) => {
    const found = secrets.map(async (secret) => {
      const session = await store.sessions.find(secret, now())
      return session === null ? [] : [{ ...session, secret }]
    })
    return (await Promise.all(found)).flat()
  }

  handle(httpsApi.offer, async ({ c }) => {
    // The http page fetches this from the https address to learn whether the device trusts it.
    const origin = c.req.header('origin') ?? ''
    if (deps.origins().includes(origin)) c.header('access-control-allow-origin', origin)
    return { offer: https?.offer() ?? null }
  })

  handle(httpsApi.certificate, async ({ c }) => {
    const bytes = https?.certificate()
    if (!bytes) throw new ApiError('not-found')
    // Not as an attachment, which iOS would save instead of offering to install it.
    return c.body(bytes, 200, { 'content-type': CERTIFICATE_TYPE })
  })

  handle(httpsApi.startMove, async ({ c, by }) => {
    if (!rate.allows(by.user)) throw new ApiError('too-many')
    return { token: moves.create(sessionSecrets(deps, c), clientOf(c)) }
  })

  // Both origins hold the same sessions, so the device is listed once and signing out ends both.
  handle(httpsApi.finishMove, async ({ c, body }) => {
    const { token } = await body()
    if (!isOnLanHttps(deps, c)) throw new ApiError('not-found')
    const secrets = await guesses.guard(c, async () => requireLink(moves.take(token, clientOf(c))))
    const [moved, here] = await Promise.all([findSessions(secrets), findSessions(sessionSecrets(deps, c))])
    const [first] = moved
    if (first === undefined) throw new ApiError('signed-out')
    const isMoved = (committee: CommitteeId): boolean => moved.some((one) => one.committee === committee)
    const replaced = here.filter((old) => isMoved(old.committee) && !secrets.includes(old.secret))
    // Somebody else is signed in here, and has no password to return by (RULES L2).
    if (replaced.some((old) => !moved.some(({ user }) => user === old.user)))
      throw new ApiError('not-allowed')
    for (const { session } of replaced) {
      await store.sessions.end(session)
      relay.endSession(session)
    }
    await setSessionCookies(
      deps,
      c,
      moved.map(({ secret }) => secret),
      (committee) => !isMoved(committee),
    )
    return meOf(deps, c, first)
  })
}
