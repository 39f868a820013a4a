import { hash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { serveStatic } from '@hono/node-server/serve-static'
import { Hono, type MiddlewareHandler } from 'hono'
import { etag } from 'hono/etag'
import { limitPipelining } from '../../ops/limits/pipelining.ts'

/** Longer than a school's summer holiday. A visit renews a page that is a week old. */
const PAGE_LIFE_SECONDS = 90 * 86_400

/** Sets how long a file may be kept. After the answer: serveStatic calls its own hook too late for a header. */
const cached =
  (rule: string): MiddlewareHandler =>
  async (c, next) => {
    await next()
    if (c.res.ok && !c.res.headers.has('cache-control')) c.header('cache-control', rule)
  }

type PageEnv = { Variables: { isAppPage?: true } }

const markAsPage: MiddlewareHandler<PageEnv> = (c, next) => {
  c.set('isAppPage', true)
  return next()
}

/**
 * Lets the app frame its own page, which is how WebKit caches it (client/sw/loadInFrame.ts). Nothing else may be framed.
 * It must come before the middleware that sets the policy.
 */
export const allowOwnFrame: MiddlewareHandler<PageEnv> = async (c, next) => {
  await next()
  const policy = c.res.headers.get('content-security-policy')
  if (c.get('isAppPage') && policy !== null)
    c.res.headers.set(
      'content-security-policy',
      policy.replace("frame-ancestors 'none'", "frame-ancestors 'self'"),
    )
}

/** An asset's name holds the hash of its content, so a renewal needs no body that a bad link could cut short. */
const namedByContent: MiddlewareHandler = async (c, next) => {
  const tag = `W/"${hash('sha256', c.req.path, 'base64url')}"`
  if (c.req.header('if-none-match') === tag) return c.body(null, 304, { etag: tag })
  await next()
  if (c.res.ok) c.header('etag', tag)
  return undefined
}

/**
 * serveStatic ignores If-Range, so a resumed download could join the halves of two releases. It knows only a file's
 * date, so any other condition gets the whole file.
 */
function serveFiles(options: Parameters<typeof serveStatic>[0]): MiddlewareHandler {
  const serve = serveStatic(options)
  return async (c, next) => {
    const condition = c.req.header('if-range')
    const answer = await serve(c, next)
    const isPart =
      answer instanceof Response && condition !== undefined && answer.headers.has('content-range')
    if (!isPart || condition === answer.headers.get('last-modified')) return answer
    await answer.body?.cancel()
    c.req.raw.headers.delete('range')
    c.header('content-range', undefined)
    return serve(c, next)
  }
}

/** The content security policy's sources for the page's inline loader. */
export function inlineScriptSources(dist: string): string[] {
  const page = join(dist, 'index.html')
  if (!existsSync(page)) return []
  const scripts = readFileSync(page, 'utf8').matchAll(/<script>(.*?)<\/script>/gsu)
  return [...scripts].map(([, script = '']) => `'sha256-${hash('sha256', script, 'base64')}'`)
}

/** The built client in `dist`. Any address that is not a file gets the page. */
export function clientRoutes(dist: string): Hono {
  const routes = new Hono()
  const files = serveFiles({ root: dist, precompressed: true })
  // Plain http allows no service worker, so the browser's own cache starts the app offline. The loader finds upgrades.
  const page = [
    markAsPage,
    etag(),
    cached(`private, max-age=${PAGE_LIFE_SECONDS}`),
    serveFiles({ root: dist, path: 'index.html' }),
  ] as const
  routes.use(limitPipelining)
  routes.use('/assets/*', namedByContent, cached('public, max-age=31536000, immutable'), files)
  // A chunk of another build must not be answered with a page.
  routes.get('/assets/*', (c) => c.text('not found', 404))
  routes.get('/', ...page)
  routes.get('*', cached('no-cache'), files)
  routes.get('*', ...page)
  return routes
}
