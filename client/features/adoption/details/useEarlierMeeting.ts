import type { PlanId } from '#shared/plan/ids.ts'
import { isAdopted } from '#shared/record/visibility.ts'
import { planApi } from '#shared/wire/routes/plans.ts'
import { call } from '../../../api/call.ts'
import { SeenEvents } from '../../../sync/record/seenEvents.ts'
import { useServerData } from '../../../ui/useServerData.ts'
import { type Changes, detailsAfter } from './changes.ts'

async function earlierMeeting(original: PlanId | undefined): Promise<Changes | undefined> {
  const plan = original ?? (await call(planApi.list)).find(({ stage }) => isAdopted(stage))?.id
  if (plan === undefined) return undefined
  const record = new SeenEvents(plan)
  await record.update([], true)
  const round = record.state.rounds.at(-1)
  if (round === undefined) return undefined
  // The name numbers one meeting, and a roll may not last from one plan to the next.
  const details = { ...detailsAfter(round), name: '' }
  return original === undefined && details.voters ? { ...details, voters: null, eligible: null } : details
}

/** Defaults from the meeting that adopted an amendment's `original`, or else the committee's latest plan. */
export const useEarlierMeeting = (isNeeded: boolean, original?: PlanId): Changes | undefined =>
  useServerData(isNeeded ? `meeting before ${original}` : null, () => earlierMeeting(original)).data
