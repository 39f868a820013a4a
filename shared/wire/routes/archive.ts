import { z } from 'zod'
import { DownloadLink } from '#shared/documents/export/formats.ts'
import { mayExportArchive } from '#shared/record/permissions.ts'
import type { RouteGroup } from '../route.ts'

export const archiveApi = {
  createLink: {
    method: 'POST',
    path: '/archives',
    summary: 'Create a short-lived link to an archive of all the committee’s data',
    auth: 'session',
    whileMoving: true,
    role: mayExportArchive,
    response: DownloadLink,
    statuses: [201],
  },
  download: {
    method: 'GET',
    path: '/archives/:ticket',
    summary: 'Download the archive; an expired link gets a plain-text 404',
    auth: 'public',
    params: z.object({ ticket: z.string() }),
    // As application/gzip, some browsers would unpack or rename it.
    response: { mediaTypes: ['application/octet-stream'] },
  },
} as const satisfies RouteGroup
