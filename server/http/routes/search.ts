import { setImmediate } from 'node:timers/promises'
import { findMatches, parseQuery } from '#shared/record/search/match.ts'
import { searchApi, type SearchResults } from '#shared/wire/routes/search.ts'
import type { Deps } from '../../features/deps.ts'
import { visiblePlans } from '../../features/plans/access.ts'
import { SearchCache } from '../../features/plans/searchCache.ts'
import { ApiError } from '../../lib/apiError.ts'
import { withReadQuota } from '../../ops/limits/readQuota.ts'
import type { Handle } from './router.ts'

export function searchRoutes(handle: Handle, deps: Deps): void {
  const cache = new SearchCache(deps.store)

  handle(searchApi.find, async ({ by, body }) => {
    const { query, limit = Infinity, offset = 0 } = await body()
    const terms = parseQuery(query)
    let found = 0
    const results: SearchResults = { plans: [], skipped: 0 }
    for (const plan of await visiblePlans(deps.store, by)) {
      // Lets the relay run between plans.
      await setImmediate()
      try {
        const { title, entries } = await cache.read(plan, by)
        const matches = await withReadQuota(deps, by.user, () => findMatches(entries, terms))
        if (matches === null) continue
        found += 1
        if (found > offset + limit) return { ...results, hasMore: true as const }
        if (found > offset) results.plans.push({ plan: plan.id, title, ...matches })
      } catch (cause) {
        if (!(cause instanceof ApiError)) deps.relay.deps.onFault(cause)
        results.skipped += 1
      }
    }
    return results
  })
}
