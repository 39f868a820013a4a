import { z } from 'zod'
import { PlanId } from '#shared/plan/ids.ts'
import { MAX_FRAME_BYTES } from '#shared/plan/validation/limits.ts'
import { mayCreatePlan } from '#shared/record/permissions.ts'
import { Standing } from '#shared/record/standing.ts'
import { PlanCreated, PlanRow } from '../api.ts'
import { Empty, Name, PlanParams } from '../fields.ts'
import { Paging } from '../paging.ts'
import type { RouteGroup } from '../route.ts'

export const CreatePlanBody = z.object({
  id: PlanId,
  /** The initial Yjs update in base64. Ignored if the plan exists. */
  first: z.string().regex(/^[A-Za-z0-9+/]+={0,2}$/),
  /** Saves the initial text as a version with this name. */
  versionName: Name.optional(),
})
export type CreatePlanBody = z.infer<typeof CreatePlanBody>

/** `unlisted` lets a device tell a plan beyond the limit from a deleted one. */
export const RecentPlans = z.object({ plans: z.array(PlanRow), unlisted: z.array(PlanId) })
export type RecentPlans = z.infer<typeof RecentPlans>

export const planApi = {
  list: {
    method: 'GET',
    path: '/plans',
    summary: 'List plans, most recently edited first',
    auth: 'session-or-token',
    query: Paging,
    response: z.array(PlanRow),
  },
  recent: {
    method: 'GET',
    path: '/recent-plans',
    summary: 'List the most recently edited plans and those under consultation or at a vote',
    auth: 'session',
    query: Paging.pick({ limit: true }),
    response: RecentPlans,
  },
  create: {
    method: 'POST',
    path: '/plans',
    summary: 'Create a plan; 200 if the id exists',
    auth: 'session',
    role: mayCreatePlan,
    body: CreatePlanBody,
    maxBodyBytes: MAX_FRAME_BYTES,
    response: PlanCreated,
    statuses: [201, 200],
  },
  get: {
    method: 'GET',
    path: '/plans/:plan',
    summary: "Get a plan's title, period and stage",
    auth: 'session-or-token',
    params: PlanParams,
    response: PlanRow,
  },
  standing: {
    method: 'GET',
    path: '/plans/:plan/standing',
    summary: "Get where a plan stands, and the caller's next step",
    auth: 'session',
    params: PlanParams,
    response: Standing,
  },
  remove: {
    method: 'DELETE',
    path: '/plans/:plan',
    summary: 'Move a plan to the trash',
    auth: 'session-or-token',
    role: mayCreatePlan,
    params: PlanParams,
    response: Empty,
  },
} as const satisfies RouteGroup
