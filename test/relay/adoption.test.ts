import { join } from 'node:path'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import type { PlanId } from '#shared/plan/ids.ts'
import { freeze } from '#shared/record/adoption/freeze.ts'
import { Seal } from '#shared/record/adoption/seal.ts'
import { mergeTrees } from '#shared/text/merge/merging/merge.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { AdoptionInfo, WriterSync } from '#shared/wire/adoption.ts'
import { PlanCreated } from '#shared/wire/api.ts'
import { adopt, meetingEvent, openBallot, post, withdraw } from '../harness/adoption.ts'
import { gongniWith } from '../harness/command.ts'
import { describeEngines } from '../harness/engines.ts'
import { type TestServer, startTestServer, storedDoc, textFor, withStore } from '../harness/testServer.ts'
import { type Client, openRaw } from '../harness/rawClient.ts'
import { Person, Server } from '../harness/relayProcess.ts'
import { tempFolder } from '../harness/tempFolder.ts'

const SOURCE = '一、工作目标\n1、全年新建兴趣小组6个。\n'

let fixture: TestServer

const get = async (person: Person, path: string): Promise<unknown> =>
  (await person.request('GET', path)).json()
const answered = (client: Client) =>
  client.until(() => client.acked === client.sent || client.refused.length > 0)

async function connect(plan: PlanId): Promise<Client> {
  const client = await openRaw(fixture.member, plan)
  onTestFinished(() => client.close())
  return client
}

async function adoptNewPlan(chair: Person): Promise<Seal> {
  const { plan } = await adopt(chair, await chair.createPlan(SOURCE))
  return Seal.parse(AdoptionInfo.parse(await get(chair, `/plans/${plan}/adoption`)).seal)
}

describeEngines((databaseUrl) => {
  beforeAll(async () => {
    fixture = await startTestServer({ DATABASE_URL: await databaseUrl() })
  })
  afterAll(() => fixture.server.remove())

  test('[W6] an edit after the freeze is refused, and editing resumes after a withdrawal', async () => {
    const { server, chair } = fixture
    const plan = await chair.createPlan(SOURCE)
    const [late, patient] = [await connect(plan), await connect(plan)]
    const ballot = await openBallot(chair, plan, [chair])
    late.type('迟到的修改')
    await answered(late)
    expect(late.refused).toMatchObject([{ code: 'plan-frozen' }])
    expect(await withStore(server, ({ log }) => log.head(plan))).toBe(1)

    await patient.until(() => patient.access?.stage === 'ballot')
    await withdraw(chair, ballot)
    await patient.until(() => patient.access?.stage === 'draft')
    patient.type('撤回后的修改')
    await answered(patient)
    expect(await textFor(chair, plan)).toContain('撤回后的修改')
  })

  test('[V5] a meeting is refused if the text changed after the chair saw it', async () => {
    const { chair } = fixture
    const plan = await chair.createPlan(SOURCE)
    const [meeting, writer] = [await meetingEvent(chair, plan), await connect(plan)]
    writer.type('主席没看到的修改')
    await answered(writer)
    await expect(post(chair, plan, meeting)).rejects.toThrow('text-changed')
    expect(await get(chair, `/plans/${plan}/events`)).toEqual([])
  })

  test('[W6] when an edit races the freeze, exactly one of them succeeds', async () => {
    const { server, chair } = fixture
    for (let delay = 0; delay < 8; delay++) {
      const plan = await chair.createPlan(SOURCE)
      const [meeting, writer] = [await meetingEvent(chair, plan), await connect(plan)]
      const freezing = Promise.allSettled([post(chair, plan, meeting)])
      for (let tick = 0; tick < delay ** 3; tick++) await new Promise(setImmediate)
      writer.type('同时的修改')
      await answered(writer)
      const isAdopted = (await freezing)[0].status === 'fulfilled'
      expect(writer.refused.length > 0).toBe(isAdopted)
      expect(freeze(await storedDoc(server, plan)).fingerprint === meeting.fingerprint).toBe(isAdopted)
    }
  })

  test('edits made offline during the freeze merge into an amendment', async () => {
    const { server, chair } = fixture
    const plan = await chair.createPlan(SOURCE)
    const offline = await connect(plan)
    offline.type('表决前的补充')
    await answered(offline)
    offline.close()
    const base = readTree(offline.doc)
    offline.type('离线的补充')
    await adopt(chair, plan)

    const { id } = PlanCreated.parse(
      await (await chair.request('POST', `/plans/${plan}/amendment`)).json(),
    ).plan
    const writer = await connect(id)
    expect(writer.doc.store.clients.has(offline.doc.clientID)).toBe(true)
    writeTree(writer.doc, mergeTrees(base, readTree(offline.doc), readTree(writer.doc)).tree)
    await answered(writer)
    expect(await textFor(chair, id)).toBe(offline.text())
    expect(await textFor(chair, plan)).not.toContain('离线的补充')
    expect(await gongniWith(server.environment, 'verify-log', '--data', server.data)).toMatchObject({
      code: 0,
      err: '',
    })
  })

  test('the chair sees when each writer last synced, also after a restart', async () => {
    const { server, chair, delegate } = fixture
    const plan = await chair.createPlan(SOURCE)
    const path = `/plans/${plan}/writers`
    const writers = async () => WriterSync.array().parse(await get(chair, path))
    const client = await connect(plan)
    expect(await writers()).toMatchObject([
      { name: '周主席', syncedAt: null },
      { name: '李老师', online: true },
    ])
    const left = Date.now()
    client.close()
    await expect.poll(writers).toMatchObject([{}, { online: false }])
    await server.stop()
    await server.start()
    expect((await writers())[1]?.syncedAt).toBeGreaterThanOrEqual(left)
    expect(await get(delegate, path)).toEqual({ refusal: 'not-allowed' })
  })

  test('[O3] a restored backup keeps the seals and signs with the same key', async () => {
    const { server, chair } = fixture
    const seal = await adoptNewPlan(chair)
    const file = join(tempFolder(), 'backup.sqlite')
    const restored = new Server({ DATABASE_URL: await databaseUrl() })
    onTestFinished(() => restored.remove())
    expect(await gongniWith(server.environment, 'backup', file, '--data', server.data)).toMatchObject({
      code: 0,
    })
    expect(await gongniWith(restored.environment, 'restore', file, '--data', restored.data)).toMatchObject({
      code: 0,
    })
    const again = new Person(await restored.start(), chair.cookie, chair.me)
    expect(await get(again, `/plans/${seal.plan}/adoption`)).toMatchObject({ seal })
    expect((await adoptNewPlan(again)).key).toBe(seal.key)
  })
})
