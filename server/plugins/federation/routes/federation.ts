import { MEDIA_TYPES } from '#shared/documents/export/formats.ts'
import { FILE_MEDIA_TYPES, isImageType } from '#shared/plan/files/file.ts'
import { imageFiles } from '#shared/reading/render/walk.ts'
import { submissionDates } from '#shared/record/dates.ts'
import { seesAllPlans } from '#shared/record/visibility.ts'
import { routeUrl } from '#shared/wire/route.ts'
import { federationApi } from '#shared/plugins/federation/routes/federation.ts'
import type { Deps } from '../../../features/deps.ts'
import { DownloadTickets } from '../../../features/export/downloadTickets.ts'
import { attachment } from '../../../http/routes/attachment.ts'
import { requireFederation } from '../affiliation.ts'
import { type FileRequest, writeFile } from '../downloads.ts'
import { loadOverview, loadSubmission } from '../overview.ts'
import { loadTextInForce, requireSubmission, reviewScores, setReturned } from '../submissions.ts'
import { actAs } from '../../../features/people/authorize.ts'
import { requireDates } from '../../../features/plans/dateChecks.ts'
import { ApiError } from '../../../lib/apiError.ts'
import { RateLimiter } from '../../../ops/limits/rateLimiter.ts'
import { acquireResponseSlot } from '../../../ops/limits/responseSlot.ts'
import type { Session } from '../../../store/people/sessions.ts'
import type { Handle } from '../../../http/routes/router.ts'

/** Per user, for overviews, scores and downloads together. */
const REQUESTS_PER_MINUTE = 40

const EXPIRED =
  '下载链接已失效，请回到上级视图重新下载。\nThis download link has expired. Download the file again.\n'

type Download = { by: Pick<Session, 'session' | 'committee'>; request: FileRequest }

export function federationRoutes(handle: Handle, deps: Deps): void {
  const { store } = deps
  const rate = new RateLimiter(REQUESTS_PER_MINUTE, deps.now)
  const tickets = new DownloadTickets<Download>(store, 'federation')

  const link = async ({ session, committee }: Session, request: FileRequest) => {
    const { ticket, expiresAt } = await tickets.issue({ by: { session, committee }, request }, deps.now())
    return { path: routeUrl(federationApi.download, { ticket }), expiresAt }
  }

  handle(federationApi.overview, async ({ by, query }) => {
    await requireFederation(store, by)
    if (!rate.allows(by.user)) throw new ApiError('too-many')
    return loadOverview(deps, by.committee, query().year, deps.ops.fault)
  })

  handle(federationApi.submission, async ({ c, by, params }) => {
    const submission = await requireSubmission(store, by, params().submission)
    acquireResponseSlot(deps, c, by.user, by.session, submission.plan)
    return loadSubmission(store, submission)
  })

  handle(federationApi.image, async ({ c, by, params }) => {
    const { submission, image } = params()
    const { plan } = await requireSubmission(store, by, submission)
    acquireResponseSlot(deps, c, by.user, by.session, plan)
    const { record, frozen } = await loadTextInForce(store, plan)
    // The plan also holds attachments and the images of earlier drafts.
    const file = imageFiles(frozen.document.blocks).includes(image)
      ? await store.files.find(record.id, image)
      : null
    if (file === null || !isImageType(file.type)) throw new ApiError('not-found')
    return c.body(file.bytes, 200, { 'content-type': FILE_MEDIA_TYPES[file.type] })
  })

  handle(federationApi.score, async ({ by, params, body }) => {
    if (!rate.allows(by.user)) throw new ApiError('too-many')
    await reviewScores(deps, by, params().submission, (await body()).scores)
  })

  handle(federationApi.return, async ({ by, params, body }) =>
    setReturned(deps, by, params().submission, (await body()).comment),
  )

  handle(federationApi.cancelReturn, async ({ by, params }) => {
    await setReturned(deps, by, params().submission, null)
    // Taking a return back erases its comment (RULES J5).
    await store.maintenance.checkpoint().catch(deps.ops.fault)
  })

  handle(federationApi.setDeadline, async ({ by, body }) => {
    const deadline = await body()
    requireDates(submissionDates(deadline.year), deadline.date)
    await actAs(deps, by, seesAllPlans, async (caller) => {
      await requireFederation(store, caller)
      await store.federations.setDeadline(caller.committee, deadline)
    })
  })

  handle(federationApi.wordLink, async ({ by, params }) =>
    link(by, { submission: (await requireSubmission(store, by, params().submission)).id }),
  )

  handle(federationApi.workbookLink, async ({ by, body }) => {
    await requireFederation(store, by)
    return link(by, await body())
  })

  handle(federationApi.download, async ({ c, params }) => {
    const download = await tickets.find(params().ticket, deps.now())
    if (download === null) return c.text(EXPIRED, 404)
    try {
      // The link ends with its maker's session, role and access.
      const by = await actAs(deps, download.by, seesAllPlans, async (caller) => caller)
      if (!rate.allows(by.user)) throw new ApiError('too-many')
      const format = 'submission' in download.request ? 'docx' : 'xlsx'
      const { name, bytes } = await writeFile(deps, by, download.request, deps.ops.fault)
      const headers = { 'content-type': MEDIA_TYPES[format], 'content-disposition': attachment(name, format) }
      return c.body(new Uint8Array(bytes), 200, headers)
    } catch (error) {
      if (error instanceof ApiError && error.code !== 'too-many') return c.text(EXPIRED, 404)
      throw error
    }
  })
}
