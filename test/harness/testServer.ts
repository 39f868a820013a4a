/** A running server with a committee of one chair, one member and one delegate, for tests over real sockets. */
import type * as Y from 'yjs'
import { openStore } from '../../server/store/open.ts'
import type { Store } from '../../server/store/store.ts'
import { SqliteConnection } from '../../server/store/sqlite/connection.ts'
import type { PlanId } from '../../shared/plan/ids.ts'
import { openRaw } from './rawClient.ts'
import { foundCommittee, type Person, Server } from './relayProcess.ts'

export type TestServer = { server: Server; chair: Person; member: Person; delegate: Person }

/** Settings for scenarios that `npm run soak` tries more often than people could in a day. */
export const TIRELESS = { GONGNI_NEW_CLIENT_IDS: '10000000', GONGNI_MIB_PER_DAY: '10000000' }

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

/** One number out of the server's database, read beside it. */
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

/** Somebody's view of a plan, opened afresh. */
export async function textFor(person: Person, plan: PlanId): Promise<string> {
  const client = await openRaw(person, plan)
  const text = client.text()
  client.close()
  return text
}

/** Works in the server's database beside it, as another process does. */
export async function beside<T>(server: Server, work: (db: SqliteConnection) => T | Promise<T>): Promise<T> {
  const db = new SqliteConnection(server.data)
  try {
    return await work(db)
  } finally {
    db.close()
  }
}

/** Like `beside`, on either engine. */
export function withStore<T>(server: Server, work: (store: Store) => Promise<T>): Promise<T> {
  const store = openStore(server.location())
  return work(store).finally(() => store.maintenance.close())
}

/** The text as the log alone gives it. */
export const storedDoc = (server: Server, plan: PlanId): Promise<Y.Doc> =>
  withStore(server, async (store) => (await store.texts.load(plan)).doc)
