import { z } from 'zod'
import { CommitteeId, PlanId, UserId } from '#shared/plan/ids.ts'
import { isRaw, type Route, routeUrl, type UrlValues } from '#shared/wire/route.ts'
import { example, type Lookup } from './example.ts'
import { FIELDS, RAW_BODIES, type Tenant } from './tenant.ts'

/** `target` is what the request acts on: its path and body. A query only filters. */
export type Probe = { url: string; init: RequestInit; type: string; target: string }

export function probe(route: Route, plan: PlanId, ids: Tenant['ids']): Probe {
  const bySchema = new Map<unknown, unknown>([
    [PlanId, plan],
    [UserId, ids['user']],
    [CommitteeId, ids['committee']],
  ])
  const lookup: Lookup = (schema, key) => ids[key] ?? bySchema.get(schema) ?? FIELDS[key]
  const valid = (schema: z.ZodType = z.object({})): UrlValues => {
    const value = example(schema, lookup)
    schema.parse(value)
    return value as UrlValues
  }
  const { method, body: schema } = route
  const params = valid(route.params)
  const json = schema && !isRaw(schema) ? JSON.stringify(valid(schema)) : null
  return {
    url: routeUrl(route, params, valid(route.query)),
    init: { method, body: RAW_BODIES.get(route) ?? json },
    type: (schema && isRaw(schema) && schema.mediaTypes[0]) || 'application/json',
    target: JSON.stringify([params, json]),
  }
}
