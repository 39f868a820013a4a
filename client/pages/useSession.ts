import { useEffect, useState } from 'react'
import type { Me } from '#shared/wire/api.ts'
import { sessionApi } from '#shared/wire/routes/session.ts'
import { call } from '../api/call.ts'
import { heardOfMove } from '../api/heardOfMove.ts'
import { clearStores, onSignOut } from '../features/account/afterSignOut.ts'
import { navigate } from '../lib/router.ts'
import { accountHint, pinAccount } from '../sync/account/accounts.ts'
import { type AuthState, loadMe } from '../sync/account/me.ts'
import { saveMe } from '../sync/storage/deviceIndex.ts'

export type SignInState = { kind: 'loading' } | AuthState | { kind: 'failed'; error: unknown }

/** How soon an open page learns that a move was called off. */
const MOVE_CHECK_MS = 30_000

/** Follows the addresses in `me`: the settings page, in another tab, changes the one in links, and a move names a new one. */
function useAddresses(me: Me | null, onChange: (session: SignInState) => void): void {
  useEffect(() => {
    if (me === null) return undefined
    const listening = new AbortController()
    const update = ({ url, shareable, movingTo }: Me): void => {
      if (listening.signal.aborted || (url === me.url && movingTo === me.movingTo)) return
      const changed = { ...me, url, shareable, movingTo }
      onChange({ kind: 'signed-in', me: changed, fresh: true })
      void saveMe(changed)
    }
    const refresh = (): void => void call(sessionApi.me, { query: {} }).then(update, () => undefined)
    const isMoving = me.movingTo !== undefined
    if (me.hasSettings || isMoving) addEventListener('focus', refresh, { signal: listening.signal })
    const timer = isMoving ? setInterval(refresh, MOVE_CHECK_MS) : undefined
    const unsubscribe = heardOfMove.subscribe(refresh)
    return () => {
      listening.abort()
      clearInterval(timer)
      unsubscribe()
    }
  }, [me, onChange])
}

/** Who is signed in. An entry page (`isEntering`) does not ask, and calls `enter` once somebody is in. */
export function useSession(isEntering: boolean): {
  session: SignInState
  enter: (me: Me) => Promise<void>
  onSignedOut: () => void
} {
  const [session, setSession] = useState<SignInState>({ kind: 'loading' })
  useEffect(() => {
    if (isEntering) return undefined
    let shown = true
    const show = (who: SignInState): void => {
      if (!shown) return
      if (who.kind === 'signed-in') pinAccount(who.me)
      setSession(who)
    }
    loadMe(show, accountHint()).then(show, (error: unknown) => show({ kind: 'failed', error }))
    const stopListening = onSignOut(() => show({ kind: 'signed-out' }))
    return () => {
      shown = false
      stopListening()
    }
  }, [isEntering])
  // By now this tab's plan is closed, and has stored its last words.
  const isSignedOut = session.kind === 'signed-out'
  useEffect(() => {
    if (isSignedOut) void clearStores()
  }, [isSignedOut])
  useAddresses(session.kind === 'signed-in' ? session.me : null, setSession)
  return {
    session,
    enter: (me) => {
      pinAccount(me)
      setSession({ kind: 'signed-in', me, fresh: true })
      return saveMe(me)
    },
    onSignedOut: () => {
      setSession({ kind: 'signed-out' })
      navigate('/', { replace: true })
    },
  }
}
