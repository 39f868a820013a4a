import { z } from 'zod'
import { FileHash } from '#shared/plan/files/file.ts'
import { EventId, PlanId, UserId } from '#shared/plan/ids.ts'
import { mayChangeRole } from '#shared/record/permissions.ts'
import { Empty, UserParams } from '../fields.ts'
import type { RouteGroup } from '../route.ts'

const ErasureNotices = z.object({
  /** The value for `after` next time; null if there is nothing new. */
  last: EventId.nullable(),
  plans: z.array(z.object({ plan: PlanId, files: z.array(FileHash) })),
  people: z.array(UserId),
  /** People whose names were corrected, if any. */
  renamed: z.array(UserId).optional(),
})
export type ErasureNotices = z.infer<typeof ErasureNotices>

const FormerMembers = z.object({
  people: z.array(z.object({ id: UserId, name: z.string() })),
  anonymised: z.array(z.object({ by: z.string(), at: z.number() })),
})
export type FormerMembers = z.infer<typeof FormerMembers>

export const erasureApi = {
  notices: {
    method: 'GET',
    path: '/erasures',
    summary: 'List the visible plans with erasures, and the anonymised people, for clearing local copies',
    auth: 'session',
    query: z.object({ after: EventId.optional() }),
    response: ErasureNotices,
  },
  former: {
    method: 'GET',
    path: '/former-members',
    summary: 'List the people who have left, and when others were anonymised',
    auth: 'session',
    role: mayChangeRole,
    response: FormerMembers,
  },
  anonymise: {
    method: 'POST',
    path: '/members/:user/anonymise',
    summary: 'Erase the name of a person who has left',
    auth: 'session',
    role: mayChangeRole,
    params: UserParams,
    response: Empty,
  },
} as const satisfies RouteGroup
