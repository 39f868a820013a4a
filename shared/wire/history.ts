import { z } from 'zod'
import { BlockId, UserId } from '#shared/plan/ids.ts'
import { MAX_NAME_LENGTH } from '#shared/plan/validation/limits.ts'
import { MAX_QUERY_LENGTH } from '#shared/record/search/hits.ts'

/**
 * Versions are saved for each hour of editing, and before an import or a restore. Named ones never expire. A `deletion`
 * is the text just before one.
 */
export const VersionKind = z.enum(['hourly', 'named', 'import', 'restore', 'deletion'])
export type VersionKind = z.infer<typeof VersionKind>

export const VersionRow = z.object({
  /** The text's log position. */
  seq: z.int().min(1),
  kind: VersionKind,
  name: z.string().nullable(),
  /** Who named it or made the change that it precedes; null for an hourly version. */
  author: z.string().nullable(),
  /** Who edited since the previous version. */
  writers: z.array(z.string()),
  /** Time of its last edit. */
  at: z.number(),
})
export type VersionRow = z.infer<typeof VersionRow>

/** Saves the current text as a version or, with `seq`, names the text at that log position. */
export const KeepVersionBody = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('named'),
    name: z.string().trim().min(1).max(MAX_NAME_LENGTH),
    seq: z.int().min(1).optional(),
  }),
  z.object({ kind: z.enum(['import', 'restore']) }),
])
export type KeepVersionBody = z.infer<typeof KeepVersionBody>

/** `state` is the version's full text as a base64 Yjs update. */
export const SavedVersion = VersionRow.extend({ state: z.string() })
export type SavedVersion = z.infer<typeof SavedVersion>

export const MAX_DELETIONS = 1_000

export const DeletionQuery = z.object({
  query: z.string().trim().max(MAX_QUERY_LENGTH).optional().describe('Words that the passages must contain.'),
  since: z.int().min(0).optional().describe('Only deletions after this log position.'),
  seq: z.int().min(1).optional().describe('Only the deletion with this `seq`.'),
  blocks: z.array(BlockId).max(MAX_DELETIONS).optional().describe('Only deletions of these whole blocks.'),
  limit: z.int().min(1).max(MAX_DELETIONS).default(20),
})
export type DeletionQuery = z.infer<typeof DeletionQuery>

/** The `text` that stood at `from` in a block. An image has none. */
export const DeletedPassage = z.object({
  block: z.string(),
  /** The block's place among those of the text before the deletion. */
  index: z.int(),
  from: z.int(),
  text: z.string(),
  /** A few words on each side. Both are empty for a whole block. */
  before: z.string(),
  after: z.string(),
})
export type DeletedPassage = z.infer<typeof DeletedPassage>

/** What one edit or one run of Backspace deleted, as far as it has not come back. */
export const Deletion = z.object({
  /** The log position of the text just before it. */
  seq: z.int().min(1),
  author: z.string(),
  at: z.number(),
  passages: z.array(DeletedPassage),
})
export type Deletion = z.infer<typeof Deletion>

export const MAX_TRACED_CHANGES = 2_000

const BlockText = z.object({ id: BlockId, text: z.string() })

/** One block in an earlier and a later text. It is null where the block is absent. */
export const TracedChange = z.object({
  before: BlockText.nullable(),
  after: BlockText.nullable(),
  moved: z.boolean().optional(),
  /** Its kind, month, alignment or another attribute differs. */
  reshaped: z.boolean().optional(),
})
export type TracedChange = z.infer<typeof TracedChange>

export const TraceBody = z.object({
  /** The log position of the earlier text, if it is a version. */
  since: z.int().min(1).optional(),
  /** The earlier text as a base64 Yjs snapshot. It is required of those who may not see the history. */
  seen: z.base64().optional(),
  changes: z.array(TracedChange).max(MAX_TRACED_CHANGES),
})
export type TraceBody = z.infer<typeof TraceBody>

/** Null stands for somebody whom the log does not show. */
const Authors = z.array(z.object({ id: UserId, name: z.string() }).nullable())

/** Who deleted a change's old words, wrote its new words or attributes, and moved it. */
export const ChangeAuthors = z.object({ deleted: Authors, wrote: Authors, moved: Authors })
export type ChangeAuthors = z.infer<typeof ChangeAuthors>
