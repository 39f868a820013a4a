import { useState } from 'react'
import type { LoginMade, MemberRow } from '#shared/wire/api.ts'
import { loginApi } from '#shared/wire/routes/logins.ts'
import { call } from '../../api/call.ts'
import { useMessages } from '../../i18n/messages.ts'
import { peopleWords } from '../share/messages/people.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { LinkCard } from '../../ui/LinkCard.tsx'
import { Button } from '../../ui/Button.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { Checkbox } from '../../ui/Field.tsx'
import { useTask } from '../../ui/useTask.ts'

/** The chair makes a one-time link by which a member comes in again as themself. */
export function LoginLinkDialog({ member, onClose }: { member: MemberRow; onClose: () => void }) {
  const words = useMessages(peopleWords)

  const [endOthers, setEndOthers] = useState(false)
  const { run, result: made, error } = useTask<LoginMade>()
  const make = (): void =>
    run(() => call(loginApi.createForMember, { params: { user: member.id }, body: { endOthers } }))
  return (
    <Dialog
      help="devices"
      size="small"
      title={words.giveLoginTitle(member.name)}
      action={
        made === undefined && (
          <Button variant="primary" onClick={make}>
            {words.make}
          </Button>
        )
      }
      onClose={onClose}
    >
      <ErrorNote error={error} />
      {made === undefined ? (
        <>
          <p>{words.giveLoginBody}</p>
          <Checkbox label={words.endOthers} checked={endOthers} onChange={setEndOthers} />
        </>
      ) : (
        <LinkCard
          link={made.link}
          title={words.loginFor(member.name)}
          note={words.loginNote}
          label={words.loginLink}
          qr={words.loginQr}
        />
      )}
    </Dialog>
  )
}
