import type * as Y from 'yjs'
import type { PlanId } from '#shared/plan/ids.ts'
import { applyAll, docOfLog } from '../../store/text/apply.ts'
import { clashes } from '../validate/clash.ts'
import { liveLength, stripKnownDeletions } from '../validate/deleteSet.ts'
import {
  type CandidateUpdate,
  type TextIndex,
  totalLength,
  type UpdateVerdict,
} from '../validate/textIndex.ts'
import { applyNew, missingPart } from '../validate/validateUpdate.ts'

/** A plan's Yjs document in a worker. It is disposable: the log can rebuild it. */
export class WorkerReplica {
  /** Encoded size of its updates. */
  bytes: number
  private readonly doc: Y.Doc
  /** Applied on demand, in one transaction. */
  private unapplied: Uint8Array[] = []

  constructor(plan: PlanId, log: readonly Uint8Array[]) {
    this.doc = docOfLog(plan, log)
    this.bytes = log.reduce((sum, { byteLength }) => sum + byteLength, 0)
  }

  /** Adds an update that is already validated. */
  add(update: Uint8Array): void {
    this.unapplied.push(update)
    this.bytes += update.byteLength
  }

  current(): Y.Doc {
    if (this.unapplied.length > 0) applyAll(this.doc, this.unapplied)
    this.unapplied = []
    return this.doc
  }

  /** Validates an update and applies it to the replica and the index. After 'corrupted' only the index is valid. */
  validate(candidate: CandidateUpdate, index: TextIndex): UpdateVerdict {
    const summary = index.validate(candidate)
    if (summary.kind === 'applied') this.add(summary.update)
    if (summary.kind !== 'compared') return summary
    const { structs, deletions, next } = summary
    const doc = this.current()
    if (candidate.sender !== undefined && clashes(doc, candidate.update, summary, candidate.sender))
      return { kind: 'refused', code: 'conflict' }
    const deletes = liveLength(doc, deletions)
    if (structs.length === 0 && deletes === 0) return { kind: 'known' }
    const clients = [...next.keys()]
    if (candidate.dryRun || candidate.barredClients.some((client) => next.has(client)))
      return { kind: 'withheld', clients }
    const update = missingPart(stripKnownDeletions(candidate.update, summary, doc), summary, () =>
      index.vector(),
    )
    if (!applyNew(update, summary, doc)) return { kind: 'corrupted' }
    this.bytes += update.byteLength
    index.cache.recordFromReplica(summary, doc)
    index.advanceClocks(summary)
    const isLive = liveLength(doc, structs) === totalLength(structs)
    return { kind: 'applied', update, clients, deletes, isLive }
  }
}
