import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type ClientBase, Pool, type PoolClient, TypeOverrides, types } from 'pg'
import { errorMessage } from '../../lib/errors.ts'
import { MIGRATION_FILES, readMigration, requireKnownSchema } from '../migrationFiles.ts'
import { randomId } from '../secrets.ts'
import { lockStatements } from './locks.ts'
import { translateMigration } from './translate.ts'
import { decodeBytes, unescapeText } from './values.ts'

/** 0 for a database that Gongni has not used. */
async function schemaVersion(client: ClientBase): Promise<number> {
  const { rowCount } = await client.query(
    "SELECT FROM pg_tables WHERE schemaname = current_schema() AND tablename = 'gongni_schema'",
  )
  if (rowCount === 0) return 0
  return (await client.query<{ version: number }>('SELECT version FROM gongni_schema')).rows[0]?.version ?? 0
}

async function setUp(client: ClientBase): Promise<void> {
  const { rowCount } = await client.query("SELECT WHERE current_setting('server_encoding') = 'UTF8'")
  if (rowCount === 0) throw new Error('its encoding must be UTF8')
  // DATABASE_URL is a common name, and may have been set for another program.
  const { rows } = await client.query<{ tablename: string }>(
    'SELECT tablename FROM pg_tables WHERE schemaname = current_schema() AND tableowner = current_user LIMIT 1',
  )
  if (rows[0] !== undefined)
    throw new Error(`it holds another program's table "${rows[0].tablename}"; use an empty database`)
  await client.query(readFileSync(join(import.meta.dirname, 'setup.sql'), 'utf8'))
}

/** Applies all pending migrations in one transaction. After an error the caller must discard the connection. */
async function migrate(client: ClientBase): Promise<void> {
  if ((await schemaVersion(client)) === MIGRATION_FILES.length) return
  await client.query(`BEGIN ISOLATION LEVEL READ COMMITTED; ${lockStatements()}`)
  // Another relay may have migrated while this one waited for the lock.
  const version = await schemaVersion(client)
  requireKnownSchema(version)
  if (version === 0) await setUp(client)
  for (const file of MIGRATION_FILES.slice(version))
    await client.query(translateMigration(readMigration(file))).catch((cause: unknown) => {
      throw new Error(`migration ${file} failed and nothing was changed: ${errorMessage(cause)}`, { cause })
    })
  await client.query("INSERT INTO meta VALUES ('epoch', $1) ON CONFLICT DO NOTHING", [randomId()])
  await client.query(`UPDATE gongni_schema SET version = ${MIGRATION_FILES.length}; COMMIT`)
}

const MAX_CONNECTIONS = 10
/** Also limits the wait for a free connection. */
const CONNECT_TIMEOUT_MS = 10_000
/** How long a paused or unreachable relay can hold its locks. A URL parameter overrides it. */
const IDLE_IN_TRANSACTION_MS = 10_000
const IDLE_SETTING = 'idle_in_transaction_session_timeout'
const KEEP_ALIVE_MS = 10_000

/** A broken connection also fails its next query, which reports the error. The pool then replaces it. */
const ignore = (): void => undefined

/** Connects and, unless `asItIs`, migrates. Values come back in the same types as from SQLite. */
export async function openPool(url: string, asItIs = false): Promise<Pool> {
  const parsers = new TypeOverrides()
  parsers.setTypeParser(types.builtins.INT8, Number)
  parsers.setTypeParser(types.builtins.NUMERIC, Number)
  parsers.setTypeParser(types.builtins.BYTEA, decodeBytes)
  parsers.setTypeParser(types.builtins.TEXT, unescapeText)
  // PgBouncer refuses this setting as a startup parameter, which is how pg would send it.
  const [address = url, ...query] = url.split('?')
  const parameters = new URLSearchParams(query.join('?'))
  const idleMs = parameters.get(IDLE_SETTING) ?? String(IDLE_IN_TRANSACTION_MS)
  parameters.delete(IDLE_SETTING)
  const pool = new Pool({
    connectionString: parameters.size === 0 ? address : `${address}?${parameters}`,
    // Connections named `gongni` are taken for a running relay.
    application_name: asItIs ? 'gongni-backup' : 'gongni',
    max: MAX_CONNECTIONS,
    connectionTimeoutMillis: CONNECT_TIMEOUT_MS,
    keepAlive: true,
    keepAliveInitialDelayMillis: KEEP_ALIVE_MS,
    types: parsers,
    onConnect: async (client) => {
      client.on('error', ignore)
      await client.query('SELECT set_config($1, $2, false)', [IDLE_SETTING, idleMs])
      // Commits must be durable whatever the server's default is (RULES W1).
      await client.query('SET synchronous_commit = on; SET bytea_output = hex')
      // A plan prepared while a table was small must not scan it once it has grown.
      await client.query('SET enable_seqscan = off; SET jit = off')
    },
  })
  pool.on('error', ignore)
  let client: PoolClient | undefined
  try {
    client = await pool.connect()
    if (!asItIs) await migrate(client)
    client.release()
    return pool
  } catch (cause) {
    client?.release(true)
    await pool.end()
    throw cause
  }
}
