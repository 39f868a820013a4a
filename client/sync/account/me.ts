import type { Me } from '#shared/wire/api.ts'
import { serverApi } from '#shared/wire/routes/server.ts'
import { sessionApi } from '#shared/wire/routes/session.ts'
import { endSession, isOtherServer, savedMe, saveMe } from '../storage/deviceIndex.ts'
import { type AccountHint, selectAccount } from './accounts.ts'
import { call } from '../../api/call.ts'
import { ResponseError, NetworkError } from '../../api/errors.ts'
import { withTimeout } from '../../lib/withTimeout.ts'

/** `fresh: false` means that the user comes from the device's cache. */
export type AuthState =
  | { kind: 'signed-in'; me: Me; fresh: boolean }
  /** `stranded` is the device's user, if the server is not the one that knew them. */
  | { kind: 'signed-out'; stranded?: Me }
  /** No network, and nobody has signed in on this device. */
  | { kind: 'unreachable' }

/**
 * Loads the signed-in user, falling back to the device's cache when the server is unreachable or slow.
 * `onLateResponse` is called if the server responds after that.
 */
export async function loadMe(
  onLateResponse: (state: AuthState) => void,
  hint: AccountHint = {},
): Promise<AuthState> {
  const pending = fetchMe(hint)
  const response = await withTimeout(pending, null)
  if (response !== null) return response
  const me = await cachedMe(hint)
  if (me === null) return pending
  pending.then(
    (state) => {
      if (state.kind === 'signed-out' || (state.kind === 'signed-in' && state.fresh)) onLateResponse(state)
    },
    (error: unknown) => console.error('loading the user:', error),
  )
  return { kind: 'signed-in', me, fresh: false }
}

async function cachedMe(hint: AccountHint): Promise<Me | null> {
  const me = await savedMe()
  return me && selectAccount(me, hint)
}

/** Only the server that signed the user in can end their session (RULES O9). */
async function signedOut(): Promise<AuthState> {
  const me = await savedMe()
  if (me === null) return { kind: 'signed-out' }
  const server = await call(serverApi.status, { from: null }).catch(() => null)
  if (server === null) return { kind: 'signed-out' }
  if (isOtherServer(me, server)) return { kind: 'signed-out', stranded: me }
  await endSession()
  return { kind: 'signed-out' }
}

async function fetchMe(hint: AccountHint): Promise<AuthState> {
  try {
    const me = await selectAccount(await call(sessionApi.me, { query: hint, from: null }), {
      plan: hint.plan,
    })
    await saveMe(me)
    return { kind: 'signed-in', me, fresh: true }
  } catch (error) {
    if (error instanceof ResponseError && error.code === 'signed-out') return signedOut()
    if (!(error instanceof ResponseError) && !(error instanceof NetworkError)) throw error
    const me = await cachedMe(hint)
    return me === null ? { kind: 'unreachable' } : { kind: 'signed-in', me, fresh: false }
  }
}
