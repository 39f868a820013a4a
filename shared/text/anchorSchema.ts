import { z } from 'zod'
import { BlockId } from '#shared/plan/ids.ts'

export const MAX_ANCHORED_ITEMS = 20
/** Words kept on either side of a quote, and of each of its `others`, in UTF-16 units. */
export const SIDE_LENGTH = 32
export const OTHER_SIDE_LENGTH = 12
export const MAX_OTHERS = 12

const OtherSide = z.string().max(OTHER_SIDE_LENGTH)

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
    .max(SIDE_LENGTH)
    .describe('The words before the quote, which help to find it again. May be empty.'),
  after: z.string().max(SIDE_LENGTH).describe('The words after it. May be empty.'),
  others: z
    .array(z.object({ block: BlockId, before: OtherSide, after: OtherSide }))
    .max(MAX_OTHERS)
    .optional()
    .describe('Where else the quote stood when the comment was made. The comment never moves there.'),
  /** The places that resembled the quote and its sides, with their scores (rewordedWords.ts). */
  lookAlikes: z
    .array(z.object({ block: BlockId, score: z.int().min(0) }))
    .max(MAX_OTHERS)
    .optional(),
  /** The block that followed the quote's last one. Enter in the quote leaves its second half above this. */
  below: z.string().max(64).optional(),
  /** On a suggestion, the block above. Without `others`, its quote is then looked for only where a split or join would leave it. */
  above: z.string().max(64).optional(),
  /** Of the section's text (sectionText.ts) or the quote's lines (lineDigests.ts) when the comment was made. */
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
