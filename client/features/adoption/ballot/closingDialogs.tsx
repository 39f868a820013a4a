/** The dialogs that can end a round. */
import { useState } from 'react'
import { canClose } from '../../../../shared/adoption/decide.ts'
import { resultOf, type Round } from '../../../../shared/adoption/rounds.ts'
import { MAX_COMMENT_LENGTH } from '../../../../shared/wire/limits.ts'
import { ballotWords } from '../messages/ballot.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { refusals } from '../../../i18n/refusals.ts'
import { stepWords } from '../messages/steps.ts'
import { voteFormWords } from '../messages/voteForm.ts'
import { Consequence, Forecast } from '../Arithmetic.tsx'
import { today } from '../../../lib/dates.ts'
import { sendStep } from '../sendStep.ts'
import type { RoundDialogProps } from '../steps.ts'
import { draftOfTally, previewResult, type TallyDraft, tallyOfDraft } from '../tallyDraft.ts'
import { DateField, TallyFields } from '../TallyFields.tsx'
import { useMe } from '../../../ui/useMe.ts'
import { FormDialog } from '../../../ui/Dialog.tsx'
import { Field } from '../../../ui/Field.tsx'
import type { Me } from '../../../../shared/wire/api.ts'

type DecidingProps = RoundDialogProps & { onAdopted: () => void }

const reference = ({ id, fingerprint }: Round) => ({ round: id, fingerprint })

export function AnnounceDialog(props: DecidingProps) {
  const me = useMe()
  const { round, onAdopted, onClose } = props
  const words = useMessages(ballotWords)
  const form = useMessages(voteFormWords)
  const steps = useMessages(stepWords)
  const sentences = useMessages(refusals)
  const [note, setNote] = useState('')
  const [openedAt] = useState(Date.now)
  const result = resultOf(round)
  const { outcome, eligible, present } = result
  const passes = outcome === 'adopted'
  const run = () =>
    sendStep(me, props.session, {
      kind: 'round-closed',
      ...reference(round),
      outcome,
      date: today(),
      note,
    }).then(passes ? onAdopted : onClose)
  return (
    <FormDialog
      title={steps.announce}
      footer={<Consequence result={result} />}
      action={{ label: passes ? form.adopt : form.recordFailure, run }}
      onClose={onClose}
    >
      {present < eligible && <p>{words.missing(eligible - present)}</p>}
      {/* Only a warning: the server's clock decides. */}
      {!canClose(round, openedAt) && <p className="warning-note">{sentences['votes-outstanding']}</p>}
      <Forecast rule={round.rule} result={result} />
      <Field label={form.note} maxLength={MAX_COMMENT_LENGTH} value={note} onChange={setNote} />
    </FormDialog>
  )
}

function initialTally(me: Me, { session, round }: RoundDialogProps): TallyDraft {
  const queued = session.journal.waiting
    .get()
    .flatMap(({ body }) => (body.kind === 'tally-entered' && body.round === round.id ? [body.tally] : []))
  const tally = queued.at(-1) ?? round.tally
  return tally ? draftOfTally(tally) : { date: today(), presider: me.user.name }
}

export function TallyDialog(props: DecidingProps) {
  const me = useMe()
  const { round, onAdopted, onClose } = props
  const { rule, eligible } = round
  const form = useMessages(voteFormWords)
  const steps = useMessages(stepWords)
  const [draft, setDraft] = useState(() => initialTally(me, props))
  const tally = tallyOfDraft(draft, eligible)
  const result = previewResult(rule, eligible, tally)
  const hasTellers = round.tellers.length > 0
  const fails = result !== null && result.outcome !== 'adopted'
  const label = hasTellers ? form.toTellers : fails ? form.recordFailure : form.adopt
  const run = () =>
    sendStep(me, props.session, { kind: 'tally-entered', ...reference(round), tally }).then(
      hasTellers || fails ? onClose : onAdopted,
    )
  return (
    <FormDialog
      title={steps.tally}
      footer={<Consequence result={result} />}
      action={{ label, run, disabled: result === null }}
      onClose={onClose}
    >
      <DateField draft={draft} onChange={setDraft} />
      <TallyFields
        draft={draft}
        onChange={setDraft}
        rule={rule}
        eligible={eligible}
        hasTellers={hasTellers}
      />
    </FormDialog>
  )
}

export function ConfirmTallyDialog(props: RoundDialogProps) {
  const me = useMe()
  const words = useMessages(ballotWords)
  const steps = useMessages(stepWords)
  // The numbers must not change between the teller's reading and confirming them.
  const [round] = useState(props.round)
  if (round.tally === null) return null
  const result = resultOf(round)
  const entry = round.tally.id
  const isStale = props.round.tally?.id !== entry
  const run = () =>
    sendStep(me, props.session, { kind: 'tally-confirmed', ...reference(round), entry }).then(props.onClose)
  return (
    <FormDialog
      title={steps.confirm}
      footer={<Consequence result={result} />}
      action={{ label: steps.confirm, run, disabled: isStale }}
      onClose={props.onClose}
    >
      <p>{words.confirmHint}</p>
      <Forecast rule={round.rule} result={result} />
      {isStale && (
        <p className="error-note" role="alert">
          {words.tallyChanged}
        </p>
      )}
    </FormDialog>
  )
}

export function WithdrawDialog(props: RoundDialogProps) {
  const me = useMe()
  const words = useMessages(ballotWords)
  const steps = useMessages(stepWords)
  const [reason, setReason] = useState('')
  const run = () =>
    sendStep(me, props.session, { kind: 'round-withdrawn', ...reference(props.round), reason }).then(
      props.onClose,
    )
  return (
    <FormDialog title={steps.withdraw} action={{ label: steps.withdraw, run }} onClose={props.onClose}>
      <p>{words.withdrawHint}</p>
      <Field
        label={words.reason}
        required
        maxLength={MAX_COMMENT_LENGTH}
        value={reason}
        onChange={setReason}
      />
    </FormDialog>
  )
}
