import { z } from 'zod'
import { PlanId } from '#shared/plan/ids.ts'
import { Matches, MAX_QUERY_LENGTH } from '#shared/record/search/hits.ts'
import { Paging } from '../paging.ts'
import type { RouteGroup } from '../route.ts'

export const PlanMatches = Matches.extend({ plan: PlanId, title: z.string().nullable() })
export type PlanMatches = z.infer<typeof PlanMatches>

export const SearchResults = z.object({
  plans: z.array(PlanMatches),
  skipped: z.int().describe('The number of plans that were unreadable or beyond the caller’s read quota.'),
  hasMore: z.literal(true).optional().describe('Present if more plans match than `limit` allows.'),
})
export type SearchResults = z.infer<typeof SearchResults>

export const searchApi = {
  find: {
    // POST keeps the query out of proxies' access logs.
    method: 'POST',
    path: '/search',
    summary: 'Search the text and comments of all plans the caller can open',
    auth: 'session-or-token',
    whileMoving: true,
    body: Paging.extend({
      query: z
        .string()
        .trim()
        .min(1)
        .max(MAX_QUERY_LENGTH)
        .describe(
          'A plan must contain all terms, of which the longest eight count. They match as substrings, regardless of case, width, spaces in a name and Chinese script.',
        ),
    }),
    response: SearchResults,
  },
} as const satisfies RouteGroup
