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

function bodiesOf({ body }: Route): readonly (z.core.$ZodType | undefined)[] {
  const schema = body && !isRaw(body) ? body : undefined
  return schema instanceof z.ZodUnion ? schema.options : [schema]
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

/** Whether a route has a parameter or field of this name. */
export function takes(route: Route, name: string): boolean {
  const keys = new Set<string>()
  const note: Lookup = (_, key) => {
    keys.add(key)
    return FIELDS[key]
  }
  for (const schema of [route.params, route.query, ...bodiesOf(route)]) if (schema) example(schema, note)
  return keys.has(name)
}

type Chosen = Record<string, unknown>

/** Every combination of the required fields' choices, with those of one optional field at a time. */
function combine(choices: Choices, first: Chosen, asked: Set<string>, optional: Set<string>): Chosen[] {
  const vary = (rows: Chosen[], key: string): Chosen[] =>
    rows.flatMap((row) => (choices[key] ?? [undefined]).map((one) => ({ ...row, [key]: one })))
  const rows = [...asked].filter((key) => !optional.has(key)).reduce(vary, [first])
  return [...rows, ...[...optional].flatMap((key) => vary(rows, key))]
}

/** The requests for each form of the body and the choices that it takes, with every switch on. */
export function attemptsAt(route: Route, choices: Choices): Attempt[] {
  const first = Object.fromEntries(Object.entries(choices).map(([key, [one]]) => [key, one]))
  const all = bodiesOf(route).flatMap((body) => {
    const [asked, optional] = [new Set<string>(), new Set<string>()]
    const lookupOf =
      (chosen: Chosen): Lookup =>
      (field, key) => {
        if (key in choices) {
          asked.add(key)
          if (field instanceof z.ZodOptional) optional.add(key)
          return chosen[key]
        }
        return [FIELDS[key], isSwitch(field) || undefined].find(
          (value) => value !== undefined && z.safeParse(field, value).success,
        )
      }
    attempt(route, body, lookupOf(first))
    const attempts = combine(choices, first, asked, optional).flatMap((one) =>
      attempt(route, body, lookupOf(one)),
    )
    if (attempts.length === 0)
      throw new Error(`no valid request to ${route.path}: add what it needs to office.ts`)
    return attempts
  })
  return [...new Map(all.map((one) => [one.url + JSON.stringify(one.init.body), one])).values()]
}
