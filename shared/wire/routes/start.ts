import { z } from 'zod'
import { Me } from '../api.ts'
import { anonymous, LinkToken, Name, TokenBody } from '../fields.ts'
import type { RouteGroup } from '../route.ts'

const StartBody = z.object({ token: LinkToken, committee: Name, chair: Name })

export const startApi = {
  peek: {
    ...anonymous,
    path: '/start/peek',
    summary: 'Check the one-time setup link',
    body: TokenBody,
    response: z.object({
      /** Backups or other signs show that this server has had data. */
      isDataMissing: z.literal(true).optional(),
    }),
  },
  redeem: {
    ...anonymous,
    path: '/start',
    summary: 'Create the committee and sign in as its chair',
    body: StartBody,
    response: Me,
    statuses: [201],
  },
} as const satisfies RouteGroup
