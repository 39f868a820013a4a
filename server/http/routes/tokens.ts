import { tokenApi } from '#shared/wire/routes/tokens.ts'
import type { Deps } from '../../features/deps.ts'
import { createPlanToken, revokePlanToken } from '../../features/plans/planTokens.ts'
import { tokenSession } from '../../store/people/tokenSession.ts'
import type { Handle } from './router.ts'

/** Listing, creating and revoking a plan's API tokens. */
export function tokenRoutes(handle: Handle, deps: Deps): void {
  handle(tokenApi.list, async ({ plan }) => ({
    url: deps.url(),
    tokens: await deps.store.apiTokens.listFor(plan.id),
  }))

  handle(tokenApi.create, async ({ by, plan, body }) => createPlanToken(deps, by, plan.id, await body()))

  handle(tokenApi.revoke, async ({ by, plan, params }) => {
    const { tokenId } = params()
    await revokePlanToken(deps, by, plan.id, tokenId)
    deps.relay.endSession(tokenSession(tokenId))
  })
}
