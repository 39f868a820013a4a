/** A running server with a committee of one chair, one member and one delegate, for tests over real sockets. */
import type * as Y from 'yjs'
import { openStore } from '../../server/store/open.ts'
import type { Store } from '../../server/store/store.ts'
import { SqliteConnection } from '../../server/store/sqlite/connection.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { openRaw } from './rawClient.ts'
import { foundCommittee, type Person, Server } from './relayProcess.ts'

export type TestServer = { server: Server; chair: Person; member: Person; delegate: Person }

/** Lifts the daily quotas, which long soak runs would exceed. */
export const NO_QUOTAS = {
  GONGNI_NEW_CLIENT_IDS: '10000000',
  GONGNI_MIB_PER_DAY: '10000000',
  GONGNI_RECORD_MIB_PER_WRITER: '10000000',
}

export async function startTestServer(
  environment: Record<string, string> = {},
  port = 0,
): Promise<TestServer> {
  const server = await new Server(environment, port).start()
  const chair = await foundCommittee(server)
  const member = await chair.bring('member', '李老师')
  const delegate = await chair.bring('delegate', '王代表')
  return { server, chair, member, delegate }
}

/** Runs a query for one number on the server's database. */
export function count(server: Server, sql: string, ...values: string[]): number {
  const db = server.database()
  try {
    return Number(Object.values(db.prepare(sql).get(...values) ?? {})[0])
  } finally {
    db.close()
  }
}

/** How many updates a plan's log holds. */
export const logRows = (server: Server, plan: PlanId): number =>
  count(server, 'SELECT count(*) FROM log WHERE plan = ?', plan)

/** The plan's text as a new connection of this person receives it. */
export async function textFor(person: Person, plan: PlanId): Promise<string> {
  const client = await openRaw(person, plan)
  const text = client.text()
  client.close()
  return text
}

/** Opens a second connection to the server's SQLite database while `work` runs. */
export async function beside<T>(server: Server, work: (db: SqliteConnection) => T | Promise<T>): Promise<T> {
  const db = new SqliteConnection(server.data)
  try {
    return await work(db)
  } finally {
    db.close()
  }
}

/** Opens the server's store, on either engine, while `work` runs. */
export function withStore<T>(server: Server, work: (store: Store) => Promise<T>): Promise<T> {
  const store = openStore(server.location())
  return work(store).finally(() => store.maintenance.close())
}

/** The document as stored. */
export const storedDoc = (server: Server, plan: PlanId): Promise<Y.Doc> =>
  withStore(server, async (store) => (await store.texts.load(plan)).doc)
