/** A database that is lost, replaced or of the wrong kind, under a real server. */
import { copyFileSync, globSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { expect, onTestFinished, test } from 'vitest'
import { backup } from '../../server/cli/backup.ts'
import { restore } from '../../server/cli/restore.ts'
import { writeDaily } from '../../server/store/backup/writeDaily.ts'
import { databaseFile } from '../../server/store/sqlite/connection.ts'
import { schemaVersion } from '../../server/store/sqlite/migrate.ts'
import { BackupCheck, FoundBackups, RestoreResult } from '#shared/wire/restore.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { openRaw } from '../harness/rawClient.ts'
import { enter, Person, Server } from '../harness/relayProcess.ts'
import { getJson, releasedFile } from '../harness/released.ts'
import { runCommand } from '../harness/runCommand.ts'
import { startTestServer, textFor } from '../harness/testServer.ts'

async function setUp() {
  const made = await startTestServer()
  onTestFinished(() => made.server.remove())
  return { ...made, plan: await made.chair.createPlan(SCHOOL_YEAR) }
}

test('[O3][O8] a server without its database says so, and the start link restores a backup', async () => {
  const { server, chair, member, plan } = await setUp()
  const { data } = server
  await server.stop()
  await writeDaily({ data, directory: join(data, 'backups'), keep: 2, at: Date.now(), mayClaim: true })
  rmSync(databaseFile(data))
  await server.start()
  expect(server.output).toMatch(/数据却不见了.*gongni restore ".*daily-/)

  const stranger = new Person(server, '', chair.me)
  const post = async (path: string, body: object = {}, headers = {}) =>
    (await stranger.request('POST', `/start${path}`, { token: server.startToken, ...body }, headers)).json()
  expect(await post('/peek')).toEqual({ isDataMissing: true })
  expect(await post('/backups', { token: 'a'.repeat(22) })).toMatchObject({ refusal: 'link-invalid' })
  const { backups } = FoundBackups.parse(await post('/backups'))
  expect(backups).toMatchObject([{ committees: [chair.me.committee.name], plans: 1, members: 3 }])
  const file = backups[0]?.file ?? ''

  // From another computer, no other place can be named.
  const copy = join(data, 'copy')
  copyFileSync(file, copy)
  expect(await post('/backups', { folder: copy }, { 'x-forwarded-for': '192.0.2.9' })).toEqual({
    backups,
    canName: false,
  })
  expect(await post('/backups/check', { file: copy })).toEqual({ state: 'refused', failure: 'expired' })
  expect(await post('/backups', { folder: `"${copy}"` })).toMatchObject({ backups: [{ file: copy }] })
  writeFileSync(copy, 'cut off')
  const check = async (path: string): Promise<BackupCheck> => {
    const answer = BackupCheck.parse(await post('/backups/check', { file: path }))
    return answer.state === 'checking' ? check(path) : answer
  }
  expect(await check(copy)).toEqual({ state: 'refused', failure: 'invalid' })
  expect(await post('/backups/restore', { file: copy })).toEqual({ failure: 'expired' })

  expect(await check(file)).toMatchObject({ state: 'ready', undone: [], chairs: [{ name: '周主席' }] })
  const { login } = RestoreResult.parse(await post('/backups/restore', { file, chair: chair.me.user.id }))
  await expect
    .poll(() => getJson(stranger, '/server').catch(() => null), { timeout: 60_000 })
    .toMatchObject({ installation: chair.me.installation })
  expect((await enter(server, '/login', { token: login })).me.user).toEqual(chair.me.user)
  expect(await textFor(member, plan)).toContain('工作目标')
  expect(await post('/backups')).toMatchObject({ refusal: 'not-found' })
  expect(globSync(join(data, '.gongni-staging-*'))).toEqual([])
  // It is still the process that was started.
  expect(await server.stop()).toBe(0)
})

test('[W1] a copy renamed over the running database stops all writes, and what was saved is rescued', async () => {
  const { server, chair, plan } = await setUp()
  const { data } = server
  await runCommand(backup, join(data, 'copy'), '--data', data)
  const client = await openRaw(chair, plan)
  client.type('替换之前写的')
  await client.until(() => client.acked === client.sent)
  renameSync(join(data, 'copy'), databaseFile(data))

  client.type('替换之后写的')
  await client.until(() => client.closed !== null)
  expect(client.acked).toBeLessThan(client.sent)
  expect((await chair.request('POST', '/invites', { role: 'member', days: 7, plan: null })).status).toBe(500)
  expect((await fetch(`${server.url}/readyz`)).status).toBe(503)
  expect(await getJson(chair, '/server')).toMatchObject({ isDataReplaced: true })
  await server.stop('SIGKILL')

  expect(await runCommand(restore, join(data, 'backups'), '--data', data)).toMatchObject({
    code: 0,
    out: expect.stringContaining('rescued-'),
  })
  await server.start()
  expect(await textFor(chair, plan)).toContain('替换之前写的')
})

test('[O5] serving an earlier version’s data backs it up first', async () => {
  const server = new Server()
  onTestFinished(() => server.remove())
  writeFileSync(databaseFile(server.data), releasedFile('14b10f7', 'gongni.sqlite'))
  await server.start()
  using kept = new DatabaseSync(globSync(join(server.data, 'backups/before-upgrade-*')).join())
  expect(schemaVersion(kept)).toBe(17)
})
