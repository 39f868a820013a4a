import type { Insertable, SelectType } from 'kysely'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { rowChecksum } from '../checksum.ts'
import { prepare } from '../prepare.ts'
import { Repository } from '../repository.ts'
import type { Tables } from '../tables.ts'
import type { Append, LogEntry } from './textStore.ts'

/** In place of a session's id, on the first row of a text that was recovered from devices. */
export const RECOVERY_SESSION = 'recovery'

/** A log position and the id of the row that holds it. */
export type Pointer = { seq: number; row: number }
const EMPTY: Pointer = { seq: 0, row: 0 }

type Update = Pick<Append, 'update' | 'user' | 'session' | 'exclusive'>
export type LogAppend = { plan: PlanId; base: number; rows: readonly Update[] }
export type LogColumn = 'body' | 'author' | 'at'

/** Every plan's Yjs updates, numbered without gaps (RULES W2) and linked backward from `heads`. */
export abstract class UpdateLog extends Repository {
  private readonly selectHead = prepare(this.db, (plan: PlanId) =>
    this.query.selectFrom('heads').select(['seq', 'row']).where('plan', '=', plan),
  )

  private readonly bodies = this.rangeReader('body')
  /** The author of each update in (after, upto], in order. */
  readonly authorsOf = this.rangeReader('author')
  /** The time of each update in (after, upto], in order. */
  readonly timesOf = this.rangeReader('at')

  /** The latest log position, or 0. */
  async head(plan: PlanId): Promise<number> {
    return (await this.readHead(plan)).seq
  }

  /** Appends after `base` and returns the new head, or null if the log is not at `base`. */
  async append(plan: PlanId, base: number, rows: readonly Update[], at: number): Promise<number | null> {
    return (await this.appendAll([{ plan, base, rows }], at)) ? base + rows.length : null
  }

  /** Appends to several plans. Writes nothing and returns false if any log is not at its `base`. */
  abstract appendAll(batch: readonly LogAppend[], at: number): Promise<boolean>

  /** The rows that other relays appended after each plan's `base`. Plans without any are left out. */
  abstract since(positions: readonly Omit<LogAppend, 'rows'>[]): Promise<Map<PlanId, LogEntry[]>>

  /** Numbers the batch's rows. Returns null if a log is not at its `base`. Heads missing from `known` are read. */
  protected async number(
    batch: readonly LogAppend[],
    at: number,
    known: ReadonlyMap<PlanId, Pointer>,
    nextRowId: () => number,
  ): Promise<{ rows: Insertable<Tables['log']>[]; heads: Tables['heads'][] } | null> {
    const inserts: Insertable<Tables['log']>[] = []
    const heads = new Map<PlanId, Tables['heads']>()
    for (const { plan, base, rows } of batch) {
      let { seq, row } = heads.get(plan) ?? known.get(plan) ?? (await this.readHead(plan))
      if (seq !== base) return null
      for (const { update: body, user: author, session } of rows) {
        seq += 1
        const before = row
        row = nextRowId()
        const sum = rowChecksum([plan, seq, author, session, at], body)
        inserts.push({ row, before, plan, seq, body, author, session, at, sum })
      }
      heads.set(plan, { plan, seq, row })
    }
    return { rows: inserts, heads: [...heads.values()] }
  }

  /** The updates in (after, upto], in order. A damaged log yields fewer than requested. */
  async updates(plan: PlanId, after: number, upto: number): Promise<Uint8Array[]> {
    return (await this.bodies(plan, after, upto)).filter((body) => body instanceof Uint8Array)
  }

  /** The distinct authors in (after, upto]. */
  async writers(plan: PlanId, after: number, upto: number): Promise<UserId[]> {
    return [...new Set(await this.authorsOf(plan, after, upto))].toSorted()
  }

  async timeOf(plan: PlanId, seq: number): Promise<number | null> {
    return (await this.timesOf(plan, seq - 1, seq))[0] ?? null
  }

  protected async readHead(plan: PlanId): Promise<Pointer> {
    return (await this.selectHead(plan)).rows[0] ?? EMPTY
  }

  /** A function that reads one column over (after, upto], in order. */
  protected abstract rangeReader<Column extends LogColumn>(
    column: Column,
  ): (plan: PlanId, after: number, upto: number) => Promise<SelectType<Tables['log'][Column]>[]>
}
