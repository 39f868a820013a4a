import { z } from 'zod'
import { UserId } from '#shared/plan/ids.ts'
import { MAX_ANONYMOUS_BODY_BYTES } from '#shared/plan/limits.ts'
import { InvitePeek, Me } from '../api.ts'
import { LinkToken, Name, TokenBody } from '../fields.ts'
import type { RouteGroup } from '../route.ts'

/** Claims an unclaimed roster entry (`user`) or gives a new name. */
const JoinBody = z.object({ token: LinkToken, name: Name.optional(), user: UserId.optional() })

export const joinApi = {
  peek: {
    method: 'POST',
    path: '/invites/peek',
    summary: 'Preview an invitation',
    auth: 'public',
    body: TokenBody,
    maxBodyBytes: MAX_ANONYMOUS_BODY_BYTES,
    response: InvitePeek,
  },
  accept: {
    method: 'POST',
    path: '/join',
    summary: 'Accept an invitation; 200 if already signed in',
    auth: 'public',
    body: JoinBody,
    maxBodyBytes: MAX_ANONYMOUS_BODY_BYTES,
    response: Me,
    statuses: [201, 200],
  },
} as const satisfies RouteGroup
