import { Hono } from 'hono'
import { BUNDLE_MEDIA_TYPE } from '#shared/documents/export/formats.ts'
import { FILE_MEDIA_TYPES, FileHash } from '#shared/plan/files/file.ts'
import { englishLocale } from '#shared/plan/calendar/locale.ts'
import { PlanId } from '#shared/plan/ids.ts'
import { publishingApi } from '#shared/wire/routes/publishing.ts'
import type { Deps } from '../../features/deps.ts'
import { createBundle } from '../../features/publish/bundle.ts'
import { NOT_FOUND_HTML } from '../../features/publish/publicHtml.ts'
import { PublicPages } from '../../features/publish/publicPages.ts'
import { ApiError } from '../../lib/apiError.ts'
import { limitPipelining } from '../../ops/limits/pipelining.ts'
import { withReadQuota } from '../../ops/limits/readQuota.ts'
import { acquireResponseSlot } from '../../ops/limits/responseSlot.ts'
import { attachment } from './attachment.ts'
import { apiRouter } from './router.ts'

const PAGE_HEADERS = {
  'content-type': 'text/html; charset=utf-8',
  // A cached copy would outlive a revocation.
  'cache-control': 'no-store',
  'x-robots-tag': 'noindex, nofollow',
}

/** Bundles and public pages, mounted at the root. Publishing and objecting are events of the record. */
export function publishingRoutes(deps: Deps): Hono {
  const { routes, handle } = apiRouter(deps)
  const pages = new PublicPages(deps.store, deps.icp)

  handle(publishingApi.bundle, async ({ c, by, plan }) => {
    if (by.guest) throw new ApiError('not-allowed')
    acquireResponseSlot(deps, c, by.user, by.session, plan.id)
    const bundle = await withReadQuota(deps, by.user, () => createBundle(deps.store, plan))
    if (bundle === null) throw new ApiError('not-found')
    return c.body(bundle.file, 200, {
      'content-type': BUNDLE_MEDIA_TYPE,
      'content-disposition': attachment(bundle.name, 'jsonl'),
    })
  })

  handle(publishingApi.address, async ({ plan }) => {
    const path = await pages.pathOf(plan.id)
    return { url: path && deps.url() + path }
  })

  return new Hono()
    .route('/api', routes)
    .get('/public/:plan/:secret', limitPipelining, async (c, next) => {
      const plan = PlanId.safeParse(c.req.param('plan')).data
      const locale = englishLocale(c.req.header('accept-language')?.split(',') ?? [])
      const page = plan && (await pages.render(plan, c.req.param('secret'), deps.now(), locale))
      return page ? c.body(page.html, 200, PAGE_HEADERS) : next()
    })
    .get('/public/:plan/:secret/:hash', limitPipelining, async (c, next) => {
      const plan = PlanId.safeParse(c.req.param('plan')).data
      const hash = FileHash.safeParse(c.req.param('hash')).data
      const image = plan && hash && (await pages.image(plan, c.req.param('secret'), hash, deps.now()))
      if (!image) return next()
      return c.body(image.bytes, 200, { ...PAGE_HEADERS, 'content-type': FILE_MEDIA_TYPES[image.type] })
    })
    .get('/public/*', (c) => c.body(NOT_FOUND_HTML, 404, PAGE_HEADERS))
}
