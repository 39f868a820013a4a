/** Builds the requests to a route from its schemas, so that a new route or option is tried without being listed. */
import { z } from 'zod'
import { isRaw, type Route, routeUrl, type UrlValues } from '#shared/wire/route.ts'
import { example, type Lookup } from '../committees/example.ts'
import { FIELDS, RAW_BODIES } from '../committees/tenant.ts'

/** The values to try, by the name of a parameter or field. Undefined leaves an optional one out. */
export type Choices = Record<string, readonly unknown[]>

export type Attempt = { url: string; init: RequestInit; type: string }

const isSwitch = (schema: z.core.$ZodType): boolean =>
  z.safeParse(schema, true).success && !z.safeParse(schema, 1).success

/** Null unless the schema accepts what `lookup` gives. */
function valid(schema: z.core.$ZodType | undefined, lookup: Lookup): UrlValues | null {
  const value = schema === undefined ? {} : example(schema, lookup)
  return schema === undefined || z.safeParse(schema, value).success ? (value as UrlValues) : null
}

function attempt(route: Route, body: z.core.$ZodType | undefined, lookup: Lookup): Attempt[] {
  const [params, query, json] = [route.params, route.query, body].map((schema) => valid(schema, lookup))
  if (!params || !query || !json) return []
  return [
    {
      url: routeUrl(route, params, query),
      init: { method: route.method, body: RAW_BODIES.get(route) ?? (body ? JSON.stringify(json) : null) },
      type: (route.body && isRaw(route.body) && route.body.mediaTypes[0]) || 'application/json',
    },
  ]
}

/** One request for each form of the body and each combination of the choices that it takes, with every switch on. */
export function attemptsAt(route: Route, choices: Choices): Attempt[] {
  const schema = route.body && !isRaw(route.body) ? route.body : undefined
  const all = (schema instanceof z.ZodUnion ? schema.options : [schema]).flatMap((body) => {
    const asked = new Set<string>()
    const lookupOf =
      (chosen: Record<string, unknown>): Lookup =>
      (field, key) => {
        asked.add(key)
        return key in choices ? chosen[key] : (FIELDS[key] ?? (isSwitch(field) || undefined))
      }
    attempt(
      route,
      body,
      lookupOf(Object.fromEntries(Object.entries(choices).map(([key, [one]]) => [key, one]))),
    )
    return [...asked]
      .reduce<Record<string, unknown>[]>(
        (rows, key) =>
          rows.flatMap((row) => (choices[key] ?? [undefined]).map((one) => ({ ...row, [key]: one }))),
        [{}],
      )
      .flatMap((chosen) => attempt(route, body, lookupOf(chosen)))
  })
  if (all.length === 0) throw new Error(`no valid request to ${route.path}: add what it needs to office.ts`)
  return [...new Map(all.map((one) => [one.url + JSON.stringify(one.init.body), one])).values()]
}
