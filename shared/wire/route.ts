import type { z } from 'zod'
import type { Role } from '#shared/record/roles.ts'

/** A body that is not JSON. */
export type RawBody = { mediaTypes: readonly string[] }

/** One entry of the route table, which drives the server's validation, the client's calls and the OpenAPI document. */
export type Route = {
  method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE'
  /** Relative to API_BASE. Unless the route is public, the caller must have access to its `:plan`. */
  path: `/${string}`
  summary: string
  auth: 'public' | 'session' | 'session-or-token'
  /** The roles that may call it; all by default. */
  role?: (role: Role) => boolean
  /** It still works while the committee is moving. Otherwise only GET routes do. */
  whileMoving?: true
  params?: z.ZodObject
  query?: z.ZodObject
  body?: z.ZodType | RawBody
  /** For a JSON body; JSON_BYTES by default. */
  maxBodyBytes?: number
  response: z.ZodType | RawBody
  /** Error bodies with more fields than `RefusalBody`, by status. */
  errors?: Partial<Record<400 | 409, z.ZodType>>
  /** The success statuses, the usual one first; [200] by default. */
  statuses?: readonly (200 | 201)[]
}

export type RouteGroup = Record<string, Route>

/** The parsed type of one part of a route; `never` if it has no schema. */
export type Parsed<R, Part extends keyof Route> =
  R extends Record<Part, infer S extends z.ZodType> ? z.output<S> : never

export const API_BASE = '/api'
export const BINARY = 'application/octet-stream'

export const isRaw = (body: z.ZodType | RawBody): body is RawBody => 'mediaTypes' in body

export type UrlValues = Record<string, string | number | boolean | undefined>

/** A route's path and query string, with the values percent-encoded. */
export function routeUrl({ path }: Route, params: UrlValues = {}, query: UrlValues = {}): string {
  const filled = path.replace(/:(\w+)/g, (_match, name: string) => {
    const value = params[name]
    if (value === undefined) throw new TypeError(`${path} needs the parameter ${name}`)
    return encodeURIComponent(value)
  })
  const pairs = Object.entries(query).flatMap(([name, value]) =>
    value === undefined ? [] : `${name}=${encodeURIComponent(value)}`,
  )
  return API_BASE + filled + (pairs.length === 0 ? '' : `?${pairs.join('&')}`)
}
