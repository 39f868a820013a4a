import type { Context } from 'hono'
import { joinApi } from '#shared/wire/routes/join.ts'
import type { Deps } from '../../features/deps.ts'
import { requireStaying, unlessMoving } from '../../features/move/departure.ts'
import { requireLink } from '../../features/people/authorize.ts'
import { acceptInvite, acceptInviteAsMember } from '../../features/people/invitations.ts'
import { confirmClaims } from '../../features/people/membership.ts'
import { requireName } from '../../features/people/names.ts'
import { planTitleOf } from '../../features/plans/planRows.ts'
import type { FailedAttemptLimiter } from '../../ops/limits/failedAttemptLimiter.ts'
import type { Invite } from '../../store/people/invites.ts'
import { sessionIn, sessionSecrets } from './auth.ts'
import type { Handle } from './router.ts'
import { meOf, signIn } from './session.ts'

/** Previewing and accepting an invitation, and confirming who did. */
export function joinRoutes(handle: Handle, deps: Deps, guesses: FailedAttemptLimiter): void {
  const { store, now } = deps

  const inviteOf = (c: Context, token: string): Promise<Invite> =>
    guesses.guard(c, async () => requireLink(await store.invites.find(token, now())))

  handle(joinApi.peek, async ({ c, body }) => {
    const { token } = await body()
    const invite = await inviteOf(c, token)
    await requireStaying(store, invite.committee)
    const here = await sessionIn(deps, c, invite.committee)
    const plan = invite.plan === null ? null : await store.plans.find(invite.plan)
    return {
      committee: await store.committees.nameOf(invite.committee),
      role: invite.role,
      consultation: invite.consultation || undefined,
      plan:
        plan === null ? null : { id: plan.id, title: invite.isFull ? null : await planTitleOf(deps, plan) },
      isFull: invite.isFull || undefined,
      // Such a link may be in anybody's hands.
      roster: (invite.consultation || invite.isFull ? [] : await store.members.list(invite.committee))
        .filter((member) => member.joinedAt === null)
        .map(({ id, name }) => ({ id, name })),
      here: here && { id: here.user, name: here.name, role: here.role },
    }
  })

  handle(joinApi.accept, async ({ c, body }) => {
    const { token, name, user: claim } = await body()
    const { committee } = await inviteOf(c, token)
    const here = await sessionIn(deps, c, committee)
    // An invitation never changes the role of someone who is signed in, unless they are a guest.
    if (here !== null) {
      await unlessMoving(store, committee, () => acceptInviteAsMember(deps, here, token))
      deps.relay.refresh()
      c.status(200)
      return meOf(deps, c, (await sessionIn(deps, c, committee)) ?? here)
    }
    const removed = await Promise.all(
      sessionSecrets(deps, c).map((secret) => store.sessions.findRemoved(secret, now())),
    )
    const former = removed.find((session) => session?.committee === committee)?.user ?? null
    const who = claim === undefined ? { name: requireName(name ?? ''), former } : { claim }
    return signIn(deps, c, await unlessMoving(store, committee, () => acceptInvite(deps, token, who)))
  })

  handle(joinApi.confirm, async ({ by, body }) => {
    await confirmClaims(deps, by, (await body()).users)
    deps.relay.refresh()
  })
}
