import { z } from 'zod'
import { CommitteeId, PlanId } from '#shared/plan/ids.ts'
import { Me } from '../api.ts'
import { Empty } from '../fields.ts'
import type { RouteGroup } from '../route.ts'

export const sessionApi = {
  me: {
    method: 'GET',
    path: '/me',
    summary: 'Get the caller and renew the session; of several, prefers that of `plan`, then of `committee`',
    auth: 'session-or-token',
    query: z.object({ plan: PlanId.optional(), committee: CommitteeId.optional() }),
    response: Me,
  },
  logout: {
    method: 'POST',
    path: '/logout',
    summary: 'End all sessions in the cookie and close their sockets',
    auth: 'session',
    whileMoving: true,
    response: Empty,
  },
} as const satisfies RouteGroup
