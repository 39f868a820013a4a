/** Daily backups while the data is really damaged. */
import { closeSync, existsSync, globSync, openSync, readdirSync, rmSync, writeSync } from 'node:fs'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { expect, test, vi } from 'vitest'
import { restore } from '../../../server/cli/restore.ts'
import { Restorer } from '../../../server/features/recovery/restorer.ts'
import { DailyBackups } from '../../../server/store/backup/dailyBackups.ts'
import { type DailyJob, writeDaily } from '../../../server/store/backup/writeDaily.ts'
import { databaseFile } from '../../../server/store/sqlite/connection.ts'
import { addPhoto, holds } from '../../harness/backups.ts'
import { day, setUp } from '../../harness/dailyBackups.ts'
import { runCommand } from '../../harness/runCommand.ts'
import { tempFolder } from '../../harness/tempFolder.ts'
import type { TestApp } from '../../harness/testApp.ts'

const unverified = (date: number): string => `unverified-2027-03-${date}.sqlite`
const LATER = Buffer.from('written after the damage')

const breakLog = ({ db }: TestApp): void => void db.run('UPDATE log SET sum = sum + 1')
const mendLog = ({ db }: TestApp): void => void db.run('UPDATE log SET sum = sum - 1')

/** Overwrites the first page of a table, as a failing disk might. */
function breakPage(file: string, table: string): void {
  using sqlite = new DatabaseSync(file, { readOnly: true })
  const page = sqlite
    .prepare('SELECT (rootpage - 1) * page_size AS at FROM sqlite_master, pragma_page_size WHERE name = ?')
    .get(table)
  const handle = openSync(file, 'r+')
  writeSync(handle, Buffer.alloc(100, 0x5a), 0, 100, Number(page?.['at']))
  closeSync(handle)
}

test('[O3] damaged data is saved each day in both folders as unverified, and the good backups stay', async () => {
  const { app, chair, plan, run, listed, backups, now, data, directory, onBackup } = await setUp({
    isElsewhere: true,
  })
  for (const date of [14, 15]) await run(date)
  const lastGoodAt = now()
  onBackup.mockClear()
  breakLog(app)
  await chair.comment(plan, LATER.toString())
  await run(16)
  const damaged = { lastGoodAt, failure: 'damaged', isOverdue: false }
  expect(await backups.status()).toEqual({
    isDaily: true,
    isOnDataDisk: true,
    ...damaged,
    unverifiedAt: now(),
    copy: damaged,
  })
  for (const date of [17, 18, 19]) await run(date)
  for (const folder of [join(data, 'backups'), directory]) {
    expect(listed(folder)).toEqual([day(14), day(15), unverified(18), unverified(19)])
    expect(holds(join(folder, unverified(19)), LATER)).toBe(true)
  }
  expect(onBackup).not.toHaveBeenCalled()
  expect(await app.store.meta.lastBackup()).toBe(lastGoodAt)

  mendLog(app)
  expect(await run(20)).toEqual([day(15), day(20), unverified(19)])
  expect(await backups.status()).toMatchObject({ failure: null, lastGoodAt: now(), unverifiedAt: undefined })
  expect(await run(21)).toEqual([day(20), day(21)])
})

test('[O3] damage in the afternoon keeps the morning’s backup, and is still reported after a restart', async () => {
  const { app, run, listed, backups, restoreDay, ...options } = await setUp({ keep: 1, inWorker: true })
  await run(15)
  breakLog(app)
  expect(await backups.runNow()).toBe('damaged')
  expect(listed()).toEqual([day(15), unverified(15)])
  expect(await restoreDay(15)).toMatchObject({ code: 0 })
  const restarted = new DailyBackups({ ...options, write: writeDaily })
  restarted.start()
  await restarted.close()
  expect(await restarted.status()).toMatchObject({ failure: 'damaged', unverifiedAt: options.now() })
})

test('[O3] the last good backup stays whole, and every older copy keeps its photos', async () => {
  const { app, chair, plan, run, copiesOf, directory } = await setUp({ keep: 3 })
  const early = await addPhoto(app.store, plan)
  for (const date of [14, 15]) await run(date)
  await app.store.files.removeAll(plan)
  const late = await addPhoto(app.store, await chair.plan())
  breakLog(app)
  for (const date of [16, 17, 18, 19]) await run(date)
  expect(copiesOf(early.bytes)).toEqual([day(15)])
  expect(copiesOf(late.bytes)).toEqual([`files/${late.hash}`, unverified(19)])
  const expectRestored = async (name: string, photo: Buffer, ...flags: string[]): Promise<void> => {
    const data = tempFolder()
    await runCommand(restore, join(directory, name), ...flags, '--data', data)
    expect(holds(databaseFile(data), photo)).toBe(true)
  }
  await expectRestored(day(14), early.bytes)
  await expectRestored(unverified(17), late.bytes, '--unverified')
  mendLog(app)
  await run(20)
  await expectRestored(day(14), early.bytes)
})

