import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import * as fc from 'fast-check'
import { afterAll, beforeAll, expect } from 'vitest'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { BODY } from '#shared/text/schema.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { scenario } from '../harness/cases.ts'
import { beside, count, type TestServer, startTestServer, storedDoc, textFor } from '../harness/testServer.ts'
import { program } from '../harness/programs.ts'
import { openClosed, paragraphOf } from '../harness/rawClient.ts'
import { storeOn } from '../harness/store.ts'

let fixture: TestServer
beforeAll(async () => {
  fixture = await startTestServer({
    NODE_OPTIONS: `--import=${pathToFileURL(program('test/fixtures/killedInCompaction.ts')).href}`,
  })
})
afterAll(() => fixture.server.remove())

/** Extends the log so that opening the plan triggers a compaction. Returns the text. */
async function extendLog(plan: PlanId, by: UserId): Promise<string> {
  const doc = await storedDoc(fixture.server, plan)
  const updates: Uint8Array[] = []
  doc.on('update', (update: Uint8Array) => updates.push(update))
  for (let nth = 0; nth < 600; nth++) doc.getXmlFragment(BODY).insert(0, [paragraphOf(`〔第${nth}段〕`)])
  const rows = updates.map((update) => ({ user: by, session: 'x', update }))
  await beside(fixture.server, async (db) => {
    const store = storeOn(db)
    await store.transaction(async () => store.log.append(plan, await store.log.head(plan), rows, Date.now()))
  })
  return doc.getXmlFragment(BODY).toJSON()
}

const STATEMENTS = ['BEGIN', 'delete from "snapshots"', 'insert into "snapshots"', 'COMMIT']

scenario({
  title: '[W10][P1] SIGKILL during a compaction, after each statement or at a random time, keeps the text',
  test: 5,
  soak: 500,
  recover: async () => {
    await fixture.server.stop('SIGKILL')
    await fixture.server.start()
  },
  run: async (seed) => {
    const { server, chair, member } = fixture
    const [delay = 0] = await fc.sample(fc.integer({ min: 0, max: 100 }), { seed, numRuns: 1 })
    const plan = await chair.createPlan(SCHOOL_YEAR)
    const text = await extendLog(plan, chair.me.user.id)
    const moment = STATEMENTS[seed % (STATEMENTS.length + 1)] ?? delay
    const killFile = join(server.data, `${plan}.kill`)
    writeFileSync(killFile, JSON.stringify(moment))
    await openClosed(member, plan)
    await server.stop('SIGKILL')
    expect(existsSync(killFile), 'the compaction has not begun').toBe(false)
    await server.start()
    const compacted = count(server, 'SELECT count(*) FROM snapshots WHERE plan = ? AND upto = 601', plan)
    if (moment !== delay) expect(compacted).toBe(moment === 'COMMIT' ? 1 : 0)
    expect(await textFor(chair, plan)).toBe(text)
    expect(count(server, 'SELECT count(*) FROM log WHERE plan = ?', plan)).toBe(601)
  },
})
