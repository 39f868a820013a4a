import { rollOf } from '#shared/record/adoption/bodies.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { useMe } from '../../../ui/useMe.ts'
import { voteFormWords } from '../messages/voteForm.ts'
import { changeVoters, eligibleOf, type MotionProps } from './motionDraft.ts'
import { PeoplePicker } from './PeoplePicker.tsx'

/** The voters and the tellers, folded away. */
export function RollFields({ draft, members, onChange }: MotionProps) {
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
