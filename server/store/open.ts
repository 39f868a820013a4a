import type { Limits } from '../lib/limits.ts'
import { bilingual } from '../lib/locale.ts'
import { describeFailure } from '../lib/serviceUrl.ts'
import type { Database } from './database.ts'
import { PostgresDatabase } from './postgres/postgresDatabase.ts'
import { SqliteConnection } from './sqlite/connection.ts'
import { SqliteDatabase } from './sqlite/sqliteDatabase.ts'
import { Store } from './store.ts'

type Options = { limits?: Limits }

export const openDatabase = (location: string, postgres?: { asItIs: boolean }): Database =>
  /^postgres(ql)?:\/\//.test(location)
    ? new PostgresDatabase(location, postgres)
    : new SqliteDatabase(new SqliteConnection(location))

/** Opens and migrates the store in a data folder or at a PostgreSQL URL. Throws if a folder is unusable. */
export const openStore = (location: string, options: Options = {}): Store =>
  new Store(openDatabase(location), options.limits)

/** Like `openDatabase`, but connects to PostgreSQL now, and rejects with a message for the operator. */
export async function connectDatabase(location: string, postgres?: { asItIs: boolean }): Promise<Database> {
  const db = openDatabase(location, postgres)
  if (db.engine === 'postgres')
    await db.maintenance.schemaVersion().catch((cause: unknown) => {
      throw new Error(bilingual('数据库无法使用', describeFailure('DATABASE_URL', location, cause)))
    })
  return db
}

export const connectStore = async (location: string, limits?: Limits): Promise<Store> =>
  new Store(await connectDatabase(location), limits)
