import { z } from 'zod'
import { UserId } from '#shared/plan/ids.ts'
import { MAX_INVITE_USES } from '#shared/plan/validation/limits.ts'
import { mayChangeRole } from '#shared/record/permissions.ts'
import { InvitePeek, Me } from '../api.ts'
import { anonymous, Empty, LinkToken, Name, TokenBody } from '../fields.ts'
import type { RouteGroup } from '../route.ts'

/** Claims an unclaimed roster entry (`user`) or gives a new name. */
const JoinBody = z.object({
  token: LinkToken,
  name: Name.optional(),
  user: UserId.optional(),
})

export const InvitePreview = InvitePeek.extend({
  isFull: z
    .literal(true)
    .optional()
    .describe('It admits nobody else at once, and shows no title. Its holder can ask the chair.'),
})
export type InvitePreview = z.infer<typeof InvitePreview>

export const joinApi = {
  peek: {
    ...anonymous,
    path: '/invites/peek',
    summary: 'Preview an invitation',
    body: TokenBody,
    response: InvitePreview,
  },
  accept: {
    ...anonymous,
    path: '/join',
    summary:
      'Accept an invitation; 200 if already signed in, and `approval-required` if the chair must be asked',
    body: JoinBody,
    response: Me,
    statuses: [201, 200],
  },
  confirm: {
    method: 'POST',
    path: '/roster/confirm',
    summary: 'Confirm guests who entered under roster names, and give them the role that the roster had',
    auth: 'session',
    role: mayChangeRole,
    body: z.object({ users: z.array(UserId).max(MAX_INVITE_USES) }),
    response: Empty,
  },
} as const satisfies RouteGroup
