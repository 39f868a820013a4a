import type { Round } from '../../../shared/adoption/rounds.ts'
import type { PlanSession } from '../../sync/planSession.ts'

export type DialogProps<R = Round> = { session: PlanSession; round: R; onClose: () => void }
