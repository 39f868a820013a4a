import type { SqliteConnection } from '../../server/store/sqlite/connection.ts'

/** Makes the nth SQL statement fail, as a bad disk, a full disk or a lock would. */

export type Fault = {
  name: string
  /** SQLite's result code. */
  code: number
  /** Whether SQLite ends the whole transaction with it. */
  endsTransaction: boolean
  /** Whether the failing COMMIT still takes effect. */
  afterCommit?: boolean
}

export const FAULTS: readonly Fault[] = [
  { name: 'BUSY', code: 5, endsTransaction: false },
  { name: 'EIO', code: 10, endsTransaction: false },
  { name: 'EIO that ends the transaction', code: 10, endsTransaction: true },
  { name: 'EIO after the commit', code: 10, endsTransaction: false, afterCommit: true },
  { name: 'ENOSPC', code: 13, endsTransaction: true },
]

/** As node:sqlite throws them. */
const errorOf = ({ name, code }: Fault): Error =>
  Object.assign(new Error(`${name} (injected)`), { code: 'ERR_SQLITE_ERROR', errcode: code })

/** Every row of every table. */
export const contentOf = ({ sqlite }: SqliteConnection): unknown =>
  sqlite
    .prepare("SELECT name FROM sqlite_master WHERE type = 'table' ORDER BY name")
    .all()
    .map(({ name }) => [name, sqlite.prepare(`SELECT * FROM "${String(name)}"`).all()])

export class FaultySql {
  /** The statements that were made to fail. */
  readonly failed: string[] = []
  private readonly db: SqliteConnection
  private fault: Fault | null = null
  private left = 0

  /** With `reads: false`, only writes fail. */
  constructor(db: SqliteConnection, { reads = true }: { reads?: boolean } = {}) {
    this.db = db
    const exec = db.sqlite.exec.bind(db.sqlite)
    const run = db.run.bind(db)
    const all = db.all.bind(db)
    // ROLLBACK never fails: SQLite does it in memory.
    db.sqlite.exec = (sql) => (sql.startsWith('ROLLBACK') ? exec(sql) : this.pass(sql, () => exec(sql)))
    db.run = (sql, ...values) => this.pass(sql, () => run(sql, ...values))
    if (!reads) return
    db.all = (sql, ...values) => this.pass(sql, () => all(sql, ...values))
  }

  /** Fails the nth statement from now, counting from 0. */
  arm(nth: number, fault: Fault): void {
    this.left = nth
    this.fault = fault
  }

  /** Cancels the fault, and returns whether it was injected. */
  disarm(): boolean {
    const wasInjected = this.fault === null
    this.fault = null
    return wasInjected
  }

  private pass<T>(sql: string, statement: () => T): T {
    const { fault, db } = this
    if (fault === null || (fault.afterCommit === true && sql !== 'COMMIT')) return statement()
    if (this.left > 0) {
      this.left -= 1
      return statement()
    }
    this.fault = null
    this.failed.push(sql)
    if (fault.afterCommit === true) statement()
    else if (fault.endsTransaction && db.sqlite.isTransaction) db.sqlite.exec('ROLLBACK')
    throw errorOf(fault)
  }
}
