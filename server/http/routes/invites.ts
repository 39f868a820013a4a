import { inviteApi } from '#shared/wire/routes/invites.ts'
import type { Deps } from '../../features/deps.ts'
import { consultationToken, consultationUrl } from '../../features/people/consultationLink.ts'
import { createInvite, revokeInvite } from '../../features/people/invitations.ts'
import { listInvites } from '../../features/people/listInvites.ts'
import type { Handle } from './router.ts'

/** Creating, listing and revoking invitations. Only a consultation's link can be shown again. */
export function inviteRoutes(handle: Handle, deps: Deps): void {
  handle(inviteApi.list, ({ by }) => listInvites(deps.store, by.committee))

  handle(inviteApi.create, async ({ by, body }) => {
    const { invite, token } = await createInvite(deps, by, await body())
    return { invite, token, link: `${deps.url()}/join#${token}` }
  })

  handle(inviteApi.consultation, async ({ by, plan }) => ({
    link: consultationUrl(deps.url(), plan.id, await consultationToken(deps, by, plan.id)),
  }))

  handle(inviteApi.revoke, ({ by, params }) => revokeInvite(deps, by, params().invite))
}
