import { useState } from 'react'
import { correctedMeetingFields, type MeetingRecord } from '#shared/record/adoption/corrections.ts'
import { meetingRecordOf, type Round, wasAdopted, withChanges } from '#shared/record/adoption/rounds.ts'
import { heldMeetingDates } from '#shared/record/dates.ts'
import { NO_DETAILS } from '#shared/record/meeting.ts'
import { formatScreenDate } from '../../../i18n/dates.ts'
import { useLanguage } from '../../../i18n/language.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { refusals } from '../../../i18n/refusals.ts'
import { today } from '../../../lib/dates.ts'
import { joinWords } from '../../../lib/joinWords.ts'
import type { Journal } from '../../../sync/record/journal.ts'
import { DateField } from '../../../ui/DateField.tsx'
import { FormDialog } from '../../../ui/Dialog.tsx'
import { Field } from '../../../ui/Field.tsx'
import { SelectField } from '../../../ui/Select.tsx'
import { useDraft } from '../../../ui/useDraft.ts'
import { useMe } from '../../../ui/useMe.ts'
import { stageWords } from '../../stage/messages.ts'
import { MAX_DETAIL_LENGTH } from '../details/fields.tsx'
import { ballotWords } from '../messages/ballot.ts'
import { correctionWords } from '../messages/correction.ts'
import { detailWords } from '../messages/details.ts'
import { sendStep } from '../sendStep.ts'
import type { PlanProps } from '../steps.ts'
import { previewResult, type TallyDraft, tallyOfDraft, wordsOfTally } from '../tallyDraft.ts'
import { TallyFields } from '../TallyFields.tsx'
import { ReasonField } from './ReasonField.tsx'

type Meeting = { round: Round; before: MeetingRecord }
type Form = Meeting &
  Pick<MeetingRecord, 'meeting' | 'date' | 'eligible'> & { counts: TallyDraft; reason: string }

/** Newest first. */
const meetingsOf = ({ state }: Journal): Meeting[] =>
  state
    .get()
    .rounds.flatMap((round) => {
      const before = meetingRecordOf(round)
      return before === null ? [] : { round, before }
    })
    .toReversed()

/** Starts from a correction that the server refused, if there is one. */
function formOf({ waiting }: Journal, { round, before }: Meeting): Form {
  const refused = waiting
    .get()
    .flatMap(({ body, refused }) => (refused && body.kind === 'meeting-corrected' ? body : []))
    .findLast((body) => body.round === round.id)
  const { meeting, date, eligible, ...counts } = refused ? withChanges(before, refused) : before
  return { round, before, meeting, date, eligible, counts, reason: refused?.reason ?? '' }
}

/** 更正: a recorded meeting's date, name or tally. */
export default function CorrectionDialog({ session, onClose }: PlanProps & { onClose: () => void }) {
  const me = useMe()
  const language = useLanguage()
  const words = useMessages(correctionWords)
  const labels = useMessages(detailWords)
  const { status } = useMessages(ballotWords)
  const steps = useMessages(stageWords).step
  const sentences = useMessages(refusals)
  const [meetings] = useState(() => meetingsOf(session.journal))
  const [first] = useState(() => meetings[0] && formOf(session.journal, meetings[0]))
  const kept = useDraft(session.journal, {
    name: 'meeting correction',
    label: steps.correct,
    initial: first,
    words: (typed) => joinWords(typed?.reason, typed?.meeting, typed && wordsOfTally(typed.counts)),
    basis: () => meetings.map((one) => [one.round.id, one.round.status, one.before]),
  })
  const { value: form, set: setForm } = kept
  const close = kept.closing(onClose)
  if (form === undefined) return null
  const change = (fields: Partial<Form>): void => setForm({ ...form, ...fields })
  const { round, before, date, eligible, reason } = form
  const tally = tallyOfDraft(form.counts, { ...NO_DETAILS, date })
  const after = { ...tally, eligible, meeting: form.meeting.trim() }
  const changes = Object.fromEntries(
    correctedMeetingFields(before, after).map((field) => [field, after[field]]),
  )
  const result = previewResult(round.rule, eligible, tally)
  const passes = result?.outcome === 'adopted'
  const needsNewVote = passes && !wasAdopted(round)
  const consequence =
    (needsNewVote && sentences['record-again']) ||
    (passes
      ? round.status === 'void' && words.willStand
      : result && round.status === 'adopted' && words.willVoid)
  const { id, fingerprint } = round
  const run = () =>
    sendStep(me, session, {
      kind: 'meeting-corrected',
      round: id,
      fingerprint,
      changes,
      reason,
      on: today(),
    }).then(close)
  const disabled = result === null || needsNewVote || Object.keys(changes).length === 0
  return (
    <FormDialog
      help="corrections"
      title={steps.correct}
      footer={
        consequence && (
          <p className="small strong" role="status">
            {consequence}
          </p>
        )
      }
      action={{ label: words.confirm, run, disabled }}
      onClose={close}
    >
      <div className="compact meeting-fields">
        <p className="soft">{words.intro}</p>
        {meetings.length > 1 && (
          <SelectField<string>
            label={words.which}
            options={meetings.map((one) => ({
              value: one.round.id,
              label: `${formatScreenDate(one.before.date, language)} · ${status[one.round.status]}`,
            }))}
            value={id}
            onChange={(chosen) => {
              const next = meetings.find((one) => one.round.id === chosen)
              if (next) setForm(formOf(session.journal, next))
            }}
          />
        )}
        <div className="meeting-name">
          <Field
            label={labels.name}
            required
            maxLength={MAX_DETAIL_LENGTH}
            value={form.meeting}
            onChange={(meeting) => change({ meeting })}
          />
          <DateField
            label={labels.date}
            required
            limits={heldMeetingDates(today())}
            stored={before.date}
            value={date}
            onChange={(typed) => change({ date: typed })}
          />
        </div>
        <TallyFields
          draft={form.counts}
          onChange={(counts) => change({ counts })}
          meeting={NO_DETAILS}
          rule={round.rule}
          eligible={eligible}
          onEligible={(count) => change({ eligible: count })}
          hasTellers
        />
        <ReasonField hint={words.reasonHint} value={reason} onChange={(typed) => change({ reason: typed })} />
      </div>
    </FormDialog>
  )
}
