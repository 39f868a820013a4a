/** Runs the histories of harness/syncHistory.ts against a server process that is killed. */
import { afterAll, beforeAll } from 'vitest'
import { SUBPROTOCOL_PREFIX } from '#shared/wire/messages.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { scenario } from '../harness/cases.ts'
import { histories, historyOf, runHistory, type World } from '../harness/syncHistory.ts'
import { beside, type TestServer, startTestServer, storedDoc, NO_QUOTAS } from '../harness/testServer.ts'
import { openRaw } from '../harness/rawClient.ts'
import { SCHEMA_OF } from '../harness/replica.ts'
import { storeOn } from '../harness/store.ts'

let fixture: TestServer
beforeAll(async () => {
  fixture = await startTestServer(NO_QUOTAS)
})
afterAll(() => fixture.server.remove())

const world: World = {
  plan: () => fixture.chair.createPlan(SCHOOL_YEAR),
  open: (plan, who, kind, doc) => {
    const schema = SCHEMA_OF[kind]
    return openRaw(who % 2 === 0 ? fixture.chair : fixture.member, plan, {
      subprotocol: schema === null ? null : `${SUBPROTOCOL_PREFIX}${schema}`,
      ...(doc === undefined ? {} : { doc }),
    })
  },
  kill: async () => {
    await fixture.server.stop('SIGKILL')
    await fixture.server.start()
  },
  delay: (client) => client.stall(),
  deliver: (client) => client.unstall(),
  compact: (plan) => beside(fixture.server, (db) => storeOn(db).texts.compact(plan, Date.now())),
  stored: (plan) => storedDoc(fixture.server, plan),
}

const HISTORIES = histories(60, 2)

scenario({
  title: '[P1][P2][P4] up to 5 replicas converge after 60 steps with disconnections and server kills',
  test: 1,
  soak: 1_000,
  run: async (seed) => runHistory(world, await historyOf(HISTORIES, seed)),
  recover: () => world.kill(),
})
