import { z } from 'zod'

export const MAX_QUERY_LENGTH = 100

export const SearchHit = z.object({
  kind: z.enum(['block', 'comment']),
  /** The block's or thread's id. */
  id: z.string(),
  /** Text around the first match. Parts at odd indexes are matches. */
  snippet: z.array(z.string()),
})
export type SearchHit = z.infer<typeof SearchHit>

/** The best hits in one plan. `total` counts all matching paragraphs and comments. */
export const Matches = z.object({ hits: z.array(SearchHit), total: z.int() })
export type Matches = z.infer<typeof Matches>
