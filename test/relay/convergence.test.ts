/** Histories lived against a real server that is really killed: see test/harness/history.ts. */
import { afterAll, beforeAll } from 'vitest'
import { SUBPROTOCOL_PREFIX } from '../../shared/wire/messages.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { scenario } from '../harness/cases.ts'
import { histories, historyOf, live, type World } from '../harness/history.ts'
import { beside, type TestServer, startTestServer, storedDoc, TIRELESS } from '../harness/testServer.ts'
import { openRaw } from '../harness/rawClient.ts'
import { SCHEMA_OF } from '../harness/replica.ts'
import { storeOn } from '../harness/store.ts'

let fixture: TestServer
beforeAll(async () => {
  fixture = await startTestServer(TIRELESS)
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
  title:
    '[P1][P2][P4] histories of 60 steps by up to 5 replicas converge in text, typed data and digests through cuts and kills of a real server',
  test: 2,
  soak: 1_000,
  run: (seed) => live(world, historyOf(HISTORIES, seed)),
  mend: () => world.kill(),
})
