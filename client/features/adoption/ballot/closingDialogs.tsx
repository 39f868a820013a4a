/** The dialogs that can end a round. */
import { useState } from 'react'
import { MAX_COMMENT_LENGTH } from '#shared/plan/validation/limits.ts'
import { canClose } from '#shared/record/adoption/decide.ts'
import type { MeetingDetails, Tally } from '#shared/record/adoption/events.ts'
import { roundResult, type Round } from '#shared/record/adoption/rounds.ts'
import { meetingOf } from '#shared/record/meeting.ts'
import { ballotWords } from '../messages/ballot.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { refusals } from '../../../i18n/refusals.ts'
import { stageWords } from '../../stage/messages.ts'
import { voteFormWords } from '../messages/voteForm.ts'
import { Consequence, Forecast } from '../Arithmetic.tsx'
import { today } from '../../../lib/dates.ts'
import { sendStep } from '../sendStep.ts'
import type { RoundDialogProps } from '../steps.ts'
import { draftOfTally, heldOn, previewResult, tallyOfDraft, wordsOfTally } from '../tallyDraft.ts'
import { MeetingDateField } from '../details/fields.tsx'
import { NoteField, TallyFields } from '../TallyFields.tsx'
import { useMe } from '../../../ui/useMe.ts'
import { FormDialog } from '../../../ui/Dialog.tsx'
import { ErrorText } from '../../../ui/ErrorNote.tsx'
import { Field } from '../../../ui/Field.tsx'
import { useDraft, useTextDraft } from '../../../ui/useDraft.ts'

const reference = ({ id, fingerprint }: Round) => ({ round: id, fingerprint })

/** On a projector the count stays hidden until it is final, so that it cannot sway anyone. */
export function AnnounceDialog({ isProjected, ...props }: RoundDialogProps & { isProjected: boolean }) {
  const me = useMe()
  const { round } = props
  const words = useMessages(ballotWords)
  const form = useMessages(voteFormWords)
  const steps = useMessages(stageWords).step
  const sentences = useMessages(refusals)
  const kept = useTextDraft(props.session.journal, `announce ${round.id}`, steps.announce)
  const note = kept.value
  const onClose = kept.closing(props.onClose)
  const [openedAt] = useState(Date.now)
  const result = roundResult(round)
  const { outcome, eligible, present } = result
  const run = () =>
    sendStep(me, props.session, {
      kind: 'round-closed',
      ...reference(round),
      outcome,
      date: today(),
      note,
    }).then(onClose)
  const label = isProjected ? words.closeVote : outcome === 'adopted' ? form.announce : form.recordFailure
  return (
    <FormDialog
      help="voting"
      title={steps.announce}
      footer={
        isProjected ? (
          <p className="small strong">{words.willClose}</p>
        ) : (
          <Consequence rule={round.rule} result={result} />
        )
      }
      action={{ label, run }}
      onClose={onClose}
    >
      <p>{present < eligible ? words.missing(eligible - present) : words.allVoted(eligible)}</p>
      {/* Only a warning: the server's clock decides. */}
      {!canClose(round, openedAt) && <p className="warning-note">{sentences['votes-outstanding']}</p>}
      {!isProjected && <Forecast rule={round.rule} result={result} />}
      <NoteField draft={{ note }} onChange={(draft) => kept.set(draft.note ?? '')} />
    </FormDialog>
  )
}

/** A count that the server refused, or else the one being corrected. */
function lastTally({ session, round }: RoundDialogProps): Tally | null {
  const queued = session.journal.waiting
    .get()
    .flatMap(({ body }) => (body.kind === 'tally-entered' && body.round === round.id ? [body.tally] : []))
  return queued.at(-1) ?? round.tally
}

export function TallyDialog(props: RoundDialogProps) {
  const me = useMe()
  const { session, round } = props
  const { rule, eligible } = round
  const form = useMessages(voteFormWords)
  const steps = useMessages(stageWords).step
  const [last] = useState(() => lastTally(props))
  const [first] = useState<MeetingDetails>(() => {
    const meeting = meetingOf(session.journal.state.get(), round)
    return { ...meeting, date: heldOn(last?.date ?? meeting.date, today()) }
  })
  const kept = useDraft(session.journal, {
    name: `tally ${round.id}`,
    label: steps.tally,
    initial: { draft: last ? draftOfTally(last) : {}, details: first },
    words: (typed) => wordsOfTally(typed.draft),
    basis: () => last && draftOfTally(last),
  })
  const { draft, details } = kept.value
  const [setDraft, setDetails] = [kept.setter('draft'), kept.setter('details')]
  const onClose = kept.closing(props.onClose)
  const tally = tallyOfDraft(draft, details)
  const result = previewResult(rule, eligible, tally)
  const hasTellers = round.tellers.length > 0
  const fails = result !== null && result.outcome !== 'adopted'
  const label = hasTellers ? form.toTellers : fails ? form.recordFailure : form.announce
  const run = () => sendStep(me, session, { kind: 'tally-entered', ...reference(round), tally }).then(onClose)
  return (
    <FormDialog
      help="voting"
      title={steps.tally}
      footer={<Consequence rule={round.rule} result={result} />}
      action={{ label, run, disabled: result === null }}
      onClose={onClose}
    >
      <div className="compact meeting-fields">
        <TallyFields
          draft={draft}
          onChange={setDraft}
          meeting={details}
          rule={rule}
          eligible={eligible}
          hasTellers={hasTellers}
        />
        <div className="columns meeting-pairs">
          <MeetingDateField
            isHeld
            details={details}
            onChange={(date) => setDetails({ ...details, ...date })}
          />
          <NoteField draft={draft} onChange={setDraft} />
        </div>
      </div>
    </FormDialog>
  )
}

export function ConfirmTallyDialog(props: RoundDialogProps) {
  const me = useMe()
  const words = useMessages(ballotWords)
  const steps = useMessages(stageWords).step
  // The numbers must not change between the teller's reading and confirming them.
  const [round] = useState(props.round)
  if (round.tally === null) return null
  const result = roundResult(round)
  const entry = round.tally.id
  const isStale = props.round.tally?.id !== entry
  const run = () =>
    sendStep(me, props.session, { kind: 'tally-confirmed', ...reference(round), entry }).then(props.onClose)
  return (
    <FormDialog
      help="voting"
      title={steps.confirm}
      footer={<Consequence rule={round.rule} result={result} />}
      action={{ label: steps.confirm, run, disabled: isStale }}
      onClose={props.onClose}
    >
      <p>{words.confirmHint}</p>
      <Forecast rule={round.rule} result={result} />
      {isStale && <ErrorText>{words.tallyChanged}</ErrorText>}
    </FormDialog>
  )
}

export function WithdrawDialog(props: RoundDialogProps) {
  const me = useMe()
  const words = useMessages(ballotWords)
  const steps = useMessages(stageWords).step
  const kept = useTextDraft(
    props.session.journal,
    `withdraw ${props.round.id}`,
    steps.withdraw,
    words.usualReason,
  )
  const reason = kept.value
  const onClose = kept.closing(props.onClose)
  const run = () =>
    sendStep(me, props.session, { kind: 'round-withdrawn', ...reference(props.round), reason }).then(onClose)
  return (
    <FormDialog
      help="voting"
      title={steps.withdraw}
      action={{ label: steps.withdraw, run }}
      onClose={onClose}
    >
      <p>{words.withdrawHint}</p>
      <Field
        label={words.reason}
        required
        maxLength={MAX_COMMENT_LENGTH}
        value={reason}
        onFocus={(event) => event.target.select()}
        onChange={kept.set}
      />
    </FormDialog>
  )
}
