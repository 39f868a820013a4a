import { z } from 'zod'
import { MAX_ANONYMOUS_BODY_BYTES } from '#shared/plan/validation/limits.ts'
import { Me } from '../api.ts'
import { LinkToken, Name, TokenBody } from '../fields.ts'
import type { RouteGroup } from '../route.ts'

const StartBody = z.object({ token: LinkToken, committee: Name, chair: Name })

export const startApi = {
  peek: {
    method: 'POST',
    path: '/start/peek',
    summary: 'Check the one-time setup link',
    auth: 'public',
    body: TokenBody,
    maxBodyBytes: MAX_ANONYMOUS_BODY_BYTES,
    response: z.object({
      /** Backups or other signs show that this server has had data. */
      isDataMissing: z.literal(true).optional(),
    }),
  },
  redeem: {
    method: 'POST',
    path: '/start',
    summary: 'Create the committee and sign in as its chair',
    auth: 'public',
    body: StartBody,
    maxBodyBytes: MAX_ANONYMOUS_BODY_BYTES,
    response: Me,
    statuses: [201],
  },
} as const satisfies RouteGroup
