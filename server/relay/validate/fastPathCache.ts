import * as Y from 'yjs'
import { type ClockRange, containerItem, structAt, structsIn } from '#shared/text/yjsInternals.ts'
import { isSameText, ParentIndex, type TextId } from './parentIndex.ts'
import { RangeSet } from './rangeSet.ts'
import { rangesOf } from './scanUpdate.ts'
import type { UpdateSummary } from './validateUpdate.ts'

/** Cache size per plan. Continuous typing adds to one range. */
const MAX_RANGES = 2_000

/** Larger updates take the slow path, because their cost is known only by applying them. */
const MAX_OPERATIONS = 64

/** A FastPathCache after a structured clone. */
export type CacheData = { parents: Pick<ParentIndex, 'runs' | 'size'>; live: Pick<RangeSet, 'ends' | 'size'> }

/**
 * Lets ordinary typing be validated without a replica. For the log plus the current batch:
 *
 * 1. `parents` maps ids of characters and formats to their text node, which is not deleted. Text inserted next to
 *    one is therefore renderable and live. Both origins must have the same parent (structure.ts).
 * 2. `live` holds those that are undeleted characters, so deleting one changes the document.
 */
export class FastPathCache {
  readonly parents = new ParentIndex()
  readonly live = new RangeSet()

  constructor(data?: CacheData) {
    Object.assign(this.parents, data?.parents)
    Object.assign(this.live, data?.live)
  }

  /** Records a deletion that was validated elsewhere. An unknown id may be an element that holds cached text. */
  invalidate({ client, from, to }: ClockRange): void {
    if (this.parents.covers(client, from, to)) this.live.remove(client, from, to)
    else if (this.parents.size > 0) this.clear()
  }

  private clear(): void {
    this.parents.clear()
    this.live.clear()
  }

  /** Whether the update only inserts one client's text next to cached ids of one text node, or deletes cached ids. */
  accepts({ structs, deletions, partlyKnown: partly, next }: UpdateSummary): boolean {
    const { parents } = this
    if (partly || next.size > 1 || structs.length + deletions.length > MAX_OPERATIONS) return false
    if (structs.length > 0 && this.textOf(structs) === null) return false
    for (const { client, from, to } of deletions) if (!parents.covers(client, from, to)) return false
    return (
      structs.length > 0 || deletions.some(({ client, from, to }) => this.live.overlaps(client, from, to))
    )
  }

  /** Whether the other updates, which are recorded, are all in other text nodes than this one's typing. */
  isApart({ structs, deletions }: UpdateSummary, others: readonly Uint8Array[]): boolean {
    const own = deletions.length === 0 ? this.textOf(structs) : null
    const isElsewhere = ({ client, from, to }: ClockRange): boolean =>
      [from, to - 1].every(
        (clock) => own !== null && !isSameText(this.parents.textOf(client, clock) ?? own, own),
      )
    return others.map(rangesOf).every((ranges) => [...ranges.structs, ...ranges.deletions].every(isElsewhere))
  }

  /** The text node that all structs insert characters into, or null if there is no single known one. */
  private textOf(structs: UpdateSummary['structs']): TextId | null {
    const [first] = structs
    let text: TextId | null = null
    for (const { client, from, references, typed } of structs) {
      if (!typed) return null
      for (const id of references) {
        // Earlier structs of this update are in the same text node.
        if (first !== undefined && id.client === client && id.clock >= first.from && id.clock < from) continue
        const here = this.parents.textOf(id.client, id.clock)
        if (here === null || (text !== null && !isSameText(here, text))) return null
        text = here
      }
    }
    return text
  }

  /** Records an update that `accepts` approved. */
  record({ structs, deletions }: UpdateSummary): void {
    const text = this.textOf(structs)
    if (text !== null) for (const { client, from, to } of structs) this.addLive(client, from, to, text)
    for (const { client, from, to } of deletions) this.live.remove(client, from, to)
    this.enforceLimit()
  }

  private addLive(client: number, from: number, to: number, text: TextId): void {
    this.parents.add(client, from, to, text)
    this.live.add(client, from, to)
  }

  private enforceLimit(): void {
    if (this.parents.size + this.live.size > MAX_RANGES) this.clear()
  }

  /** Records an update that was applied to the replica. */
  recordFromReplica({ structs, deletions }: UpdateSummary, replica: Y.Doc): void {
    for (const { client, from, to } of deletions) this.live.remove(client, from, to)
    // Deleting an element also deletes its descendants, which may be cached.
    if (!deletions.every((run) => hasOnlyLeaves(replica, run))) this.clear()
    for (const run of structs)
      for (const struct of structsIn(replica, run)) {
        const text = struct instanceof Y.Item ? textIdOf(struct) : null
        if (!(struct instanceof Y.Item) || text === null) continue
        this.addItem(struct, text)
        for (const id of [struct.origin, struct.rightOrigin]) {
          const beside = id === null ? null : structAt(replica, id)
          if (beside instanceof Y.Item && beside.parent === struct.parent) this.addItem(beside, text)
        }
      }
    this.enforceLimit()
  }

  private addItem({ id: { client, clock }, length, deleted, content }: Y.Item, text: TextId): void {
    if (deleted || !(content instanceof Y.ContentString))
      this.parents.add(client, clock, clock + length, text)
    else this.addLive(client, clock, clock + length, text)
  }
}

/** The item's parent, if that is a live text node. */
function textIdOf({ parent, parentSub }: Y.Item): TextId | null {
  const text = parentSub === null && parent instanceof Y.XmlText ? containerItem(parent) : null
  return text === null || text.deleted ? null : text.id
}

/** Whether the range contains only characters, formats and attributes. */
function hasOnlyLeaves(replica: Y.Doc, run: ClockRange): boolean {
  for (const struct of structsIn(replica, run))
    if (!(struct instanceof Y.Item && (struct.parentSub !== null || struct.parent instanceof Y.XmlText)))
      return false
  return true
}
