import { useEffect } from 'react'
import type { PlanId } from '#shared/plan/ids.ts'
import type { MemberRow } from '#shared/wire/api.ts'
import { memberApi } from '#shared/wire/routes/members.ts'
import { call } from '../../../api/call.ts'
import { useServerData } from '../../../ui/useServerData.ts'
import type { DetailChanges } from '../details/changes.ts'
import { useEarlierMeeting } from '../details/useEarlierMeeting.ts'

export type Prefill = {
  members: readonly MemberRow[]
  earlier: DetailChanges | undefined
  reload: () => Promise<unknown>
}

/** Fetched before the form opens, so that it is prefilled in a meeting room without a network. */
export function usePrefill(isNeeded: boolean, isOpen: boolean, original: PlanId | undefined): Prefill {
  const { data: members = [], mutate } = useServerData(isNeeded ? 'members' : null, () =>
    call(memberApi.list),
  )
  useEffect(() => {
    if (isOpen) void mutate()
  }, [isOpen, mutate])
  return { members, reload: () => mutate(), earlier: useEarlierMeeting(isNeeded, original) }
}
