import type { ReactNode } from 'react'
import type { PlanId } from '#shared/plan/ids.ts'
import { inviteApi } from '#shared/wire/routes/invites.ts'
import { planApi } from '#shared/wire/routes/plans.ts'
import { call } from '../../api/call.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { peopleWords } from './messages/people.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { useChange } from '../../ui/change.ts'
import { LocalOnlyNote } from '../../ui/LocalOnlyNote.tsx'
import { InviteForm } from './InviteForm.tsx'
import { InviteList, opensAllPlans } from './InviteList.tsx'
import './share.css'

type InvitationsProps = {
  /** Null for the whole committee. */
  plan: PlanId | null
  /** The links are fetched again when this changes. */
  revision?: number
  /** Shown between the form and the list. */
  children?: ReactNode
}

/** Creates links, and lists those that open the plan. */
export function Invitations({ plan, revision = 0, children }: InvitationsProps) {
  const words = useMessages(peopleWords)
  const common = useMessages(commonWords)
  const invites = useServerData(`invites ${revision}`, () => call(inviteApi.list))
  const plans = useServerData('plans', () => call(planApi.list))
  const { error, ...actions } = useChange(invites, plans)
  const titleOf = (id: PlanId | null): string | null => {
    const row = plans.data?.find((one) => one.id === id)
    return row === undefined ? null : (row.title ?? common.untitled)
  }
  const relevant = invites.data?.filter(
    (invite) => plan === null || invite.plan === plan || opensAllPlans(invite),
  )
  return (
    <>
      <LocalOnlyNote>{words.notShareable}</LocalOnlyNote>
      <ErrorNote error={error} />
      <InviteForm plan={plan} title={titleOf(plan)} {...actions} />
      {children}
      <InviteList invites={relevant ?? []} titleOf={titleOf} {...actions} />
    </>
  )
}
