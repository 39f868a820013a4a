import * as Y from 'yjs'
import {
  MAX_CLIENTS_PER_UPDATE,
  MAX_CLOCKS_PER_UPDATE,
  MAX_FRAME_BYTES,
  MAX_UPDATE_BYTES,
} from '#shared/plan/validation/limits.ts'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import { type ClockRange, hasPendingUpdates, nextClock } from '#shared/text/yjsInternals.ts'
import { applyAll, ApplyTimeoutError } from '../../store/text/apply.ts'
import { liveLength } from './deleteSet.ts'
import {
  KIND,
  ORIGINS,
  type Reference,
  scanUpdate,
  STRING,
  TooLarge,
  type UpdateVisitor,
  type ValueLimits,
} from './scanUpdate.ts'
import { areSiblings, isRenderable } from './structure.ts'

/**
 * Updates are validated before they are applied, because y-protocols swallows exceptions and Yjs cannot roll back.
 * 'gap': a dependency is missing, or a struct partly overlaps known clocks. The sender must resync.
 */
type Rejection = { kind: 'gap' } | { kind: 'refused'; code: RefusalCode }

/** `update` is the part that the document lacked. */
export type ApplyResult =
  | { kind: 'new'; update: Uint8Array; clients: number[] }
  | { kind: 'known' }
  | Rejection

/** A link, which is the largest mark, has three parts. */
const VALUE_LIMITS: ValueLimits = { jsonLength: MAX_UPDATE_BYTES, parts: 500_000 }

const refused = (code: RefusalCode): Rejection => ({ kind: 'refused', code })

/** A struct with new clocks. If `typed`, it is a string item and `references` are its origins. */
export type NewStruct = ClockRange & { references: readonly Reference[]; typed: boolean }

/** An update without gaps, relative to the known clocks. */
export type UpdateSummary = {
  kind: 'compared'
  structs: readonly NewStruct[]
  deletions: readonly ClockRange[]
  /** Byte offset of the delete set. */
  deletionsAt: number
  partlyKnown: boolean
  /** The next clock of each writing client after this update. */
  next: ReadonlyMap<number, number>
}

function scan(update: Uint8Array, state: (client: number) => number): UpdateSummary | Rejection {
  const next = new Map<number, number>()
  const known = (client: number): number => next.get(client) ?? state(client)
  const structs: NewStruct[] = []
  const deletions: ClockRange[] = []
  let partlyKnown = false
  let gap = false
  let leap = 0
  const visitor: UpdateVisitor = {
    struct: (client, from, to, references, info) => {
      const before = known(client)
      if (to <= before) {
        partlyKnown = true
        return
      }
      // A partly known struct could carry different content for known clocks.
      if (from !== before) gap = true
      leap += to - before
      next.set(client, to)
      const typed = (info & KIND) === STRING && (info & ORIGINS) !== 0
      structs.push({ client, from, to, references, typed })
    },
    deletion: (client, from, to) => {
      deletions.push({ client, from, to })
    },
  }
  const deletionsAt = scanUpdate(update, visitor, VALUE_LIMITS)
  if (leap > MAX_CLOCKS_PER_UPDATE || next.size > MAX_CLIENTS_PER_UPDATE) return refused('too-large')
  for (const { references } of structs)
    for (const { client, clock } of references) if (clock >= known(client)) gap = true
  for (const { client, to } of deletions) if (to > known(client)) gap = true
  return gap ? { kind: 'gap' } : { kind: 'compared', structs, deletions, deletionsAt, partlyKnown, next }
}

/** Compares an update with the known clocks without building Yjs structs. */
export function compareClocks(
  update: Uint8Array,
  state: (client: number) => number,
  limit: number,
): UpdateSummary | Rejection {
  if (update.byteLength > limit) return refused('too-large')
  try {
    return scan(update, state)
  } catch (cause) {
    // Any other error is from invalid structure, UTF-8 or JSON.
    return refused(cause instanceof TooLarge ? 'too-large' : 'malformed')
  }
}

export const missingPart = (
  update: Uint8Array,
  { partlyKnown }: UpdateSummary,
  vector: () => Uint8Array,
): Uint8Array => (partlyKnown ? Y.diffUpdate(update, vector()) : update)

/**
 * Applies a validated update. Returns false if Yjs threw, timed out or produced an invalid structure; the replica
 * must then be discarded. Throws if the timeout was caused by a stalled machine.
 */
export function applyNew(update: Uint8Array, { next, structs }: UpdateSummary, replica: Y.Doc): boolean {
  const from = new Map([...next.keys()].map((client) => [client, nextClock(replica, client)]))
  try {
    applyAll(replica, [update])
  } catch (cause) {
    if (cause instanceof ApplyTimeoutError && !cause.wasBusy) throw cause
    // Well-formed, but Yjs cannot integrate it.
    return false
  }
  return !hasPendingUpdates(replica) && areSiblings(replica, structs) && isRenderable(replica, from)
}

/** For a scratch document, such as a new plan's: a refused update may leave it corrupted. */
export function validateAndApply(update: Uint8Array, scratch: Y.Doc): ApplyResult {
  const summary = compareClocks(update, (client) => nextClock(scratch, client), MAX_FRAME_BYTES)
  if (summary.kind !== 'compared') return summary
  if (summary.structs.length === 0 && liveLength(scratch, summary.deletions) === 0) return { kind: 'known' }
  const missing = missingPart(update, summary, () => Y.encodeStateVector(scratch))
  if (!applyNew(missing, summary, scratch)) return refused('malformed')
  return { kind: 'new', update: missing, clients: [...summary.next.keys()] }
}

export function isStateVector(bytes: Uint8Array): boolean {
  try {
    Y.decodeStateVector(bytes)
    return true
  } catch {
    // lib0 throws on truncated input.
    return false
  }
}
