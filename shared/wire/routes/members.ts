import { z } from 'zod'
import { MAX_ROSTER_NAMES } from '#shared/plan/validation/limits.ts'
import { mayChangeRole, mayInvite } from '#shared/record/permissions.ts'
import { Circle, Role } from '#shared/record/roles.ts'
import { KnownMember, MemberRow } from '../api.ts'
import { Empty, PlanParams, UserParams } from '../fields.ts'
import type { RouteGroup } from '../route.ts'

const RoleBody = z.object({ role: Role })

const NameBody = z.object({ name: z.string() })

export const ListedRole = Role.exclude(['chair'])
export type ListedRole = z.infer<typeof ListedRole>

const RosterBody = z.object({
  names: z.array(z.string()).min(1).max(MAX_ROSTER_NAMES),
  /** Decides which rolls the names are on until they are claimed. By default `reader`. */
  role: ListedRole.optional(),
})

export const memberApi = {
  list: {
    method: 'GET',
    path: '/members',
    summary: 'List members, guests and unclaimed roster entries; a guest gets only their own row',
    auth: 'session',
    response: z.array(KnownMember),
  },
  names: {
    method: 'GET',
    path: '/plans/:plan/names',
    summary: "List the names to show with a plan's record; for a guest, only those in what they can read",
    auth: 'session',
    params: PlanParams,
    // `circle` is the narrowest that the person is in. Guests are in none, and are not told. `program` marks an API token.
    response: z.array(
      MemberRow.pick({ id: true, name: true }).extend({
        circle: Circle.optional(),
        program: z.literal(true).optional(),
      }),
    ),
  },
  changeRole: {
    method: 'PATCH',
    path: '/members/:user',
    summary: "Change a member's role; a lower one revokes the tokens that they made",
    auth: 'session',
    role: mayChangeRole,
    params: UserParams,
    body: RoleBody,
    response: MemberRow,
  },
  rename: {
    method: 'PUT',
    path: '/members/:user/name',
    summary: "Correct a person's name; rounds and texts keep the old one",
    auth: 'session',
    role: mayChangeRole,
    params: UserParams,
    body: NameBody,
    response: Empty,
  },
  renameCommittee: {
    method: 'PUT',
    path: '/committee/name',
    summary: "Correct the committee's name; the papers of ended rounds keep the old one",
    auth: 'session',
    role: mayChangeRole,
    body: NameBody,
    response: Empty,
  },
  handOver: {
    method: 'POST',
    path: '/members/:user/handover',
    summary: 'Make a member the chair, and the caller a member, whose tokens are revoked',
    auth: 'session',
    role: mayChangeRole,
    params: UserParams,
    response: Empty,
  },
  remove: {
    method: 'DELETE',
    path: '/members/:user',
    summary: 'Remove a member, ending their sessions and all earlier links',
    auth: 'session',
    role: mayChangeRole,
    params: UserParams,
    response: Empty,
  },
  addToRoster: {
    method: 'POST',
    path: '/roster',
    summary: 'Add names to the roster, skipping existing ones',
    auth: 'session',
    role: mayInvite,
    body: RosterBody,
    response: z.array(MemberRow),
    statuses: [201],
  },
  unclaim: {
    method: 'POST',
    path: '/members/:user/unclaim',
    summary: 'Remove the claimant of a roster entry and free the name',
    auth: 'session',
    role: mayInvite,
    params: UserParams,
    // null if another member has the same name.
    response: MemberRow.nullable(),
  },
} as const satisfies RouteGroup
