import { useEffect, useState } from 'react'
import type { ConsultationDeadline } from '#shared/record/consultation.ts'
import { deadlineDates } from '#shared/record/dates.ts'
import { meetingOf } from '#shared/record/meeting.ts'
import { announcementKey } from '#shared/record/reminders/text.ts'
import type { PlanState } from '#shared/record/subjects.ts'
import { accessApi } from '#shared/wire/routes/access.ts'
import { call } from '../../api/call.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { daysFromNow, today } from '../../lib/dates.ts'
import { PAUSES } from '../../lib/pauses.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useRecord } from '../../sync/record/useRecord.ts'
import { Button } from '../../ui/Button.tsx'
import { ConfirmButton } from '../../ui/ConfirmDialog.tsx'
import { CopyButton } from '../../ui/CopyButton.tsx'
import { DateField } from '../../ui/DateField.tsx'
import { Dialog, FormDialog } from '../../ui/Dialog.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { Checkbox } from '../../ui/Field.tsx'
import { Loading } from '../../ui/Loading.tsx'
import { LocalOnlyNote } from '../../ui/LocalOnlyNote.tsx'
import { useMe } from '../../ui/useMe.ts'
import { useServerData } from '../../ui/useServerData.ts'
import { markHandled } from './handledReminders.ts'
import { peopleWords } from '../share/messages/people.ts'
import { consultationWords } from './messages.ts'
import { useGroupMessage } from './useGroupMessage.ts'
import './consultation.css'

const DEFAULT_DAYS = 7

type Props = { session: PlanSession; onClose: () => void }

/** A week from now, or the eve of the meeting if that is sooner. */
function defaultDate(state: PlanState): string {
  const inAWeek = daysFromNow(DEFAULT_DAYS).slice(0, 10)
  const { date } = meetingOf(state)
  if (date === null || date <= today() || date > inAWeek) return inAWeek
  return new Date(Date.parse(date) - 1).toISOString().slice(0, 10)
}

const deadlineOn = (date: string): ConsultationDeadline => ({
  date,
  closesAt: new Date(`${date}T23:59:59.999`).getTime() + 1,
})

/** Starts a consultation, or changes its deadline. */
function DeadlineForm({ session: { journal, plan }, onSaved, onClose }: Props & { onSaved: () => void }) {
  const words = useMessages(consultationWords)
  const common = useMessages(commonWords)
  const [state] = useState(journal.state.get)
  const isOpen = state.stage === 'consultation'
  const [date, setDate] = useState(() => (isOpen && state.consultation.deadline?.date) || defaultDate(state))
  const [sharesPlan, setSharesPlan] = useState(true)
  const { data: audience = [] } = useServerData(isOpen ? null : 'audience', () =>
    call(accessApi.audience, { params: { plan } }),
  )
  const delegates = audience
    .filter(
      ({ via, role, joinedAt, guest }) =>
        via === null && !guest && (role === 'delegate' || joinedAt === null),
    )
    .map(({ id }) => id)
  const run = async (): Promise<void> => {
    if (sharesPlan && delegates.length > 0)
      await call(accessApi.share, { params: { plan }, body: { users: delegates, shared: true } })
    await journal.submit({ kind: 'consultation-opened', deadline: deadlineOn(date) })
    onSaved()
  }
  return (
    <FormDialog
      help="consultation"
      title={isOpen ? words.changeDeadline : words.title}
      action={{ label: isOpen ? common.save : words.start, run }}
      onClose={onClose}
    >
      <p>{isOpen ? words.linkFollows : words.intro}</p>
      <DateField
        label={words.deadline}
        required
        limits={deadlineDates(today())}
        value={date}
        onChange={setDate}
      />
      {delegates.length > 0 && (
        <Checkbox label={words.shareWith(delegates.length)} checked={sharesPlan} onChange={setSharesPlan} />
      )}
    </FormDialog>
  )
}

/** The message for the group chat. Right after the start, copying it is the last thing to do, and closes the dialog. */
function GroupMessage({ session, isNew, onEdit, onClose }: Props & { isNew: boolean; onEdit: () => void }) {
  const me = useMe()
  const words = useMessages(consultationWords)
  const { notShareable } = useMessages(peopleWords)
  const { message, error } = useGroupMessage(session, 'announcement')
  const consultation = useRecord(session.journal, 'consultation').state
  const { deadline } = consultation
  const [now] = useState(Date.now)
  const [isCopied, setCopied] = useState(false)
  useEffect(() => {
    if (!isCopied || !isNew) return undefined
    const timer = setTimeout(onClose, PAUSES.closeAfterCopy)
    return () => clearTimeout(timer)
  }, [isCopied, isNew, onClose])
  const end = async (): Promise<void> => {
    await session.journal.submit({ kind: 'stage', stage: 'draft' })
    onClose()
  }
  const onCopied = (): void => {
    markHandled(me.user.id, announcementKey(session.plan, consultation))
    setCopied(true)
  }
  const isOver = deadline !== null && deadline.closesAt <= now
  return (
    <Dialog help="consultation" size="large" title={isOver ? words.title : words.sendTitle} onClose={onClose}>
      <div className="stack">
        {!isOver && <LocalOnlyNote>{notShareable}</LocalOnlyNote>}
        <ErrorNote error={error} />
        {isOver && <p>{words.isOver}</p>}
        {!isOver && message === null && error === undefined && <Loading className="soft" />}
        {!isOver && message !== null && (
          <>
            <p className="group-message prewrap">{message}</p>
            <div className="row">
              <CopyButton variant="primary" autoFocus text={message} onCopied={onCopied} />
            </div>
            <p className="soft">{words.linkScope}</p>
          </>
        )}
        {!isNew && (
          <div className="row">
            <Button variant={isOver ? 'primary' : 'secondary'} onClick={onEdit}>
              {words.changeDeadline}
            </Button>
            <ConfirmButton
              variant="quiet"
              action={words.backToDraft}
              title={words.backToDraft}
              body={words.backToDraftHint}
              onConfirm={end}
            />
          </div>
        )}
      </div>
    </Dialog>
  )
}

/** In a draft: the deadline, then the message. During a consultation: the message again, and its settings. */
export default function StartConsultationDialog({ session, onClose }: Props) {
  const [isNew] = useState(() => session.journal.state.get().stage !== 'consultation')
  const [isEditing, setEditing] = useState(isNew)
  const showMessage = (): void => setEditing(false)
  return isEditing ? (
    <DeadlineForm session={session} onSaved={showMessage} onClose={isNew ? onClose : showMessage} />
  ) : (
    <GroupMessage session={session} isNew={isNew} onEdit={() => setEditing(true)} onClose={onClose} />
  )
}
