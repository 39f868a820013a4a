import { statSync } from 'node:fs'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { expect, test, vi } from 'vitest'
import { writeBackup } from '../../../server/store/backup/backup.ts'
import { TestApp } from '../../harness/testApp.ts'

test('[O3] an interrupted backup file is readable only by its owner', () => {
  const { folder } = new TestApp()
  const file = join(folder, 'backup')
  const close = vi.spyOn(DatabaseSync.prototype, 'close').mockImplementation(function (this: DatabaseSync) {
    close.mockRestore()
    this.close()
    throw new Error('cut off')
  })
  expect(() => writeBackup(folder, file)).toThrow('cut off')
  expect(statSync(`${file}.part`).mode & 0o777).toBe(0o600)
})
