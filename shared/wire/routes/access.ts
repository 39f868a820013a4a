import { z } from 'zod'
import { UserId } from '#shared/plan/ids.ts'
import { mayInvite } from '#shared/record/permissions.ts'
import { ACCESS_REASONS, seesAllPlans } from '#shared/record/visibility.ts'
import { MemberRow } from '../api.ts'
import { Empty, PlanParams } from '../fields.ts'
import type { RouteGroup } from '../route.ts'

const Users = z.array(UserId).min(1).max(10_000)
const MAX_BODY_BYTES = 512 * 1024

export const AudienceRow = MemberRow.extend({
  /** Why they see the plan; null if they do not. `vote` is a share that the open round needs. */
  via: z.enum([...ACCESS_REASONS, 'vote']).nullable(),
})
export type AudienceRow = z.infer<typeof AudienceRow>

export const accessApi = {
  audience: {
    method: 'GET',
    path: '/plans/:plan/audience',
    summary: 'List everybody in the committee, and why each sees the plan',
    auth: 'session',
    role: seesAllPlans,
    params: PlanParams,
    response: z.array(AudienceRow),
  },
  share: {
    method: 'PATCH',
    path: '/plans/:plan/audience',
    summary: 'Share the plan with people, or stop sharing it',
    auth: 'session',
    role: mayInvite,
    params: PlanParams,
    body: z.object({ users: Users, shared: z.boolean() }),
    maxBodyBytes: MAX_BODY_BYTES,
    response: z.array(AudienceRow),
  },
  listAllPlans: {
    method: 'GET',
    path: '/access',
    summary: 'List the people who see all plans whatever their role',
    auth: 'session',
    role: mayInvite,
    response: z.array(UserId),
  },
  setAllPlans: {
    method: 'PATCH',
    path: '/access',
    summary: 'Let people see all plans, or only shared and adopted ones',
    auth: 'session',
    role: mayInvite,
    body: z.object({ users: Users, allPlans: z.boolean() }),
    maxBodyBytes: MAX_BODY_BYTES,
    response: Empty,
  },
} as const satisfies RouteGroup
