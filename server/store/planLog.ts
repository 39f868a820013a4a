import type * as Y from 'yjs'
import { z } from 'zod'
import { CommitteeId, PlanId, UserId } from '../../shared/plan/ids.ts'
import { Stage } from '../../shared/record/roles.ts'
import { DEFAULT_LIMITS, type Limits } from '../limits.ts'
import { docOf } from './apply.ts'
import { ClientIds } from './clientIds.ts'
import type { Database } from './database.ts'
import { LogRows } from './logRows.ts'
import { Standings } from './standings.ts'
import { unpackSnapshot } from './snapshot.ts'
import { type StoredText, updatesOf } from './store.ts'
import { rowSum } from './sums.ts'
import { Versions } from './versions.ts'

/** A plan's row: what the relay and the routes need to know of it without its text. */
export const PlanRecord = z.object({
  id: PlanId,
  committee: CommitteeId,
  stage: Stage,
  createdBy: UserId,
  createdAt: z.number(),
  editedAt: z.number(),
  seq: z.number(),
})
export type PlanRecord = z.infer<typeof PlanRecord>

const COLUMNS = `p.id, p.committee, p.stage, p.created_by AS createdBy, p.created_at AS createdAt,
  l.at AS editedAt, l.seq`
const NEWEST_ROW = 'JOIN heads h ON h.plan = p.id JOIN log l ON l.row = h.row'

const Id = z.object({ id: PlanId })
const Body = z.object({ body: z.instanceof(Uint8Array) })
const Snapshot = z.object({
  upto: z.number(),
  state: z.instanceof(Uint8Array),
  at: z.number(),
  sum: z.number().nullable(),
})

/**
 * The log of every plan's text: the truth, of which all memory is a copy.
 * Sequence numbers of one plan have no gaps (RULES W2). All writes happen inside the caller's transaction.
 */
export class PlanLog {
  private readonly db: Database
  readonly rows: LogRows
  readonly clientIds: ClientIds
  readonly standings: Standings
  readonly versions: Versions
  /** Called for a snapshot that the disk has changed: the log gives the text all the same. */
  onFault: (cause: unknown) => void = () => undefined
  constructor(db: Database, limits: Limits = DEFAULT_LIMITS) {
    this.db = db
    this.clientIds = new ClientIds(db, limits)
    this.standings = new Standings(db)
    this.rows = new LogRows(db)
    this.versions = new Versions(db)
  }

  /** The plan, or null when it never was or was deleted. */
  plan(id: PlanId): PlanRecord | null {
    return this.db.one(
      PlanRecord,
      `SELECT ${COLUMNS} FROM plans p ${NEWEST_ROW} WHERE p.id = ? AND p.deleted_at IS NULL`,
      id,
    )
  }

  /** A committee's plans, newest edit first. */
  plans(committee: CommitteeId): PlanRecord[] {
    return this.db.all(
      PlanRecord,
      `SELECT ${COLUMNS} FROM plans p ${NEWEST_ROW}
       WHERE p.committee = ? AND p.deleted_at IS NULL ORDER BY editedAt DESC`,
      committee,
    )
  }

  /** Whether this id was ever used, deleted plans included. */
  wasUsed(id: PlanId): boolean {
    return this.db.one(Id, 'SELECT id FROM plans WHERE id = ?', id) !== null
  }

  /** Writes the plan and its first update as one (RULES W8). The caller has checked that the id is free. */
  create(plan: {
    id: PlanId
    committee: CommitteeId
    author: UserId
    first: Uint8Array
    at: number
    session: string
  }): void {
    const { id, committee, author, first, at, session } = plan
    this.db.run(
      'INSERT INTO plans (id, committee, created_by, created_at) VALUES (?, ?, ?, ?)',
      id,
      committee,
      author,
      at,
    )
    this.rows.append(id, 0, [{ user: author, session, update: first }], at)
  }

  remove(id: PlanId, at: number): void {
    this.db.run('UPDATE plans SET deleted_at = ? WHERE id = ?', at, id)
  }

  setStage(id: PlanId, stage: Stage): void {
    this.db.run('UPDATE plans SET stage = ? WHERE id = ?', stage, id)
  }

  /**
   * The text at a log position as it is stored: the newest snapshot before it and the updates since.
   * Throws when a row is missing or emptied: never gives a blank for a fault.
   */
  stored(plan: PlanId, at: number = this.rows.head(plan)): StoredText {
    const head = this.rows.head(plan)
    if (at < 1 || at > head) throw new RangeError(`plan ${plan} has no log position ${at}`)
    const newest = this.soundSnapshot(plan, at)
    // The text as it is now hangs on no row of history.
    const snapshot = at === head ? newest : (this.pastState(plan, at, newest?.upto ?? 0) ?? newest)
    const from = snapshot?.upto ?? 0
    const rows = this.rows.between(Body, 'body', plan, from, at)
    if (rows.length !== at - from) throw new Error(`plan ${plan} lacks log rows between ${from} and ${at}`)
    const tail = rows.map((row) => row.body)
    return { snapshot: snapshot === null ? null : unpackSnapshot(snapshot.state), tail, seq: at }
  }

  /** The newest snapshot at or before a position; null for none, and for one that is not as it was written. */
  private soundSnapshot(plan: PlanId, before: number): { upto: number; state: Uint8Array } | null {
    const sql = `SELECT upto, state, at, sum FROM snapshots
      WHERE plan = ? AND upto <= ? ORDER BY upto DESC LIMIT 1`
    const found = this.db.one(Snapshot, sql, plan, before)
    if (found === null) return null
    const { upto, state, at, sum } = found
    if (sum === null || rowSum([plan, upto, at], state) === sum) return found
    this.onFault(new Error(`the snapshot of plan ${plan} at ${upto} differs from its checksum`))
    return null
  }

  /** The nearest state of history at or before a position, if it is nearer than `than`. */
  private pastState(plan: PlanId, at: number, than: number): { upto: number; state: Uint8Array } | null {
    const upto = this.versions.nearest(plan, at)
    const state = upto > than ? this.versions.state(plan, upto) : null
    return state === null ? null : { upto, state }
  }

  /** The text at a log position (default: the newest) as a fresh document. Throws as `stored` does. */
  load(plan: PlanId, at?: number): { doc: Y.Doc; seq: number; tail: number } {
    const stored = this.stored(plan, at)
    return { doc: docOf(plan, updatesOf(stored)), seq: stored.seq, tail: stored.tail.length }
  }

  /**
   * Stores the state at a log position, as `packSnapshot` made it, so that opening need not read what came before
   * (RULES W10); it takes the place of the one before. The log keeps every update and who wrote it.
   */
  saveSnapshot(plan: PlanId, upto: number, state: Uint8Array, at: number): void {
    this.db.run(
      'INSERT OR REPLACE INTO snapshots (plan, upto, state, at, sum) VALUES (?, ?, ?, ?, ?)',
      plan,
      upto,
      state,
      at,
      rowSum([plan, upto, at], state),
    )
    this.db.run('DELETE FROM snapshots WHERE plan = ? AND upto < ?', plan, upto)
  }
}
