/** Restoring a backup from the first-run page or from 设置. */
import { z } from 'zod'
import { UserId } from '#shared/plan/ids.ts'

const Path = z.string().min(1).max(1_000)

/** Without a folder, it looks in the usual places. */
export const BackupSearch = z.object({ folder: Path.optional() })

export const FoundBackup = z.object({
  file: z.string(),
  at: z.number(),
  /** Null if it is older than installation ids. */
  installation: z.string().nullable(),
  committees: z.array(z.string()),
  plans: z.number(),
  members: z.number(),
})
export type FoundBackup = z.infer<typeof FoundBackup>

/** The same for all backups of one installation, as far as that can be determined. */
export const backupOwner = ({ installation, committees }: FoundBackup): string =>
  installation ?? committees.join()

/** Newest first. `canName`: the caller may name a folder. `unfinished`: the places that were too slow to search. */
export const FoundBackups = z.object({
  backups: z.array(FoundBackup),
  /** Daily copies that failed their check. */
  unverified: z.array(FoundBackup).optional(),
  canName: z.boolean(),
  unfinished: z.array(z.string()).optional(),
})
export type FoundBackups = z.infer<typeof FoundBackups>

/** One thing that a restore takes back. */
export const Undone = z.object({
  kind: z.enum(['committee', 'plan', 'adoption', 'correction']),
  committee: z.string(),
  /** A plan's title and id. */
  subject: z.string(),
  /** When the plan was made, adopted or corrected. */
  at: z.number().nullable(),
  /** 1 if a correction has made the plan's adoption void. */
  isVoid: z.number().nullish(),
})
export type Undone = z.infer<typeof Undone>

/** A photo or attachment that an older backup left to another, and that is nowhere. A text's images have no name. */
export const MissingFile = z.object({
  hash: z.string(),
  plan: z.string(),
  title: z.string().nullable(),
  name: z.string().nullable(),
})
export type MissingFile = z.infer<typeof MissingFile>

export const Chair = z.object({ id: UserId, name: z.string(), committee: z.string() })
export type Chair = z.infer<typeof Chair>

/** The data is unchanged after each. */
export const RestoreFailure = z.enum([
  'invalid',
  'files-missing',
  'newer',
  'no-room',
  'expired',
  'not-replaced',
])
export type RestoreFailure = z.infer<typeof RestoreFailure>

/** `unverified` accepts a backup that fails its check. */
export const BackupChoice = z.object({ file: Path, unverified: z.boolean().optional() })
export type BackupChoice = z.infer<typeof BackupChoice>

export const BackupCheck = z.discriminatedUnion('state', [
  /** Ask again. */
  z.object({ state: z.literal('checking') }),
  z.object({ state: z.literal('refused'), failure: RestoreFailure }),
  z.object({
    state: z.literal('ready'),
    /** Null if the current data cannot be read. */
    undone: z.array(Undone).nullable(),
    missing: z.array(MissingFile).optional(),
    /** It failed its check. Only a request with `unverified` gets this. */
    isDamaged: z.literal(true).optional(),
    chairs: z.array(Chair),
  }),
])
export type BackupCheck = z.infer<typeof BackupCheck>

/** Names the backup that was checked last, and the chair in it who gets a login link. `partial` accepts its missing files. */
export const RestoreRequest = BackupChoice.extend({
  chair: UserId.optional(),
  partial: z.boolean().optional(),
})
export type RestoreRequest = z.infer<typeof RestoreRequest>

/** The server then starts again, unless it failed before it had stopped. */
export const RestoreResult = z.object({ failure: RestoreFailure.nullable(), login: z.string().optional() })
export type RestoreResult = z.infer<typeof RestoreResult>
