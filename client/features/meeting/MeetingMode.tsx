import { type ReactNode, useEffect, useMemo, useState } from 'react'
import type { PlanId } from '#shared/plan/ids.ts'
import { currentRound } from '#shared/record/adoption/rounds.ts'
import { NO_DETAILS } from '#shared/record/meeting.ts'
import { useMessages } from '../../i18n/messages.ts'
import { useRecord } from '../../sync/record/useRecord.ts'
import { Button } from '../../ui/Button.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { useMe } from '../../ui/useMe.ts'
import { useMeetingNames } from '../adoption/details/fields.tsx'
import { FrozenTextView } from '../adoption/FrozenTextView.tsx'
import { OutboxNotes } from '../adoption/OutboxNotes.tsx'
import { RoundDialog } from '../adoption/RoundDialog.tsx'
import type { PlanProps, RoundProps, RoundStep } from '../adoption/steps.ts'
import { SubmitDialog, type TextLinks } from '../adoption/submit/SubmitDialog.tsx'
import { usePrefill } from '../adoption/submit/usePrefill.ts'
import { useWriting } from '../comments/useWriting.ts'
import { useFrozenCopy } from '../export/frozenCopy.ts'
import { Ballot, RoundOutcome } from './Ballot.tsx'
import { MeetingDiscussion } from './MeetingDiscussion.tsx'
import { meetingWords } from './messages.ts'
import { type Frame, Slides } from './Slides.tsx'
import { usePaging } from './usePaging.ts'
import { showDocument, useDraftSections } from './useSections.ts'
import './meeting.css'

type RoomProps = Frame & { notes: ReactNode; children: ReactNode }

/** `children`, if any, stand in for the discussion. */
function DraftRoom({
  session,
  onFreeze,
  notes,
  children,
  ...frame
}: RoomProps & PlanProps & { onFreeze: () => void }) {
  const writing = useWriting(session.journal)
  const shown = useDraftSections(session, writing.unsent)
  const paging = usePaging(shown.sections.length)
  return (
    <>
      <Slides {...frame} shown={shown} paging={paging} />
      <div className="stack room" onFocus={writing.onFocus}>
        {notes}
        {children || (
          <MeetingDiscussion
            session={session}
            sections={shown.sections}
            paging={paging}
            onFreeze={onFreeze}
          />
        )}
      </div>
    </>
  )
}

/** Shows the text that the round's code stands for, whatever this device's editor holds. */
function FrozenRoom({ session, round, notes, children, ...frame }: RoomProps & RoundProps) {
  const text = useFrozenCopy(session, round)
  const frozen = text.copy?.frozen.document
  const shown = useMemo(() => frozen && showDocument(frozen), [frozen])
  const paging = usePaging(shown?.sections.length ?? 0)
  return (
    <>
      <Slides {...frame} shown={shown} paging={paging} isAdopted={round.status === 'adopted'}>
        {shown === undefined && <FrozenTextView {...text} />}
      </Slides>
      <div className="stack room">
        {notes}
        {children}
      </div>
    </>
  )
}

function leaveFullScreen(): void {
  if (document.fullscreenElement)
    document.exitFullscreen().catch((cause: unknown) => console.warn('full screen:', cause))
}

type Props = TextLinks & { original?: PlanId | undefined; onClose: () => void }

/** 会议模式: the text on a projector, then the decisions, the freeze, the vote and its result. */
export default function MeetingMode({ original, onClose, ...links }: Props) {
  const { session } = links
  const { role } = useMe()
  const words = useMessages(meetingWords)
  const rounds = useRecord(session.journal, 'rounds').state
  const planned = useRecord(session.journal, 'meeting').state
  const round = currentRound(rounds)
  const last = rounds.at(-1)
  const [step, setStep] = useState<'submit' | RoundStep | null>(null)
  // A failed vote returns the plan to draft, but the room still has to see its result.
  const [dismissed, setDismissed] = useState(round === null ? last?.id : undefined)
  const hasFailed = last?.id !== dismissed && (last?.status === 'rejected' || last?.status === 'no-quorum')
  const prefill = usePrefill(
    step === 'submit' || (role === 'chair' && round === null),
    step === 'submit',
    original,
  )
  const { name } = useMeetingNames({ ...NO_DETAILS, ...planned })
  // The text is corrected in the editor behind the slides, and the meeting goes on.
  const [isEditing, setEditing] = useState(false)
  useEffect(() => leaveFullScreen, [])

  if (isEditing)
    return (
      <section className="plan-stage row meeting-bar" aria-label={words.title}>
        <strong>{words.title}</strong>
        <span className="soft grow">{words.editing}</span>
        <Button small variant="quiet" onClick={onClose}>
          {words.leave}
        </Button>
        <Button small variant="primary" onClick={() => setEditing(false)}>
          {words.backToVote}
        </Button>
      </section>
    )

  const closeStep = (): void => setStep(null)
  const room = {
    session,
    meeting: round?.meeting ?? (planned.body === undefined ? '' : name),
    notes: <OutboxNotes session={session} available={[]} onStep={closeStep} />,
    onClose,
  }
  return (
    <Dialog
      className="meeting-mode"
      aria-label={words.title}
      closeButton="none"
      dismissible={false}
      initialFocus={false}
      onClose={onClose}
    >
      {round === null ? (
        <DraftRoom {...room} onFreeze={() => setStep('submit')}>
          {hasFailed && (
            <>
              <RoundOutcome round={last} />
              <Button onClick={() => setDismissed(last.id)}>{words.resume}</Button>
            </>
          )}
        </DraftRoom>
      ) : (
        <FrozenRoom {...room} round={round}>
          {round.status === 'open' ? (
            <Ballot session={session} round={round} onStep={setStep} />
          ) : (
            <>
              <RoundOutcome round={round} />
              <Button onClick={onClose}>{words.finish}</Button>
            </>
          )}
        </FrozenRoom>
      )}
      {step === 'submit' ? (
        <SubmitDialog
          {...links}
          {...prefill}
          isInRoom
          // Comments are decided in the room.
          onPanel={(panel) => {
            if (panel === 'comments') return closeStep()
            setEditing(true)
            links.onPanel(panel)
          }}
          onGo={(block, thread) => {
            setEditing(true)
            links.onGo(block, thread)
          }}
          onAdopted={closeStep}
          onClose={closeStep}
        />
      ) : (
        step !== null && (
          <RoundDialog session={session} step={step} rounds={rounds} isProjected onClose={closeStep} />
        )
      )}
    </Dialog>
  )
}
