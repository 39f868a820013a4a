import { z } from 'zod'
import { EventId } from '#shared/plan/ids.ts'
import { mayCreatePlan, maySeeHistory } from '#shared/record/permissions.ts'
import { AdoptionInfo, FrozenCopy, WriterSync } from '../adoption.ts'
import { PlanCreated } from '../api.ts'
import { PlanParams } from '../fields.ts'
import type { RouteGroup } from '../route.ts'

export const adoptionApi = {
  frozen: {
    method: 'GET',
    path: '/plans/:plan/frozen',
    summary: 'Get the frozen text of the open or adopted round; writers may name an earlier round',
    auth: 'session-or-token',
    params: PlanParams,
    query: z.object({ round: EventId.optional() }),
    response: FrozenCopy,
  },
  info: {
    method: 'GET',
    path: '/plans/:plan/adoption',
    summary: "Get a plan's seal, the plan it amends and its own amendment",
    auth: 'session-or-token',
    params: PlanParams,
    response: AdoptionInfo,
  },
  writers: {
    method: 'GET',
    path: '/plans/:plan/writers',
    summary: 'List when each writer last synced the plan',
    auth: 'session',
    role: maySeeHistory,
    params: PlanParams,
    response: z.array(WriterSync),
  },
  amend: {
    method: 'POST',
    path: '/plans/:plan/amendment',
    summary: 'Start an amendment of an adopted plan; 200 if one is in progress',
    auth: 'session',
    role: mayCreatePlan,
    params: PlanParams,
    response: PlanCreated,
    statuses: [201, 200],
  },
} as const satisfies RouteGroup
