import { DAY_MS, HOUR_MS } from '#shared/plan/calendar/durations.ts'
import type { StoredVersion } from './versions.ts'

const WEEK_MS = 7 * DAY_MS

/** The limit for one plan's stored states. A long plan's state takes about 0.3 MB. */
const MAX_HISTORY_BYTES = 32 * 1024 * 1024

/** With more automatic versions in the last day, that day is thinned too. */
const MAX_PER_DAY = 200

/** One version is kept per slot: per hour in the last week, per day before that. Null means always kept. */
function slotOf({ at, kind }: StoredVersion, now: number, isCrowded: boolean): string | null {
  const age = now - at
  if (kind === 'named' || (age < DAY_MS && !isCrowded)) return null
  const length = age < WEEK_MS ? HOUR_MS : DAY_MS
  // Slots are per kind, so an hourly version never displaces the state before a deletion.
  return `${kind} ${length} ${Math.floor(at / length)}`
}

const sizeOf = (versions: readonly StoredVersion[]): number =>
  versions.reduce((sum, { bytes }) => sum + bytes, 0)

/** The last of each slot, oldest first. */
function lastOfSlots(
  versions: readonly StoredVersion[],
  slotFor: (version: StoredVersion) => string | null,
): StoredVersion[] {
  const last = new Map(versions.map((version) => [slotFor(version), version]))
  return versions.filter((version) => slotFor(version) === null || last.get(slotFor(version)) === version)
}

/**
 * The time to measure ages from. For a week after a long silence it is the time before that, because the silence may
 * be a clock that jumped ahead (RULES O6).
 */
export function retentionTime(versions: readonly StoredVersion[], now: number): number {
  const settled = versions.map(({ at }) => at).filter((at) => now - at >= WEEK_MS)
  const last = Math.max(...settled)
  return settled.length > 0 && now - last > 2 * WEEK_MS ? last : now
}

/**
 * Decides which automatic versions are deleted, and which named ones lose their stored state and are rebuilt
 * from the log on demand. Over the size limit, the oldest go first. `versions` are oldest first.
 */
export function applyRetention(
  versions: readonly StoredVersion[],
  now: number,
  maxBytes: number = MAX_HISTORY_BYTES,
): { deleted: Set<number>; emptied: Set<number> } {
  let kept = lastOfSlots(versions, (version) => slotOf(version, now, false))
  const today = kept.filter(({ kind, at }) => kind !== 'named' && now - at < DAY_MS)
  if (today.length > MAX_PER_DAY || sizeOf(kept) > maxBytes)
    kept = lastOfSlots(kept, (version) => slotOf(version, now, true))
  const emptied = new Set<number>()
  let bytes = sizeOf(kept)
  const over = (version: StoredVersion): boolean => {
    if (bytes <= maxBytes) return false
    bytes -= version.bytes
    return true
  }
  kept = kept.filter((version) => version.kind === 'named' || !over(version))
  for (const version of kept) if (version.bytes > 0 && over(version)) emptied.add(version.upto)
  const staying = new Set(kept.map(({ upto }) => upto))
  return {
    deleted: new Set(versions.map(({ upto }) => upto).filter((upto) => !staying.has(upto))),
    emptied,
  }
}
