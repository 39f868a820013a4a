import { hash } from 'node:crypto'
import type { Context, MiddlewareHandler } from 'hono'
import { getCookie, setCookie } from 'hono/cookie'
import { type CommitteeId, PlanId } from '#shared/plan/ids.ts'
import { FROM_HEADER } from '#shared/wire/api.ts'
import { PlanParams } from '#shared/wire/fields.ts'
import type { Deps } from '../../features/deps.ts'
import { requirePlan } from '../../features/plans/access.ts'
import { ApiError } from '../../lib/apiError.ts'
import { type Session, SESSION_MS } from '../../store/people/sessions.ts'
import type { PlanRecord } from '../../store/text/plans.ts'
import { parseRequestPart } from './body.ts'
import { errorResponse } from './errors.ts'

/** Whether the request came to the https listener that runs beside an http address. */
export function isOnLanHttps(deps: Deps, c: Context): boolean {
  const { incoming } = (c.env ?? {}) as { incoming?: { socket: { encrypted?: boolean } } }
  return incoming?.socket.encrypted === true && Boolean(deps.https?.offer())
}

const isSecure = (deps: Deps, c?: Context): boolean =>
  deps.url().startsWith('https:') || (c !== undefined && isOnLanHttps(deps, c))
/** On plain http in a local network browsers reject Secure cookies, and `__Host-` needs one. */
export const cookieName = (deps: Deps, c?: Context): string =>
  isSecure(deps, c) ? '__Host-gongni' : 'gongni'

/**
 * Cookies ignore the port, so the servers on a host share the one above. A client gets a copy under this name, which
 * the others leave alone. A restored backup has another epoch, and a copied folder another port.
 */
const ownCookieName = (deps: Deps, c: Context): string =>
  `${cookieName(deps, c)}-${hash('sha256', `${deps.epoch} ${new URL(deps.url()).port}`).slice(0, 8)}`

export const lacksOwnCookie = (deps: Deps, c: Context): boolean =>
  getCookie(c, ownCookieName(deps, c)) === undefined

/** The bearer token, not yet verified. */
const bearerOf = (c: Context): string | null =>
  /^Bearer +(\S+)$/i.exec(c.req.header('authorization') ?? '')?.[1] ?? null

/** Committees per browser. Beyond this, the oldest sign-in is dropped. */
const MAX_SESSIONS = 20

const secretsIn = (c: Context, name: string): string[] =>
  getCookie(c, name)?.split('.', MAX_SESSIONS).filter(Boolean) ?? []

/** The cookies' unverified secrets, newest first. None with a bearer token (RULES H8). */
export function sessionSecrets(deps: Deps, c: Context): string[] {
  if (bearerOf(c) !== null) return []
  return [...new Set([...secretsIn(c, cookieName(deps, c)), ...secretsIn(c, ownCookieName(deps, c))])]
}

/** The API token's session, or null without a token. An invalid token throws 'signed-out'. */
export async function tokenOf(deps: Deps, c: Context): Promise<Session | null> {
  const bearer = bearerOf(c)
  const token = bearer === null ? null : await deps.store.apiTokens.find(bearer)
  if (bearer !== null && token === null) throw new ApiError('signed-out')
  return token
}

export async function browserSessions(deps: Deps, c: Context): Promise<Session[]> {
  const found = await Promise.all(
    sessionSecrets(deps, c).map((secret) => deps.store.sessions.find(secret, deps.now())),
  )
  return found.filter((session) => session !== null)
}

export const sessionIn = async (deps: Deps, c: Context, committee: CommitteeId): Promise<Session | null> =>
  (await browserSessions(deps, c)).find((session) => session.committee === committee) ?? null

export async function sessionForPlan(
  { store }: Deps,
  sessions: readonly Session[],
  id: PlanId | undefined,
): Promise<Session | undefined> {
  const plan = id === undefined ? null : await store.plans.find(id)
  return sessions.find(({ committee }) => committee === plan?.committee)
}

