import { extname } from 'node:path'
import type { Context } from 'hono'
import type { ExportedFile } from '#shared/documents/export/exportPlan.ts'
import { DownloadRequest } from '#shared/documents/export/formats.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { MAX_EXPORT_ROWS } from '#shared/plan/validation/limits.ts'
import { routeUrl } from '#shared/wire/route.ts'
import { exportApi } from '#shared/wire/routes/exports.ts'
import type { Deps } from '../../features/deps.ts'
import { type Download, DownloadTickets } from '../../features/export/downloadTickets.ts'
import type * as ExportJobs from '../../features/export/exportJob.ts'
import { loadForExport } from '../../features/export/loadPlan.ts'
import type { Viewer } from '../../features/export/viewer.ts'
import { loadMaterials } from '../../features/publish/loadMaterials.ts'
import { ApiError, malformed } from '../../lib/apiError.ts'
import { toStream } from '../../lib/toStream.ts'
import { workerModule } from '../../lib/workers/jobs.ts'
import { RateLimiter } from '../../ops/limits/rateLimiter.ts'
import { acquireResponseSlot } from '../../ops/limits/responseSlot.ts'
import type { DownloadedFile, ServerPlugin } from '../../plugins/types.ts'
import type { Access } from '../../store/people/permissions.ts'
import { attachment, EXPIRED } from './attachment.ts'
import { parseRequestPart } from './body.ts'
import type { Handle } from './router.ts'

const runJob = workerModule<typeof ExportJobs>(
  new URL('../../features/export/exportJob.ts', import.meta.url),
  {
    deadlineMs: 60_000,
  },
)

/** Per user, for links and downloads together. */
const REQUESTS_PER_MINUTE = 30

const headersOf = ({ mediaType, name, losses }: ExportedFile): Record<string, string> => ({
  'content-type': mediaType,
  'content-disposition': attachment(name, extname(name).slice(1)),
  'gongni-omitted': losses.join(', '),
})

/** `viewer` is asked once a worker is free. */
async function write(
  deps: Deps<ServerPlugin>,
  download: Download,
  viewer: () => Promise<Viewer>,
): Promise<DownloadedFile | null> {
  for (const plugin of deps.plugins) {
    const file = await plugin.download?.(deps, download, viewer)
    if (file !== undefined) return file
  }
  const { plan, by, request } = download
  const owner = { plan, user: by.user }
  const file =
    'materials' in request
      ? await runJob('runMaterialsJob', owner, async () =>
          loadMaterials(deps, plan, await viewer(), request.materials),
        )
      : await runJob('runExportJob', owner, async () => ({
          plan: await loadForExport(deps, plan, await viewer(), request),
          request,
          now: deps.now(),
        }))
  if (file === 'too-many-rows')
    throw new ApiError('too-large', { limit: { field: 'rows', max: MAX_EXPORT_ROWS, unit: 'items' } })
  if (file === 'year-required')
    throw malformed('year', 'Required for the calendar of a plan that names no year', 'query')
  if (file === 'frozen-fields')
    throw malformed('fields', 'A frozen plan prints only as it was frozen. Leave this out', 'query')
  return file
}

/** Exports as plain downloads, for scripts and for in-app browsers that cannot save a blob. */
export function exportRoutes(handle: Handle, deps: Deps<ServerPlugin>): void {
  const { store, now } = deps
  const rate = new RateLimiter(REQUESTS_PER_MINUTE, now)
  const tickets = new DownloadTickets<Download>(store, 'download')

  const accessOf = ({ plan, by }: Download): Promise<Access | null> =>
    store.permissions.of(plan, by.user, by.session, now())

  const send = async (c: Context, download: Download): Promise<Response> => {
    const { plan, by } = download
    if (!rate.allows(by.user)) throw new ApiError('too-many')
    acquireResponseSlot(deps, c, by.user, by.session, plan)
    // Access may have ended while the job was waiting.
    const admit = async (): Promise<Access> => {
      const access = c.req.raw.signal.aborted ? null : await accessOf(download)
      if (access === null) throw new ApiError('not-found')
      return access
    }
    const sees = async (id: PlanId): Promise<boolean> => (await accessOf({ ...download, plan: id })) !== null
    const viewer = async (): Promise<Viewer> => ({ ...(await admit()), user: by.user, sees })
    const file = await write(deps, download, viewer)
    if (file === null) throw new ApiError('not-found')
    return c.body(file.chunks ? toStream(file.chunks) : file.bytes, 200, headersOf(file))
  }

  handle(exportApi.file, ({ c, by, plan, params, query }) => {
    const format = params().format
    const request = parseRequestPart(DownloadRequest, { ...query(), format }, 'query')
    return send(c, { plan: plan.id, by, request })
  })

  handle(exportApi.createLink, async ({ by, plan, body }) => {
    const request = await body()
    if (!rate.allows(by.user)) throw new ApiError('too-many')
    const download = { plan: plan.id, by: { user: by.user, session: by.session }, request }
    const { ticket, expiresAt } = await tickets.issue(download, now())
    return { path: routeUrl(exportApi.download, { ticket }), expiresAt }
  })

  handle(exportApi.download, async ({ c, params }) => {
    const download = await tickets.find(params().ticket, now())
    return download !== null && (await accessOf(download)) ? send(c, download) : c.text(EXPIRED, 404)
  })
}
