import { erasureIn } from './entries.ts'

/**
 * The hash chain of a journal (RULES J1, J2, J5). Each event's `hash` covers its stamp, the hash of its
 * payload and the previous event's hash. The payload hash is salted, so an erased payload cannot be
 * guessed and the chain still verifies. The hash function is a parameter because it is async in browsers.
 */

/** SHA-256 of a string's UTF-8 bytes as lower-case hex. */
export type Sha256<R extends string | Promise<string>> = (text: string) => R

/** The previous hash of a journal's first event. */
export const GENESIS = ''

/** JSON with object keys in code-unit order and no white space: one form for one value (RFC 8785 for the values we have). */
export function canonical(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(canonical).join(',')}]`
  if (typeof value === 'object' && value !== null) {
    const fields = value as Record<string, unknown>
    const keys = Object.keys(fields).filter((key) => fields[key] !== undefined)
    const entries = keys.toSorted().map((key) => `${JSON.stringify(key)}:${canonical(fields[key])}`)
    return `{${entries.join(',')}}`
  }
  return JSON.stringify(value)
}

export type ChainedStamp = {
  scope: string
  seq: number
  id: string
  author: string
  at: number
  payloadHash: string
}

const payloadText = (salt: string, body: unknown): string => `${salt}\n${canonical(body)}`

const stampText = (previous: string, stamp: ChainedStamp): string => `${previous}\n${canonical(stamp)}`

/** An event as a journal holds it; body and salt are null once erased. */
export type Stamped = Omit<ChainedStamp, 'scope'> & { body: unknown; salt: string | null; hash: string }

/** Stamps an event as the next one of its journal. `salt` is 128 random bits; `last` is null for the first event. */
export function stamp(
  scope: string,
  last: { seq: number; hash: string } | null,
  event: { id: string; author: string; at: number; body: unknown },
  salt: string,
  sha256: Sha256<string>,
): Stamped {
  const { id, author, at, body } = event
  const seq = (last?.seq ?? 0) + 1
  const payloadHash = sha256(payloadText(salt, body))
  const hash = sha256(stampText(last?.hash ?? GENESIS, { scope, seq, id, author, at, payloadHash }))
  return { seq, id, author, at, body, salt, payloadHash, hash }
}

/**
 * The number of the first event that breaks the chain, or null. `previous` precedes `events`.
 */
export async function firstBroken(
  scope: string,
  events: readonly Stamped[],
  sha256: Sha256<string | Promise<string>>,
  previous: { seq: number; hash: string } = { seq: 0, hash: GENESIS },
): Promise<number | null> {
  // Hashed concurrently: in a browser each hash is a round trip to another thread.
  const valid = await Promise.all(
    events.map(async ({ seq, id, author, at, payloadHash, hash, body, salt }, index) => {
      const before = events[index - 1] ?? previous
      if (seq !== before.seq + 1 || (body === null) !== (salt === null)) return false
      if (salt !== null && (await sha256(payloadText(salt, body))) !== payloadHash) return false
      return (await sha256(stampText(before.hash, { scope, seq, id, author, at, payloadHash }))) === hash
    }),
  )
  const index = valid.indexOf(false)
  return index < 0 ? null : previous.seq + index + 1
}

/**
 * The number of the first invalid event of a whole journal, or null. Checks the chain, then that every
 * missing body has a later erasure, by its author or, unless `byAuthorsOnly`, one that names its author.
 * The events in `withheld`, by number, need none.
 * Detecting truncation needs a later hash from elsewhere.
 */
export async function firstInvalidEvent(
  scope: string,
  events: readonly Stamped[],
  sha256: Sha256<string | Promise<string>>,
  byAuthorsOnly = false,
  withheld: ReadonlySet<number> = new Set(),
): Promise<number | null> {
  return (await firstBroken(scope, events, sha256)) ?? firstUnexplained(events, byAuthorsOnly, withheld)
}

/** For `firstInvalidEvent`: the number of the first event whose body is missing without an erasure, or null. */
export function firstUnexplained(
  events: readonly Stamped[],
  byAuthorsOnly: boolean,
  withheld: ReadonlySet<number>,
): number | null {
  const erasers = new Map<string, { author: string; seq: number }>()
  for (const { seq, author, body } of events) {
    const erasure = erasureIn({ body })
    if (erasure)
      erasers.set(erasure.event, { author: byAuthorsOnly ? author : (erasure.author ?? author), seq })
  }
  const unexplained = events.find(({ seq, id, author, body }) => {
    if (body !== null || withheld.has(seq)) return false
    const eraser = erasers.get(id)
    return eraser === undefined || eraser.author !== author || eraser.seq < seq
  })
  return unexplained?.seq ?? null
}
