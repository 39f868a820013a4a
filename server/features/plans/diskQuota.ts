import type { Deps } from '../deps.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { TokenBucket } from '../../ops/limits/tokenBucket.ts'
import type { Session } from '../../store/people/sessions.ts'

/** The user's daily disk quota. Throws ApiError if it is used up. */
export function requireDiskQuota({ relay }: Deps, { user, session }: Session): TokenBucket {
  const storage = relay.diskQuota.forUser(user, session)
  if (!storage.hasTokens()) throw new ApiError('too-many')
  return storage
}
