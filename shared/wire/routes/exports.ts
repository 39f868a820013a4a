import { z } from 'zod'
import {
  BUNDLE_MEDIA_TYPE,
  DownloadLink,
  DownloadRequest,
  ExportFormat,
  ExportOptions,
  MEDIA_TYPES,
  ZIP_MEDIA_TYPE,
} from '#shared/documents/export/formats.ts'
import { MaterialsRequest } from '#shared/documents/papers/materials.ts'
import { PlanParams } from '../fields.ts'
import type { RouteGroup } from '../route.ts'

const FILE = { mediaTypes: Object.values(MEDIA_TYPES) }

/** An export of the plan, or one or all of its papers. */
const LinkRequest = z.union([DownloadRequest, z.object({ materials: MaterialsRequest })])
export type LinkRequest = z.infer<typeof LinkRequest>

export const exportApi = {
  file: {
    method: 'GET',
    path: '/plans/:plan/export/:format',
    summary: 'Export a plan as a file; the header Gongni-Omitted lists what the format omits',
    auth: 'session-or-token',
    params: PlanParams.extend({ format: ExportFormat }),
    query: ExportOptions,
    response: FILE,
  },
  createLink: {
    method: 'POST',
    path: '/plans/:plan/downloads',
    summary:
      'Create a ten-minute link to an export, or with `materials` to papers; 30 a minute for each user',
    auth: 'session',
    whileMoving: true,
    params: PlanParams,
    body: LinkRequest,
    response: DownloadLink,
    statuses: [201],
  },
  download: {
    method: 'GET',
    path: '/downloads/:ticket',
    summary: 'Download an export; an expired link gets a plain-text 404',
    auth: 'public',
    params: z.object({ ticket: z.string() }),
    response: { mediaTypes: [...FILE.mediaTypes, ZIP_MEDIA_TYPE, BUNDLE_MEDIA_TYPE] },
  },
} as const satisfies RouteGroup
