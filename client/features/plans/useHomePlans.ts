import { useCallback, useEffect, useRef, useState } from 'react'
import { mutate as updateCache } from 'swr'
import type { PlanId } from '#shared/plan/ids.ts'
import { mayWrite } from '#shared/record/permissions.ts'
import type { Me } from '#shared/wire/api.ts'
import { useListener } from '../../lib/useListener.ts'
import { countUnsynced } from '../../sync/holdings/work.ts'
import { type HomePlan, type HomePlans, loadHomePlans } from '../../sync/plans/homePlans.ts'
import { sendUnsynced } from '../../sync/plans/sendUnsynced.ts'
import { useServerData } from '../../ui/useServerData.ts'
import { useMe } from '../../ui/useMe.ts'

const PAGE_SIZE = 50

type ShownHome = {
  /** Null until they are known. */
  plans: HomePlan[] | null
  /** Whether the server says so. */
  fresh: boolean
  error: unknown
  setError: (error: unknown) => void
  load: () => void
  /** Null if every plan is listed. */
  loadMore: (() => void) | null
}

/** What was written offline and may be sent; what would be refused waits until its writer opens the plan and is told. */
const behind = ({ plans, fresh }: HomePlans, me: Me): PlanId[] =>
  plans
    .filter(({ work, waiting, refused }) => fresh && countUnsynced(work) > 0 && !waiting && refused === null)
    .filter(({ work, stage }) => work.edits === 0 || mayWrite(me.role, stage))
    .map(({ id }) => id)

/** Home's plans, again when the network is back; what was written into them offline is sent then. */
export function useHomePlans(): ShownHome {
  const me = useMe()
  const [error, setError] = useState<unknown>(null)
  /** Once while the network lasts: what does not go then is no matter of trying again. */
  const tried = useRef(new Set<PlanId>())

  const limit = useRef(PAGE_SIZE)

  // On a slow network the device's list arrives first and the server's replaces it.
  const fetchPlans = (key: string): Promise<HomePlans> =>
    new Promise((resolve, reject) => {
      let isFirst = true
      loadHomePlans(
        me,
        (plans) => {
          if (isFirst) resolve(plans)
          else void updateCache(key, plans, { revalidate: false })
          isFirst = false
          setError(null)
        },
        limit.current,
      ).catch((cause: unknown) => (isFirst ? reject(cause) : setError(cause)))
    })
  const { data, mutate } = useServerData(`plans ${me.user.id}`, fetchPlans, {
    onError: setError,
    // Even an unchanged list must trigger sending below.
    compare: Object.is,
    // SWR would reuse a request that is still hanging from before the reconnect.
    revalidateOnReconnect: false,
  })
  const home = data ?? null
  const load = useCallback(() => void mutate(), [mutate])
  useListener(['online'], () => {
    tried.current.clear()
    load()
  })
  useEffect(() => {
    const plans = home === null ? [] : behind(home, me).filter((plan) => !tried.current.has(plan))
    if (plans.length === 0) return undefined
    const stop = new AbortController()
    const send = async (): Promise<void> => {
      await sendUnsynced(me, plans, stop.signal)
      if (stop.signal.aborted) return
      for (const plan of plans) tried.current.add(plan)
      load()
    }
    send().catch(setError)
    return () => stop.abort()
  }, [home, me, load])

  const loadMore = (): void => {
    limit.current += PAGE_SIZE
    load()
  }
  return {
    plans: home?.plans ?? null,
    fresh: home?.fresh ?? true,
    error,
    setError,
    load,
    loadMore: home?.hasMore ? loadMore : null,
  }
}
