import { z } from 'zod'

export const Paging = z.object({
  limit: z.coerce
    .number<number>()
    .int()
    .min(1)
    .optional()
    .describe('The size of a page. Without it, the whole list. A short page is the last.'),
  offset: z.coerce.number<number>().int().min(0).optional().describe('How many rows to skip.'),
})
export type Paging = z.infer<typeof Paging>

export const pageOf = <T>(items: readonly T[], { limit = Infinity, offset = 0 }: Paging): T[] =>
  items.slice(offset, offset + limit)
