import { useState, useSyncExternalStore } from 'react'
import { isAsked, participation } from '#shared/record/consultation/progress.ts'
import { accessApi } from '#shared/wire/routes/access.ts'
import { call } from '../../api/call.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useRecord } from '../../sync/record/useRecord.ts'
import { CopyButton } from '../../ui/CopyButton.tsx'
import { FormDialog } from '../../ui/Dialog.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { Checkbox } from '../../ui/Field.tsx'
import { LocalOnlyNote } from '../../ui/LocalOnlyNote.tsx'
import { useMe } from '../../ui/useMe.ts'
import { useServerData } from '../../ui/useServerData.ts'
import { peopleWords } from '../share/messages/people.ts'
import { consultationWords } from './messages.ts'
import { useGroupMessage } from './useGroupMessage.ts'
import './consultation.css'

const GROUPS = ['unread', 'read', 'noComment', 'commented'] as const

type Props = { session: PlanSession; onClose: () => void }

function Reminder({ session, unread }: Pick<Props, 'session'> & { unread: readonly { name: string }[] }) {
  const words = useMessages(consultationWords)
  const { notShareable } = useMessages(peopleWords)
  const { message, error } = useGroupMessage(session, 'remind')
  const [mentions, setMentions] = useState(false)
  if (message === null) return <ErrorNote error={error} />
  const reminder = `${message}\n${mentions ? unread.map(({ name }) => `@${name}`).join(' ') : ''}`.trim()
  return (
    <section className="stack gap-2" aria-label={words.reminder}>
      <LocalOnlyNote>{notShareable}</LocalOnlyNote>
      <p className="group-message prewrap">{reminder}</p>
      <div className="row">
        <CopyButton variant="primary" text={reminder} />
        {unread.length > 0 && (
          <Checkbox label={words.mentionUnread} checked={mentions} onChange={setMentions} />
        )}
      </div>
    </section>
  )
}

/** A reminder for the group chat, and who has read and commented. */
export default function ProgressDialog({ session, onClose }: Props) {
  const me = useMe()
  const { journal, plan } = session
  const words = useMessages(consultationWords)
  const { guest: guestLabel } = useMessages(commonWords)
  const consultation = useRecord(journal, 'consultation').state
  const threads = useSyncExternalStore(journal.threads.subscribe, journal.threads.get)
  const [now] = useState(Date.now)
  // A new reader may be a newcomer.
  const { data: audience, error } = useServerData(
    `audience ${consultation.readers.size}`,
    () => call(accessApi.audience, { params: { plan } }),
    { keepPreviousData: true },
  )
  const others = audience?.filter((person) => isAsked(person) && person.id !== me.user.id) ?? []
  const groups = participation(others, consultation, threads)
  const mayRemind = me.role === 'chair' && now < (consultation.deadline?.closesAt ?? Infinity)
  return (
    <FormDialog help="consultation" title={words.progress} onClose={onClose}>
      {mayRemind && <Reminder session={session} unread={groups.unread} />}
      <ErrorNote error={error} />
      {audience && others.length === 0 && <p className="soft readers">{words.alone}</p>}
      {GROUPS.filter((group) => groups[group].length > 0).map((group) => (
        <section key={group} className="readers">
          <h3>{words.groups[group](groups[group].length)}</h3>
          <ul className="list row">
            {groups[group].map(({ id, name, joinedAt, guest, remarks }) => (
              <li key={id} className="badge tone-neutral">
                {name}
                {joinedAt === null && ` · ${words.notJoined}`}
                {guest && ` · ${guestLabel}`}
                {remarks > 0 && ` · ${words.remarks(remarks)}`}
              </li>
            ))}
          </ul>
        </section>
      ))}
    </FormDialog>
  )
}
