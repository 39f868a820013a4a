import { useEffect, useState } from 'react'
import type { Rounds } from '#shared/record/adoption/rounds.ts'
import { AnnounceDialog, ConfirmTallyDialog, TallyDialog, WithdrawDialog } from './ballot/closingDialogs.tsx'
import { VoteDialog } from './ballot/VoteDialog.tsx'
import type { PlanProps, RoundStep } from './steps.ts'

type Props = PlanProps & { step: RoundStep; rounds: Rounds; isProjected?: boolean; onClose: () => void }

/** A step's dialog. It stays with the round that it was opened for, even if another one starts. */
export function RoundDialog({ step, rounds, isProjected = false, ...rest }: Props) {
  const [id] = useState(rounds.at(-1)?.id)
  const round = rounds.find((one) => one.id === id)
  // The server can refuse a step that was taken offline.
  const isGone = round === undefined
  const { onClose } = rest
  useEffect(() => {
    if (isGone) onClose()
  }, [isGone, onClose])
  if (isGone) return null
  const props = { ...rest, round }
  switch (step) {
    case 'vote':
    case 'revote':
    case 'telephone':
      return <VoteDialog {...props} byTelephone={step === 'telephone'} />
    case 'announce':
      return <AnnounceDialog {...props} isProjected={isProjected} />
    case 'tally':
      return <TallyDialog {...props} />
    case 'confirm':
      return <ConfirmTallyDialog {...props} />
    case 'withdraw':
      return <WithdrawDialog {...props} />
  }
}
