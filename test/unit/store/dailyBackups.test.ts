import * as fs from 'node:fs'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { afterEach, expect, onTestFinished, test, vi } from 'vitest'
import { restore } from '../../../server/cli/restore.ts'
import { DailyBackups } from '../../../server/store/backup/dailyBackups.ts'
import { findBackups } from '../../../server/store/backup/findBackups.ts'
import { writeDaily } from '../../../server/store/backup/writeDaily.ts'
import { openStore } from '../../../server/store/open.ts'
import { databaseFile } from '../../../server/store/sqlite/connection.ts'
import { addPhoto, damage, holds } from '../../harness/backups.ts'
import { day, setUp } from '../../harness/dailyBackups.ts'
import { releasedFile, unpackReleased } from '../../harness/released.ts'
import { runCommand } from '../../harness/runCommand.ts'
import { tempFolder } from '../../harness/tempFolder.ts'

vi.mock('node:fs', async (original) => ({ ...(await original<typeof fs>()) }))
afterEach(() => void vi.restoreAllMocks())

test('writes one valid backup a day and rotates only its own files', async () => {
  const existing = [day(10), day(11), `${day(12)}.part`, 'manual.sqlite']
  const { run, restoreDay, onBackup } = await setUp({ existing, inWorker: true })
  expect(await run()).toEqual([day(11), day(15), 'manual.sqlite'])
  expect(await restoreDay(15)).toMatchObject({ code: 0 })
  await run()
  expect(onBackup).toHaveBeenCalledOnce()
})

test('a running server backs up again on the next day', async () => {
  const { backups, now, onBackup } = await setUp()
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  onTestFinished(() => void vi.useRealTimers())
  backups.start()
  await new Promise((resolve) => onBackup.mockImplementation(resolve))
  now.mockReturnValue(new Date(2027, 2, 16, 0, 30).getTime())
  await vi.advanceTimersByTimeAsync(3_600_000)
  await backups.close()
  expect(onBackup.mock.calls).toEqual([[day(15)], [day(16)]])
})

test('[O6] backups rotate in the order in which they were written, whatever the clock said', async () => {
  const { run } = await setUp({ existing: [day(20), day(21)] })
  expect(await run(15)).toEqual([day(15), day(21)])
  expect(await run(16, 2028)).toEqual([day(15), day(16, 2028)])
  expect(await run(17, 2026)).toEqual([day(17, 2026), day(16, 2028)])
  expect(await run(18)).toEqual([day(17, 2026), day(18)])
})

test.each(['comment', 'photo'])('[O3] one damaged byte of a %s keeps the older backups', async (kind) => {
  const { app, chair, plan, run, backups } = await setUp({ keep: 1 })
  await chair.comment(plan, 'a remark to damage')
  const { bytes } = await addPhoto(app.store, plan)
  await run(15)
  app.db.checkpoint()
  damage(databaseFile(app.folder), kind === 'photo' ? bytes : Buffer.from('a remark to damage'))
  expect(await run(16)).toEqual([day(15), 'unverified-2027-03-16.sqlite'])
  expect(await backups.status()).toMatchObject({ failure: 'damaged', isOverdue: false })
})

test('a full disk is reported, and after three days the backup is overdue', async () => {
  const { run, backups, directory, now, onFault } = await setUp({ keep: 1 })
  await run(15)
  const lastGoodAt = now()
  const nearlyFull = Object.assign(fs.statfsSync(directory), { bavail: 1000, bsize: 4096 })
  const statfs = vi.spyOn(fs, 'statfsSync').mockReturnValue(nearlyFull)
  expect(await run(17)).toEqual([day(15)])
  expect(onFault.mock.lastCall).toMatchObject([{ code: 'ENOSPC' }])
  expect(await backups.status()).toEqual({
    isDaily: true,
    isOnDataDisk: true,
    lastGoodAt,
    failure: 'no-room',
    isOverdue: false,
  })
  await run(19)
  expect(await backups.status()).toMatchObject({ lastGoodAt, isOverdue: true })
  statfs.mockRestore()
  expect(await backups.runNow()).toBeNull()
  expect(await backups.status()).toEqual({
    isDaily: true,
    isOnDataDisk: true,
    lastGoodAt: now(),
    failure: null,
    isOverdue: false,
  })
})

test('an existing folder is not created again, which fails for a drive’s root on Windows', async () => {
  const { run } = await setUp({ isElsewhere: true })
  vi.spyOn(fs, 'mkdirSync').mockImplementation(() => {
    throw Object.assign(new Error('EPERM'), { code: 'EPERM' })
  })
  expect(await run()).toEqual([day(15)])
})

