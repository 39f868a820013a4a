import type { Context } from 'hono'
import { affiliationApi } from '#shared/plugins/federation/routes/affiliation.ts'
import type { Deps } from '../../../features/deps.ts'
import { endAffiliation, foundAffiliate, inviteCommittees, joinFederation } from '../affiliation.ts'
import { loadDeadlines } from '../duties.ts'
import { setSubmitted, submissionStatus } from '../submissions.ts'
import { requireLink } from '../../../features/people/authorize.ts'
import { requireName } from '../../../features/people/names.ts'
import { ApiError } from '../../../lib/apiError.ts'
import type { FailedAttemptLimiter } from '../../../ops/limits/failedAttemptLimiter.ts'
import { browserSessions } from '../../../http/routes/auth.ts'
import type { Handle } from '../../../http/routes/router.ts'
import { accountOf, meOf, signIn } from '../../../http/routes/session.ts'

export function affiliationRoutes(handle: Handle, deps: Deps, guesses: FailedAttemptLimiter): void {
  const { store, now } = deps

  const requireInvite = (c: Context, token: string) =>
    guesses.guard(c, async () => requireLink(await store.federationInvites.find(token, now())))

  handle(affiliationApi.invites, ({ by }) => store.federationInvites.list(by.committee, now()))

  handle(affiliationApi.invite, async ({ by, body }) => {
    const { token, ...invite } = await inviteCommittees(deps, by, (await body()).maxUses)
    return { ...invite, link: `${deps.url()}/affiliate#${token}` }
  })

  handle(affiliationApi.revoke, async ({ by, params }) => {
    if (!(await store.federationInvites.revoke(by.committee, params().link, now())))
      throw new ApiError('not-found')
  })

  handle(affiliationApi.remove, ({ by, params }) => endAffiliation(deps, by, params().affiliate))

  handle(affiliationApi.peek, async ({ c, body }) => {
    const { federation: id } = await requireInvite(c, (await body()).token)
    const sessions = (await browserSessions(deps, c)).filter(({ committee }) => committee !== id)
    const accounts = await Promise.all(
      sessions.map(async (session) => ({
        ...(await accountOf(deps, session)),
        parent: await store.federations.parentOf(session.committee),
      })),
    )
    return { federation: { id, name: await store.committees.nameOf(id) }, accounts }
  })

  handle(affiliationApi.found, async ({ c, body }) => {
    const { token, committee, chair } = await body()
    await requireInvite(c, token)
    const names = { committee: requireName(committee, 'committee'), chair: requireName(chair, 'chair') }
    return signIn(deps, c, await foundAffiliate(deps, token, names))
  })

  handle(affiliationApi.join, async ({ c, by, body }) => {
    const { token } = await body()
    await requireInvite(c, token)
    await joinFederation(deps, by, token)
    return meOf(deps, c, by)
  })

  handle(affiliationApi.get, ({ by }) => store.federations.parentOf(by.committee))

  handle(affiliationApi.leave, ({ by }) => endAffiliation(deps, by, by.committee))

  handle(affiliationApi.status, ({ by, plan }) => submissionStatus(store, by, plan))

  handle(affiliationApi.deadlines, ({ by }) =>
    loadDeadlines(store, by.committee, new Date(deps.now()).getFullYear() - 1),
  )

  handle(affiliationApi.submit, async ({ by, plan, body }) => setSubmitted(deps, by, plan.id, await body()))

  handle(affiliationApi.withdraw, async ({ by, plan }) => {
    await setSubmitted(deps, by, plan.id, null)
    // The comment of a return goes with it (RULES J5).
    await deps.store.maintenance.checkpoint().catch(deps.ops.fault)
  })
}
