import { ruleFor } from '#shared/record/adoption/bodies.ts'
import type { MeetingMethod } from '#shared/record/adoption/events.ts'
import { MAX_VOTERS } from '#shared/record/adoption/rule.ts'
import { deadlineDates } from '#shared/record/dates.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { daysFromNow, today } from '../../../lib/dates.ts'
import { Button } from '../../../ui/Button.tsx'
import { DateField } from '../../../ui/DateField.tsx'
import { NumberField, RadioRow } from '../../../ui/Field.tsx'
import { useMe } from '../../../ui/useMe.ts'
import { BodyField, MeetingDateField, NameField, PaperFields } from '../details/fields.tsx'
import { detailWords } from '../messages/details.ts'
import { voteFormWords } from '../messages/voteForm.ts'
import { NoteField, TallyFields } from '../TallyFields.tsx'
import { changeMethod, eligibleOf, type MotionProps } from './motionDraft.ts'
import { RollFields } from './RollFields.tsx'
import { RuleFields } from './RuleFields.tsx'

/** The two questions, and the little that does not follow from them. */
export function MotionQuestions(props: MotionProps) {
  const { draft, members, onChange } = props
  const words = useMessages(voteFormWords)
  const { shareable } = useMe()
  const { method } = draft
  const details = { details: draft, onChange }
  const eligible = eligibleOf(draft, members)
  const onEligible = (count: number): void => onChange({ eligible: count })
  const liftsSecrecy = method === 'named' && ruleFor(draft, null).secret
  return (
    <>
      <BodyField {...details} />
      <div className="meeting-question">
        <strong aria-hidden>{words.method}</strong>
        <RadioRow<MeetingMethod>
          label={words.method}
          options={words.methods}
          value={method}
          onChange={(next) => onChange(changeMethod(draft, next))}
        />
        <p className={liftsSecrecy ? 'hint text-warn' : 'hint'}>
          {liftsSecrecy ? words.namedInsteadOfSecret : words.hints[method]}
        </p>
        {method === 'named' && !shareable && <p className="hint text-warn">{words.localOnly}</p>}
      </div>
      <div className="meeting-name">
        <NameField {...details} />
        {method !== 'named' && <MeetingDateField {...details} isHeld={method === 'held'} />}
        {method !== 'held' && (
          <NumberField
            label={words.counts.eligible}
            required
            min={1}
            max={MAX_VOTERS}
            value={eligible}
            onChange={onEligible}
          />
        )}
      </div>
      {method === 'held' && (
        <TallyFields
          draft={draft.tally}
          onChange={(tally) => onChange({ tally })}
          meeting={draft}
          rule={ruleFor(draft, method)}
          eligible={eligible}
          onEligible={onEligible}
        />
      )}
    </>
  )
}

function PeriodFields({ draft, onChange }: MotionProps) {
  const words = useMessages(voteFormWords)
  const { noticeDays } = ruleFor(draft, draft.method)
  const time = (name: 'opensAt' | 'closesAt') => (
    <DateField
      label={words[name]}
      hasTime
      limits={deadlineDates(today())}
      value={draft[name]}
      onChange={(value) => onChange({ [name]: value })}
    />
  )
  return (
    <details>
      <summary>{words.period}</summary>
      <div className="columns">
        {time('opensAt')}
        {draft.method === 'named' && time('closesAt')}
      </div>
      {noticeDays > 0 && (
        <Button small onClick={() => onChange({ opensAt: daysFromNow(noticeDays) })}>
          {words.notice(noticeDays)}
        </Button>
      )}
    </details>
  )
}

/** What was derived, and what few chairs need: each folded to one line. */
export function MotionFolds(props: MotionProps) {
  const { draft, onChange } = props
  const { more } = useMessages(detailWords)
  const isHeld = draft.method === 'held'
  return (
    <>
      <RuleFields draft={draft} onChange={onChange} />
      <RollFields {...props} />
      {!isHeld && <PeriodFields {...props} />}
      <details>
        <summary>{more}</summary>
        <PaperFields details={draft} onChange={onChange} />
        {isHeld && <NoteField draft={draft.tally} onChange={(tally) => onChange({ tally })} />}
      </details>
    </>
  )
}