/** The session of the user in FROM_HEADER. Sockets and images send no header, so there the path's plan decides. */
async function sessionOf(deps: Deps, c: Context): Promise<Session | null> {
  const sessions = await browserSessions(deps, c)
  const from = c.req.header(FROM_HEADER)
  if (from !== undefined) return sessions.find(({ user }) => user === from) ?? null
  const plan = sessions.length > 1 ? PlanId.safeParse(c.req.param('plan')).data : undefined
  return (await sessionForPlan(deps, sessions, plan)) ?? sessions[0] ?? null
}

/** The signed-in member. API tokens are refused. Throws ApiError. */
export async function requireSession(deps: Deps, c: Context): Promise<Session> {
  if ((await tokenOf(deps, c)) !== null) throw new ApiError('not-allowed')
  const session = await sessionOf(deps, c)
  if (session === null) throw new ApiError('signed-out')
  return session
}

/** The request's API token or member. Throws ApiError. */
export const requireCaller = async (deps: Deps, c: Context): Promise<Session> =>
  (await tokenOf(deps, c)) ?? requireSession(deps, c)

/** The plan named in the path, if the caller may see it. Throws ApiError. */
export async function requirePathPlan(deps: Deps, c: Context, by: Session): Promise<PlanRecord> {
  const plan = await requirePlan(deps.store, by, parseRequestPart(PlanParams, c.req.param(), 'path').plan)
  c.set('plan', plan.id)
  return plan
}

/**
 * Writes the `first` secrets, then this server's others that pass `keep`. Unknown ones may be another server's, and
 * stay. `beforeWrite` runs once they are sorted; if it fails, the cookies stay as they are.
 */
export async function setSessionCookies(
  deps: Deps,
  c: Context,
  first: readonly string[],
  keep: (committee: CommitteeId) => boolean,
  beforeWrite?: () => Promise<void>,
): Promise<void> {
  const { sessions } = deps.store
  const own = [...first]
  const unknown: string[] = []
  for (const secret of sessionSecrets(deps, c)) {
    // Whatever their expiry, because the clock may be ahead (RULES O6).
    const known = (await sessions.find(secret, 0)) ?? (await sessions.findRemoved(secret, 0))
    if (known === null) unknown.push(secret)
    else if (keep(known.committee)) own.push(secret)
  }
  await beforeWrite?.()
  const write = (name: string, secrets: readonly string[]): void => {
    const value = secrets.slice(0, MAX_SESSIONS).join('.')
    const maxAge = value === '' ? 0 : SESSION_MS / 1000
    setCookie(c, name, value, {
      path: '/',
      httpOnly: true,
      sameSite: 'Lax',
      secure: isSecure(deps, c),
      maxAge,
    })
  }
  write(cookieName(deps, c), [...own, ...unknown])
  write(ownCookieName(deps, c), own)
}

/**
 * CSRF protection: rejects sockets and writes whose Origin is foreign, missing or `null` (RULES W12).
 * A valid API token needs no Origin, because browsers never attach one automatically (RULES H8).
 */
export const requireOwnOrigin =
  (deps: Deps, tokenPaths: readonly string[]): MiddlewareHandler =>
  async (c, next) => {
    const changes = c.req.method !== 'GET' && c.req.method !== 'HEAD'
    const upgrades = c.req.header('upgrade')?.toLowerCase() === 'websocket'
    const origin = c.req.header('origin') ?? ''
    const hasToken = (await tokenOf(deps, c)) !== null
    const isDowngraded = origin.startsWith('http:') && isOnLanHttps(deps, c)
    const isOurs = origin === '' ? hasToken : deps.origins().includes(origin) && !isDowngraded
    if (origin === '' && !hasToken && tokenPaths.includes(c.req.path)) return errorResponse(c, 'signed-out')
    if ((changes || upgrades) && !isOurs) return errorResponse(c, 'foreign-origin')
    return next()
  }
