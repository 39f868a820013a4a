import { serverApi } from '#shared/wire/routes/server.ts'
import { sessionApi } from '#shared/wire/routes/session.ts'
import { call } from '../../api/call.ts'
import { ResponseError } from '../../api/errors.ts'
import { clearMe } from '../storage/deviceIndex.ts'

/** Signs out of every committee, and marks the users' stores for `forgetSignedOut` (RULES L2). Throws NetworkError. */
export async function signOut(): Promise<void> {
  // The server may have been restored since this page last heard from it.
  const server = await call(serverApi.status, { from: null }).catch(() => null)
  try {
    await call(sessionApi.logout, { from: null })
  } catch (error) {
    if (!(error instanceof ResponseError && error.code === 'signed-out')) throw error
  }
  await clearMe(server?.epoch)
}
