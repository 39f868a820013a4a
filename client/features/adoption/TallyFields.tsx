import { MAX_VOTERS, Rule } from '../../../shared/adoption/rule.ts'
import { useMessages } from '../../i18n/messages.ts'
import { refusals } from '../../i18n/refusals.ts'
import { voteFormWords } from './messages/voteForm.ts'
import { Forecast } from './Arithmetic.tsx'
import { today } from '../../lib/dates.ts'
import { previewResult, type TallyDraft, tallyOfDraft } from './tallyDraft.ts'
import { Field, NumberField } from '../../ui/Field.tsx'

type DraftProps = { draft: TallyDraft; onChange: (draft: TallyDraft) => void }
type Props = DraftProps & {
  rule: Rule
  eligible: number
  /** Absent once the round has fixed the number. */
  onEligible?: (eligible: number) => void
  hasTellers?: boolean
}

export function DateField({ draft, onChange }: DraftProps) {
  const words = useMessages(voteFormWords)
  return (
    <Field
      label={words.date}
      type="date"
      required
      max={today()}
      value={draft.date}
      onChange={(date) => onChange({ ...draft, date })}
    />
  )
}

export function TallyFields({ draft, onChange, rule, eligible, onEligible, hasTellers = false }: Props) {
  const words = useMessages(voteFormWords)
  const sentences = useMessages(refusals)
  const tally = tallyOfDraft(draft, eligible)
  const result = previewResult(rule, eligible, tally)
  const count = (name: 'present' | 'yes' | 'no' | 'abstain' | 'invalid') => (
    <NumberField
      label={words.counts[name]}
      value={draft[name] ?? tally[name]}
      onChange={(value) => onChange({ ...draft, [name]: value })}
    />
  )
  const text = (name: 'place' | 'presider' | 'recorder' | 'note' | 'observers' | 'signedBy') => (
    <Field
      label={words[name]}
      required={name === 'signedBy'}
      maxLength={200}
      value={draft[name] ?? ''}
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
      {result !== null && <Forecast rule={rule} result={result} />}
      {result === null && Rule.safeParse(rule).success && (
        <p className="warning-note" role="status">
          {eligible > 0 ? sentences['tally-invalid'] : words.enterCounts}
        </p>
      )}
      {rule.secret && !hasTellers && text('signedBy')}
      <details>
        <summary>{words.minutes}</summary>
        <div className="columns">
          {text('place')}
          {text('presider')}
          {text('recorder')}
        </div>
        {text('observers')}
        {text('note')}
      </details>
    </>
  )
}
