import type { PlanId } from '#shared/plan/ids.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { isAdopted } from '#shared/record/visibility.ts'
import { planApi } from '#shared/wire/routes/plans.ts'
import { call } from '../../../api/call.ts'
import { SeenEvents } from '../../../sync/record/seenEvents.ts'
import { useServerData } from '../../../ui/useServerData.ts'
import { usePaperLang } from './usePaperLang.ts'
import { type DetailChanges, detailsAfter, detailsForNewPlan } from './changes.ts'

async function earlierMeeting(
  original: PlanId | undefined,
  lang: Plan['lang'],
): Promise<DetailChanges | undefined> {
  const plan = original ?? (await call(planApi.list)).find(({ stage }) => isAdopted(stage))?.id
  if (plan === undefined) return undefined
  const record = new SeenEvents(plan)
  await record.update([], true)
  const round = record.state.rounds.at(-1)
  if (round === undefined) return undefined
  // The name numbers one meeting.
  const details = { ...detailsAfter(round), name: '' }
  return original === undefined ? detailsForNewPlan(details, lang) : details
}

/** Defaults from the meeting that adopted an amendment's `original`, or else the committee's latest plan. */
export function useEarlierMeeting(isNeeded: boolean, original?: PlanId): DetailChanges | undefined {
  const lang = usePaperLang()
  const key = isNeeded ? `meeting before ${original} in ${lang}` : null
  return useServerData(key, () => earlierMeeting(original, lang)).data
}
