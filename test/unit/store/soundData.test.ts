/** Sound data must never be called damaged. */
import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { Script } from 'node:vm'
import { gunzipSync } from 'node:zlib'
import { expect, onTestFinished, test, vi } from 'vitest'
import * as Y from 'yjs'
import { backup } from '../../../server/cli/backup.ts'
import { restore } from '../../../server/cli/restore.ts'
import { verifyLog } from '../../../server/cli/verifyLog.ts'
import { importArchive } from '../../../server/store/archive/importArchive.ts'
import { DailyBackups } from '../../../server/store/backup/dailyBackups.ts'
import { writeDaily } from '../../../server/store/backup/writeDaily.ts'
import { openStore } from '../../../server/store/open.ts'
import { packSnapshot } from '../../../server/store/text/snapshot.ts'
import { FRONT } from '#shared/text/schema.ts'
import { PlanCreated } from '#shared/wire/api.ts'
import { SCHOOL_YEAR } from '../../fixtures/plans.ts'
import { adopt } from '../../harness/adoption.ts'
import { backupRoundTrip } from '../../harness/backupRoundTrip.ts'
import { runCommand } from '../../harness/runCommand.ts'
import { tempFolder } from '../../harness/tempFolder.ts'
import { TestApp } from '../../harness/testApp.ts'

const STALLED = join(import.meta.dirname, '../../fixtures/stalledBackups')

function unpackStalled(): { data: string; stick: string } {
  const root = tempFolder()
  for (const name of globSync('**/*.gz', { cwd: STALLED })) {
    const file = join(root, name.slice(0, -'.gz'.length))
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, gunzipSync(readFileSync(join(STALLED, name))))
  }
  const [data, stick] = [join(root, 'server'), join(root, 'stick')]
  const record = join(data, 'second-copy.json')
  writeFileSync(record, JSON.stringify({ ...JSON.parse(readFileSync(record, 'utf8')), folder: stick }))
  return { data, stick }
}

test('[O3][O4] an installation that 0.7.0 called damaged backs up again as soon as it starts', async () => {
  const { data, stick } = unpackStalled()
  const store = openStore(data)
  onTestFinished(store.maintenance.close)
  const at = new Date(2026, 11, 30, 9).getTime()
  const backups = new DailyBackups({
    store,
    data,
    configured: null,
    chosen: stick,
    keep: 14,
    now: () => at,
    onBackup: vi.fn(),
    onFault: vi.fn(),
    write: writeDaily,
  })
  expect(await backups.status()).toMatchObject({ isOverdue: true })
  backups.start()
  await backups.close()
  const good = { lastGoodAt: at, failure: null, isOverdue: false }
  expect(await backups.status()).toEqual({ isDaily: true, isOnDataDisk: true, ...good, copy: good })
  for (const folder of [join(data, 'backups'), stick]) {
    const names = globSync('*.sqlite', { cwd: folder }).toSorted()
    expect(names).toEqual(['daily-2026-12-20.sqlite', 'daily-2026-12-30.sqlite'])
    expect(await runCommand(restore, folder, '--data', tempFolder())).toMatchObject({ code: 0 })
  }
})

test('[O4] its database verifies, backs up and restores, and its archive is imported', async () => {
  const { data } = unpackStalled()
  expect(await runCommand(verifyLog, '--data', data)).toMatchObject({ code: 0 })
  expect(await runCommand(backup, join(tempFolder(), 'copy'), '--data', data)).toMatchObject({ code: 0 })
  await backupRoundTrip(data)
  const imported = await importArchive(join(STALLED, 'committee.gongni'), tempFolder(), Date.now())
  expect(imported.plans).toBe(1)
})

/** A plan whose front matter a second device has added to, and its document. */
async function withAnnex(client: number) {
  const app = new TestApp()
  const chair = await app.chair()
  const plan = await chair.plan()
  const from = await app.store.sessions.find(chair.cookie.slice('gongni='.length), app.clock)
  if (from === null) throw new Error('the chair has no session')
  const { doc } = await app.store.texts.load(plan)
  const [first, before] = [Y.encodeStateAsUpdate(doc), Y.encodeStateVector(doc)]
  doc.clientID = client
  doc.getMap(FRONT).set('fields', 'annex')
  const row = { ...from, update: Y.encodeStateAsUpdate(doc, before), clients: [client] }
  await app.store.forRelay.append([{ plan, base: 1, rows: [row] }], app.clock)
  return { app, plan, doc, first }
}

test.each([1, 2 ** 32 - 1])('[O4] a snapshot verifies if the second device has the id %i', async (client) => {
  const { app, plan, doc } = await withAnnex(client)
  await app.store.texts.saveSnapshot(plan, 2, packSnapshot(doc), app.clock)
  await backupRoundTrip(app.folder)
})

test('[O4] a snapshot with the same clocks and another value is still damage', async () => {
  const { app, plan, first } = await withAnnex(1)
  const other = new Y.Doc()
  Y.applyUpdate(other, first)
  other.clientID = 1
  other.getMap(FRONT).set('fields', 'inline')
  await app.store.texts.saveSnapshot(plan, 2, packSnapshot(other), app.clock)
  await expect(backupRoundTrip(app.folder)).rejects.toThrow('it is not what the log makes')
})

test('[O4] an amendment that was emptied from the trash is no damage', async () => {
  const app = new TestApp()
  const chair = await app.chair()
  const plan = await chair.plan()
  await adopt(chair, plan)
  const { id } = (await chair.send('POST', `/plans/${plan}/amendment`)).as(PlanCreated).plan
  for (const path of [`/plans/${id}`, `/trash/${id}`])
    expect((await chair.send('DELETE', path)).said).toBe('200')
  await backupRoundTrip(app.folder)
})

test('[O4] a computer that sleeps during the check is no damage', async () => {
  const app = new TestApp()
  await (await app.chair()).plan(SCHOOL_YEAR)
  const run = vi.spyOn(Script.prototype, 'runInContext').mockImplementationOnce(() => {
    throw Object.assign(new Error('timed out'), { code: 'ERR_SCRIPT_EXECUTION_TIMEOUT' })
  })
  onTestFinished(() => run.mockRestore())
  expect(await app.store.verify()).toMatchObject({ plans: 1 })
  expect(run).toHaveBeenCalledTimes(2)
})

test('[O4] a full disk fails the check, and is no verdict on the data', async () => {
  const app = new TestApp()
  const full = Object.assign(new Error('database or disk is full'), { code: 'ERR_SQLITE_ERROR', errcode: 13 })
  vi.spyOn(app.store.maintenance, 'checkIntegrity').mockRejectedValue(full)
  await expect(app.store.verify()).rejects.toBe(full)
})
