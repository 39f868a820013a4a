import type { Limits } from '../../server/lib/limits.ts'
import type { SqliteConnection } from '../../server/store/sqlite/connection.ts'
import { SqliteDatabase } from '../../server/store/sqlite/sqliteDatabase.ts'
import { Store } from '../../server/store/store.ts'

/** A store over a connection that the test keeps, to inspect rows and inject faults. */
export const storeOn = (db: SqliteConnection, limits?: Limits): Store =>
  new Store(new SqliteDatabase(db), limits)
