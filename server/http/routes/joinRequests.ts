import { MAX_JOIN_REQUESTS_PER_MINUTE } from '#shared/plan/validation/limits.ts'
import { joinRequestApi, type JoinRequestRow } from '#shared/wire/routes/joinRequests.ts'
import type { Deps } from '../../features/deps.ts'
import { askToJoin, pollRequest } from '../../features/people/askToJoin.ts'
import { requireLink } from '../../features/people/authorize.ts'
import { decideRequest, requestsFor } from '../../features/people/decideRequests.ts'
import { deviceLabel } from '../../features/people/devices.ts'
import { requireName } from '../../features/people/names.ts'
import { canSeePlan } from '../../features/plans/access.ts'
import { planTitleOf } from '../../features/plans/planRows.ts'
import { ApiError } from '../../lib/apiError.ts'
import { clientAddressResolver } from '../../lib/clientAddress.ts'
import { addressKey, type FailedAttemptLimiter } from '../../ops/limits/failedAttemptLimiter.ts'
import { RateLimiter } from '../../ops/limits/rateLimiter.ts'
import type { Handle } from './router.ts'
import { signIn } from './session.ts'

/** Asking to be let in, and answering such requests. */
export function joinRequestRoutes(handle: Handle, deps: Deps, guesses: FailedAttemptLimiter): void {
  const { store, now } = deps
  const rate = new RateLimiter(MAX_JOIN_REQUESTS_PER_MINUTE, now)
  const addressOf = clientAddressResolver(deps.trustedProxies ?? [])

  handle(joinRequestApi.ask, async ({ c, body }) => {
    if (!rate.allows(addressKey(addressOf(c)))) throw new ApiError('too-many')
    const input = await body()
    const token = input.invite
    const invite =
      token === undefined
        ? null
        : await guesses.guard(c, async () => requireLink(await store.invites.find(token, now())))
    const device = deviceLabel(c.req.header('user-agent'))
    return askToJoin(deps, { ...input, name: requireName(input.name) }, { invite, device })
  })

  handle(joinRequestApi.poll, async ({ c, body }) => {
    const result = await pollRequest(deps, (await body()).token)
    return typeof result === 'string'
      ? { status: result }
      : { status: 'approved' as const, me: await signIn(deps, c, result.secret) }
  })

  handle(joinRequestApi.withdraw, async ({ body }) => {
    const { token } = await body()
    // Read first, so that a made-up secret takes no write lock.
    if ((await store.joinRequests.find(token, now())) !== null) await store.joinRequests.remove(token)
  })

  handle(joinRequestApi.list, async ({ by }) => {
    const rows: JoinRequestRow[] = []
    for (const { request, invite, isLinkFull, claim, signsInAs, standings } of await requestsFor(
      store,
      by,
      now(),
    )) {
      const { id, name, code, device, created_at: at } = request
      const record = request.plan && (await store.plans.find(request.plan))
      const plan =
        record && (await canSeePlan(store, by, record.id))
          ? { id: record.id, title: await planTitleOf(deps, record) }
          : null
      rows.push({
        id,
        name,
        code,
        device,
        at,
        plan,
        invited: invite !== undefined,
        ...(isLinkFull && { isLinkFull }),
        claim,
        signsInAs,
        standings,
      })
    }
    return rows
  })

  handle(joinRequestApi.decide, async ({ by, params, body }) =>
    decideRequest(deps, by, params().request, await body()),
  )
}
