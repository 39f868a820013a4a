import type { Round } from '../../../shared/adoption/rounds.ts'
import type { UserId } from '../../../shared/plan/ids.ts'
import { mayWrite } from '../../../shared/record/permissions.ts'
import type { Role } from '../../../shared/record/roles.ts'
import type { PlanSession } from '../../sync/planSession.ts'

export type RoundStep =
  'vote' | 'revote' | 'telephone' | 'announce' | 'tally' | 'confirm' | 'withdraw' | 'download' | 'bundle'
/** Something a person can do on the way to adoption. Each has a button and a dialog. */
export type Step = 'submit' | 'consult' | 'answer' | 'papers' | RoundStep

export type PlanProps = { session: PlanSession }
export type RoundProps = PlanProps & { round: Round }
export type RoundDialogProps = RoundProps & { onClose: () => void }

export const isVoter = ({ roster }: Round, user: UserId): boolean => roster.some(({ id }) => id === user)

export const awaitedTellers = ({ tellers, tally }: Round): Round['tellers'] =>
  tally === null ? [] : tellers.filter(({ id }) => !tally.confirmedBy.includes(id))

/** Voters whose vote the chair may log or correct. */
export const telephoneVoters = ({ roster, votes }: Round, chair: UserId): Round['roster'] =>
  roster.filter(({ id }) => id !== null && id !== chair && votes.get(id)?.byTelephone !== false)

/** What this person can do in the current round. The first step is the page's primary button. */
export function stepsFor(round: Round | null, user: UserId, role: Role): Step[] {
  const isChair = role === 'chair'
  if (round === null) return isChair ? ['submit'] : []
  const papers: Step[] = mayWrite(role, 'draft') ? ['papers'] : []
  if (round.status === 'adopted')
    return round.end?.at === null ? ['download', ...papers] : ['download', ...papers, 'bundle']
  const isNamed = round.method === 'named'
  const steps: (Step | false)[] = [
    isNamed && isVoter(round, user) && !round.votes.has(user) && 'vote',
    awaitedTellers(round).some(({ id }) => id === user) && 'confirm',
    isChair && (isNamed ? 'announce' : 'tally'),
    round.votes.has(user) && 'revote',
    isChair && isNamed && telephoneVoters(round, user).length > 0 && 'telephone',
    isChair && 'withdraw',
  ]
  return [...steps.filter((step) => step !== false), ...papers]
}
