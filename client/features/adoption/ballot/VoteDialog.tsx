import { useState } from 'react'
import { UserId } from '#shared/plan/ids.ts'
import { VoteChoice } from '#shared/record/adoption/events.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { Button } from '../../../ui/Button.tsx'
import { FormDialog } from '../../../ui/Dialog.tsx'
import { ErrorNote } from '../../../ui/ErrorNote.tsx'
import { SelectField } from '../../../ui/Select.tsx'
import { useMe } from '../../../ui/useMe.ts'
import { useTask } from '../../../ui/useTask.ts'
import { useFrozenCopy } from '../../export/frozenCopy.ts'
import { AmendmentRedline } from '../amendment/AmendmentRedline.tsx'
import { FrozenTextView } from '../FrozenTextView.tsx'
import { amendmentWords } from '../messages/amendment.ts'
import { ballotWords } from '../messages/ballot.ts'
import { stageWords } from '../../stage/messages.ts'
import { sendStep } from '../sendStep.ts'
import { type RoundDialogProps, telephoneVoters } from '../steps.ts'

/**
 * Shows the frozen text and casts a vote on the fingerprint that this device computed from it. One press casts it,
 * because it can be changed until the close. No choice is the primary button.
 */
export function VoteDialog({ byTelephone, ...props }: RoundDialogProps & { byTelephone: boolean }) {
  const me = useMe()
  const { session, round, onClose } = props
  const words = useMessages(ballotWords)
  const steps = useMessages(stageWords).step
  const { redline } = useMessages(amendmentWords)
  const text = useFrozenCopy(session, round)
  const { copy } = text
  const task = useTask()
  const [voter, setVoter] = useState(byTelephone ? null : me.user.id)
  const previous = voter === null ? undefined : round.votes.get(voter)
  const ballot = copy && voter && { round: round.id, fingerprint: copy.fingerprint, voter }

  const cast = async (choice: VoteChoice): Promise<void> => {
    if (!ballot) return
    await sendStep(me, session, { kind: 'vote-cast', ...ballot, choice, replaces: previous?.id ?? null })
    onClose()
  }
  const footer = (
    <>
      {byTelephone && (
        <SelectField<string>
          label={words.voter}
          value={voter}
          onChange={(id) => setVoter(UserId.parse(id))}
          options={Object.fromEntries(
            telephoneVoters(round, me.user.id).map(({ id, name }) => [id ?? '', name]),
          )}
        />
      )}
      <p className="hint">{byTelephone ? words.telephoneHint : words.namedHint(me.user.name)}</p>
      <div className="vote-choices" role="group" aria-label={words.choice}>
        {VoteChoice.options.map((choice) => (
          <Button
            key={choice}
            disabled={!ballot}
            aria-busy={task.isRunning}
            aria-current={previous?.choice === choice}
            onClick={() => task.run(() => cast(choice))}
          >
            {words.choices[choice]}
          </Button>
        ))}
      </div>
      <ErrorNote error={task.error} />
    </>
  )
  return (
    <FormDialog
      help="voting"
      wide
      title={byTelephone ? steps.telephone : words.namedVote}
      footer={footer}
      onClose={onClose}
    >
      <p className="soft">{round.meeting}</p>
      {copy && round.amends && (
        <details open>
          <summary>{redline}</summary>
          <AmendmentRedline original={round.amends.plan} amended={copy.frozen} />
        </details>
      )}
      <FrozenTextView {...text} />
    </FormDialog>
  )
}
