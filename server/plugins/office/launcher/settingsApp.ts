/** The settings listener's routes: the page, and its API behind the launcher's secret. */
import { serveStatic } from '@hono/node-server/serve-static'
import { Hono, type MiddlewareHandler } from 'hono'
import { secureHeaders } from 'hono/secure-headers'
import type { z } from 'zod'
import {
  SETTINGS_API,
  type SettingsBody,
  type SettingsChange,
  settingsChanges,
  settingsRestore,
  type SettingsResult,
} from '#shared/plugins/office/settings.ts'
import { readJson } from '../../../http/routes/body.ts'
import { errorResponse } from '../../../http/routes/errors.ts'
import { ApiError } from '../../../lib/apiError.ts'
import { errorCode } from '../../../lib/errors.ts'
import { plainSettings } from './plainSettings.ts'
import { type LauncherAccess, isSecret, settingsOrigin } from './running.ts'
import type { SettingsActions } from './settingsActions.ts'

/** Defeats DNS rebinding. */
const requireOwnHost =
  (access: LauncherAccess): MiddlewareHandler =>
  async (c, next) =>
    `http://${c.req.header('host')}` === settingsOrigin(access) ? next() : errorResponse(c, 'foreign-origin')

/** Keeps out any other page, the committee's own included. */
const requireOwnPage =
  (access: LauncherAccess): MiddlewareHandler =>
  async (c, next) => {
    const own = settingsOrigin(access)
    const origin = c.req.header('origin') ?? (c.req.method === 'GET' ? own : null)
    return origin === own ? next() : errorResponse(c, 'foreign-origin')
  }

/** Other users of this computer can reach loopback too, but cannot read the data folder. */
const requireSecret =
  (access: LauncherAccess): MiddlewareHandler =>
  async (c, next) => {
    const [, given = ''] = /^Bearer (.*)$/.exec(c.req.header('authorization') ?? '') ?? []
    c.header('cache-control', 'no-store')
    return isSecret(access, given) ? next() : errorResponse(c, 'signed-out')
  }

/** `access.port` is read on each request, since it is known only once the listener is up. */
export function makeSettingsApp(
  access: LauncherAccess,
  actions: SettingsActions,
  dist: string | null,
  onFault: (cause: unknown) => void,
): Hono {
  const app = new Hono()
  app.use(
    secureHeaders({
      contentSecurityPolicy: {
        defaultSrc: ["'self'"],
        styleSrc: ["'self'", "'unsafe-inline'"],
        imgSrc: ["'self'", 'data:'],
        frameAncestors: ["'none'"],
        baseUri: ["'none'"],
      },
      strictTransportSecurity: false,
    }),
    requireOwnHost(access),
  )
  app.route('/', plainSettings(access, actions, onFault))
  app.use(requireOwnPage(access))
  app.use('/api/*', requireSecret(access))
  app.get(SETTINGS_API, async (c) => c.json(await actions.status()))

  const route = <Name extends SettingsChange>(name: Name, body: z.ZodType<SettingsBody<Name>>): unknown =>
    app.post(`${SETTINGS_API}/${name}`, async (c) =>
      c.json({ failure: null, ...(await actions.changes[name](await readJson(c, body))) }),
    )
  for (const name of Object.keys(settingsChanges) as SettingsChange[]) route(name, settingsChanges[name])

  const { restorer } = actions
  const { list, check, restore } = settingsRestore
  app.post(`${SETTINGS_API}/restore/list`, async (c) =>
    c.json(await restorer.list((await readJson(c, list.body)).folder, true)),
  )
  app.post(`${SETTINGS_API}/restore/check`, async (c) =>
    c.json(await restorer.check(await readJson(c, check.body))),
  )
  app.post(`${SETTINGS_API}/restore/restore`, async (c) =>
    c.json(await restorer.restore(await readJson(c, restore.body))),
  )

  if (dist !== null) {
    app.on('GET', ['/assets/*', '/guide/*'], serveStatic({ root: dist }))
    app.get('/settings', serveStatic({ root: dist, path: 'index.html' }))
  }
  app.onError((cause, c) => {
    if (cause instanceof ApiError) return errorResponse(c, cause.code, cause.details)
    onFault(cause)
    const failure = errorCode(cause) === 'EADDRINUSE' ? 'port-busy' : 'not-saved'
    return c.json({ failure } satisfies SettingsResult)
  })
  return app
}
