import type { UserId } from '#shared/plan/ids.ts'
import { MIN_BYTES_PER_SECOND } from '#shared/plan/validation/limits.ts'
import { RefusalBody } from '#shared/plan/validation/refusals.ts'
import { FROM_HEADER } from '#shared/wire/api.ts'
import { isFromOurServer } from '../lib/ourServer.ts'
import { ResponseError, NetworkError } from './errors.ts'
import { heardOfMove } from './heardOfMove.ts'
import { noteAnswer } from './silence.ts'

/** Restarts with each chunk received. Browsers report no upload progress, so uploads get extra time by size. */
const IDLE_TIMEOUT_MS = 15_000

const uploadMs = (body: RequestInit['body']): number => {
  const bytes = body instanceof Uint8Array ? body.byteLength : typeof body === 'string' ? body.length : 0
  return (bytes / MIN_BYTES_PER_SECOND) * 1_000
}

async function readBytes({ body }: Response, onChunk: () => void): Promise<Uint8Array> {
  const chunks: Uint8Array[] = []
  let length = 0
  const reader = body?.getReader()
  for (;;) {
    const chunk = await reader?.read()
    if (chunk?.value === undefined) break
    onChunk()
    chunks.push(chunk.value)
    length += chunk.value.byteLength
  }
  const bytes = new Uint8Array(length)
  let at = 0
  for (const chunk of chunks) {
    bytes.set(chunk, at)
    at += chunk.byteLength
  }
  return bytes
}

export const parseJsonBytes = (bytes: Uint8Array): unknown => JSON.parse(new TextDecoder().decode(bytes))

let refusedOn: string | undefined

/** The server's date in its latest 'clock-wrong'. It is kept here because the outbox stores only a refusal's code. */
export const wrongServerDate = (): string | undefined => refusedOn

let defaultUser: UserId | null = null

/** Sets `from` for the requests that leave it undefined. */
export function setDefaultUser(user: UserId): void {
  defaultUser = user
}

/** `fetch` with an idle timeout; `read` decodes a successful response. Throws ResponseError or NetworkError. */
export async function request<T>(
  url: string,
  init: RequestInit,
  from: UserId | null | undefined,
  read: (bytes: Uint8Array, type: string | null) => T,
): Promise<T> {
  const controller = new AbortController()
  let timer: ReturnType<typeof setTimeout> | undefined
  const resetTimeout = (ms: number): void => {
    clearTimeout(timer)
    timer = setTimeout(() => controller.abort(), ms)
  }
  resetTimeout(IDLE_TIMEOUT_MS + uploadMs(init.body))
  const headers = new Headers(init.headers)
  const user = from === undefined ? defaultUser : from
  if (user !== null) headers.set(FROM_HEADER, user)
  let status: number
  let refusal: ReturnType<typeof RefusalBody.safeParse>
  try {
    // Otherwise the cache could keep repeating what something else once answered.
    const response = await fetch(url, { ...init, headers, cache: 'no-store', signal: controller.signal })
    if (!isFromOurServer(response)) throw new Error('something else answered')
    noteAnswer(true)
    resetTimeout(IDLE_TIMEOUT_MS)
    const bytes = await readBytes(response, () => resetTimeout(IDLE_TIMEOUT_MS))
    if (response.ok) return read(bytes, response.headers.get('content-type'))
    status = response.status
    refusal = RefusalBody.safeParse(parseJsonBytes(bytes))
  } catch (cause) {
    noteAnswer(false)
    throw new NetworkError('no response', { cause })
  } finally {
    clearTimeout(timer)
  }
  refusedOn = refusal.data?.serverDate ?? refusedOn
  if (refusal.data?.refusal === 'moving') heardOfMove.set({ to: refusal.data.movingTo })
  if (refusal.success) throw new ResponseError(refusal.data.refusal, refusal.data.reason, refusal.data.limit)
  throw new NetworkError(`status ${status}`)
}
