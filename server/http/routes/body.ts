import type { Context } from 'hono'
import type { z } from 'zod'
import { failFast } from '#shared/plan/validation/failFast.ts'
import { MAX_JSON_BYTES, MAX_STRUCTURE_BYTES, MIN_BYTES_PER_SECOND } from '#shared/plan/validation/limits.ts'
import type { InvalidField } from '#shared/plan/validation/refusals.ts'
import { exceededLimit } from '#shared/wire/exceededLimit.ts'
import { firstFault } from '#shared/wire/firstFault.ts'
import { ApiError, malformed } from '../../lib/apiError.ts'
import { structureOf } from '../../lib/jsonStructure.ts'

/** Far deeper than a plan's nodes, and shallow enough for recursion where a schema takes any value. */
const MAX_DEPTH = 500

/** Time allowed for a body beyond its transfer time at MIN_BYTES_PER_SECOND. */
const GRACE_MS = 60_000

/** The next chunk, or null if the upload falls below the minimum rate. */
function chunkBeforeDeadline<T>(next: Promise<T>, since: number, bytes: number): Promise<T | null> {
  const due = since + GRACE_MS + (bytes / MIN_BYTES_PER_SECOND) * 1_000
  let timer: ReturnType<typeof setTimeout> | undefined
  const late = new Promise<null>((resolve) => {
    timer = setTimeout(() => resolve(null), due - performance.now())
  })
  return Promise.race([next, late]).finally(() => clearTimeout(timer))
}

/** Streams a body, enforcing a size limit and a minimum rate. Throws ApiError. */
export async function* readChunks(c: Context, limit: number): AsyncGenerator<Uint8Array> {
  if (Number(c.req.header('content-length') ?? 0) > limit) throw new ApiError('too-large')
  const reader = c.req.raw.body?.getReader()
  if (reader === undefined) return
  const since = performance.now()
  let bytes = 0
  try {
    for (;;) {
      const part = await chunkBeforeDeadline(reader.read(), since, bytes)
      if (part === null) throw malformed('', 'The upload is too slow')
      if (part.value === undefined) return
      bytes += part.value.byteLength
      if (bytes > limit) throw new ApiError('too-large')
      yield part.value
    }
  } catch (cause) {
    // Any other error means that the client disconnected.
    throw cause instanceof ApiError ? cause : malformed('', 'The upload was cut off')
  } finally {
    reader.cancel().catch(() => undefined)
  }
}

/** Reads and parses a JSON body. Throws ApiError. */
export async function readJson<S extends z.ZodType>(
  c: Context,
  schema: S,
  limit: number = MAX_JSON_BYTES,
): Promise<z.infer<S>> {
  const chunks: Uint8Array[] = []
  for await (const chunk of readChunks(c, limit)) chunks.push(chunk)
  const bytes = Buffer.concat(chunks)
  const structure = structureOf(bytes)
  if (structure.bytes > MAX_STRUCTURE_BYTES) throw new ApiError('too-large')
  if (structure.depth > MAX_DEPTH) throw malformed('', `Nested more than ${MAX_DEPTH} deep`)
  let json: unknown
  try {
    json = JSON.parse(new TextDecoder().decode(bytes))
  } catch (cause) {
    // The parser's message can quote the body.
    throw malformed('', `Invalid JSON${/(?<= JSON) at position \d{1,10}/u.exec(String(cause))?.[0] ?? ''}`)
  }
  return parseRequestPart(schema, json, 'body')
}

/** Parses part of a request. Throws 'not-found' for the path, and otherwise 'malformed'. */
export function parseRequestPart<S extends z.ZodType>(
  schema: S,
  value: unknown,
  part: InvalidField['in'],
): z.infer<S> {
  const parsed = failFast(schema).safeParse(value)
  if (parsed.success) return parsed.data
  const { issues } = parsed.error
  const invalid = { in: part, ...firstFault(issues, value) }
  throw part === 'path'
    ? new ApiError('not-found', { invalid })
    : new ApiError('malformed', { invalid, limit: exceededLimit(issues) })
}
