import { afterAll, beforeAll, expect, test } from 'vitest'
import * as Y from 'yjs'
import { backup as backupCommand } from '../../server/cli/backup.ts'
import { restore as restoreCommand } from '../../server/cli/restore.ts'
import { verifyLog } from '../../server/cli/verifyLog.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { BODY } from '#shared/text/schema.ts'
import { Deletion, SavedVersion } from '#shared/wire/history.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { runCommand } from '../harness/runCommand.ts'
import { type TestServer, startTestServer } from '../harness/testServer.ts'
import { openRaw, type RawClient } from '../harness/rawClient.ts'
import type { Person } from '../harness/relayProcess.ts'

let fixture: TestServer
beforeAll(async () => {
  fixture = await startTestServer()
})
afterAll(() => fixture.server.remove())

const listed = async (person: Person, plan: PlanId): Promise<Deletion[]> =>
  Deletion.array().parse(await (await person.request('POST', `/plans/${plan}/deletions`, {})).json())

/** Deletes most of the text in one edit and waits until that is acknowledged. */
async function deleteMost(client: RawClient): Promise<void> {
  const body = client.doc.getXmlFragment(BODY)
  body.delete(3, body.length - 3)
  await client.until(() => client.acked === client.sent)
}

async function textOf(person: Person, plan: PlanId, { seq }: { seq: number }): Promise<string> {
  const answer = await (await person.request('GET', `/plans/${plan}/versions/${seq}`)).json()
  const doc = new Y.Doc()
  Y.applyUpdate(doc, new Uint8Array(Buffer.from(SavedVersion.parse(answer).state, 'base64')))
  return doc.getXmlFragment(BODY).toJSON()
}

test('[W15] the text before a deletion can be read and named', async () => {
  const { chair, member } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const client = await openRaw(member, plan)
  const before = client.text()
  await deleteMost(client)
  expect(await listed(chair, plan)).toMatchObject([{ seq: 1, author: '李老师' }])
  expect(await textOf(chair, plan, { seq: 1 })).toBe(before)
  await chair.request('POST', `/plans/${plan}/versions`, { kind: 'named', name: '删除之前', seq: 1 })
  const metrics = async (): Promise<string> => (await fetch(`${fixture.server.url}/metrics`)).text()
  await expect.poll(metrics, { timeout: 20_000 }).toMatch(/^gongni_history_bytes [1-9]/mu)
  client.close()
})

test('[W15][P1] a deletion stays listed after an immediate kill, and a backup and restore', async () => {
  const { server, chair, member } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const client = await openRaw(member, plan)
  const before = client.text()
  await deleteMost(client)
  await server.stop('SIGKILL')
  await server.start()
  const [deletion = expect.unreachable()] = await listed(chair, plan)
  expect(await textOf(chair, plan, deletion)).toBe(before)

  expect(await runCommand(verifyLog, '--data', server.data)).toMatchObject({ code: 0 })
  const backup = `${server.data}/backup.sqlite`
  expect(await runCommand(backupCommand, backup, '--data', server.data)).toMatchObject({ code: 0 })
  await server.stop()
  expect(await runCommand(restoreCommand, backup, '--data', server.data)).toMatchObject({ code: 0 })
  await server.start()
  expect(await listed(chair, plan)).toEqual([deletion])
})
