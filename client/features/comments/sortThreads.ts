import type { EventId } from '#shared/plan/ids.ts'
import type { Thread } from '#shared/record/threads.ts'
import type { ResolvedAnchor } from '#shared/text/anchors.ts'

/** `anchored` is in text order. `gone` holds threads whose text was deleted, oldest first. */
export type SortedThreads = { anchored: Thread[]; gone: Thread[] }

const sortKey = (place: ResolvedAnchor | undefined): [number, number] => {
  if (place?.kind === 'range') return [place.from.passage, place.from.offset]
  // A month's heading stands above its first item.
  if (place?.kind === 'month') return [place.passage, -2]
  // A comment on a section sorts before comments on its heading's text.
  return place?.kind === 'section' ? [place.passage, -1] : [Number.MAX_SAFE_INTEGER, 0]
}

/** The text's order. What has no place comes last. */
export function comparePlaces(a: ResolvedAnchor | undefined, b: ResolvedAnchor | undefined): number {
  const [first, second] = [sortKey(a), sortKey(b)]
  return first[0] - second[0] || first[1] - second[1]
}

/** Threads whose anchors are not resolved yet sort last. */
export function sortThreads(
  threads: readonly Thread[],
  places: ReadonlyMap<string, ResolvedAnchor>,
): SortedThreads {
  const isOrphaned = ({ id, anchor }: Thread): boolean => anchor === null || places.get(id)?.kind === 'orphan'
  const anchored = threads
    .filter((thread) => !isOrphaned(thread))
    .toSorted((a, b) => comparePlaces(places.get(a.id), places.get(b.id)))
  return { anchored, gone: threads.filter(isOrphaned) }
}

/** Puts one thread back where it was in `before`: in the same list, after the neighbours that preceded it. */
export function holdInPlace(
  sorted: SortedThreads,
  before: SortedThreads,
  held: EventId | null,
): SortedThreads {
  const isHeld = ({ id }: Thread): boolean => id === held
  const thread = [...sorted.anchored, ...sorted.gone].find(isHeld)
  if (thread === undefined || ![...before.anchored, ...before.gone].some(isHeld)) return sorted
  const place = (list: keyof SortedThreads): Thread[] => {
    const others = sorted[list].filter((one) => !isHeld(one))
    const index = before[list].findIndex(isHeld)
    if (index < 0) return others
    const preceding = new Set(before[list].slice(0, index).map(({ id }) => id))
    return others.toSpliced(others.findLastIndex(({ id }) => preceding.has(id)) + 1, 0, thread)
  }
  return { anchored: place('anchored'), gone: place('gone') }
}
