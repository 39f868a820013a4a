import type { Context } from 'hono'
import type { PlanId } from '#shared/plan/ids.ts'
import { routeUrl } from '#shared/wire/route.ts'
import { calendarApi } from '#shared/plugins/year/routes/calendars.ts'
import { adoptedVersions } from '../../../features/adoption/versions.ts'
import { attachment, EXPIRED } from '../../../http/routes/attachment.ts'
import { openFeed } from '../calendar/openFeed.ts'
import type { Deps } from '../../../features/deps.ts'
import { DownloadTickets } from '../../../features/export/downloadTickets.ts'
import { actAs, anyRole } from '../../../features/people/authorize.ts'
import { ApiError } from '../../../lib/apiError.ts'
import { RateLimiter } from '../../../ops/limits/rateLimiter.ts'
import { acquireResponseSlot } from '../../../ops/limits/responseSlot.ts'
import type { Feed, FeedScope } from '../../../store/people/calendarFeeds.ts'
import type { Session } from '../../../store/people/sessions.ts'
import type { PlanRecord } from '../../../store/text/plans.ts'
import type { Handle } from '../../../http/routes/router.ts'

/** Per owner. A 304 does not count. */
const DOWNLOADS_PER_MINUTE = 30

type Target = { by: Session; plan?: PlanRecord }

/** Calendar subscriptions and their feeds. */
export function calendarRoutes(handle: Handle, deps: Deps): void {
  const { store } = deps
  const rate = new RateLimiter(DOWNLOADS_PER_MINUTE, deps.now)
  const tickets = new DownloadTickets<{ session: string; plan: PlanId | null }>(store, 'calendar')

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
    handle(route, async (target) => store.calendarFeeds.remove(await scopeOf(target)))

  const send = async (c: Context, feed: Feed): Promise<Response> => {
    const { plans, etag, render } = await openFeed(deps, feed)
    // Weak, because DTSTAMP differs between responses.
    const headers = { etag: `W/${etag}`, 'x-robots-tag': 'noindex' }
    const known = c.req.header('if-none-match') ?? ''
    if (known === '*' || known.includes(etag)) return c.body(null, 304, headers)
    if (!rate.allows(feed.user)) throw new ApiError('too-many')
    if (plans[0]) acquireResponseSlot(deps, c, feed.user, `calendar ${feed.user}`, plans[0])
    return c.body(await render(), 200, { ...headers, 'content-type': 'text/calendar; charset=utf-8' })
  }

  // Unknown secrets are not counted as failed attempts: a phone that polls a revoked link would lock its office out.
  handle(calendarApi.feed, async ({ c, params }) => {
    const feed = await store.calendarFeeds.find(params().token)
    if (feed === null) throw new ApiError('not-found')
    return send(c, feed)
  })

  for (const route of [calendarApi.createDownload, calendarApi.createPersonalDownload])
    handle(route, async (target) => {
      const { plan } = await scopeOf(target)
      const { ticket, expiresAt } = await tickets.issue({ session: target.by.session, plan }, deps.now())
      return { path: routeUrl(calendarApi.download, { ticket }), expiresAt }
    })

  handle(calendarApi.download, async ({ c, params }) => {
    const ticket = await tickets.find(params().ticket, deps.now())
    const by = ticket && (await store.sessions.findById(ticket.session, deps.now()))
    if (ticket === null || by === null) return c.text(EXPIRED, 404)
    c.header('content-disposition', attachment('calendar.ics', 'ics'))
    return send(c, { ...by, plan: ticket.plan })
  })
}
