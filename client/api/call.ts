import type { z } from 'zod'
import type { UserId } from '#shared/plan/ids.ts'
import { BINARY, type Parsed, type Route, routeUrl, type UrlValues } from '#shared/wire/route.ts'
import { parseJsonBytes, request } from './request.ts'

type Input<R> = {
  /** Fails with 'signed-out' unless this user is still signed in. By default the tab's user; null for anybody. */
  from?: UserId | null
} & (R extends { params: infer S } ? { params: z.output<S> } : unknown) &
  (R extends { query: infer S } ? { query?: Partial<z.output<S>> } : unknown) &
  (R extends { body: infer S }
    ? { body: S extends z.ZodType ? z.input<S> : Uint8Array<ArrayBuffer> }
    : unknown)

type Args<R> = R extends { params: unknown } | { body: unknown } ? [input: Input<R>] : [input?: Input<R>]

type AnyInput<Body> = { params?: UrlValues; query?: UrlValues; body: Body; from?: UserId | null }

/** Calls a JSON route and validates its response. Throws ResponseError or NetworkError. */
export async function call<R extends Route & { response: z.ZodType }>(
  route: R,
  ...[input]: Args<R>
): Promise<Parsed<R, 'response'>> {
  const { params, query, body, from } = (input ?? {}) as AnyInput<unknown>
  const json = { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }
  const init = { method: route.method, ...(body === undefined ? {} : json) }
  const response = await request(routeUrl(route, params, query), init, from, parseJsonBytes)
  return route.response.parse(response) as Parsed<R, 'response'>
}

/** Calls a route that takes and returns bytes. Throws ResponseError or NetworkError. */
export function callBinary<R extends Route>(
  route: R,
  input: Input<R> & AnyInput<Uint8Array<ArrayBuffer>>,
): Promise<Uint8Array> {
  const init = { method: route.method, headers: { 'content-type': BINARY }, body: input.body }
  return request(routeUrl(route, input.params, input.query), init, input.from, (bytes, type) => {
    if (type !== BINARY) throw new TypeError('unexpected content type')
    return bytes
  })
}
