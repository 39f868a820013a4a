import { spawnSync } from 'node:child_process'
import { readdirSync, statSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { expect, test } from 'vitest'
import { copyAndCheck, writeNamedBackup } from '../../../server/store/backup/backup.ts'
import { writeAtomically } from '../../../server/store/backup/disk.ts'
import { stagingIn } from '../../../server/store/backup/staging.ts'
import { tempFolder } from '../../harness/tempFolder.ts'
import { TestApp } from '../../harness/testApp.ts'

test('[O3] an unfinished backup file is readable only by its owner, and a failure removes it', async () => {
  const { folder } = new TestApp()
  const file = join(folder, 'backup')
  const writing = writeAtomically(file, async (part) => {
    await copyAndCheck(part, folder)
    expect(statSync(part).mode & 0o777).toBe(0o600)
    throw new Error('cut off')
  })
  await expect(writing).rejects.toThrow('cut off')
  expect(() => statSync(`${file}.part`)).toThrow('ENOENT')
})

test('[O3] a backup clears what a killed one left, and spares a running one and other files', async () => {
  const [{ folder }, target] = [new TestApp(), tempFolder()]
  const module = new URL('../../../server/store/backup/staging.ts', import.meta.url).href
  using running = stagingIn(target)
  const killed = `(await import('${module}')).stagingIn(process.argv[1]); process.kill(process.pid, 'SIGKILL')`
  spawnSync(process.execPath, ['--input-type=module', '-e', killed, target])
  expect(readdirSync(target)).toHaveLength(2)
  for (const name of ['tuesday.part', 'film.part']) writeFileSync(join(target, name), '')
  await writeNamedBackup(folder, join(target, 'tuesday'))
  expect(readdirSync(target).toSorted()).toEqual([basename(running.path), 'film.part', 'tuesday'])
})
