import { useEffect, useState } from 'react'
import type { Sources } from '#shared/documents/polish/sources.ts'
import { frontOf } from '#shared/text/fromDoc.ts'
import { PLUGINS } from '../../plugins/index.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useMe } from '../../ui/useMe.ts'

/** `sources` is undefined while it loads. It is null for a plan, and for a summary whose reports are missing. */
type Result = { sources: Sources | null | undefined; isMissing: boolean }

/** A plan that is no longer adopted reports neither progress nor an error. */
const GIVE_UP_MS = 5_000

const watch = PLUGINS.find(({ watchSources }) => watchSources)?.watchSources

/** What the open text is written from. */
export function useSources({ doc }: PlanSession): Result {
  const user = useMe().user.id
  const [summary] = useState(() => frontOf(doc).summary)
  const [sources, setSources] = useState<Result['sources']>(summary && watch ? undefined : null)
  useEffect(() => {
    if (!summary || !watch) return undefined
    const timer = setTimeout(() => setSources((known) => known ?? null), GIVE_UP_MS)
    const watching = watch(user, summary, setSources).catch(() => setSources(null))
    return () => {
      clearTimeout(timer)
      void watching.then((stop) => stop?.())
    }
  }, [user, summary])
  return { sources, isMissing: summary !== undefined && sources === null }
}
