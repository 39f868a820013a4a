import type { Round } from '#shared/record/adoption/rounds.ts'
import type { PlanSession } from '../../sync/planSession.ts'

export type DialogProps = { session: PlanSession; round: Round; onClose: () => void }
