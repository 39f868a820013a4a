import { z } from 'zod'
import { BlockId, UserId } from '#shared/plan/ids.ts'
import { MAX_NAME_LENGTH } from '#shared/plan/limits.ts'

/** Versions are saved automatically for each hour of editing and before large changes. Named ones never expire. */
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

/** Saves the current text as a version or, with `seq`, names an existing version. */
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
export const Version = VersionRow.extend({ state: z.string() })
export type Version = z.infer<typeof Version>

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
