import { useEffect, useState, useSyncExternalStore } from 'react'
import { unanswered } from '../../../shared/consultation/progress.ts'
import { mayWrite } from '../../../shared/record/permissions.ts'
import { formatDate } from '../../i18n/dates.ts'
import type { PlanProps } from '../adoption/steps.ts'
import { useLanguage } from '../../i18n/language.ts'
import { consultationWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { useNames } from '../../ui/useNames.ts'
import { useRecord } from '../../sync/record/useRecord.ts'
import { useMe } from '../../ui/useMe.ts'
import { Button } from '../../ui/Button.tsx'
import { BulkAnswerDialog, DeadlineDialog, ProgressDialog, ReportDialog } from './dialogs.ts'
import './consultation.css'

function onVisibilityChange(listener: () => void): () => void {
  document.addEventListener('visibilitychange', listener)
  return () => document.removeEventListener('visibilitychange', listener)
}

/** Records that the user has seen the plan. A failure is not shown; it is retried on the next connection. */
function useReadReceipt({ session: { journal, facts } }: PlanProps): void {
  const me = useMe()
  const isUnread = useSyncExternalStore(journal.state.subscribe, () => {
    const { stage, consultation } = journal.state.get()
    return stage === 'consultation' && !consultation.readers.has(me.user.id)
  })
  const isConnected = useSyncExternalStore(facts.subscribe, () => facts.get().connected)
  const isVisible = useSyncExternalStore(onVisibilityChange, () => !document.hidden)
  useEffect(() => {
    if (isUnread && isConnected && isVisible)
      journal.submit({ kind: 'consultation-read' }).catch((cause) => console.warn('read receipt:', cause))
  }, [journal, isUnread, isConnected, isVisible])
}

const DIALOGS = {
  answer: BulkAnswerDialog,
  deadline: DeadlineDialog,
  progress: ProgressDialog,
  report: ReportDialog,
}

function ConsultationButton({
  dialog,
  label,
  ...props
}: PlanProps & { dialog: keyof typeof DIALOGS; label: string }) {
  const [isOpen, setOpen] = useState(false)
  const Dialog = DIALOGS[dialog]
  return (
    <>
      <Button aria-haspopup="dialog" onClick={() => setOpen(true)}>
        {label}
      </Button>
      {isOpen && <Dialog {...props} onClose={() => setOpen(false)} />}
    </>
  )
}

/** Offers the report at any stage, if there was a consultation or an answer. */
export function ReportButton(props: PlanProps) {
  const words = useMessages(consultationWords)
  const { readers, answers } = useRecord(props.session.journal, 'consultation').state
  return (
    readers.size + answers.size > 0 && <ConsultationButton {...props} dialog="report" label={words.report} />
  )
}

function everyMinute(listener: () => void): () => void {
  const timer = setInterval(listener, 60_000)
  return () => clearInterval(timer)
}

/** Shown above the text during a consultation, and in a draft that has been through one. */
export default function ConsultationCard(props: PlanProps) {
  const me = useMe()
  const { role } = me
  const { journal } = props.session
  const words = useMessages(consultationWords)
  const language = useLanguage()
  const stage = useRecord(journal, 'stage').state
  const { deadline, readers } = useRecord(journal, 'consultation').state
  const threads = useSyncExternalStore(journal.threads.subscribe, journal.threads.get)
  const isOver = useSyncExternalStore(everyMinute, () => Date.now() >= (deadline?.closesAt ?? Infinity))
  useReadReceipt(props)
  // Stores the authors' names, for answering offline.
  useNames(journal, stage === 'consultation' && mayWrite(role, stage) ? threads : [])
  if (stage === 'draft' && readers.size > 0 && threads.length > 0)
    return (
      <section className="plan-banner consultation-card" aria-label={words.title}>
        <p>{words.ended}</p>
        <ReportButton {...props} />
      </section>
    )
  if (stage !== 'consultation') return null
  return (
    <section className="plan-banner consultation-card" aria-label={words.title}>
      <p>
        <strong>
          {deadline
            ? words[isOver ? 'closed' : 'openUntil'](formatDate(deadline.date, language))
            : words.open}
        </strong>{' '}
        {role === 'delegate' && !isOver && words.howTo}
      </p>
      <div className="row">
        {role === 'chair' && <ConsultationButton {...props} dialog="progress" label={words.progress} />}
        {mayWrite(role, stage) && (
          <ConsultationButton
            {...props}
            dialog="answer"
            label={words.answerOpen(unanswered(threads).length)}
          />
        )}
        <ReportButton {...props} />
        {role === 'chair' && <ConsultationButton {...props} dialog="deadline" label={words.changeDeadline} />}
      </div>
    </section>
  )
}
