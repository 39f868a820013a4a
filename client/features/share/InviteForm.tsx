import { useState } from 'react'
import { isOfficeLink } from '#shared/documents/papers/officeLink.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { MAX_INVITE_USES } from '#shared/plan/validation/limits.ts'
import { seesAllPlans } from '#shared/record/visibility.ts'
import type { InviteMade } from '#shared/wire/api.ts'
import { defaultMaxUses, inviteApi } from '#shared/wire/routes/invites.ts'
import { call } from '../../api/call.ts'
import { accessWords } from './messages/access.ts'
import { commonWords } from '../../i18n/common.ts'
import { dayOf } from '../../i18n/dates.ts'
import { useMessages } from '../../i18n/messages.ts'
import { peopleWords } from './messages/people.ts'
import { FromHomeLink } from '../../ui/FromHomeLink.tsx'
import { LinkCard } from '../../ui/LinkCard.tsx'
import type { RunAndRefetch } from '../../ui/change.ts'
import { useMe } from '../../ui/useMe.ts'
import { Button } from '../../ui/Button.tsx'
import { NumberField } from '../../ui/Field.tsx'
import { Form } from '../../ui/Form.tsx'
import { optionsOf, SelectField } from '../../ui/Select.tsx'

const DAYS = [1, 7, 30, 90] as const
const OFFERED = ['member', 'delegate', 'reader'] as const

type InviteFormProps = {
  plan: PlanId | null
  title: string | null
  change: RunAndRefetch
  onError: (error: unknown) => void
}

/** Creates an invitation. Changing a choice hides the link, so that the two always match. */
export function InviteForm({ plan, title, change, onError }: InviteFormProps) {
  const me = useMe()
  const words = useMessages(peopleWords)
  const access = useMessages(accessWords)
  const common = useMessages(commonWords)
  const [choice, setChoice] = useState<{ role: (typeof OFFERED)[number]; days: number; maxUses: number }>({
    role: 'member',
    days: 7,
    maxUses: defaultMaxUses('member'),
  })
  const [made, setMade] = useState<InviteMade | null>(null)
  const choose = (chosen: Partial<typeof choice>): void => {
    setMade(null)
    setChoice({ ...choice, ...chosen })
  }
  const make = (): void => {
    change(call(inviteApi.create, { body: { ...choice, plan } })).then(setMade, onError)
  }
  const limitedScope = plan === null ? access.opensAdopted : access.opensPlan
  const action = { member: access.toEdit, delegate: access.toComment, reader: access.toRead }[choice.role]
  const invitation =
    title === null ? access.inviteToJoin(me.user.name) : access.inviteTo(me.user.name, action, title)
  const isOffice = isOfficeLink(me.url)
  const terms = access.terms(
    common.role[choice.role],
    words.people(choice.maxUses || 1),
    words.days(choice.days),
  )
  const messageOf = ({ invite, link }: InviteMade): string =>
    access.message(me.committee.name, invitation, dayOf(invite.expires), link) +
    (me.shareable && !isOfficeLink(link) ? `\n${access.keepPrivate}` : '')
  return (
    <section>
      <h2>{words.inviteTitle}</h2>
      <Form className="stack share-form" onSubmit={make}>
        <SelectField
          label={words.shareRole}
          options={optionsOf(OFFERED, (role) => `${common.role[role]} · ${words.may[role]}`)}
          value={choice.role}
          onChange={(role) => choose({ role, maxUses: defaultMaxUses(role) })}
        />
        <p aria-live="polite">{seesAllPlans(choice.role) ? access.opensAll : limitedScope}</p>
        <div className="columns">
          <NumberField
            label={words.sharePeople}
            required
            min={1}
            max={MAX_INVITE_USES}
            value={choice.maxUses}
            onChange={(maxUses) => choose({ maxUses })}
          />
          <SelectField
            label={words.shareDays}
            options={optionsOf(DAYS, words.days)}
            value={choice.days}
            onChange={(days) => choose({ days })}
          />
        </div>
        <p className="note tone-info" aria-live="polite">
          {isOffice && access.officeReach}
          {me.shareable && !isOffice && access.publicReach}
          {terms} {isOffice && <FromHomeLink />}
        </p>
        <Button type="submit" variant={made === null ? 'primary' : 'secondary'}>
          {words.make}
        </Button>
      </Form>
      {made !== null && (
        <LinkCard
          key={made.link}
          link={made.link}
          title={words.madeFor(common.role[made.invite.role], words.may[made.invite.role])}
          message={messageOf(made)}
          note={words.onlyOnce}
          label={words.inviteLink}
          qr={words.qr}
        />
      )}
    </section>
  )
}
