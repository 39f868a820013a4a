import { useSyncExternalStore } from 'react'
import { currentRound, type Round } from '#shared/record/adoption/rounds.ts'
import { Stage } from '#shared/record/roles.ts'
import { useRecord } from '../record/useRecord.ts'
import type { PlanSession } from '../planSession.ts'

/** The plan's stage and the round that freezes it, including steps that are still in the outbox. */
export function useStage({ journal, access }: PlanSession): { stage: Stage; round: Round | null } {
  const relayed = useSyncExternalStore(access.subscribe, access.get)?.stage
  const recorded = useRecord(journal, 'stage').state
  return {
    // A record that has not loaded yet also says "draft".
    stage: recorded === 'draft' ? Stage.catch('draft').parse(relayed) : recorded,
    round: currentRound(useRecord(journal, 'rounds').state),
  }
}