test('the folder changes only if a backup can be written there', async () => {
  const { backups, directory, data, listed } = await setUp()
  expect(await backups.changeDirectory(join(databaseFile(data), 'backups'))).toEqual({
    failure: 'unwritable',
  })
  expect([backups.directory, (await backups.status()).failure]).toEqual([directory, null])
  const other = tempFolder()
  expect(await backups.changeDirectory(other)).toEqual({ failure: null, isShared: false })
  expect([backups.directory, listed(other)]).toEqual([other, [day(15)]])
})

test('[O3] older backups share a photo, and an erased one leaves with the last that needs it', async () => {
  const { app, plan, run, backups, copiesOf, restoreDay, onFault } = await setUp({ keep: 3 })
  const { hash, bytes } = await addPhoto(app.store, plan)
  for (const date of [15, 16, 17]) await run(date)
  expect(copiesOf(bytes)).toEqual([day(17)])
  const data = tempFolder()
  expect(await restoreDay(15, data)).toMatchObject({ code: 0 })
  expect(holds(databaseFile(data), bytes)).toBe(true)

  await app.store.files.removeAll(plan)
  // This replaces the backup that held the only copy.
  await backups.runNow()
  expect(copiesOf(bytes)).toEqual([`files/${hash}`])
  await run(18)
  expect(await restoreDay(16)).toMatchObject({ code: 0 })
  await run(19)
  expect(copiesOf(bytes)).toEqual([])
  expect(onFault).not.toHaveBeenCalled()
})

test('[O3] on another disk a photo has a second copy, and restore names it when both are damaged', async () => {
  const { app, plan, run, directory, copiesOf, restoreDay } = await setUp({ keep: 3, isElsewhere: true })
  const { hash, bytes } = await addPhoto(app.store, plan)
  for (const date of [15, 16, 17]) await run(date)
  expect(copiesOf(bytes)).toEqual([day(17), `files/${hash}`])
  const alone = join(tempFolder(), 'copied-away')
  fs.copyFileSync(join(directory, day(17)), alone)
  expect(await runCommand(restore, alone, '--data', tempFolder())).toMatchObject({ code: 0 })

  damage(join(directory, day(17)), bytes)
  expect(await restoreDay(15)).toMatchObject({ code: 0 })
  damage(join(directory, 'files', hash), bytes)
  expect(await restoreDay(15)).toMatchObject({ code: 0, out: expect.stringContaining(hash) })
  // The next backup repairs the shared copy.
  await run(18)
  expect(copiesOf(bytes)).toEqual([day(18), `files/${hash}`])
})

test('[O3] with the newest backup cut short, an older one restores without its photo; out of its folder, only if asked', async () => {
  const { app, plan, run, directory } = await setUp({ keep: 3 })
  const { hash } = await addPhoto(app.store, plan)
  for (const date of [15, 16]) await run(date)
  fs.truncateSync(join(directory, day(16)), 5_000)
  const data = tempFolder()
  const listed = expect.stringMatching(new RegExp(`缺少 1 个照片.*/plan/${plan} ${hash}`, 'su'))
  expect(await runCommand(restore, directory, '--data', data)).toMatchObject({ code: 0, out: listed })
  const store = openStore(data)
  onTestFinished(store.maintenance.close)
  expect([(await store.plans.find(plan))?.id, await store.files.hashesOf(plan)]).toEqual([plan, new Set()])
  expect(await store.verify()).not.toHaveProperty('corruption')

  const alone = join(tempFolder(), day(15))
  fs.copyFileSync(join(directory, day(15)), alone)
  expect(await runCommand(restore, alone, '--data', tempFolder())).toMatchObject({ code: 1, err: listed })
  expect(await runCommand(restore, alone, '--partial', '--data', tempFolder())).toMatchObject({ code: 0 })
})

test('a stalled drive hides no backup on the next one, and is named', async () => {
  const { run, directory } = await setUp({ isElsewhere: true })
  await run(15)
  const stalled = tempFolder()
  const list = async (folder: string): Promise<fs.Dirent[]> =>
    folder === stalled ? new Promise(() => undefined) : fs.readdirSync(folder, { withFileTypes: true })
  const search = { data: tempFolder(), named: [], drives: [stalled, directory] }
  expect(await findBackups(search, { list, searchMs: 0 })).toMatchObject({
    backups: [{ file: join(directory, day(15)) }],
    unfinished: [stalled],
  })
})

