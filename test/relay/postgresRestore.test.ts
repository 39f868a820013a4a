import { copyFileSync, existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { backup } from '../../server/cli/backup.ts'
import { restore } from '../../server/cli/restore.ts'
import { restorePostgresBackup, UnconfirmedRestore } from '../../server/store/backup/restorePostgres.ts'
import { listAsides } from '../../server/store/backup/swap.ts'
import { EventId } from '#shared/plan/ids.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { damage } from '../harness/backups.ts'
import { on } from '../harness/cluster.ts'
import { postgresDatabases } from '../harness/engines.ts'
import { hasPostgres, runSql } from '../harness/postgres.ts'
import { openRaw } from '../harness/rawClient.ts'
import { type Person, Server } from '../harness/relayProcess.ts'
import { runCommand } from '../harness/runCommand.ts'
import { tempFolder } from '../harness/tempFolder.ts'
import { ANCHOR, newId } from '../harness/testApp.ts'
import { startTestServer, textFor, withStore } from '../harness/testServer.ts'

afterEach(() => vi.unstubAllEnvs())

const [ERASED, KEPT] = ['电话号码', '留下的话']
const done = (): Promise<void> => Promise.resolve()
const statusOf = async (person: Person): Promise<number> => (await person.request('GET', '/me')).status

const stateOf = (url: string) =>
  runSql(url, 'SELECT key, value FROM meta UNION ALL SELECT event, body FROM journal ORDER BY 1')

async function commentsAt(url: string): Promise<string[]> {
  const stored = JSON.stringify(await stateOf(url))
  return [ERASED, KEPT].filter((words) => stored.includes(words))
}

/** A running relay with a backup. Since then a member was removed, a comment erased, a link revoked and a plan made. */
async function setUp(DATABASE_URL: string) {
  const { server, chair, member } = await startTestServer({ DATABASE_URL })
  onTestFinished(() => server.remove())
  vi.stubEnv('DATABASE_URL', DATABASE_URL).stubEnv('GONGNI_DATA', server.data)
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const post = async (body: object): Promise<EventId> => {
    const id = EventId.parse(newId())
    expect((await chair.request('POST', `/plans/${plan}/events`, { id, body })).status).toBe(201)
    return id
  }
  const comment = await post({ kind: 'comment', anchor: ANCHOR, text: ERASED })
  await post({ kind: 'comment', anchor: ANCHOR, text: KEPT })
  const invitation = await chair.invite('member')
  const file = join(tempFolder(), 'backup.sqlite')
  expect(await runCommand(backup, file)).toMatchObject({ code: 0 })

  await post({ kind: 'erase', event: comment })
  for (const path of [`/invites/${invitation.invite.id}`, `/members/${member.me.user.id}`])
    expect((await chair.request('DELETE', path)).status).toBe(200)
  const later = await chair.createPlan(SCHOOL_YEAR)
  return { server, chair, member, plan, later, invitation, file }
}

describe.runIf(hasPostgres)('a restore on PostgreSQL', () => {
  const createDatabase = postgresDatabases()

  test('[O3] replaces the data, keeps it aside, and repeats what was withdrawn', async () => {
    const url = await createDatabase()
    const { server, chair, member, plan, later, invitation, file } = await setUp(url)
    const epoch = await withStore(server, (store) => store.meta.epoch())
    await server.stop()
    const { code, out } = await runCommand(restore, file)
    const [aside] = listAsides(server.data).map((one) => one.file)
    expect(code).toBe(0)
    expect(out).toMatch(new RegExp(`不在备份里.*/plan/${later}\n.*原来的数据在.*before-restore-`))
    expect(readdirSync(server.data)).toEqual([expect.stringMatching(/^before-restore-/)])

    await server.start()
    expect([await statusOf(chair), await statusOf(member)]).toEqual([200, 401])
    expect(await commentsAt(url)).toEqual([KEPT])
    await expect(chair.join(invitation.token, '路人')).rejects.toThrow('committee')
    expect((await chair.request('GET', `/plans/${later}`)).status).toBe(404)
    const client = await openRaw(chair, plan)
    client.type('恢复之后')
    await client.until(() => client.acked === client.sent)
    expect(client.access?.epoch).not.toBe(epoch)
    client.close()
    await server.stop()

    expect(await runCommand(restore, aside ?? '')).toMatchObject({ code: 0 })
    expect(await withStore(server, (store) => store.verify())).toMatchObject({ plans: 2 })
    expect(await commentsAt(url)).toEqual([KEPT])

    // Only the asides know of the withdrawals now.
    const DATABASE_URL = await createDatabase()
    vi.stubEnv('DATABASE_URL', DATABASE_URL)
    expect(await runCommand(restore, file, '--data', server.data)).toMatchObject({
      code: 0,
    })
    expect(listAsides(server.data)).toHaveLength(2)
    const relay = await new Server({ DATABASE_URL }).start()
    onTestFinished(() => relay.remove())
    expect([await statusOf(on(relay, chair)), await statusOf(on(relay, member))]).toEqual([200, 401])
    expect(await commentsAt(DATABASE_URL)).toEqual([KEPT])
  }, 120_000)

  test('[O3] changes nothing under a relay, for a bad backup or a trial folder, or when cancelled', async () => {
    const url = await createDatabase()
    const { server, chair, later, file } = await setUp(url)
    const before = await stateOf(url)
    expect(await runCommand(restore, file)).toMatchObject({
      code: 1,
      err: expect.stringContaining('正在使用'),
    })
    await server.stop()

    copyFileSync(file, `${file}-damaged`)
    damage(`${file}-damaged`, Buffer.from(KEPT))
    expect((await runCommand(restore, `${file}-damaged`)).err).toContain('不是完好的备份')
    const trial = join(server.data, 'trial')
    expect((await runCommand(restore, file, '--data', trial)).err).toContain('请去掉 DATABASE_URL')

    const restoreWith = (confirm: () => Promise<void>) =>
      restorePostgresBackup(file, { url, data: server.data }, Date.now(), { confirm, amend: done })
    await expect(restoreWith(() => Promise.reject(new Error('cancelled')))).rejects.toThrow('cancelled')
    // A relay that connects during the question is found only after all rows were replaced.
    await withStore(server, async (store) => {
      await expect(restoreWith(() => store.meta.epoch().then(done))).rejects.toThrow('正在使用')
    })
    expect(await stateOf(url)).toEqual(before)
    expect(readdirSync(server.data)).toEqual([])

    await server.start()
    const client = await openRaw(chair, later)
    client.type('照常保存')
    await client.until(() => client.acked === client.sent)
    client.close()
    expect(await textFor(chair, later)).toContain('照常保存')
  }, 120_000)

  test('[O3] keeps the aside if the commit fails, and replaces damaged data however long the answer takes', async () => {
    const url = await createDatabase()
    const { server, file } = await setUp(url)
    await server.stop()
    await runSql(
      url,
      `UPDATE journal SET body = replace(body, '${KEPT}', '损坏');
       CREATE FUNCTION fail() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE 'no commit'; END $$;
       CREATE CONSTRAINT TRIGGER fail AFTER INSERT ON plans INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION fail()`,
    )
    const impatient = { url: `${url}&idle_in_transaction_session_timeout=2000`, data: server.data }
    const confirm = () => runSql(url, 'SELECT pg_sleep(2.5)').then(done)
    await expect(
      restorePostgresBackup(file, impatient, Date.now(), { confirm, amend: done }),
    ).rejects.toThrow(UnconfirmedRestore)
    expect((await runCommand(restore, file)).err).toMatch(/没有确认.*no commit.*before-restore-/)
    expect(listAsides(server.data)).toHaveLength(2)

    await runSql(url, 'DROP TRIGGER fail ON plans')
    expect(await runCommand(restore, file)).toMatchObject({ code: 0 })
    expect(await commentsAt(url)).toEqual([KEPT])
    expect(await withStore(server, (store) => store.verify())).toMatchObject({ plans: 1 })

    const [DATABASE_URL, data] = [await createDatabase(), join(tempFolder(), 'none')]
    vi.stubEnv('DATABASE_URL', DATABASE_URL)
    expect(await runCommand(restore, file, '--data', data)).toMatchObject({ code: 0 })
    expect(existsSync(data)).toBe(false)
  }, 120_000)
})
