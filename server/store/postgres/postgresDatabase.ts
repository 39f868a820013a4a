import { Kysely, PostgresAdapter, PostgresIntrospector, PostgresQueryCompiler } from 'kysely'
import type { Pool, PoolClient } from 'pg'
import { errorCode } from '../../lib/errors.ts'
import { KeyedMutex } from '../../lib/mutex.ts'
import type { Database, LockScope, Maintenance, QueryResult } from '../database.ts'
import { delegatingDriver } from '../driver.ts'
import { type Boundaries, SAVEPOINT, TransactionScope, ScopedDatabase } from '../scopes.ts'
import type { Tables } from '../tables.ts'
import { LOCK, lockStatements } from './locks.ts'
import { encodeValue } from './values.ts'

const MAX_PREPARED_STATEMENTS = 500
const DEADLOCK = '40P01'

const WRITE = { begin: 'BEGIN ISOLATION LEVEL READ COMMITTED', end: 'COMMIT', rollback: 'ROLLBACK' }
const READ = {
  begin: 'BEGIN ISOLATION LEVEL REPEATABLE READ; SET LOCAL idle_in_transaction_session_timeout = 0',
  end: 'ROLLBACK',
  rollback: 'ROLLBACK',
}

const withLocks = (sql: Boundaries, lock?: LockScope): Boundaries => ({
  ...sql,
  begin: `${sql.begin}; ${lockStatements(lock)}`,
})

class ClientScope extends TransactionScope {
  readonly client: PoolClient
  constructor(client: PoolClient) {
    super()
    this.client = client
  }
}

/** Each transaction has its own pooled connection. The first query connects and, unless `asItIs`, migrates. */
export class PostgresDatabase extends ScopedDatabase implements Database {
  readonly engine = 'postgres'
  readonly query: Kysely<Tables> = new Kysely({
    dialect: {
      createAdapter: () => new PostgresAdapter(),
      createQueryCompiler: () => new PostgresQueryCompiler(),
      createIntrospector: (db) => new PostgresIntrospector(db),
      createDriver: () => delegatingDriver(this),
    },
  })
  readonly location: string
  private readonly asItIs: boolean
  private opened: Promise<Pool> | null = null
  private readonly statementNames = new Map<string, string>()
  /** Transactions queue here first, so that one busy committee cannot occupy the whole pool. */
  private readonly queues = new KeyedMutex<string | undefined>()

  constructor(url: string, { asItIs = false } = {}) {
    super()
    this.asItIs = asItIs
    this.location = url
  }

  readonly maintenance: Maintenance = {
    schemaVersion: async () => {
      const isSetUp =
        (await this.execute("SELECT WHERE to_regclass('gongni_schema') IS NOT NULL", [])).changes > 0
      if (!isSetUp) return 0
      const { rows } = await this.execute<{ version: number }>('SELECT version FROM gongni_schema', [])
      return rows[0]?.version ?? 0
    },
    // The server manages its own files.
    checkpoint: () => Promise.resolve(),
    checkIntegrity: () => Promise.resolve(null),
    isReplaced: () => Promise.resolve(false),
    close: async () => (await this.opened)?.end(),
  }

  async execute<Row>(sql: string, parameters: readonly unknown[]): Promise<QueryResult<Row>> {
    const scope = this.scope()
    const statement = { name: this.nameOf(sql), text: sql, values: parameters.map(encodeValue) }
    const { rows, rowCount } = await (scope instanceof ClientScope
      ? scope.mutex.run(() => scope.client.query(statement))
      : (await this.pool()).query(statement))
    return { rows: rows as Row[], changes: rowCount ?? 0 }
  }

  async transaction<T>(work: () => Promise<T>, lock?: LockScope): Promise<T> {
    const parent = this.scope()
    if (parent instanceof ClientScope)
      return parent.mutex.run(async () => {
        const scope = new ClientScope(parent.client)
        const result = await this.runScope(scope, lock ? withLocks(SAVEPOINT, lock) : SAVEPOINT, work)
        parent.afterCommit.push(...scope.afterCommit)
        return result
      })
    const run = () => this.runOutermost(withLocks(WRITE, lock), work)
    return lock !== undefined && 'plans' in lock ? run() : this.queues.run(lock?.committee, run)
  }

  readTransaction<T>(work: () => Promise<T>): Promise<T> {
    return this.runOutermost(READ, work)
  }

  /** One job at a time, because each needs a second connection for its work. */
  unlessRunning(job: string, work: () => Promise<void>): Promise<void> {
    return this.queues.run('jobs', () => this.withJobLock(job, work))
  }

  private async withJobLock(job: string, work: () => Promise<void>): Promise<void> {
    const client = await (await this.pool()).connect()
    try {
      const lock = await client.query('SELECT WHERE pg_try_advisory_lock($1, hashtext($2))', [LOCK.job, job])
      if (lock.rowCount === 1) await work()
    } finally {
      await client.query('SELECT pg_advisory_unlock_all()').then(
        () => client.release(),
        () => client.release(true),
      )
    }
  }

  /** The driver is loaded on demand, so that SQLite installations do not pay for it. */
  private pool(): Promise<Pool> {
    return (this.opened ??= import('./pool.ts')
      .then(({ openPool }) => openPool(this.location, this.asItIs))
      .catch((cause: unknown) => {
        this.opened = null
        throw cause
      }))
  }

  /** A named statement is parsed once per connection. */
  private nameOf(sql: string): string {
    const names = this.statementNames
    if (!names.has(sql) && names.size < MAX_PREPARED_STATEMENTS) names.set(sql, `s${names.size}`)
    return names.get(sql) ?? ''
  }

  private async runOutermost<T>(sql: Boundaries, work: () => Promise<T>): Promise<T> {
    const scope = new ClientScope(await (await this.pool()).connect())
    let result: T
    try {
      result = await this.runScope(scope, sql, work).finally(() => scope.client.release())
    } catch (cause) {
      // A nested transaction locks its second committee out of order. Retrying is safe if `work` never ran.
      if (errorCode(cause) === DEADLOCK && !scope.hasEnded) return this.runOutermost(sql, work)
      throw cause
    }
    if (sql !== READ) for (const callback of scope.afterCommit) callback()
    return result
  }

  private async runScope<T>(scope: ClientScope, sql: Boundaries, work: () => Promise<T>): Promise<T> {
    const { client } = scope
    try {
      await client.query(sql.begin)
      const result = await this.within(scope, work)
      const { command } = await client.query(sql.end)
      // After a failed statement, PostgreSQL turns COMMIT into ROLLBACK without an error.
      if (!sql.end.startsWith(command)) throw new Error('a failed statement aborted the transaction')
      return result
    } catch (cause) {
      // Closing the connection also rolls back, and keeps it out of the pool.
      await client.query(sql.rollback).catch(() => client.end())
      throw cause
    }
  }
}