test('does nothing when turned off or before a committee exists', async () => {
  expect(await (await setUp({ existing: [day(10)], keep: 0 })).run()).toEqual([day(10)])
  const empty = await setUp({ existing: [day(10)], keep: 1 })
  vi.spyOn(empty.store.committees, 'exist').mockResolvedValue(false)
  expect(await empty.run()).toEqual([day(10)])
})

test('[O8] a configured folder is made once, and when it vanishes only the local backup goes on', async () => {
  const { run, listed, backups, directory, data, now } = await setUp({ isElsewhere: true })
  fs.rmSync(directory, { recursive: true })
  expect(await run(15)).toEqual([day(15)])
  const lastGoodAt = now()
  fs.rmSync(directory, { recursive: true })
  await run(19)
  expect(fs.existsSync(directory)).toBe(false)
  expect(listed(join(data, 'backups'))).toEqual([day(15), day(19)])
  expect(await backups.status()).toMatchObject({
    lastGoodAt: now(),
    failure: 'unwritable',
    isOverdue: true,
    copy: { lastGoodAt, failure: 'missing' },
  })
})

test('[O8] a file that cannot be shown to be its own is neither replaced nor rotated', async () => {
  const { run, listed, directory } = await setUp({ existing: [day(10)], keep: 1 })
  fs.writeFileSync(join(directory, day(15)), 'locked or damaged')
  expect(await run(15)).toEqual([day(10), day(15)])
  expect(fs.readFileSync(join(directory, day(15)), 'utf8')).toBe('locked or damaged')
  await run(16)
  expect(listed(fs.globSync(join(directory, 'gongni-????????')).join())).toEqual([day(16)])
})

test('[O8] a793e3d’s unmarked folder is taken over by its own installation, and by no other', async () => {
  const stick = tempFolder()
  unpackReleased('a793e3d', 'dailies', stick)
  const contents = () => fs.readdirSync(stick, { recursive: true, encoding: 'utf8' }).toSorted()
  const before = contents()
  const other = await setUp({ chosen: stick })
  expect(await other.backups.runNow()).toBe('missing')
  expect(contents()).toEqual(before)

  const data = tempFolder()
  fs.writeFileSync(databaseFile(data), releasedFile('a793e3d', 'gongni.sqlite'))
  await writeDaily({ data, directory: stick, keep: 2, at: other.now(), mayClaim: false })
  expect(other.listed(stick)).toEqual(['daily-2026-12-26.sqlite', day(15)])
  expect(await other.backups.changeDirectory(stick)).toEqual({ failure: null, isShared: true })
  expect(other.listed(stick)).toEqual(['daily-2026-12-26.sqlite', day(15)])
})

test('[O8] a backup from before the signing key is known by its committees', async () => {
  const { run, directory } = await setUp({ existing: [day(10)], keep: 1 })
  {
    using sqlite = new DatabaseSync(join(directory, day(10)))
    sqlite.exec("DELETE FROM meta WHERE key = 'signing-key'")
  }
  expect(await run()).toEqual([day(15)])
})

test('backups are on the data’s disk until a folder on another has one, which counts while unplugged too', async () => {
  const { backups, run, directory, ...options } = await setUp({ isElsewhere: true })
  await run()
  expect(await backups.status()).toMatchObject({ isOnDataDisk: true, copy: { failure: null } })

  const drive = tempFolder()
  const { statSync } = fs
  const onDrive = (path: fs.PathLike) => Object.assign(statSync(path), path === drive && { dev: -1 })
  vi.spyOn(fs, 'statSync').mockImplementation(onDrive)
  await backups.changeDirectory(drive)
  expect((await backups.status()).isOnDataDisk).toBeUndefined()

  fs.rmSync(drive, { recursive: true })
  const restarted = new DailyBackups({ ...options, chosen: drive, write: writeDaily })
  expect(await restarted.runNow()).toBe('missing')
  expect((await restarted.status()).isOnDataDisk).toBeUndefined()
  await restarted.changeDirectory(directory)
  expect((await restarted.status()).isOnDataDisk).toBe(true)
})

test('a second folder that never got a backup does not count, and without daily backups nothing is claimed', async () => {
  const never = await setUp({ chosen: join(tempFolder(), 'unplugged') })
  await never.run()
  expect(await never.backups.status()).toMatchObject({ isOnDataDisk: true, copy: { failure: 'missing' } })
  const off = await setUp({ keep: 0 })
  expect(await off.backups.status()).toMatchObject({ isDaily: false, isOnDataDisk: undefined })
})
