import { z } from 'zod'
import { BlockId } from '#shared/plan/ids.ts'

export const MAX_ANCHORED_ITEMS = 20

/** A comment's position in the text, with the quote and its context as a fallback. */
export const Anchor = z.object({
  block: BlockId.describe(
    'The id of the block. If no block has it and `quote` is not found, the comment is shown without a place.',
  ),
  from: z
    .string()
    .max(400)
    .nullable()
    .describe(
      'Where the quote starts, as a Yjs relative position in base64. Null for a whole section or block.',
    ),
  to: z.string().max(400).nullable().describe('Where it ends; null like `from`.'),
  quote: z.string().max(2_000).describe('The words that are commented on, or a section’s heading.'),
  before: z
    .string()
    .max(32)
    .describe('The words before the quote, which help to find it again. May be empty.'),
  after: z.string().max(32).describe('The words after it. May be empty.'),
  /** On a suggestion, the block above. Its quote is then looked for only where a split or join would leave it. */
  above: z.string().max(64).optional(),
  /** Of a whole section's text when the comment was made (sectionText.ts). */
  digest: z.string().max(16).optional(),
  month: z
    .object({
      months: z.array(z.int().min(1).max(12)).min(1).max(12),
      items: z.array(BlockId).max(MAX_ANCHORED_ITEMS),
    })
    .optional()
    .describe('For a month of the schedule: its months and first items. `quote` is then its heading.'),
})
export type Anchor = z.infer<typeof Anchor>
