import * as Y from 'yjs'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import { type CacheData, FastPathCache } from './fastPathCache.ts'
import { onlyTypesOn, type Sender } from './missedEdits.ts'
import { scanUpdate } from './scanUpdate.ts'
import { compareClocks, type UpdateSummary } from './validateUpdate.ts'

export type CandidateUpdate = {
  update: Uint8Array
  maxBytes: number
  /** Classify the update without applying it. */
  dryRun: boolean
  /** An update that writes under one of these client ids is not applied either. */
  barredClients: readonly number[]
  /** Set for a sender that cannot merge. Its update is refused if it clashes, which only a replica can tell. */
  sender?: Sender
}

export type AppliedUpdate = {
  /** The part of the update that is new. */
  update: Uint8Array
  clients: readonly number[]
  /** The number of live clocks that it deletes; an upper bound on the fast path. */
  deletes: number
  /** False if any inserted content is already deleted after the update. */
  isLive: boolean
}

export type UpdateVerdict =
  | ({ kind: 'applied' } & AppliedUpdate)
  /** New, but a dry run or barred. */
  | { kind: 'withheld'; clients: readonly number[] }
  /** 'corrupted': it proved invalid while being applied, so the replica is lost. */
  | { kind: 'known' | 'gap' | 'corrupted' }
  | { kind: 'refused'; code: RefusalCode }

/** A TextIndex after a structured clone. */
export type IndexData = { clocks: Map<number, number>; cache?: CacheData }

export const totalLength = (ranges: UpdateSummary['deletions']): number =>
  ranges.reduce((sum, { from, to }) => sum + to - from, 0)

/** What is known of a text without a replica: its state vector and the fast-path cache. */
export class TextIndex {
  readonly clocks: Map<number, number>
  readonly cache: FastPathCache

  constructor({ clocks, cache }: IndexData = { clocks: new Map() }) {
    this.clocks = clocks
    this.cache = new FastPathCache(cache)
  }

  vector(): Uint8Array {
    return Y.encodeStateVector(this.clocks)
  }

  /** Validates and records an update. Returns its summary instead if only a replica can decide. */
  validate({
    update,
    maxBytes,
    dryRun,
    barredClients,
    sender,
  }: CandidateUpdate): UpdateVerdict | UpdateSummary {
    const summary = compareClocks(update, (client) => this.clocks.get(client) ?? 0, maxBytes)
    if (summary.kind !== 'compared') return summary
    const { structs, deletions, next } = summary
    if (structs.length === 0 && deletions.length === 0) return { kind: 'known' }
    if (sender !== undefined && !(onlyTypesOn(sender, summary) && this.cache.isApart(summary, sender.unread)))
      return summary
    const isFastPath = this.cache.accepts(summary)
    const clients = [...next.keys()]
    if ((isFastPath || structs.length > 0) && (dryRun || barredClients.some((client) => next.has(client))))
      return { kind: 'withheld', clients }
    if (!isFastPath) return summary
    this.cache.record(summary)
    this.advanceClocks(summary)
    return { kind: 'applied', update, clients, deletes: totalLength(deletions), isLive: true }
  }

  advanceClocks({ next }: UpdateSummary): void {
    for (const [client, clock] of next) this.clocks.set(client, clock)
  }

  /** Records an update from the log. Throws if the log has a gap. */
  addLogged(update: Uint8Array): void {
    scanUpdate(update, {
      struct: (client, from, to) => {
        const known = this.clocks.get(client) ?? 0
        if (from > known) throw new Error('the log has updates that lack their predecessors')
        this.clocks.set(client, Math.max(known, to))
      },
      deletion: (client, from, to) => this.cache.invalidate({ client, from, to }),
    })
  }
}
