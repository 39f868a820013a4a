import { z } from 'zod'
import { BlockId, PlanId } from '#shared/plan/ids.ts'
import { Plan } from '#shared/plan/plan.ts'
import { PlanParams } from '../fields.ts'
import type { RouteGroup } from '../route.ts'

export const TypedPlan = z.object({
  id: PlanId.describe('The plan’s id.'),
  seq: z.number().describe('The position in the text’s log that was read.'),
  plan: Plan,
})
export type TypedPlan = z.infer<typeof TypedPlan>

export const Findings = z.object({
  seq: TypedPlan.shape.seq,
  findings: z.array(
    z.object({
      kind: z.string().describe('Such as `overspent`, `question-sum` or `wrong-word`. More may be added.'),
      message: z.string().describe('In the plan’s language.'),
      quote: z.string(),
      block: BlockId,
    }),
  ),
})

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
  findings: {
    method: 'GET',
    path: '/plans/:plan/findings',
    summary: 'List what the screen’s Check lists for the text, in the order of the text',
    auth: 'session-or-token',
    params: PlanParams,
    response: Findings,
  },
} as const satisfies RouteGroup
