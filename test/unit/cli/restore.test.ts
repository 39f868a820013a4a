import * as fs from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, test, vi } from 'vitest'
import { backup } from '../../../server/cli/backup.ts'
import { restore } from '../../../server/cli/restore.ts'
import { withinFileLimit } from '../../../server/store/backup/disk.ts'
import { openStore } from '../../../server/store/open.ts'
import { databaseFile } from '../../../server/store/sqlite/connection.ts'
import { tempFolder } from '../../harness/tempFolder.ts'

vi.mock('node:fs', async (original) => ({ ...(await original<typeof fs>()) }))
const real = await vi.importActual<typeof fs>('node:fs')
afterEach(() => void vi.restoreAllMocks())

function fail(code: string): never {
  throw Object.assign(new Error(code), { code })
}

/** Reads, and optionally sets, a value that tells two states of the data apart. */
async function marker(folder: string, value?: string): Promise<string | null> {
  const store = openStore(folder)
  if (value !== undefined) await store.meta.setAddress(value)
  const found = await store.meta.address()
  await store.maintenance.close()
  return found
}

async function backUpThenEdit() {
  vi.spyOn(console, 'log').mockReturnValue()
  const error = vi.spyOn(console, 'error').mockReturnValue()
  const [data, file] = [tempFolder(), join(tempFolder(), 'backup')]
  const args = [file, '--data', data]
  await marker(data, 'backed up')
  expect(await backup(args)).toBe(0)
  await marker(data, 'edited')
  const kept = () => fs.globSync(join(data, 'before-restore-*'))
  return { data, file, args, error, kept }
}

test('[O3] backup and restore work without hard links or fsync of read-only handles (Windows, exFAT)', async () => {
  const open = vi.spyOn(fs, 'openSync')
  vi.spyOn(fs, 'fsyncSync').mockImplementation((fd) =>
    open.mock.lastCall?.[1] === 'r' ? fail('EPERM') : real.fsyncSync(fd),
  )
  const link = vi.spyOn(fs, 'linkSync').mockImplementation(() => fail('EISDIR'))
  const { data, args, kept } = await backUpThenEdit()
  expect(await restore(args)).toBe(0)
  expect(link).toHaveBeenCalled()
  expect(await Promise.all([data, ...kept()].map((folder) => marker(folder)))).toEqual([
    'backed up',
    'edited',
  ])
})

test('a read-only backup restores to a writable database', async () => {
  const { data, file, args } = await backUpThenEdit()
  fs.chmodSync(file, 0o400)
  expect(await restore(args)).toBe(0)
  expect(fs.statSync(databaseFile(data)).mode & 0o777).toBe(0o600)
})

test('[O3] a failed swap leaves the data unchanged and says so', async () => {
  const { data, args, error, kept } = await backUpThenEdit()
  vi.spyOn(fs, 'renameSync').mockImplementation(() => fail('EIO'))
  expect(await restore(args)).toBe(1)
  expect(error).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('原来的数据没有变'))
  expect([await marker(data), kept()]).toEqual(['edited', []])
})

test('[O3] a failure after the swap says that the data was replaced', async () => {
  const { data, args, error } = await backUpThenEdit()
  vi.spyOn(fs, 'openSync').mockImplementation((path, flags) =>
    path === data ? fail('EIO') : real.openSync(path, flags),
  )
  expect(await restore(args)).toBe(1)
  expect(error).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('数据已替换为备份'))
  expect(await marker(data)).toBe('backed up')
})

test('backup and restore wait for a file that an antivirus program holds', async () => {
  let attempts = 0
  vi.spyOn(fs, 'renameSync').mockImplementation((from, to) =>
    ++attempts % 3 === 0 ? real.renameSync(from, to) : fail('EPERM'),
  )
  const { data, args } = await backUpThenEdit()
  expect(await restore(args)).toBe(0)
  expect(await marker(data)).toBe('backed up')
})

test.each([
  ['its type', 0x4d44, 'unused'],
  ['the failed write', 0, 'database or disk is full'],
])('FAT32’s limit is named, known by %s', (_, type, error) => {
  const folder = tempFolder()
  vi.spyOn(fs, 'statfsSync').mockReturnValue(Object.assign(real.statfsSync(folder), { type }))
  const write = (): never => {
    throw Object.assign(new Error(error), { errcode: 13 })
  }
  expect(() => withinFileLimit(folder, 2 ** 32, write)).toThrow(/4 GB.*FAT32/)
  expect(() => withinFileLimit(folder, 2 ** 32 - 1, write)).toThrow(error)
})
