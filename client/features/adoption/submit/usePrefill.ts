import { useEffect } from 'react'
import type { RoundTerms } from '../../../../shared/adoption/events.ts'
import type { PlanId } from '../../../../shared/plan/ids.ts'
import type { MemberRow } from '../../../../shared/wire/api.ts'
import { memberApi } from '../../../../shared/wire/routes/members.ts'
import { call } from '../../../api/call.ts'
import { SeenEvents } from '../../../sync/record/seenEvents.ts'
import { useServerData } from '../../../ui/useServerData.ts'

/** `amended` is how the original of an amendment was adopted. */
export type Prefill = { members: readonly MemberRow[]; amended: RoundTerms | undefined }

async function lastRound(plan: PlanId): Promise<RoundTerms | undefined> {
  const record = new SeenEvents(plan)
  await record.update([], true)
  return record.state.rounds.at(-1)
}

/** Fetched before the form opens, so that it is prefilled in a meeting room without a network. */
export function usePrefill(isNeeded: boolean, isOpen: boolean, original: PlanId | undefined): Prefill {
  const { data: members = [], mutate } = useServerData(isNeeded ? 'members' : null, () =>
    call(memberApi.list),
  )
  const { data: amended } = useServerData(
    isNeeded && original ? original : null,
    async () => original && lastRound(original),
  )
  useEffect(() => {
    if (isOpen) void mutate()
  }, [isOpen, mutate])
  return { members, amended }
}
