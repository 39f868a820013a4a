import { z } from 'zod'
import { BlockId } from '#shared/plan/ids.ts'

/** A comment's position in the text, with the quote and its context as a fallback. */
export const Anchor = z.object({
  block: BlockId,
  /** `from` and `to` are Yjs relative positions in base64; null for a comment on a whole section. */
  from: z.string().max(400).nullable(),
  to: z.string().max(400).nullable(),
  quote: z.string().max(2_000),
  before: z.string().max(32),
  after: z.string().max(32),
  /** On a suggestion, the block above. Its quote is then looked for only where a split or join would leave it. */
  above: z.string().max(64).optional(),
  /** Of a whole section's text when the comment was made (sectionText.ts). */
  digest: z.string().max(16).optional(),
})
export type Anchor = z.infer<typeof Anchor>
