import { z } from 'zod'
import { CommitteeId, InviteId, PlanId } from '#shared/plan/ids.ts'
import { MAX_ANONYMOUS_BODY_BYTES } from '#shared/plan/validation/limits.ts'
import { Key } from '#shared/record/progress/events.ts'
import { mayInvite } from '#shared/record/permissions.ts'
import { seesAllPlans } from '#shared/record/visibility.ts'
import { Account, InviteRow, LoginMade, Me } from '#shared/wire/api.ts'
import { SubmissionDeadline, Returned, Year } from '../schemas.ts'
import { Empty, Name, PlanParams, TokenBody } from '#shared/wire/fields.ts'
import type { RouteGroup } from '#shared/wire/route.ts'

export const MAX_COMMITTEES_PER_LINK = 500

const FederationInvite = InviteRow.pick({ id: true, expires: true, uses: true, maxUses: true })

const Federation = z.object({ id: CommitteeId, name: z.string() })

const AffiliationPeek = z.object({
  federation: Federation,
  /** The browser's other committees, each with its present federation. */
  accounts: z.array(Account.extend({ parent: Federation.nullable() })),
})
export type AffiliationPeek = z.infer<typeof AffiliationPeek>

const MAX_INCLUDED_WORK = 2_000

/** Work or a goal that is not in the adopted text. The federation sees its title only if it is included. */
const AddedWork = z.object({ key: Key, title: z.string(), isIncluded: z.boolean() })
export type AddedWork = z.infer<typeof AddedWork>

const SubmitBody = z.object({
  year: Year,
  includedWork: z
    .array(Key)
    .max(MAX_INCLUDED_WORK)
    .optional()
    .describe(
      'Keys from `addedWork` whose titles the federation sees. By default none, or those chosen before.',
    ),
})
export type SubmitBody = z.infer<typeof SubmitBody>

const SubmissionStatus = z.object({
  federation: z.string(),
  /** The year it was submitted for, or a suggestion. */
  year: z.int(),
  submittedAt: z.number().nullable(),
  deadline: z.iso.date().nullable(),
  /** Only for the chair and members. `latest` is the newest version, which may be a draft. */
  returned: Returned.extend({ latest: PlanId, isAmended: z.boolean() }).nullable(),
  /** Only for the chair, and absent when there is none. */
  addedWork: z.array(AddedWork).optional(),
})
export type SubmissionStatus = z.infer<typeof SubmissionStatus>

const Deadlines = z.object({
  federation: z.string(),
  deadlines: z.array(SubmissionDeadline.extend({ isSubmitted: z.boolean() })),
})
export type Deadlines = z.infer<typeof Deadlines>

const byChair = { auth: 'session', role: mayInvite } as const
const byLink = { method: 'POST', auth: 'public', maxBodyBytes: MAX_ANONYMOUS_BODY_BYTES } as const

/** Joining and leaving a federation, and submitting to it. */
export const affiliationApi = {
  invites: {
    ...byChair,
    method: 'GET',
    path: '/federation/invites',
    summary: "List the federation's working invitations",
    response: z.array(FederationInvite),
  },
  invite: {
    ...byChair,
    method: 'POST',
    path: '/federation/invites',
    summary: 'Create a link with which committees join the federation',
    body: z.object({ maxUses: z.int().min(1).max(MAX_COMMITTEES_PER_LINK) }),
    response: LoginMade.extend({ id: InviteId }),
    statuses: [201],
  },
  revoke: {
    ...byChair,
    method: 'DELETE',
    path: '/federation/invites/:link',
    summary: "Revoke a federation's invitation",
    params: z.object({ link: InviteId }),
    response: Empty,
  },
  remove: {
    ...byChair,
    method: 'DELETE',
    path: '/federation/committees/:affiliate',
    summary: 'Remove a committee from the federation; it keeps its data',
    params: z.object({ affiliate: CommitteeId }),
    response: Empty,
  },
  peek: {
    ...byLink,
    path: '/affiliation/peek',
    summary: "Preview a federation's invitation",
    body: TokenBody,
    response: AffiliationPeek,
  },
  found: {
    ...byLink,
    path: '/affiliation/start',
    summary: 'Create a committee in the federation and sign in as its chair',
    body: TokenBody.extend({ committee: Name, chair: Name }),
    response: Me,
    statuses: [201],
  },
  join: {
    ...byChair,
    method: 'PUT',
    path: '/affiliation',
    summary: "Join a federation with the caller's committee; 409 while it is in another",
    body: TokenBody,
    response: Me,
  },
  get: {
    method: 'GET',
    path: '/affiliation',
    summary: "Get the committee's federation",
    auth: 'session',
    response: Federation.nullable(),
  },
  deadlines: {
    method: 'GET',
    path: '/affiliation/deadlines',
    summary: "List the federation's deadlines since last year, and which are met; null without a federation",
    auth: 'session',
    role: seesAllPlans,
    response: Deadlines.nullable(),
  },
  leave: {
    ...byChair,
    method: 'DELETE',
    path: '/affiliation',
    summary: 'Leave the federation and withdraw all submissions',
    response: Empty,
  },
  status: {
    method: 'GET',
    path: '/plans/:plan/submission',
    summary: 'Get whether a document was submitted; null before adoption or without a federation',
    auth: 'session',
    params: PlanParams,
    response: SubmissionStatus.nullable(),
  },
  submit: {
    ...byChair,
    method: 'PUT',
    path: '/plans/:plan/submission',
    summary: 'Submit an adopted plan or summary to the federation',
    params: PlanParams,
    body: SubmitBody,
    response: Empty,
  },
  withdraw: {
    ...byChair,
    method: 'DELETE',
    path: '/plans/:plan/submission',
    summary: 'Withdraw a submission',
    params: PlanParams,
    response: Empty,
  },
} as const satisfies RouteGroup
