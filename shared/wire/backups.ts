import { z } from 'zod'

/** 'off' also while there is no committee. */
export const BackupFailure = z.enum(['no-room', 'damaged', 'unwritable', 'off'])
export type BackupFailure = z.infer<typeof BackupFailure>

/** 'missing': the drive is unplugged, or another has its place. 'too-large': FAT32's limit. */
export const CopyFailure = z.enum([...BackupFailure.options, 'missing', 'too-large'])
export type CopyFailure = z.infer<typeof CopyFailure>

export const BackupStatus = z.object({
  isDaily: z.boolean(),
  /** The last verified backup, daily or manual. */
  lastGoodAt: z.number().nullable(),
  /** Why the last daily backup, or else its second copy, failed. */
  failure: BackupFailure.nullable(),
  /** The last good one or the second copy is over three days old, or there is none and the last attempt failed. */
  isOverdue: z.boolean(),
  /** While the data is damaged: when it was last saved all the same, as an unverified copy. */
  unverifiedAt: z.number().optional(),
  /** Daily backups are on, and no folder on another file system than the data's has got one. */
  isOnDataDisk: z.literal(true).optional(),
  /** Daily backups are off without the operator having chosen that. */
  isOnPostgres: z.literal(true).optional(),
  /** The second copy alone, if a folder has been chosen for one. */
  copy: z
    .object({ lastGoodAt: z.number().nullable(), failure: CopyFailure.nullable(), isOverdue: z.boolean() })
    .optional(),
})
export type BackupStatus = z.infer<typeof BackupStatus>
