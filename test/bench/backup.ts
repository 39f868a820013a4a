/** The data folder's size after 14 daily backups, and the memory of backing up and restoring at two sizes. */
import { execFileSync } from 'node:child_process'
import { globSync, mkdtempDisposableSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createSample } from '../../server/plugins/demo/sample/sample.ts'
import { dailyAt } from '../../server/store/backup/dailyList.ts'
import { writeDaily } from '../../server/store/backup/writeDaily.ts'
import { openStore } from '../../server/store/open.ts'
import { PLUGINS } from '../../server/plugins/index.ts'
import { addPhoto } from '../harness/backups.ts'
import { type Figures, printFigures } from './figures.ts'
import { breaksLimit, sized } from './quick.ts'

const MIB = 1024 * 1024
const DAY_MS = 24 * 3_600_000
const PHOTOS = sized(300, 1)
const PHOTO_BYTES = 400_000
const KEEP = sized(14, 3)
const MAX_RATIO = 3.5

const sizeOf = (folder: string): number =>
  globSync('**', { cwd: folder }).reduce((sum, name) => sum + statSync(join(folder, name)).size, 0)

/** Runs one step in a process of its own. */
function measure(name: string, step: 'daily' | 'restore', ...args: string[]): Figures {
  const start = performance.now()
  const output = execFileSync(process.execPath, [join(import.meta.dirname, 'backupStep.ts'), step, ...args])
  return {
    [`${name}, peak MiB`]: Number(output.toString().trim().split('\n').at(-1)) / 1024,
    [`${name}, seconds`]: (performance.now() - start) / 1_000,
  }
}

async function run(photos: number, days: number): Promise<Figures> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'gongni-bench-'))
  const data = join(folder.path, 'data')
  const store = openStore(data)
  const { plan } = await createSample({ store, plugins: PLUGINS, now: Date.now }, 'in-force')
  for (let count = 0; count < photos; count++) await addPhoto(store, plan, PHOTO_BYTES)
  await store.maintenance.close()

  const directory = join(data, 'backups')
  const start = Date.now()
  const jobOf = (day: number) => ({ data, directory, keep: KEEP, mayClaim: true, at: start + day * DAY_MS })
  for (let day = 1; day < days; day++) await writeDaily(jobOf(day))
  const daily = measure('daily backup', 'daily', JSON.stringify(jobOf(days)))
  const ratio = sizeOf(data) / (photos * PHOTO_BYTES)
  if (breaksLimit(ratio > MAX_RATIO))
    throw new Error(`the data folder takes ${ratio.toFixed(2)} times the photos' size`)
  const oldest = join(directory, dailyAt(jobOf(1).at).name)
  return {
    'photos, MiB': (photos * PHOTO_BYTES) / MIB,
    'data folder / photos': ratio,
    ...daily,
    ...measure('restoring the oldest', 'restore', oldest, '--data', join(folder.path, 'restored')),
  }
}

export async function backup(): Promise<void> {
  printFigures(`${PHOTOS} photos, ${KEEP} daily backups`, [await run(PHOTOS, KEEP)])
  printFigures(`${10 * PHOTOS} photos, 2 daily backups${sized(' (needs 5 GB of disk)', '')}`, [
    await run(10 * PHOTOS, 2),
  ])
}
