import { z } from 'zod'
import { PlanId } from '#shared/plan/ids.ts'
import { Matches, MAX_QUERY_LENGTH } from '#shared/record/search/hits.ts'
import { Paging } from '../paging.ts'
import type { RouteGroup } from '../route.ts'

export const PlanMatches = Matches.extend({ plan: PlanId, title: z.string().nullable() })
export type PlanMatches = z.infer<typeof PlanMatches>

export const SearchResults = z.object({
  plans: z.array(PlanMatches),
  /** The number of plans that were unreadable or beyond the caller's read quota. */
  skipped: z.int(),
  /** Present if more plans match than `limit` allows. */
  hasMore: z.literal(true).optional(),
})
export type SearchResults = z.infer<typeof SearchResults>

export const searchApi = {
  find: {
    // POST keeps the query out of proxies' access logs.
    method: 'POST',
    path: '/search',
    summary: 'Search the text and comments of all plans the caller can open',
    auth: 'session-or-token',
    body: Paging.extend({ query: z.string().trim().min(1).max(MAX_QUERY_LENGTH) }),
    response: SearchResults,
  },
} as const satisfies RouteGroup
