import { sql } from 'kysely'
import type * as Y from 'yjs'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { workerModule } from '../../lib/workers/jobs.ts'
import { rowChecksum } from '../checksum.ts'
import type { Database } from '../database.ts'
import type { VersionStore } from '../history/versions.ts'
import { prepare } from '../prepare.ts'
import { Repository } from '../repository.ts'
import { docOfLog } from './apply.ts'
import { unpackSnapshot } from './snapshot.ts'
import type * as TextJobs from './textJobs.ts'
import { type StoredText, updatesOf } from './textStore.ts'
import type { UpdateLog } from './updateLog.ts'

export const runTextJob = workerModule<typeof TextJobs>(new URL('./textJobs.ts', import.meta.url))

type StoredState = { upto: number; state: Uint8Array }

/** Reads a plan's text from its snapshot and the updates after it. */
export class Texts extends Repository {
  /** Reports a corrupt snapshot. The text is then rebuilt from the log. */
  onFault: (cause: unknown) => void = () => undefined
  private readonly log: UpdateLog
  private readonly versions: VersionStore

  private readonly latestSnapshot = prepare(this.db, (plan: PlanId, seq: number) =>
    this.query
      .selectFrom('snapshots')
      .select(['upto', 'state', 'at', 'sum'])
      .where('plan', '=', plan)
      .where('upto', '<=', seq)
      .orderBy('upto', 'desc')
      .limit(sql.lit(1)),
  )

  constructor(db: Database, log: UpdateLog, versions: VersionStore) {
    super(db)
    this.log = log
    this.versions = versions
  }

  /** The encoded text at a log position, by default the latest. Rejects if an update is missing. */
  async stored(plan: PlanId, at?: number): Promise<StoredText> {
    const head = await this.log.head(plan)
    const seq = at ?? head
    if (seq < 1 || seq > head) throw new RangeError(`plan ${plan} has no log position ${seq}`)
    let base = await this.validSnapshot(plan, seq)
    // The current text never depends on a version's row.
    if (seq < head) base = (await this.versions.latestState(plan, base?.upto ?? 0, seq)) ?? base
    const from = base?.upto ?? 0
    const tail = await this.log.updates(plan, from, seq)
    if (tail.length !== seq - from) throw new Error(`plan ${plan} lacks log rows between ${from} and ${seq}`)
    return { snapshot: base === null ? null : unpackSnapshot(base.state), tail, seq }
  }

  /** Like `stored`, as the input of a worker job. */
  async encoded(plan: PlanId, at?: number): Promise<TextJobs.EncodedText> {
    return { plan, updates: updatesOf(await this.stored(plan, at)) }
  }

  /** The text as one update, built in a worker. */
  state(plan: PlanId, at: number | undefined, user: UserId): Promise<Uint8Array> {
    return runTextJob('state', { plan, user }, () => this.encoded(plan, at))
  }

  /** Decodes on this thread, so it is not for the server. `tail` counts the updates applied after the snapshot. */
  async load(plan: PlanId, at?: number): Promise<{ doc: Y.Doc; seq: number; tail: number }> {
    const stored = await this.stored(plan, at)
    return { doc: docOfLog(plan, updatesOf(stored)), seq: stored.seq, tail: stored.tail.length }
  }

  /** Passes the document at a log position to `use`, then destroys it. */
  async read<T>(plan: PlanId, at: number | undefined, use: (doc: Y.Doc) => T): Promise<T> {
    const { doc } = await this.load(plan, at)
    try {
      return use(doc)
    } finally {
      doc.destroy()
    }
  }

  /** Snapshots the current text. It applies the updates, which is far faster than merging them. */
  compact(plan: PlanId, at: number): Promise<void> {
    const work = async (): Promise<void> => {
      const stored = await this.stored(plan)
      if (stored.tail.length === 0) return
      const state = await runTextJob('snapshot', { plan, user: null }, () => ({
        plan,
        updates: updatesOf(stored),
      }))
      await this.saveSnapshot(plan, stored.seq, state, at)
    }
    // Detached, because the relay may ask from a timer that inherited a transaction's context.
    return this.db.detached(() => this.db.unlessRunning(`compact ${plan}`, work))
  }

  /** Replaces the plan's snapshot atomically. The log keeps every update and its author (RULES W10). */
  saveSnapshot(plan: PlanId, upto: number, state: Uint8Array, at: number): Promise<void> {
    const row = { plan, upto, state, at, sum: rowChecksum([plan, upto, at], state) }
    return this.db.transaction(
      async () => {
        await this.query.deleteFrom('snapshots').where('plan', '=', plan).where('upto', '<=', upto).execute()
        await this.query.insertInto('snapshots').values(row).execute()
      },
      { plans: [plan] },
    )
  }

  private async validSnapshot(plan: PlanId, seq: number): Promise<StoredState | null> {
    const [row] = (await this.latestSnapshot(plan, seq)).rows
    if (row === undefined) return null
    const { upto, state, at, sum } = row
    if (sum === null || rowChecksum([plan, upto, at], state) === sum) return row
    this.onFault(new Error(`the snapshot of plan ${plan} at ${upto} differs from its checksum`))
    return null
  }
}
