import { z } from 'zod'
import { BUNDLE_MEDIA_TYPE } from '#shared/documents/export/formats.ts'
import { PlanParams } from '../fields.ts'
import type { RouteGroup } from '../route.ts'

export const publishingApi = {
  bundle: {
    method: 'GET',
    path: '/plans/:plan/bundle',
    summary: "Download an adopted plan's verification bundle; not for guests",
    auth: 'session-or-token',
    params: PlanParams,
    response: { mediaTypes: [BUNDLE_MEDIA_TYPE] },
  },
  address: {
    method: 'GET',
    path: '/plans/:plan/publication',
    summary: "Get the address of a plan's public page; null unless it is published",
    auth: 'session-or-token',
    params: PlanParams,
    response: z.object({ url: z.string().nullable() }),
  },
} as const satisfies RouteGroup
