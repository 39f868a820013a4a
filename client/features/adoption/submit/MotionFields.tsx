import type { UserId } from '#shared/plan/ids.ts'
import { rollOf, ruleFor } from '#shared/record/adoption/bodies.ts'
import type { MeetingMethod } from '#shared/record/adoption/events.ts'
import { MAX_VOTERS } from '#shared/record/adoption/rule.ts'
import { deadlineDates } from '#shared/record/dates.ts'
import { Role } from '#shared/record/roles.ts'
import type { MemberRow } from '#shared/wire/api.ts'
import { commonWords } from '../../../i18n/common.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { daysFromNow, today } from '../../../lib/dates.ts'
import { Button } from '../../../ui/Button.tsx'
import { DateField } from '../../../ui/DateField.tsx'
import { Checkbox, NumberField, RadioRow } from '../../../ui/Field.tsx'
import { useMe } from '../../../ui/useMe.ts'
import {
  BodyField,
  MeetingDateField,
  MeetingNameField,
  PaperFields,
  QuorumField,
} from '../details/fields.tsx'
import { detailWords } from '../messages/details.ts'
import { voteFormWords } from '../messages/voteForm.ts'
import { NoteField, TallyFields } from '../TallyFields.tsx'
import { changeMethod, changeVoters, eligibleOf, type MotionProps } from './motionDraft.ts'
import { RuleFields } from './RuleFields.tsx'

type Props = {
  members: readonly MemberRow[]
  chosen: ReadonlySet<UserId>
  onChange: (chosen: ReadonlySet<UserId>) => void
}

/** Members by role. A role's checkbox ticks all of its people. */
function PeoplePicker({ members, chosen, onChange }: Props) {
  const words = useMessages(voteFormWords)
  const common = useMessages(commonWords)
  const checkbox = (label: string, ids: readonly UserId[]) => (
    <Checkbox
      key={ids[0]}
      label={label}
      checked={ids.every((id) => chosen.has(id))}
      onChange={(checked) =>
        onChange(new Set(checked ? [...chosen, ...ids] : [...chosen].filter((id) => !ids.includes(id))))
      }
    />
  )
  return Role.options.map((role) => {
    const people = members.filter((member) => member.role === role)
    return (
      people.length > 0 && (
        <div key={role} className="people-picker" role="group" aria-label={common.role[role]}>
          <strong>
            {checkbox(
              common.role[role],
              people.map(({ id }) => id),
            )}
          </strong>
          <div className="row">
            {people.map(({ id, name, joinedAt, guest }) => {
              const note = guest ? words.guest : joinedAt === null && words.notJoined
              return checkbox(note ? common.noted(name, note) : name, [id])
            })}
          </div>
        </div>
      )
    )
  })
}

/** The voters and the tellers, folded away. */
function RollFields({ draft, members, onChange }: MotionProps) {
  const { user } = useMe()
  const words = useMessages(voteFormWords)
  const voters = rollOf(draft, members).map(({ id }) => id)
  const hasRoster = draft.method === 'named' || voters.length === eligibleOf(draft, members)
  const possibleTellers = members.filter(({ id, joinedAt }) => id !== user.id && joinedAt !== null)
  return (
    <>
      <details>
        <summary>{hasRoster ? words.roster(voters.length) : words.noRoster}</summary>
        <p className="hint">
          {members.length === 0 ? words.rosterOffline : hasRoster ? words.rosterHint : words.rosterDiffers}
        </p>
        <PeoplePicker
          members={members}
          chosen={new Set(voters)}
          onChange={(chosen) => onChange(changeVoters(draft, members, chosen))}
        />
      </details>
      {draft.method === 'paper' && possibleTellers.length > 0 && (
        <details>
          <summary>{words.tellers(draft.tellers.length)}</summary>
          <PeoplePicker
            members={possibleTellers}
            chosen={new Set(draft.tellers)}
            onChange={(chosen) => onChange({ tellers: [...chosen] })}
          />
        </details>
      )}
    </>
  )
}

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
        <MeetingNameField {...details} />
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
      <QuorumField {...details} />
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
