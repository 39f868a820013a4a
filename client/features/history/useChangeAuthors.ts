import { useSyncExternalStore } from 'react'
import { hashOf } from '#shared/plan/lib/hash.ts'
import { maySeeHistory } from '#shared/record/permissions.ts'
import {
  type ChangeAuthors,
  MAX_TRACED_CHANGES,
  type TraceBody,
  type TracedChange,
} from '#shared/wire/history.ts'
import { versionApi } from '#shared/wire/routes/versions.ts'
import { call } from '../../api/call.ts'
import { ResponseError } from '../../api/errors.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useMe } from '../../ui/useMe.ts'
import { useServerData } from '../../ui/useServerData.ts'
import { whenSaved } from './versions.ts'

/** Where the earlier text is in the log, as far as that is known. */
export type Since = Omit<TraceBody, 'changes'>

export type AuthorLookup = {
  /** Undefined until the server has answered, and for those whom it does not tell. */
  authorsOf: (change: TracedChange) => ChangeAuthors | undefined
  hasFailed: boolean
}

/** Asks the server who made these changes. */
export function useChangeAuthors(
  session: PlanSession,
  changes: readonly TracedChange[],
  since: Since = {},
): AuthorLookup {
  const { role } = useMe()
  const mayAsk = maySeeHistory(role) || since.seen !== undefined
  const { plan, facts } = session
  const isConnected = useSyncExternalStore(facts.subscribe, () => facts.get().connected)
  const keys = changes.map((change) => JSON.stringify(change))
  const trace = async (): Promise<Map<string, ChangeAuthors | undefined>> => {
    // The log must have this device's edits.
    if (isConnected) await whenSaved(session)
    const found: ChangeAuthors[] = []
    for (let from = 0; from < changes.length; from += MAX_TRACED_CHANGES) {
      const body = { ...since, changes: changes.slice(from, from + MAX_TRACED_CHANGES) }
      found.push(...(await call(versionApi.trace, { params: { plan }, body })))
    }
    return new Map(keys.map((key, index) => [key, found[index]]))
  }
  const { data, error } = useServerData(
    mayAsk && changes.length > 0 ? `authors ${isConnected} ${hashOf(keys.join())}` : null,
    trace,
    { keepPreviousData: true, compare: Object.is },
  )
  const isRefused = error instanceof ResponseError && error.code === 'not-allowed'
  return {
    authorsOf: (change) => data?.get(JSON.stringify(change)),
    hasFailed: error !== undefined && !isRefused,
  }
}
