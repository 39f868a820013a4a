import { z } from 'zod'
import { InviteId, PlanId, UserId } from '#shared/plan/ids.ts'
import { MAX_INVITE_USES } from '#shared/plan/validation/limits.ts'
import { mayInvite } from '#shared/record/permissions.ts'
import { Role } from '#shared/record/roles.ts'
import { seesAllPlans } from '#shared/record/visibility.ts'
import { InviteMade, InviteRow } from '../api.ts'
import { Empty, PlanParams } from '../fields.ts'
import type { RouteGroup } from '../route.ts'

/** A member sees every plan, so her link is for one person. The others are for a group. */
export const defaultMaxUses = (role: Role): number => (seesAllPlans(role) ? 1 : 30)

export const InviteBody = z.object({
  role: Role.exclude(['chair']),
  /** Days until it expires. */
  days: z.int().min(1).max(90),
  maxUses: z
    .int()
    .min(1)
    .max(MAX_INVITE_USES)
    .optional()
    .describe(
      'How many people it admits at once: by default 1 member, or 30 delegates or readers. Others must ask the chair.',
    ),
  /** Shares this plan and opens it after joining; null opens home. */
  plan: PlanId.nullable(),
})
export type InviteBody = z.infer<typeof InviteBody>

export const ListedInvite = InviteRow.extend({
  joined: z
    .array(z.object({ id: UserId, name: z.string() }))
    .optional()
    .describe('The current members and guests who joined by it, first to last. Absent when there are none.'),
  revokedAt: z.number().optional(),
})
export type ListedInvite = z.infer<typeof ListedInvite>

export const inviteApi = {
  list: {
    method: 'GET',
    path: '/invites',
    summary: 'List invitations; a revoked one stays while anybody who joined by it does',
    auth: 'session',
    role: mayInvite,
    response: z.array(ListedInvite),
  },
  create: {
    method: 'POST',
    path: '/invites',
    summary: 'Create an invitation; only this response contains its secret',
    auth: 'session',
    role: mayInvite,
    body: InviteBody,
    response: InviteMade,
    statuses: [201],
  },
  consultation: {
    method: 'POST',
    path: '/plans/:plan/consultation-link',
    summary: "Get the running consultation's link, which admits guests to this plan until the deadline",
    auth: 'session',
    role: mayInvite,
    params: PlanParams,
    response: z.object({ link: z.string() }),
  },
  revoke: {
    method: 'DELETE',
    path: '/invites/:invite',
    summary: 'Revoke an invitation',
    auth: 'session',
    role: mayInvite,
    params: z.object({ invite: InviteId }),
    response: Empty,
  },
} as const satisfies RouteGroup
