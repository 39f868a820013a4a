import type { UserId } from '#shared/plan/ids.ts'
import type { Round } from '#shared/record/adoption/rounds.ts'
import type { PlanSession } from '../../sync/planSession.ts'

export type RoundStep = 'vote' | 'revote' | 'telephone' | 'announce' | 'tally' | 'confirm' | 'withdraw'

export type PlanProps = { session: PlanSession }
export type RoundProps = PlanProps & { round: Round }
export type RoundDialogProps = RoundProps & { onClose: () => void }

export const isVoter = ({ roster }: Round, user: UserId): boolean => roster.some(({ id }) => id === user)

export const awaitedTellers = ({ tellers, tally }: Round): Round['tellers'] =>
  tally === null ? [] : tellers.filter(({ id }) => !tally.confirmedBy.includes(id))

/** Voters whose vote the chair may log or correct. */
export const telephoneVoters = ({ roster, votes, left }: Round, chair: UserId): Round['roster'] =>
  roster.filter(
    ({ id }) => id !== null && id !== chair && !left.includes(id) && votes.get(id)?.byTelephone !== false,
  )
