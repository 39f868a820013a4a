import { MAX_ANONYMOUS_BODY_BYTES } from '#shared/plan/validation/limits.ts'
import { TokenBody } from '../fields.ts'
import {
  BackupCheck,
  BackupChoice,
  BackupSearch,
  FoundBackups,
  RestoreRequest,
  RestoreResult,
} from '../restore.ts'
import type { RouteGroup } from '../route.ts'

const byStartLink = { method: 'POST', auth: 'public', maxBodyBytes: MAX_ANONYMOUS_BODY_BYTES } as const

/** For the holder of the one-time setup link, on an empty installation with SQLite. */
export const restoreApi = {
  list: {
    ...byStartLink,
    path: '/start/backups',
    summary: 'List the backups that an empty server can find',
    body: BackupSearch.extend(TokenBody.shape),
    response: FoundBackups,
  },
  check: {
    ...byStartLink,
    path: '/start/backups/check',
    summary: 'Verify a listed backup',
    body: BackupChoice.extend(TokenBody.shape),
    response: BackupCheck,
  },
  restore: {
    ...byStartLink,
    path: '/start/backups/restore',
    summary: 'Restore the verified backup, and start the server again',
    body: RestoreRequest.extend(TokenBody.shape),
    response: RestoreResult,
  },
} as const satisfies RouteGroup
