import { type ReactNode, useRef, useState } from 'react'
import type { PlanId } from '#shared/plan/ids.ts'
import { seesAllPlans } from '#shared/record/visibility.ts'
import type { InviteRow } from '#shared/wire/api.ts'
import { inviteApi, type ListedInvite } from '#shared/wire/routes/invites.ts'
import { call } from '../../api/call.ts'
import { accessWords } from './messages/access.ts'
import { commonWords } from '../../i18n/common.ts'
import { dayOf } from '../../i18n/dates.ts'
import { useMessages } from '../../i18n/messages.ts'
import { peopleWords } from './messages/people.ts'
import type { RunAndRefetch } from '../../ui/change.ts'
import { useMe } from '../../ui/useMe.ts'
import { RevokeDialog } from './RevokeDialog.tsx'
import { Button } from '../../ui/Button.tsx'

export const opensAllPlans = ({ role, allPlans }: InviteRow): boolean => allPlans || seesAllPlans(role)

/** A link to a whole staff can admit thousands. */
const MAX_NAMES_SHOWN = 12

/** Who joined by an invitation, and why its uses can be more. */
function Joined({ invite: { joined = [], uses } }: { invite: ListedInvite }): ReactNode {
  const access = useMessages(accessWords)
  const names = access.joined(joined.map(({ name }) => name))
  return (
    <>
      {joined.length > MAX_NAMES_SHOWN ? (
        <details>
          <summary>{access.showJoined(joined.length)}</summary>
          {names}
        </details>
      ) : (
        joined.length > 0 && <span>{names}</span>
      )}
      {uses > joined.length && <span className="soft">{access.otherUses(uses - joined.length)}</span>}
    </>
  )
}

type InviteListProps = {
  invites: readonly ListedInvite[]
  titleOf: (plan: PlanId | null) => string | null
  change: RunAndRefetch
  onError: (error: unknown) => void
}

/** The links given out: for which role, by whom, until when, and who joined. */
export function InviteList({ invites, titleOf, change, onError }: InviteListProps) {
  const words = useMessages(peopleWords)
  const access = useMessages(accessWords)
  const common = useMessages(commonWords)
  const heading = useRef<HTMLHeadingElement>(null)
  const [now] = useState(Date.now)
  const me = useMe()
  const [revoking, setRevoking] = useState<ListedInvite | null>(null)
  if (invites.length === 0) return null
  const othersOf = ({ joined = [] }: ListedInvite): typeof joined =>
    joined.filter(({ id }) => id !== me.user.id)
  const revoke = async ({ id }: ListedInvite): Promise<void> => {
    // Somebody may have joined since the list was loaded.
    const current = (await change(call(inviteApi.list))).find((invite) => invite.id === id)
    if (current === undefined) return
    if (othersOf(current).length > 0) return setRevoking(current)
    // The button goes with its line.
    heading.current?.focus()
    await change(call(inviteApi.revoke, { params: { invite: id } }))
  }
  const stateOf = ({ expires, uses, maxUses, revokedAt }: ListedInvite): string => {
    if (revokedAt !== undefined) return words.revoked
    if (expires <= now) return words.expired
    return uses >= maxUses ? words.usedUp : words.expires(dayOf(expires))
  }
  return (
    <section>
      <h2 ref={heading} tabIndex={-1}>
        {words.links}
      </h2>
      <ul className="list rows">
        {invites.map((invite) => {
          const role = invite.consultation ? common.guest : common.role[invite.role]
          const title = titleOf(invite.plan)
          const limitedScope =
            title === null
              ? access.sharedPlans
              : invite.consultation
                ? access.planOnly(title)
                : access.planAndAdopted(title)
          const made = dayOf(invite.createdAt)
          return (
            <li key={invite.id}>
              <div className="stack gap-1 grow share-invite">
                <span>
                  {role} · {invite.consultation ? words.consultationLink : words.may[invite.role]}
                </span>
                <span className="soft">
                  {words.by(invite.createdBy, made)} · {words.uses(invite.uses, invite.maxUses)} ·{' '}
                  {stateOf(invite)}
                </span>
                <span className="soft">
                  {access.opens(opensAllPlans(invite) ? access.allPlans : limitedScope)}
                </span>
                <Joined invite={invite} />
              </div>
              {invite.revokedAt === undefined ? (
                <Button
                  className="push"
                  aria-label={words.revokeLink(role, made)}
                  onClick={() => void revoke(invite).catch(onError)}
                >
                  {words.revoke}
                </Button>
              ) : (
                othersOf(invite).length > 0 && (
                  <Button className="push" variant="quiet" onClick={() => setRevoking(invite)}>
                    {words.removeJoined}
                  </Button>
                )
              )}
            </li>
          )
        })}
      </ul>
      {revoking !== null && (
        <RevokeDialog
          invite={revoking}
          people={othersOf(revoking)}
          change={change}
          focusAfter={heading}
          onClose={() => setRevoking(null)}
        />
      )}
    </section>
  )
}
