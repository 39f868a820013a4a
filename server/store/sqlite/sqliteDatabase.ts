import type { SQLInputValue } from 'node:sqlite'
import { Kysely, SqliteAdapter, SqliteIntrospector, SqliteQueryCompiler } from 'kysely'
import type { Database, Maintenance, QueryResult } from '../database.ts'
import { delegatingDriver } from '../driver.ts'
import { type Boundaries, SAVEPOINT, TransactionScope, ScopedDatabase } from '../scopes.ts'
import type { Tables } from '../tables.ts'
import { checkIntegrity, type SqliteConnection } from './connection.ts'

const CHECKPOINT_RETRY_MS = 250
const WRITES = /^\s*(insert|update|delete)\b/i

const WRITE = { begin: 'BEGIN IMMEDIATE', end: 'COMMIT', rollback: 'ROLLBACK' }
const READ = { begin: 'BEGIN', end: 'ROLLBACK', rollback: 'ROLLBACK' }

/** Kysely would run one query at a time. One that waits for a transaction would then block that transaction's own. */
class UnlockedAdapter extends SqliteAdapter {
  override get supportsMultipleConnections(): boolean {
    return true
  }
}

/**
 * Async transactions over one SQLite connection. The async context says which scope a statement belongs to,
 * and the statement waits while that scope has an open child. So nothing interleaves with a transaction.
 */
export class SqliteDatabase extends ScopedDatabase implements Database {
  readonly engine = 'sqlite'
  readonly query: Kysely<Tables> = new Kysely({
    dialect: {
      createAdapter: () => new UnlockedAdapter(),
      createQueryCompiler: () => new SqliteQueryCompiler(),
      createIntrospector: (db) => new SqliteIntrospector(db),
      createDriver: () => delegatingDriver(this),
    },
  })
  readonly connection: SqliteConnection
  readonly location: string
  /** Set when an error, such as a full disk, made SQLite roll back the whole running transaction. */
  private aborted: { cause: unknown } | null = null
  private nextCheckpoint: NodeJS.Timeout | undefined

  constructor(connection: SqliteConnection) {
    super()
    this.connection = connection
    this.location = connection.folder
  }

  readonly maintenance: Maintenance = {
    schemaVersion: () => this.whenFree(() => this.connection.schema()),
    checkpoint: () => this.whenFree(() => this.checkpoint()),
    checkIntegrity: () => this.whenFree(() => checkIntegrity(this.connection.sqlite)),
    isReplaced: () => this.whenFree(() => this.connection.watch?.isReplaced() ?? false),
    close: () =>
      this.whenFree(() => {
        clearTimeout(this.nextCheckpoint)
        this.connection.close()
      }),
  }

  execute<Row>(sql: string, parameters: readonly unknown[]): Promise<QueryResult<Row>> {
    const { connection } = this
    const values = parameters as SQLInputValue[]
    return this.whenFree(() => {
      // Outside a transaction, a write commits by itself.
      if (!connection.sqlite.isTransaction && WRITES.test(sql)) connection.watch?.requireInPlace()
      if (connection.returnsRows(sql)) return { rows: connection.all(sql, ...values) as Row[], changes: 0 }
      const { changes } = connection.run(sql, ...values)
      return { rows: [], changes: Number(changes) }
    })
  }

  async transaction<T>(work: () => Promise<T>): Promise<T> {
    const [parent, scope] = [this.scope(), new TransactionScope()]
    const result = await parent.mutex.run(async () => {
      const result = await this.runScope(parent, scope, parent === this.root ? WRITE : SAVEPOINT, work)
      if (parent !== this.root) parent.afterCommit.push(...scope.afterCommit.splice(0))
      return result
    })
    for (const callback of scope.afterCommit) callback()
    return result
  }

  async readTransaction<T>(work: () => Promise<T>): Promise<T> {
    const parent = this.scope()
    return parent.mutex.run(() => this.runScope(parent, new TransactionScope(), READ, work))
  }

  /** The folder lock already allows only one server. */
  unlessRunning(_job: string, work: () => Promise<void>): Promise<void> {
    return work()
  }

  /** A reader, such as a backup, holds erased data in the WAL. It is cleared once the reader is done (RULES J5). */
  private checkpoint(): void {
    clearTimeout(this.nextCheckpoint)
    if (this.connection.checkpoint()) return
    const retry = (): void => {
      this.nextCheckpoint = setTimeout(
        () => void this.maintenance.checkpoint().catch(retry),
        CHECKPOINT_RETRY_MS,
      ).unref()
    }
    retry()
  }

  private async whenFree<T>(statement: () => T): Promise<T> {
    const scope = this.scope()
    return scope.mutex.isLocked
      ? scope.mutex.run(() => this.guard(scope, statement))
      : this.guard(scope, statement)
  }

  /** Runs a statement, unless its transaction was aborted and it would commit on its own. */
  private guard<T>(scope: TransactionScope, statement: () => T): T {
    if (scope === this.root) return statement()
    if (this.aborted !== null) throw this.aborted.cause
    try {
      return statement()
    } catch (cause) {
      if (!this.connection.sqlite.isTransaction) this.aborted = { cause }
      throw cause
    }
  }

  private async runScope<T>(
    parent: TransactionScope,
    scope: TransactionScope,
    sql: Boundaries,
    work: () => Promise<T>,
  ): Promise<T> {
    const { connection } = this
    if (parent === this.root) this.aborted = null
    this.guard(parent, () => connection.run(sql.begin))
    try {
      const result = await this.within(scope, work)
      if (sql === WRITE) connection.watch?.requireInPlace()
      this.guard(scope, () => connection.run(sql.end))
      return result
    } catch (cause) {
      if (connection.sqlite.isTransaction) connection.sqlite.exec(sql.rollback)
      // The rescue had to wait for the transaction's end.
      if (sql === WRITE) connection.watch?.requireInPlace()
      throw cause
    }
  }
}
