/** The ending of a journey or a simulation: what it made must verify, back up and restore unchanged (RULES O3, O4). */
import { deepStrictEqual, ok } from 'node:assert/strict'
import { hash } from 'node:crypto'
import { mkdirSync, mkdtempDisposableSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { writeBackup } from '../../server/store/backup/backup.ts'
import { restoreBackup } from '../../server/store/backup/restore.ts'
import { openStore } from '../../server/store/open.ts'
import { databaseFile } from '../../server/store/sqlite/connection.ts'
import type { Store } from '../../server/store/store.ts'
import { packSnapshot } from '../../server/store/text/snapshot.ts'
import { PlanId } from '#shared/plan/ids.ts'

/** What a restore changes on purpose: it begins a new epoch, and robots skip what happened before. */
const KEPT_ROWS: Record<string, string> = {
  meta: "SELECT * FROM meta WHERE key NOT IN ('epoch', 'restored')",
  robots: 'SELECT committee, service, address FROM robots',
}

const hashBytes = (_key: string, value: unknown): unknown =>
  value instanceof Uint8Array ? hash('sha256', value) : value

/** Every table's rows, as sorted lines. */
function rowsIn(folder: string): Record<string, string[]> {
  using sqlite = new DatabaseSync(databaseFile(folder), { timeout: 5_000 })
  const tables = sqlite.prepare("SELECT name FROM sqlite_master WHERE type = 'table'").all()
  return Object.fromEntries(
    tables.map(({ name }) => {
      const table = String(name)
      const rows = sqlite.prepare(KEPT_ROWS[table] ?? `SELECT * FROM "${table}"`).all()
      return [table, rows.map((row) => JSON.stringify(row, hashBytes)).toSorted()]
    }),
  )
}

/** A server does this sooner or later, but a test is too short for it. The backup then checks these states too. */
async function snapshotEveryPlan({ texts, log }: Store, folder: string): Promise<void> {
  using sqlite = new DatabaseSync(databaseFile(folder), { readOnly: true })
  for (const { id } of sqlite.prepare('SELECT id FROM plans').all()) {
    const plan = PlanId.parse(id)
    await texts.saveSnapshot(plan, await log.head(plan), await texts.read(plan, undefined, packSnapshot), 0)
  }
}

/**
 * Verifies the SQLite database in the folder `data`, backs it up, restores the backup elsewhere, and compares every
 * row. Throws at the first step that fails. Others may keep writing, but none may hold an exclusive lock. It uses no
 * timer and no test runner, and works in a new folder inside `temp`.
 */
export async function backupRoundTrip(data: string, temp = tmpdir()): Promise<void> {
  using work = mkdtempDisposableSync(join(temp, 'gongni-round-trip-'))
  const [original, restored] = [join(work.path, 'original'), join(work.path, 'restored')]
  for (const folder of [original, restored]) mkdirSync(folder)
  {
    // One moment of a database that other tests may be writing to.
    using live = new DatabaseSync(databaseFile(data), { readOnly: true, timeout: 5_000 })
    live.prepare('VACUUM INTO ?').run(databaseFile(original))
  }
  const store = openStore(original)
  try {
    const verification = await store.verify()
    ok(!('corruption' in verification), `the data does not verify: ${JSON.stringify(verification)}`)
    await snapshotEveryPlan(store, original)
  } finally {
    await store.maintenance.close()
  }

  const file = join(work.path, 'backup.sqlite')
  await writeBackup(original, file)
  await restoreBackup(file, restored, Date.now(), {
    confirm: async (_undone, missing) => deepStrictEqual(missing, []),
    amend: () => Promise.resolve(),
  })
  deepStrictEqual(rowsIn(restored), rowsIn(original))
}
