import { z } from 'zod'
import { PlanId } from '#shared/plan/ids.ts'
import { Plan } from '#shared/plan/plan.ts'
import { PlanParams } from '../fields.ts'
import type { RouteGroup } from '../route.ts'

export const TypedPlan = z.object({
  id: PlanId.describe('The plan’s id.'),
  seq: z.number().describe('The position in the text’s log that was read.'),
  plan: Plan,
})
export type TypedPlan = z.infer<typeof TypedPlan>

export const typedPlanApi = {
  get: {
    method: 'GET',
    path: '/plans/:plan/plan',
    summary: 'Get the typed plan; editors can read an earlier log position with `at`',
    auth: 'session-or-token',
    params: PlanParams,
    query: z.object({ at: z.coerce.number().int().min(1).optional().describe('An earlier `seq`.') }),
    response: TypedPlan,
  },
} as const satisfies RouteGroup
