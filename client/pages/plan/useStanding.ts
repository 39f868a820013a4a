import { useSyncExternalStore } from 'react'
import type { PlanId } from '#shared/plan/ids.ts'
import { isAsked } from '#shared/record/consultation/progress.ts'
import { nextStep } from '#shared/record/nextStep.ts'
import type { Standing } from '#shared/record/standing.ts'
import { accessApi } from '#shared/wire/routes/access.ts'
import { adoptionApi } from '#shared/wire/routes/adoption.ts'
import { call } from '../../api/call.ts'
import { offered } from '../../features/stage/offered.ts'
import { today } from '../../lib/dates.ts'
import { useNow } from '../../ui/useNow.ts'
import { useMe } from '../../ui/useMe.ts'
import { useServerData } from '../../ui/useServerData.ts'
import type { PlanScreen } from './usePlanScreen.ts'

export type PlanStanding = {
  /** Null until the record has loaded, and for a plan that is gone. */
  standing: Standing | null
  /** The adopted plan that this one amends, if this person may see it. */
  original: PlanId | undefined
  amendment: PlanId | undefined
}

/** Where the open plan stands for this person. */
export function useStanding({ session, stage, round, isGone, ...text }: PlanScreen): PlanStanding {
  const { user, role } = useMe()
  const { plan, journal } = session
  const state = useSyncExternalStore(journal.state.subscribe, journal.state.get)
  const now = useNow()
  const { data: info } = useServerData('adoption', () => call(adoptionApi.info, { params: { plan } }))
  const { readers } = state.consultation
  // A newcomer joins the audience as they read.
  const { data: people } = useServerData(
    stage === 'consultation' && role === 'chair' ? `audience ${readers.size}` : null,
    () => call(accessApi.audience, { params: { plan } }),
    { keepPreviousData: true },
  )
  const standing = nextStep(state, { user: user.id, role }, now, {
    isEmpty: text.isEmpty,
    isSummary: text.summary !== undefined,
    amendment: info?.amendment?.stage,
    audience: people?.filter(isAsked).map(({ id }) => id),
    isAmendment: Boolean(info?.amends),
    isRedraft: Boolean(info?.isRedraft),
    period: { from: text.firstMonth, to: text.lastMonth },
    month: today().slice(0, 7),
  })
  return {
    standing: isGone || state.stage !== stage ? null : offered(standing),
    original: info?.isOriginalHidden ? undefined : (info?.amends ?? round?.amends?.plan),
    amendment: info?.amendment?.id,
  }
}
