import { z } from 'zod'
import { mayInvite } from '#shared/record/permissions.ts'
import { Role } from '#shared/record/roles.ts'
import { Empty, PlanParams } from '../fields.ts'
import type { RouteGroup } from '../route.ts'

const TokenId = z.string().regex(/^[\w-]{22}$/)

export const TokenRow = z.object({ id: TokenId, name: z.string(), role: Role, createdAt: z.int() })
export type TokenRow = z.infer<typeof TokenRow>

export const TokenMade = TokenRow.extend({
  token: z.string().describe('The secret. It is not stored, so it cannot be shown again.'),
})
export type TokenMade = z.infer<typeof TokenMade>

/** A chair's token could run a vote, so only the operator's command makes one. */
export const TokenRole = Role.exclude(['chair'])
export type TokenRole = z.infer<typeof TokenRole>

/** These take a session only, so that a token can neither make another nor outlive its revocation (RULES H8). */
export const tokenApi = {
  list: {
    method: 'GET',
    path: '/plans/:plan/tokens',
    summary: "List a plan's active API tokens, newest first, and give the server's address",
    auth: 'session',
    role: mayInvite,
    params: PlanParams,
    response: z.object({ url: z.string(), tokens: z.array(TokenRow) }),
  },
  create: {
    method: 'POST',
    path: '/plans/:plan/tokens',
    summary: "Create an API token for a plan; its name gets the mark (API), and cannot be a person's",
    auth: 'session',
    role: mayInvite,
    params: PlanParams,
    body: z.object({ name: z.string(), role: TokenRole }),
    response: TokenMade,
    statuses: [201],
  },
  revoke: {
    method: 'DELETE',
    path: '/plans/:plan/tokens/:tokenId',
    summary: 'Revoke an API token and close its sockets',
    auth: 'session',
    role: mayInvite,
    params: PlanParams.extend({ tokenId: TokenId }),
    response: Empty,
  },
} as const satisfies RouteGroup
