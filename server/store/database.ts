import type { Kysely } from 'kysely'
import type { CommitteeId, PlanId } from '#shared/plan/ids.ts'
import type { Tables } from './tables.ts'

export type QueryResult<Row> = { rows: Row[]; changes: number }

/**
 * What a transaction excludes others from: all of a committee's data, or only the text and history of some plans.
 * With `plans` it may also rely on their committees' roles and stages. SQLite always locks everything.
 */
export type LockScope = { committee: CommitteeId } | { plans: readonly PlanId[] }

/** What the repositories need from a database engine. test/contract specifies it. Disposing of it closes it. */
export type Database = AsyncDisposable & {
  readonly engine: 'sqlite' | 'postgres'
  /** The data folder or URL, for opening another connection. */
  readonly location: string
  /** The query builder. Queries join the caller's transaction, if there is one. */
  readonly query: Kysely<Tables>
  /** Runs SQL that `query` compiled earlier (see prepare.ts). */
  execute: <Row>(sql: string, parameters: readonly unknown[]) => Promise<QueryResult<Row>>
  /**
   * Runs `work` atomically under `lock`, by default over everything, and resolves once it is durable.
   * A nested call is a savepoint, and takes further locks only if it names them.
   */
  transaction: <T>(work: () => Promise<T>, lock?: LockScope) => Promise<T>
  /** Skips `work` if another relay is running the job of this name. */
  unlessRunning: (job: string, work: () => Promise<void>) => Promise<void>
  /** Runs `work` on a consistent view without blocking other processes. Its writes are discarded. */
  readTransaction: <T>(work: () => Promise<T>) => Promise<T>
  /** Runs `work` outside the caller's transaction, which must not await the result. */
  detached: <T>(work: () => T) => T
  /** Calls back after the outermost commit, never after a rollback. Outside a transaction, calls back at once. */
  afterCommit: (callback: () => void) => void
  readonly maintenance: Maintenance
}

/** Operations on the database as a whole. */
export type Maintenance = {
  /** The number of migrations applied. */
  schemaVersion: () => Promise<number>
  /** Moves the write-ahead log into the database, so that no copy of erased data remains. Best effort. */
  checkpoint: () => Promise<void>
  /** The engine's description of the first physical corruption, or null. */
  checkIntegrity: () => Promise<string | null>
  /** Whether the database's file was replaced or deleted since it was opened. Writes then fail. */
  isReplaced: () => Promise<boolean>
  /** Waits for the running transaction, then closes. */
  close: () => Promise<void>
}
