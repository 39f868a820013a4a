import type { ReactNode } from 'react'
import { MAX_VOTERS } from '../../../../shared/adoption/rule.ts'
import type { UserId } from '../../../../shared/plan/ids.ts'
import type { MemberRow } from '../../../../shared/wire/api.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { voteFormWords } from '../messages/voteForm.ts'
import { daysFromNow } from '../../../lib/dates.ts'
import { DateField, TallyFields } from '../TallyFields.tsx'
import { eligibleOf, type MotionDraft, votersOf } from './motionDraft.ts'
import { PeoplePicker } from './PeoplePicker.tsx'
import { RuleFields } from './RuleFields.tsx'
import { Button } from '../../../ui/Button.tsx'
import { Field, NumberField, RadioRow } from '../../../ui/Field.tsx'

type Props = {
  draft: MotionDraft
  members: readonly MemberRow[]
  chair: UserId
  /** Warnings, shown above the sections that few chairs need. */
  children: ReactNode
  onChange: (fields: Partial<MotionDraft>) => void
}

export function MotionFields({ draft, members, chair, children, onChange }: Props) {
  const words = useMessages(voteFormWords)
  const { mode, rule } = draft
  const voters = votersOf(draft, members)
  const eligible = eligibleOf(draft, members)
  const hasRoster = voters.length === eligible
  const possibleTellers = members.filter(({ id, joinedAt }) => id !== chair && joinedAt !== null)
  const time = (name: 'opensAt' | 'closesAt') => (
    <Field
      label={words[name]}
      type="datetime-local"
      value={draft[name]}
      onChange={(value) => onChange({ [name]: value })}
    />
  )
  return (
    <>
      <RadioRow
        label={words.mode}
        options={words.modes}
        value={mode}
        onChange={(mode) => onChange({ mode })}
      />
      <div className="columns">
        <Field
          label={words.meeting}
          required
          maxLength={200}
          value={draft.meeting}
          onChange={(meeting) => onChange({ meeting })}
        />
        {mode === 'held' && <DateField draft={draft.tally} onChange={(tally) => onChange({ tally })} />}
        {mode === 'meeting' && (
          <NumberField
            label={words.counts.eligible}
            required
            min={1}
            max={MAX_VOTERS}
            value={eligible}
            onChange={(eligible) => onChange({ eligible })}
          />
        )}
      </div>
      {mode === 'held' ? (
        <TallyFields
          draft={draft.tally}
          onChange={(tally) => onChange({ tally })}
          rule={rule}
          eligible={eligible}
          onEligible={(eligible) => onChange({ eligible })}
        />
      ) : (
        <>
          <div className="columns">
            {time('opensAt')}
            {mode === 'named' && time('closesAt')}
          </div>
          {rule.noticeDays > 0 && (
            <Button onClick={() => onChange({ opensAt: daysFromNow(rule.noticeDays) })}>
              {words.notice(rule.noticeDays)}
            </Button>
          )}
          <p className="soft">{words.freezes}</p>
        </>
      )}
      {children}
      <RuleFields rule={rule} onChange={(rule) => onChange({ rule })} />
      <details open={mode === 'named'}>
        <summary>{hasRoster ? words.roster(eligible) : words.noRoster}</summary>
        <p className="soft">
          {members.length === 0 ? words.rosterOffline : hasRoster ? words.rosterHint : words.rosterDiffers}
        </p>
        <PeoplePicker
          members={members}
          chosen={new Set(voters.map(({ id }) => id))}
          onChange={(voters) => onChange({ voters, eligible: undefined })}
        />
      </details>
      {mode === 'meeting' && possibleTellers.length > 0 && (
        <details open={rule.secret}>
          <summary>{words.tellers(draft.tellers.size)}</summary>
          <PeoplePicker
            members={possibleTellers}
            chosen={draft.tellers}
            onChange={(tellers) => onChange({ tellers })}
          />
        </details>
      )}
    </>
  )
}
