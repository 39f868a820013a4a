import { useState } from 'react'
import { stuckTellers } from '#shared/record/adoption/rounds.ts'
import { accessApi } from '#shared/wire/routes/access.ts'
import { call } from '../../../api/call.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { FormDialog } from '../../../ui/Dialog.tsx'
import { ErrorNote } from '../../../ui/ErrorNote.tsx'
import { SelectField } from '../../../ui/Select.tsx'
import { useMe } from '../../../ui/useMe.ts'
import { useServerData } from '../../../ui/useServerData.ts'
import { stageWords } from '../../stage/messages.ts'
import { correctionWords } from '../messages/correction.ts'
import { sendStep } from '../sendStep.ts'
import type { RoundDialogProps } from '../steps.ts'

/** Names a teller in place of one who cannot confirm the tally. */
export default function TellerDialog({ session, onClose, ...props }: RoundDialogProps) {
  const me = useMe()
  const words = useMessages(correctionWords)
  const label = useMessages(stageWords).step.teller
  // Sending changes the round before the server has answered.
  const [round] = useState(props.round)
  const [chosen, setChosen] = useState('')
  const { data: people, error } = useServerData('tellers', () =>
    call(accessApi.audience, { params: { plan: session.plan } }),
  )
  const [stuck] = stuckTellers(round)
  if (stuck === undefined) return null
  const barred = [me.user.id, round.tally?.author, ...round.tellers.map(({ id }) => id)]
  const candidates = people?.filter(({ id, joinedAt }) => joinedAt !== null && !barred.includes(id)) ?? []
  const by = candidates.find(({ id }) => id === chosen) ?? candidates[0]
  const { id, fingerprint } = round
  const run = async (): Promise<void> => {
    if (by)
      await sendStep(me, session, { kind: 'teller-replaced', round: id, fingerprint, teller: stuck.id, by })
    onClose()
  }
  return (
    <FormDialog help="voting" title={label} action={{ label, run, disabled: !by }} onClose={onClose}>
      <p>{words.tellerLeft(stuck.name)}</p>
      {by ? (
        <SelectField<string>
          label={words.newTeller}
          options={candidates.map((one) => ({ value: one.id, label: one.name }))}
          value={by.id}
          onChange={setChosen}
        />
      ) : (
        people && <p className="warning-note">{words.noTeller}</p>
      )}
      <ErrorNote error={error} />
    </FormDialog>
  )
}
