import { sessionApi } from '#shared/wire/routes/session.ts'
import { call } from '../../api/call.ts'
import { ApiError } from '../../api/errors.ts'
import { clearMe } from '../storage/deviceIndex.ts'

/** Signs out of every committee and keeps the user's local stores (RULES L2). Throws NetworkError. */
export async function signOut(): Promise<void> {
  try {
    await call(sessionApi.logout, { from: null })
  } catch (error) {
    if (!(error instanceof ApiError && error.code === 'signed-out')) throw error
  }
  await clearMe()
}
