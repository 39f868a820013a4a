import { accessApi } from '#shared/wire/routes/access.ts'
import type { Deps } from '../../features/deps.ts'
import { audienceOf, setAllPlans, setShared } from '../../features/plans/sharing.ts'
import type { Handle } from './router.ts'

/** Who sees which plans. Changes reach open sockets at once (RULES H9). */
export function accessRoutes(handle: Handle, deps: Deps): void {
  const { store, relay } = deps

  handle(accessApi.audience, ({ plan }) => audienceOf(store, plan))

  handle(accessApi.share, async ({ by, plan, body }) => {
    const audience = await setShared(deps, by, plan.id, await body())
    relay.refresh()
    return audience
  })

  handle(accessApi.listAllPlans, ({ by }) => store.shares.usersWithAllPlans(by.committee))

  handle(accessApi.setAllPlans, async ({ by, body }) => {
    await setAllPlans(deps, by, await body())
    relay.refresh()
  })
}
