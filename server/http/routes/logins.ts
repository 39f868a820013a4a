import type { Context } from 'hono'
import { MAX_LOGINS_PER_MINUTE } from '#shared/plan/validation/limits.ts'
import type { LoginMade } from '#shared/wire/api.ts'
import { loginApi } from '#shared/wire/routes/logins.ts'
import type { Deps } from '../../features/deps.ts'
import {
  createDeviceLink,
  createRecoveryLink,
  type LoginLink,
  redeemLoginLink,
  requireLoginLink,
} from '../../features/people/logins.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { FailedAttemptLimiter } from '../../ops/limits/failedAttemptLimiter.ts'
import { RateLimiter } from '../../ops/limits/rateLimiter.ts'
import type { LoginTarget } from '../../store/people/loginLinks.ts'
import { browserSessions, sessionIn } from './auth.ts'
import type { Handle } from './router.ts'
import { meOf, signIn } from './session.ts'

/** One-time links that sign a member in on another device (RULES H6). */
export function loginRoutes(handle: Handle, deps: Deps, guesses: FailedAttemptLimiter): void {
  const { store, relay, now } = deps
  const rate = new RateLimiter(MAX_LOGINS_PER_MINUTE, now)

  const withUrl = ({ token, expires }: LoginLink): LoginMade => ({
    link: `${deps.url()}/login#${token}`,
    expires,
  })

  const linkOf = (c: Context, token: string): Promise<LoginTarget> =>
    guesses.guard(c, async () => requireLoginLink(deps, token, await browserSessions(deps, c)))

  handle(loginApi.createOwn, async ({ by }) => {
    if (!rate.allows(by.user)) throw new ApiError('too-many')
    return withUrl(await createDeviceLink(deps, by))
  })

  handle(loginApi.createForMember, async ({ by, params, body }) => {
    const options = await body()
    const { link, ended } = await createRecoveryLink(deps, by, params().user, options)
    for (const session of ended) relay.endSession(session)
    return withUrl(link)
  })

  handle(loginApi.peek, async ({ c, body }) => {
    const { token } = await body()
    const link = await linkOf(c, token)
    const here = await sessionIn(deps, c, link.committee)
    return {
      committee: await store.committees.nameOf(link.committee),
      user: { id: link.user, name: await store.members.nameOf(link.user) },
      here: here === null ? null : { id: here.user, name: here.name, role: here.role },
    }
  })

  handle(loginApi.redeem, async ({ c, body }) => {
    const { token } = await body()
    const here = await sessionIn(deps, c, (await linkOf(c, token)).committee)
    const secret = await redeemLoginLink(deps, token, here)
    if (here !== null && secret === null) {
      c.status(200)
      return meOf(deps, c, here)
    }
    if (here !== null) relay.endSession(here.session)
    return signIn(deps, c, secret ?? '')
  })
}
