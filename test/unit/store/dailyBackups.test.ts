import { readdirSync, statfsSync, writeFileSync } from 'node:fs'
import { statfs } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { validateBackup } from '../../../server/store/backup/backup.ts'
import { DailyBackups } from '../../../server/store/backup/dailyBackups.ts'
import { databaseFile, SqliteConnection } from '../../../server/store/sqlite/connection.ts'
import { tempFolder } from '../../harness/tempFolder.ts'

vi.mock('node:fs/promises', { spy: true })

const day = (number: number): string => `daily-2027-03-${number}.sqlite`

function setUp(existing: string[], keep = 2) {
  const [data, directory] = [tempFolder(), tempFolder()]
  new SqliteConnection(data).close()
  for (const name of existing) writeFileSync(join(directory, name), '')
  const now = vi.fn(() => new Date(2027, 2, 15, 23, 30).getTime())
  const options = {
    data,
    directory,
    keep,
    now,
    hasData: vi.fn(() => true),
    onBackup: vi.fn(),
    onFault: vi.fn(),
  }
  const backups = new DailyBackups(options)
  const run = async () => {
    backups.start()
    await backups.close()
    return readdirSync(directory).toSorted()
  }
  return { ...options, backups, run }
}

test('writes one valid backup a day and rotates only its own files', async () => {
  const { run, directory, onBackup } = setUp([day(10), day(11), `${day(12)}.part`, 'manual.sqlite'])
  expect(await run()).toEqual([day(11), day(15), 'manual.sqlite'])
  expect(validateBackup(join(directory, day(15)))).toBeNull()
  await run()
  expect(onBackup).toHaveBeenCalledOnce()
})

test('a running server backs up again on the next day', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  onTestFinished(() => void vi.useRealTimers())
  const { backups, now, onBackup } = setUp([])
  backups.start()
  await new Promise((resolve) => onBackup.mockImplementation(resolve))
  now.mockReturnValue(new Date(2027, 2, 16, 0, 30).getTime())
  await vi.advanceTimersByTimeAsync(3_600_000)
  await backups.close()
  expect(onBackup.mock.calls).toEqual([[day(15)], [day(16)]])
})

test('the new backup survives rotation when the clock was set back', async () => {
  expect(await setUp([day(20), day(21)]).run()).toEqual([day(15), day(21)])
})

test('a corrupt database is reported and older backups are kept', async () => {
  const { run, data, onFault } = setUp([day(10)], 1)
  writeFileSync(databaseFile(data), 'corrupt'.repeat(1000))
  expect((await run()).filter((name) => name.endsWith('.sqlite'))).toEqual([day(10)])
  expect(onFault).toHaveBeenCalledOnce()
})

test('the backup is skipped and reported when the disk is nearly full', async () => {
  const { run, directory, onFault } = setUp([day(10)], 1)
  vi.mocked(statfs).mockResolvedValueOnce(Object.assign(statfsSync(directory), { bavail: 1000, bsize: 4096 }))
  expect(await run()).toEqual([day(10)])
  expect(String(onFault.mock.lastCall)).toContain('disk space')
})

test('does nothing when turned off or before a committee exists', async () => {
  expect(await setUp([day(10)], 0).run()).toEqual([day(10)])
  const empty = setUp([day(10)], 1)
  empty.hasData.mockReturnValue(false)
  expect(await empty.run()).toEqual([day(10)])
})
