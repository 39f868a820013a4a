import type { Hono } from 'hono'
import { routeUrl } from '#shared/wire/route.ts'
import { calendarApi } from '#shared/wire/routes/calendars.ts'
import { openFeed } from '../../features/calendar/openFeed.ts'
import type { Deps } from '../../features/deps.ts'
import { actAs, anyRole } from '../../features/people/authorize.ts'
import { adoptedVersions } from '../../features/progress/loadProgress.ts'
import { ApiError } from '../../lib/apiError.ts'
import { RateLimiter } from '../../ops/limits/rateLimiter.ts'
import { acquireResponseSlot } from '../../ops/limits/responseSlot.ts'
import type { FeedScope } from '../../store/people/calendarFeeds.ts'
import type { Session } from '../../store/people/sessions.ts'
import type { PlanRecord } from '../../store/text/plans.ts'
import { apiRouter } from './router.ts'

/** Per owner. A 304 does not count. */
const DOWNLOADS_PER_MINUTE = 30

type Target = { by: Session; plan?: PlanRecord }

/** Calendar subscriptions and their feeds (docs/use/year.md). */
export function calendarRoutes(deps: Deps): Hono {
  const { store } = deps
  const { routes, handle } = apiRouter(deps)
  const rate = new RateLimiter(DOWNLOADS_PER_MINUTE, deps.now)

  /** A plan and its amendments share one subscription. */
  const scopeOf = async ({ by: { user, committee }, plan }: Target): Promise<FeedScope> => {
    const [root = plan] = plan ? await adoptedVersions(store, plan.id) : []
    return { user, committee, plan: root?.id ?? null }
  }

  for (const route of [calendarApi.get, calendarApi.getPersonal])
    handle(route, async (target) => store.calendarFeeds.get(await scopeOf(target)))

  for (const route of [calendarApi.create, calendarApi.createPersonal])
    handle(route, (target) =>
      actAs(deps, target.by, anyRole, async (_caller, createdAt) => {
        const token = await store.calendarFeeds.create(await scopeOf(target), createdAt)
        return { createdAt, url: deps.url() + routeUrl(calendarApi.feed, { token }) }
      }),
    )

  for (const route of [calendarApi.revoke, calendarApi.revokePersonal])
    handle(route, async (target) => {
      await store.calendarFeeds.remove(await scopeOf(target))
      return {}
    })

  // Unknown secrets are not counted as failed attempts: a phone that polls a revoked link would lock its office out.
  handle(calendarApi.feed, async ({ c, params }) => {
    const feed = await store.calendarFeeds.find(params().token)
    if (feed === null) throw new ApiError('not-found')
    const { plans, etag, render } = await openFeed(deps, feed)
    // Weak, because DTSTAMP differs between responses.
    const headers = { etag: `W/${etag}`, 'x-robots-tag': 'noindex' }
    const known = c.req.header('if-none-match') ?? ''
    if (known === '*' || known.includes(etag)) return c.body(null, 304, headers)
    if (!rate.allows(feed.user)) throw new ApiError('too-many')
    if (plans[0]) acquireResponseSlot(deps, c, feed.user, `calendar ${feed.user}`, plans[0])
    return c.body(await render(), 200, { ...headers, 'content-type': 'text/calendar; charset=utf-8' })
  })

  return routes
}
