import { MAX_COMMENT_LENGTH } from '#shared/plan/validation/limits.ts'
import type { MeetingDetails } from '#shared/record/adoption/events.ts'
import { MAX_VOTERS, type VotingRule } from '#shared/record/adoption/rule.ts'
import { useMessages } from '../../i18n/messages.ts'
import { refusals } from '../../i18n/refusals.ts'
import { Button } from '../../ui/Button.tsx'
import { Field, NumberField } from '../../ui/Field.tsx'
import { Forecast } from './Arithmetic.tsx'
import { NamesField } from './details/fields.tsx'
import { voteFormWords } from './messages/voteForm.ts'
import { isConsistent, previewResult, type TallyDraft, tallyOfDraft, unanimous } from './tallyDraft.ts'

type DraftProps = { draft: TallyDraft; onChange: (draft: TallyDraft) => void }
type Props = DraftProps & {
  meeting: MeetingDetails
  rule: VotingRule
  eligible: number
  /** Absent once the round has fixed the number. */
  onEligible?: (eligible: number) => void
  hasTellers?: boolean
}

export function NoteField({ draft, onChange }: DraftProps) {
  return (
    <Field
      label={useMessages(voteFormWords).note}
      maxLength={MAX_COMMENT_LENGTH}
      value={draft.note ?? ''}
      onChange={(note) => onChange({ ...draft, note })}
    />
  )
}

export function TallyFields(props: Props) {
  const { draft, onChange, meeting, rule, eligible, onEligible, hasTellers = false } = props
  const words = useMessages(voteFormWords)
  const sentences = useMessages(refusals)
  const tally = tallyOfDraft(draft, meeting)
  const result = previewResult(rule, eligible, tally)
  const isEntered = ![eligible, tally.present, tally.yes].some(Number.isNaN)
  const count = (name: 'present' | 'yes' | 'no' | 'abstain' | 'invalid') => (
    <NumberField
      label={words.counts[name]}
      value={draft[name] ?? NaN}
      onChange={(value) => onChange({ ...draft, [name]: value })}
    />
  )
  return (
    <>
      <div className="columns tally-counts">
        <NumberField
          label={words.counts.eligible}
          max={MAX_VOTERS}
          disabled={!onEligible}
          value={eligible}
          onChange={(value) => onEligible?.(value)}
        />
        {count('present')}
        {count('yes')}
        {count('no')}
        {count('abstain')}
        {(rule.secret || Boolean(draft.invalid)) && count('invalid')}
      </div>
      <p className="row nowrap">
        <Button small disabled={!(eligible > 0)} onClick={() => onChange(unanimous(draft, eligible))}>
          {words.unanimous}
        </Button>
        {!isEntered && <span className="hint">{eligible > 0 ? words.enterCounts : words.enterEligible}</span>}
      </p>
      {result !== null && <Forecast rule={rule} result={result} />}
      {isEntered && !isConsistent(eligible, tally) && (
        <p className="warning-note small" role="status">
          {sentences['tally-invalid']}
        </p>
      )}
      {rule.secret && !hasTellers && (
        <NamesField
          label={words.signedBy}
          required
          value={draft.signedBy ?? []}
          onChange={(signedBy) => onChange({ ...draft, signedBy })}
        />
      )}
    </>
  )
}
