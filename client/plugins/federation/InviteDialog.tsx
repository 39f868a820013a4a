import { useState } from 'react'
import { affiliationApi, MAX_COMMITTEES_PER_LINK } from '#shared/plugins/federation/routes/affiliation.ts'
import { call } from '../../api/call.ts'
import { accessWords } from '../../features/share/messages/access.ts'
import { dayOf } from '../../i18n/dates.ts'
import { federationWords } from './messages/federation.ts'
import { useMessages } from '../../i18n/messages.ts'
import { peopleWords } from '../../features/share/messages/people.ts'
import { useChange } from '../../ui/change.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { LinkCard } from '../../ui/LinkCard.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { LocalOnlyNote } from '../../ui/LocalOnlyNote.tsx'
import { useMe } from '../../ui/useMe.ts'
import { Button } from '../../ui/Button.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { Field } from '../../ui/Field.tsx'
import { Form } from '../../ui/Form.tsx'

export function InviteDialog({ onClose }: { onClose: () => void }) {
  const me = useMe()
  const words = useMessages(federationWords)
  const people = useMessages(peopleWords)
  const access = useMessages(accessWords)
  const invites = useServerData('invites', () => call(affiliationApi.invites))
  const { change, error, onError } = useChange(invites)
  const [maxUses, setMaxUses] = useState('30')
  const [made, setMade] = useState<{ id: string; link: string; expires: number } | null>(null)
  return (
    <Dialog help="federation" title={words.invite} description={words.inviteIntro} onClose={onClose}>
      <LocalOnlyNote>{people.notShareable}</LocalOnlyNote>
      <Form
        className="filters"
        onSubmit={() =>
          change(call(affiliationApi.invite, { body: { maxUses: Number(maxUses) } })).then(setMade, onError)
        }
      >
        <Field
          label={words.maxUses}
          type="number"
          required
          min={1}
          max={MAX_COMMITTEES_PER_LINK}
          value={maxUses}
          onChange={setMaxUses}
        />
        <Button type="submit" variant="primary">
          {people.make}
        </Button>
      </Form>
      <ErrorNote error={error} />
      {made !== null && (
        <LinkCard
          key={made.id}
          link={made.link}
          title={words.invite}
          message={access.message(me.committee.name, words.invitation, dayOf(made.expires), made.link)}
          note={people.onlyOnce}
          label={people.inviteLink}
          qr={people.qr}
        />
      )}
      <ul className="list rows">
        {invites.data?.map((invite) => (
          <li key={invite.id}>
            {words.uses(invite.uses, invite.maxUses)} · {people.expires(dayOf(invite.expires))}
            <Button
              className="push"
              onClick={() => {
                if (made?.id === invite.id) setMade(null)
                change(call(affiliationApi.revoke, { params: { link: invite.id } })).catch(onError)
              }}
            >
              {people.revoke}
            </Button>
          </li>
        ))}
      </ul>
    </Dialog>
  )
}
