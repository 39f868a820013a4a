import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { readConfig } from '../../server/lib/config.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { adopt } from '../harness/adoption.ts'
import { on } from '../harness/cluster.ts'
import { gongni, gongniWith } from '../harness/command.ts'
import { freePort } from '../harness/daemon.ts'
import { postgresDatabases } from '../harness/engines.ts'
import { startTestServer, textFor, withStore } from '../harness/testServer.ts'
import { hasPostgres, runSql } from '../harness/postgres.ts'
import { openRaw } from '../harness/rawClient.ts'
import { Server } from '../harness/relayProcess.ts'
import { tempFolder } from '../harness/tempFolder.ts'

const SECRET = 'hunter2'

test.each([
  ['DATABASE_URL', `mysql://gongni:${SECRET}@db/gongni`],
  ['DATABASE_URL', `postgres://gongni:12/${SECRET}@db/gongni`],
  ['DATABASE_URL', `postgres://gongni:${SECRET}@db:port/gongni`],
  ['REDIS_URL', `${SECRET}@cache:6379`],
])('%s=%s is refused without being quoted', (name, url) => {
  expect(() => readConfig({ [name]: url }, [])).toThrow(new RegExp(`^(?!.*${SECRET}).*${name} is not usable`))
})

describe.runIf(hasPostgres)('PostgreSQL', () => {
  const createDatabase = postgresDatabases()

  test.each(['ECONNREFUSED', 'password authentication failed'])(
    '%s is reported in one line at start',
    async (reason) => {
      const url = Object.assign(new URL(await createDatabase()), { password: SECRET })
      if (reason === 'ECONNREFUSED') url.port = String(await freePort())
      const { code, out, err } = await gongniWith({ DATABASE_URL: url.href }, 'serve', '--port', '0')
      expect([code, out]).toEqual([1, ''])
      expect(err).toMatch(new RegExp(`^.*DATABASE_URL.*${url.host}.*${reason}.*\n$`))
      expect(err).not.toContain(SECRET)
    },
  )

  test('move keeps logins, seals and unsynced edits, and a PostgreSQL backup restores to SQLite', async () => {
    const { server, chair, member } = await startTestServer()
    onTestFinished(() => server.remove())
    const [adopted, draft] = [await chair.createPlan(SCHOOL_YEAR), await chair.createPlan(SCHOOL_YEAR)]
    await adopt(chair, adopted)
    await chair.request('POST', `/plans/${adopted}/amendment`)
    const adoption: unknown = await (await chair.request('GET', `/plans/${adopted}/adoption`)).json()
    const before = await openRaw(member, draft)
    const DATABASE_URL = await createDatabase()
    const move = () => gongni('move', '--from', server.data, '--to', DATABASE_URL)
    expect(await move()).toMatchObject({ code: 1, err: expect.stringContaining('server is running') })

    await server.stop()
    before.type('迁移时的修改')
    const moved = await move()
    expect(moved).toMatchObject({ code: 0, out: expect.stringMatching(/ 3 {2}plans\n.*摘要一致/s) })
    expect(moved.out).not.toContain(new URL(DATABASE_URL).password)
    expect(await move()).toMatchObject({ code: 1, err: expect.stringContaining('已有委员会') })

    // A gap in the row ids, as a rollback leaves. Redis is down, which must not prevent the start.
    await runSql(DATABASE_URL, "SELECT nextval('log_rows')")
    const REDIS_URL = `redis://:${SECRET}@127.0.0.1:${await freePort()}`
    const relay = await new Server({ DATABASE_URL, REDIS_URL, GONGNI_LOG_LEVEL: 'warn' }).start()
    onTestFinished(() => relay.remove())
    const after = await openRaw(on(relay, member), draft, { doc: before.doc })
    await after.until(() => after.acked === after.sent)
    expect(after.access?.epoch).toBe(before.access?.epoch)
    expect(await textFor(on(relay, chair), draft)).toContain('迁移时的修改')
    expect(await (await on(relay, chair).request('GET', `/plans/${adopted}/adoption`)).json()).toEqual(
      adoption,
    )

    const file = join(tempFolder(), 'backup.sqlite')
    expect(await gongniWith({ DATABASE_URL }, 'backup', file)).toMatchObject({ code: 0 })
    expect(await gongni('restore', file, '--data', server.data)).toMatchObject({ code: 0 })
    expect(await withStore(server, (store) => store.verify())).toMatchObject({ plans: 3, updates: 4 })
    expect(await relay.stop()).toBe(0)
    expect(relay.log).toMatch(/^.*REDIS_URL.*ECONNREFUSED.*\n$/)
    expect(relay.log).not.toContain(SECRET)
  }, 120_000)
})