test('[O3] a database with a broken page is still copied', async () => {
  const { app, chair, plan, run, backups, directory } = await setUp()
  await addPhoto(app.store, plan)
  await run(15)
  await chair.comment(plan, LATER.toString())
  app.db.checkpoint()
  breakPage(databaseFile(app.folder), 'client_ids')
  await run(16)
  expect(await run(17)).toEqual([day(15), unverified(16), unverified(17)])
  expect(holds(join(directory, unverified(17)), LATER)).toBe(true)
  expect(await backups.status()).toMatchObject({ failure: 'damaged', unverifiedAt: expect.any(Number) })
})

test('[O3] a broken page in an old backup is not taken for damage of the data', async () => {
  const { app, plan, run, backups, directory } = await setUp()
  await addPhoto(app.store, plan)
  await run(15)
  breakPage(join(directory, day(15)), 'log')
  expect(await run(16)).toEqual([day(15), day(16)])
  expect(await backups.status()).toMatchObject({ failure: null })
})

test('[O3] a drive that spoils the second copy is blamed, and not the data', async () => {
  const { directory, ...options } = await setUp({ isElsewhere: true })
  const write = async (job: DailyJob) => ({
    ...(await writeDaily(job)),
    damage: job.directory === directory ? 'a page is broken' : undefined,
  })
  const backups = new DailyBackups({ ...options, write })
  expect(await backups.runNow()).toBe('unwritable')
  expect(await backups.status()).toMatchObject({ failure: 'unwritable', unverifiedAt: undefined })
})

test('[O8] a second copy can be set up while the data is damaged, and is not made again unattended', async () => {
  const { app, backups, listed, run } = await setUp()
  breakLog(app)
  const stick = tempFolder()
  expect(await backups.changeDirectory(stick)).toEqual({ failure: 'damaged', isShared: false })
  expect([backups.directory, listed(stick)]).toEqual([stick, [unverified(15)]])
  rmSync(stick, { recursive: true })
  await run(16)
  expect(existsSync(stick)).toBe(false)
  expect(await backups.status()).toMatchObject({ failure: 'damaged', copy: { failure: 'missing' } })
})

test('[O3] the command restores an unverified copy only by its name and with the flag', async () => {
  const { app, chair, plan, run, directory } = await setUp()
  await run(15)
  breakLog(app)
  await chair.comment(plan, LATER.toString())
  await run(16)
  const [file, data] = [join(directory, unverified(16)), tempFolder()]
  const refusal = { code: 1, err: expect.stringContaining('--unverified') }
  expect(await runCommand(restore, file, '--data', data)).toMatchObject(refusal)
  expect(existsSync(databaseFile(data))).toBe(false)
  expect(await runCommand(restore, directory, '--unverified', '--data', data)).toEqual({
    code: 0,
    out: expect.stringContaining(day(15)),
    err: expect.stringContaining(unverified(16)),
  })
  expect(holds(databaseFile(data), LATER)).toBe(false)
  expect(await runCommand(restore, file, '--unverified', '--data', data)).toMatchObject({
    code: 0,
    err: expect.stringMatching(/损坏.*log/),
  })
  expect(holds(databaseFile(data), LATER)).toBe(true)

  for (const name of globSync(join(directory, 'daily-*'))) rmSync(name)
  expect(await runCommand(restore, directory, '--data', tempFolder())).toMatchObject(refusal)
})

test('[O3] the routes list an unverified copy apart, and refuse it unless each request accepts it', async () => {
  const { app, run, directory } = await setUp()
  await run(15)
  breakLog(app)
  await run(16)
  const [file, data] = [join(directory, unverified(16)), tempFolder()]
  const restorer = new Restorer({
    data,
    copyFolder: () => directory,
    isChosen: false,
    drives: [],
    now: Date.now,
    whileStopped: (work) => work(),
    onFault: vi.fn(),
  })
  expect(await restorer.list(undefined, true)).toMatchObject({
    backups: [{ file: join(directory, day(15)) }],
    unverified: [{ file }],
  })
  const check = async (accepts?: true): Promise<unknown> => {
    const answer = await restorer.check({ file, unverified: accepts })
    return answer.state === 'checking' ? check(accepts) : answer
  }
  expect(await check()).toEqual({ state: 'refused', failure: 'invalid' })
  expect(await check(true)).toMatchObject({ state: 'ready', isDamaged: true })
  expect(await restorer.restore({ file })).toEqual({ failure: 'invalid' })
  expect(await restorer.restore({ file, unverified: true })).toEqual({ failure: null })
  expect(readdirSync(data)).toContain('gongni.sqlite')
})
