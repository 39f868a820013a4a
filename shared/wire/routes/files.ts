import { z } from 'zod'
import { FILE_MEDIA_TYPES, FileHash, FileInfo, MAX_FILE_NAME_LENGTH } from '#shared/plan/files/file.ts'
import { mayCreatePlan } from '#shared/record/permissions.ts'
import { PlanParams } from '../fields.ts'
import { BINARY, type RouteGroup } from '../route.ts'

const FileParams = PlanParams.extend({ hash: FileHash })

export const fileApi = {
  upload: {
    method: 'POST',
    path: '/plans/:plan/files',
    summary:
      'Store an image, PDF or Office file; an image is hashed after its metadata is removed. An erased file gets 409 until an event attaches it again',
    auth: 'session-or-token',
    role: mayCreatePlan,
    params: PlanParams,
    body: { mediaTypes: [BINARY] },
    response: FileInfo,
    statuses: [201],
  },
  link: {
    method: 'PUT',
    path: '/plans/:plan/files/:hash',
    summary: 'Add a file that the caller can already read in another plan',
    auth: 'session-or-token',
    role: mayCreatePlan,
    params: FileParams,
    response: z.object({ linked: z.boolean() }),
  },
  get: {
    method: 'GET',
    path: '/plans/:plan/files/:hash',
    summary: "Download one of a plan's files",
    auth: 'session-or-token',
    params: FileParams,
    query: z.object({ name: z.string().max(MAX_FILE_NAME_LENGTH).optional() }),
    response: { mediaTypes: Object.values(FILE_MEDIA_TYPES) },
  },
} as const satisfies RouteGroup
