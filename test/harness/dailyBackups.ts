/** Daily backups of an in-process app, on days in March that a test chooses. */
import * as fs from 'node:fs'
import { join } from 'node:path'
import { vi } from 'vitest'
import { restore } from '../../server/cli/restore.ts'
import { writeBackup } from '../../server/store/backup/backup.ts'
import { DailyBackups } from '../../server/store/backup/dailyBackups.ts'
import { writeDaily } from '../../server/store/backup/writeDaily.ts'
import { holds } from './backups.ts'
import { runCommand } from './runCommand.ts'
import { tempFolder } from './tempFolder.ts'
import { TestApp } from './testApp.ts'

export const day = (number: number, year = 2027): string => `daily-${year}-03-${number}.sqlite`

type Settings = {
  existing?: string[]
  keep?: number
  isElsewhere?: boolean
  inWorker?: boolean
  chosen?: string
}

export async function setUp({
  existing = [],
  keep = 2,
  isElsewhere = false,
  inWorker = false,
  chosen,
}: Settings = {}) {
  const app = new TestApp()
  const chair = await app.chair()
  const plan = await chair.plan()
  const directory = isElsewhere ? tempFolder() : join(app.folder, 'backups')
  for (const name of existing) {
    fs.mkdirSync(directory, { recursive: true })
    await writeBackup(app.folder, join(directory, name))
  }
  const now = vi.fn(() => new Date(2027, 2, 15, 23, 30).getTime())
  const options = {
    store: app.store,
    data: app.folder,
    configured: directory,
    chosen,
    keep,
    now,
    onBackup: vi.fn(),
    onFault: vi.fn(),
  }
  const backups = new DailyBackups(inWorker ? options : { ...options, write: writeDaily })
  const listed = (folder = directory) => fs.globSync('*.sqlite*', { cwd: folder }).toSorted()
  /** Starts and stops on this day, and lists the backups. */
  const run = async (date = 15, year = 2027) => {
    now.mockReturnValue(new Date(year, 2, date, 23, 30).getTime())
    backups.start()
    await backups.close()
    return listed()
  }
  const copiesOf = (content: Buffer) =>
    fs
      .globSync(['*.sqlite', 'files/*'], { cwd: directory })
      .filter((name) => holds(join(directory, name), content))
      .toSorted()
  const restoreDay = (date: number, data = tempFolder()) =>
    runCommand(restore, join(directory, day(date)), '--data', data)
  return { ...options, directory, app, chair, plan, backups, run, listed, copiesOf, restoreDay }
}
