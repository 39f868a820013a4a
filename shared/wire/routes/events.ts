import { z } from 'zod'
import { ProposedEvent, RawEvent } from '#shared/record/events.ts'
import { PlanParams } from '../fields.ts'
import type { RouteGroup } from '../route.ts'

/** Responses leave an event's body unparsed, because a newer server may know more kinds. */
export const eventApi = {
  list: {
    method: 'GET',
    path: '/plans/:plan/events',
    summary: 'List up to 500 events after a sequence number, in order',
    auth: 'session-or-token',
    params: PlanParams,
    query: z.object({ after: z.coerce.number().int().min(0).default(0) }),
    response: z.array(RawEvent),
  },
  append: {
    method: 'POST',
    path: '/plans/:plan/events',
    summary: 'Append an event; 200 if the id exists',
    auth: 'session-or-token',
    params: PlanParams,
    body: ProposedEvent,
    response: RawEvent,
    statuses: [201, 200],
  },
} as const satisfies RouteGroup
