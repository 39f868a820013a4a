import { z } from 'zod'
import { EventId, PlanId } from '#shared/plan/ids.ts'
import { Baseline } from '#shared/record/progress/baseline.ts'
import { PlanParams } from '#shared/wire/fields.ts'
import type { RouteGroup } from '#shared/wire/route.ts'

export const progressApi = {
  open: {
    method: 'GET',
    path: '/progress',
    summary: 'List the plans that accept progress reports, each by its first adopted version',
    auth: 'session',
    response: z.array(PlanId),
  },
  baseline: {
    method: 'GET',
    path: '/plans/:plan/baseline',
    summary:
      'Get the occurrences and goals that reports refer to; null if `known` is still the version in force',
    auth: 'session-or-token',
    params: PlanParams,
    query: z.object({
      known: PlanId.optional(),
      /** The first day of the known baseline. It changes if a plan names no year and its date is corrected. */
      from: z.iso.date().optional(),
      /** The event that closed the known baseline's year, or `open`. */
      closed: z.union([EventId, z.literal('open')]).optional(),
    }),
    response: Baseline.nullable(),
  },
} as const satisfies RouteGroup
