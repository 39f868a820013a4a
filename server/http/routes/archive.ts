import { ReadableStream } from 'node:stream/web'
import type { HttpBindings } from '@hono/node-server'
import { mayExportArchive } from '#shared/record/permissions.ts'
import { routeUrl } from '#shared/wire/route.ts'
import { archiveApi } from '#shared/wire/routes/archive.ts'
import { ArchiveDownloads } from '../../features/archive/archiveDownloads.ts'
import { ARCHIVE_EXTENSION, archiveFileName } from '../../features/archive/fileName.ts'
import type { Deps } from '../../features/deps.ts'
import { DownloadTickets } from '../../features/export/downloadTickets.ts'
import { actAs } from '../../features/people/authorize.ts'
import { ApiError } from '../../lib/apiError.ts'
import { RateLimiter } from '../../ops/limits/rateLimiter.ts'
import { RESPONSE_TIMEOUT_MS } from '../../ops/limits/responseSlot.ts'
import type { Session } from '../../store/people/sessions.ts'
import { attachment } from './attachment.ts'
import type { Handle } from './router.ts'

/** Per user, for links and downloads together. */
const REQUESTS_PER_MINUTE = 10

const EXPIRED =
  '下载链接已失效，请回到委员会页面重新导出。\nThis download link has expired. Export the data again.\n'

export function archiveRoutes(handle: Handle, deps: Deps): void {
  const { store, now } = deps
  const rate = new RateLimiter(REQUESTS_PER_MINUTE, now)
  const tickets = new DownloadTickets<{ session: string }>(store, 'archive')
  const downloads = new ArchiveDownloads(deps.ops.fault)

  const requireCapacity = ({ user, committee }: Session): void => {
    if (!rate.allows(user) || !downloads.hasRoomFor(committee)) throw new ApiError('too-many')
  }

  handle(archiveApi.createLink, async ({ by }) => {
    requireCapacity(by)
    await actAs(deps, by, mayExportArchive, (caller, at) =>
      store.journal.audit(caller, at, { kind: 'archive-requested' }),
    )
    const { ticket, expiresAt } = await tickets.issue({ session: by.session }, now())
    return { path: routeUrl(archiveApi.download, { ticket }), expiresAt }
  })

  handle(archiveApi.download, async ({ c, params }) => {
    const ticket = await tickets.find(params().ticket, now())
    const by = ticket && (await store.sessions.findById(ticket.session, now()))
    if (by === null || !mayExportArchive(by.role)) return c.text(EXPIRED, 404)
    const name = archiveFileName(await store.committees.nameOf(by.committee), now())
    requireCapacity(by)
    c.header('content-type', archiveApi.download.response.mediaTypes[0])
    c.header('content-disposition', attachment(name, ARCHIVE_EXTENSION))
    const { outgoing } = c.env as Partial<HttpBindings>
    if (c.req.method === 'HEAD' || outgoing?.destroyed) return c.body(null)
    const archive = downloads.start({ location: store.location, committee: by.committee, exportedAt: now() })
    outgoing?.setTimeout(RESPONSE_TIMEOUT_MS).once('close', () => archive.destroy())
    return c.body(ReadableStream.from(archive) as globalThis.ReadableStream)
  })
}
