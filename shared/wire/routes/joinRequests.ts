import { z } from 'zod'
import { PlanId } from '#shared/plan/ids.ts'
import { Role } from '#shared/record/roles.ts'
import { Me } from '../api.ts'
import { anonymous, Empty, LinkToken, Name, TokenBody } from '../fields.ts'
import type { RouteGroup } from '../route.ts'

/** The first of `invite`, `plan` and `committee` that is given chooses the committee. */
export const AskBody = z.object({
  name: Name,
  /** The secret of the invitation that is full, or that refused the name. */
  invite: LinkToken.optional(),
  plan: PlanId.optional(),
  /** The committee's name, on a server with several. */
  committee: Name.optional(),
})
export type AskBody = z.infer<typeof AskBody>

/** Whose name a request uses: someone on an open vote's roll, a member, an unclaimed roster entry, or nobody. */
export const Claim = z.enum(['voter', 'member', 'roster', 'none'])
export type Claim = z.infer<typeof Claim>

/** What a newcomer can become. A guest gets only the plan that they asked for. */
export const NewcomerStanding = z.enum(['guest', 'reader', 'delegate', 'member'])
export type NewcomerStanding = z.infer<typeof NewcomerStanding>

export const JoinRequestRow = z.object({
  id: z.string(),
  name: z.string(),
  /** Also shown on the waiting page. */
  code: z.string(),
  device: z.string(),
  at: z.number(),
  plan: z.object({ id: PlanId, title: z.string().nullable() }).nullable(),
  /** Whether it came with a working invitation. */
  invited: z.boolean(),
  /** That invitation has admitted as many people as the chair allowed. */
  isLinkFull: z.literal(true).optional(),
  claim: Claim,
  /** The role of the member as whom the device would be signed in; null for a newcomer. */
  signsInAs: Role.nullable(),
  /** What a newcomer can become, the default first. Empty for a member's new device. */
  standings: z.array(NewcomerStanding),
})
export type JoinRequestRow = z.infer<typeof JoinRequestRow>

export const RequestDecision = z
  .discriminatedUnion('approve', [
    z.object({ approve: z.literal(false) }),
    JoinRequestRow.pick({ claim: true, signsInAs: true }).extend({
      approve: z.literal(true),
      standing: NewcomerStanding.optional(),
    }),
  ])
  .describe('An approval repeats the row’s `claim` and `signsInAs`, and gets 409 if they have changed.')
export type RequestDecision = z.infer<typeof RequestDecision>

export const joinRequestApi = {
  ask: {
    ...anonymous,
    path: '/join-requests',
    summary: 'Ask to be let in; the answer is the same whether or not the plan, committee or name exists',
    body: AskBody,
    response: z.object({ token: LinkToken, code: z.string() }),
    statuses: [201],
  },
  poll: {
    ...anonymous,
    path: '/join-requests/poll',
    summary: 'Check on a request; once it is approved, this signs the browser in',
    body: TokenBody,
    response: z.union([
      z.object({ status: z.enum(['waiting', 'declined']) }),
      z.object({ status: z.literal('approved'), me: Me }),
    ]),
  },
  withdraw: {
    ...anonymous,
    path: '/join-requests/withdraw',
    summary: 'Withdraw a request',
    body: TokenBody,
    response: Empty,
  },
  list: {
    method: 'GET',
    path: '/join-requests',
    summary: "List waiting requests: all for the chair, otherwise those in the caller's name",
    auth: 'session',
    response: z.array(JoinRequestRow),
  },
  decide: {
    method: 'PATCH',
    path: '/join-requests/:request',
    summary: 'Approve or decline a request',
    auth: 'session',
    params: z.object({ request: z.string().regex(/^[\w-]{22}$/) }),
    body: RequestDecision,
    response: Empty,
  },
} as const satisfies RouteGroup
