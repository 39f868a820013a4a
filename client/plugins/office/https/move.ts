/** Moving a browser from the http address to the https one. They are two origins, so nothing stored follows by itself. */
import { z } from 'zod'
import type { Me } from '#shared/wire/api.ts'
import type { HttpsOffer } from '#shared/wire/https.ts'
import { routeUrl } from '#shared/wire/route.ts'
import { httpsApi } from '#shared/plugins/office/routes.ts'
import { call } from '../../../api/call.ts'
import { ResponseError } from '../../../api/errors.ts'
import { parseJsonBytes, request } from '../../../api/request.ts'
import { signedInAccounts } from '../../../sync/account/accounts.ts'
import { hasUnsavedForms, type Holding, unsentWork } from '../../../sync/holdings/holdings.ts'
import { deviceUsers } from '../../../sync/storage/deviceIndex.ts'

export type AddressPair = HttpsOffer['addresses'][number]

/** Why the https address sent the browser back. */
export const MoveFailure = z.enum(['untrusted', 'occupied', 'failed'])
export type MoveFailure = z.infer<typeof MoveFailure>

export type HttpsReadiness =
  | { kind: 'untrusted' }
  /** `hasForms`: there are unsaved forms that belong to no plan. */
  | { kind: 'unsynced'; work: Holding[]; hasForms: boolean }
  /** `isShared`: somebody else has work here, which they would not see at the other address. */
  | { kind: 'ready'; isShared: boolean }

const KEY = 'gongni.1.https'
const MAX_PREFERENCES_LENGTH = 50_000
const Preferences = z.record(z.string(), z.string())

/** How this browser's last move ended. */
export const lastMove = (): string | null => localStorage.getItem(KEY)
export const setLastMove = (outcome: 'moved' | MoveFailure): void => localStorage.setItem(KEY, outcome)

export const loadOffer = async (): Promise<HttpsOffer | null> => (await call(httpsApi.offer)).offer

export const ownAddresses = (offer: HttpsOffer | null): AddressPair | undefined =>
  offer?.addresses.find(({ http, https }) => location.origin === http || location.origin === https)

/** A browser does not say why a request failed, so a blocked port looks the same as an unknown authority. */
const answers = (https: string): Promise<boolean> =>
  request(https + routeUrl(httpsApi.offer), {}, null, parseJsonBytes).then(
    () => true,
    () => false,
  )

/** At the https address. Clicking past a certificate warning lets requests through, but not the service worker. */
export async function isCertificateTrusted(): Promise<boolean> {
  try {
    if ('serviceWorker' in navigator) await navigator.serviceWorker.register('/sw.js')
    return true
  } catch (cause) {
    return !(cause instanceof DOMException && cause.name === 'SecurityError')
  }
}

/** At the http address. With nobody signed in, anybody's work holds the move back. */
export async function checkReadiness({ https }: AddressPair, me: Me | null): Promise<HttpsReadiness> {
  if (!(await answers(https))) return { kind: 'untrusted' }
  const everybody = (await deviceUsers()).map(({ user }) => user)
  const own = me === null ? everybody : signedInAccounts(me).map(({ user }) => user.id)
  const others = everybody.filter((user) => !own.includes(user))
  const [work, hasForms] = [await unsentWork(own), await hasUnsavedForms(own)]
  if (work.length > 0 || hasForms) return { kind: 'unsynced', work, hasForms }
  return { kind: 'ready', isShared: (await unsentWork(others)).length > 0 || (await hasUnsavedForms(others)) }
}

/** Leaves for `path` at the https address, unless it is too early. `mayLeave` is asked at the last moment. */
export async function moveToHttps(
  addresses: AddressPair,
  me: Me | null,
  path: string,
  mayLeave: () => boolean = () => true,
): Promise<void> {
  const fragment = new URLSearchParams({ path })
  if (me !== null) fragment.set('token', (await call(httpsApi.startMove, { from: me.user.id })).token)
  // The language, the last committee and which comments were read.
  const preferences = JSON.stringify(
    localStorage,
    Object.keys(localStorage).filter((key) => key !== KEY),
  )
  if (lastMove() !== 'moved' && preferences.length <= MAX_PREFERENCES_LENGTH)
    fragment.set('preferences', preferences)
  if ((await checkReadiness(addresses, me)).kind !== 'ready' || !mayLeave()) return
  setLastMove('moved')
  location.replace(`${addresses.https}/https/enter#${fragment}`)
}

function adoptPreferences(json: string): void {
  try {
    for (const [key, value] of Object.entries(Preferences.parse(JSON.parse(json))))
      if (localStorage.getItem(key) === null) localStorage.setItem(key, value)
  } catch (cause) {
    console.warn('preferences:', cause)
  }
}

async function enter(fragment: URLSearchParams): Promise<MoveFailure | null> {
  const token = fragment.get('token')
  if (!(await isCertificateTrusted())) return 'untrusted'
  if (token === null) return null
  try {
    await call(httpsApi.finishMove, { body: { token }, from: null })
  } catch (error) {
    return error instanceof ResponseError && error.code === 'not-allowed' ? 'occupied' : 'failed'
  }
  adoptPreferences(fragment.get('preferences') ?? '{}')
  return null
}

/** At the https address: signs in and opens the page that was asked for, or returns to the http address. */
export async function arriveAtHttps(): Promise<void> {
  const fragment = new URLSearchParams(location.hash.slice(1))
  history.replaceState(null, '', location.pathname)
  const failure = await enter(fragment)
  const back = failure === null ? undefined : ownAddresses(await loadOffer().catch(() => null))
  const path = fragment.get('path') ?? ''
  location.replace(
    back === undefined
      ? location.origin + (path.startsWith('/') ? path : '/')
      : `${back.http}/https#${failure}`,
  )
}
