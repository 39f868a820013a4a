import * as Y from 'yjs'
import { countLeading } from '#shared/plan/lib/countLeading.ts'
import { disableFormattingCleanup } from './formattingCleanup.ts'

/** `Y.mergeUpdates` is quadratic in the number of updates, and each keystroke is one. */
const BATCH = 32

export function mergeAll(updates: readonly Uint8Array[]): Uint8Array {
  if (updates.length <= BATCH) return Y.mergeUpdates([...updates])
  const half = Math.floor(updates.length / 2)
  return Y.mergeUpdates([mergeAll(updates.slice(0, half)), mergeAll(updates.slice(half))])
}

/** A scratch document holding one state. */
export function docOf(state?: Uint8Array, options?: { gc: boolean }): Y.Doc {
  const doc = new Y.Doc(options)
  disableFormattingCleanup(doc)
  if (state !== undefined) Y.applyUpdate(doc, state)
  return doc
}

export type ClockSpan = { clock: number; len: number }

/** Whether one of the sorted ranges includes this one. */
function isWithin(sorted: readonly ClockSpan[], { clock, len }: ClockSpan): boolean {
  const range = sorted[countLeading(sorted, (one) => one.clock <= clock) - 1]
  return range !== undefined && clock + len <= range.clock + range.len
}

/** Whether a state has all insertions and deletions of an update. */
export function contains({ sv, ds }: Y.Snapshot, update: Uint8Array): boolean {
  const decoded = Y.decodeUpdate(update)
  return (
    decoded.structs.every(({ id, length }) => id.clock + length <= (sv.get(id.client) ?? 0)) &&
    [...decoded.ds.clients].every(([client, ranges]) => {
      const known = ds.clients.get(client) ?? []
      return ranges.every((range) => isWithin(known, range))
    })
  )
}
