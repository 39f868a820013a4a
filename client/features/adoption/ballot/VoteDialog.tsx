import { useState } from 'react'
import { codeOf } from '../../../../shared/adoption/code.ts'
import type { VoteChoice } from '../../../../shared/adoption/events.ts'
import { UserId } from '../../../../shared/plan/ids.ts'
import { amendmentWords } from '../messages/amendment.ts'
import { ballotWords } from '../messages/ballot.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { stepWords } from '../messages/steps.ts'
import { Redline } from '../amendment/Redline.tsx'
import { useFrozenCopy } from '../../export/frozenCopy.ts'
import { FrozenText } from '../FrozenText.tsx'
import { sendStep } from '../sendStep.ts'
import { type RoundDialogProps, telephoneVoters } from '../steps.ts'
import { useMe } from '../../../ui/useMe.ts'
import { FormDialog } from '../../../ui/Dialog.tsx'
import { SelectField } from '../../../ui/Select.tsx'
import { RadioRow } from '../../../ui/Field.tsx'

/** Shows the frozen text and casts a vote on the fingerprint that this device computed from it. */
export function VoteDialog({ byTelephone, ...props }: RoundDialogProps & { byTelephone: boolean }) {
  const me = useMe()
  const { session, round, onClose } = props
  const words = useMessages(ballotWords)
  const steps = useMessages(stepWords)
  const { redline } = useMessages(amendmentWords)
  const text = useFrozenCopy(session, round)
  const { copy } = text
  const [voter, setVoter] = useState(byTelephone ? null : me.user.id)
  const previous = voter === null ? undefined : round.votes.get(voter)
  const [choice, setChoice] = useState<VoteChoice | null>(previous?.choice ?? null)
  const vote = copy && voter && choice && { fingerprint: copy.fingerprint, voter, choice }

  const run = async (): Promise<void> => {
    if (!vote) return
    await sendStep(me, session, {
      kind: 'vote-cast',
      round: round.id,
      ...vote,
      replaces: previous?.id ?? null,
    })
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
      <RadioRow<VoteChoice>
        label={words.choice}
        options={words.choices}
        value={choice}
        onChange={setChoice}
      />
      <small className="soft">{byTelephone ? words.telephoneHint : words.namedHint}</small>
    </>
  )
  return (
    <FormDialog
      wide
      title={byTelephone ? steps.telephone : steps.vote}
      footer={footer}
      action={{ label: words.cast, run, disabled: !vote }}
      onClose={onClose}
    >
      {copy && (
        <p className="soft">
          {words.code} <code className="plan-code">{codeOf(copy.fingerprint)}</code>
        </p>
      )}
      {copy && round.amends && (
        <details open>
          <summary>{redline}</summary>
          <Redline original={round.amends.plan} amended={copy.frozen} />
        </details>
      )}
      <FrozenText {...text} />
    </FormDialog>
  )
}
