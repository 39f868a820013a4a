/** Simulated crashes at every step of a migration, a compaction and a checkpoint. */
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { z } from 'zod'
import { databaseFile, SqliteConnection } from '../../server/store/sqlite/connection.ts'
import { SCHEMA } from '../../server/store/sqlite/migrate.ts'
import { docOfLog } from '../../server/store/text/apply.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { BODY } from '#shared/text/schema.ts'
import { sampled, scenario } from '../harness/cases.ts'
import { checkpointCrash, commitCrashes, type Image, imageOf, writeImage } from '../harness/crashImages.ts'
import { addCommittee, addMember } from '../harness/members.ts'
import { paragraphOf } from '../harness/rawClient.ts'
import { newPlanId } from '../harness/relayProcess.ts'
import { storeOn } from '../harness/store.ts'
import { folderOf } from '../harness/schemaFixtures.ts'
import { tempFolder } from '../harness/tempFolder.ts'

const NOW = Date.UTC(2026, 0, 8, 9)
const Body = z.object({ body: z.instanceof(Uint8Array) })

const logOf = (sqlite: DatabaseSync): unknown =>
  sqlite.prepare('SELECT row, plan, seq, body, author, session, at FROM log ORDER BY row').all()

/** Opens a crash image, checks its integrity and reads from it. */
function inspect<T>(image: Image, folder: string, read: (sqlite: DatabaseSync) => T): T {
  writeImage(image, folder)
  const sqlite = new DatabaseSync(databaseFile(folder))
  try {
    expect(sqlite.prepare('PRAGMA integrity_check').get()?.['integrity_check']).toBe('ok')
    return read(sqlite)
  } finally {
    sqlite.close()
  }
}

const versionOf = (sqlite: DatabaseSync): number =>
  Number(sqlite.prepare('PRAGMA user_version').get()?.['user_version'])
const schemaOf = (sqlite: DatabaseSync): string =>
  JSON.stringify(sqlite.prepare('SELECT type, name FROM sqlite_master ORDER BY type, name').all())

/** The crash images of a migration from the first schema, and the log that each must contain. */
function migrated(): { images: Image[]; log: unknown } {
  const folder = folderOf(1)
  const sqlite = new DatabaseSync(databaseFile(folder))
  sqlite.exec('PRAGMA journal_mode=WAL')
  const log = logOf(sqlite)
  sqlite.close()
  const before = imageOf(folder)
  const db = new SqliteConnection(folder)
  const after = imageOf(folder)
  db.close()
  return { images: [...commitCrashes(before, after)], log }
}

test('[O5] a crash during migration leaves a complete schema version, and the next start finishes it', () => {
  const schemas = new Map<number, string>()
  for (let version = 1; version <= SCHEMA; version++) {
    const sqlite = new DatabaseSync(databaseFile(folderOf(version)))
    schemas.set(version, schemaOf(sqlite))
    sqlite.close()
  }
  const { images, log } = migrated()
  const folder = join(tempFolder(), 'crashed')
  const seen = new Set<number>()
  for (const [nth, image] of images.entries()) {
    const version = inspect(image, folder, (sqlite) => {
      expect(schemaOf(sqlite)).toBe(schemas.get(versionOf(sqlite)))
      expect(logOf(sqlite)).toEqual(log)
      return versionOf(sqlite)
    })
    expect(version).toBeGreaterThanOrEqual(Math.max(1, ...seen))
    // Migrating is the slow part. Outside a soak, it starts from each version once and from every fifth image.
    if (seen.has(version) && nth % sampled(5, 1) !== 0) continue
    seen.add(version)
    writeImage(image, folder)
    const db = new SqliteConnection(folder)
    expect(db.schema()).toBe(SCHEMA)
    expect(logOf(db.sqlite)).toEqual(log)
    db.close()
  }
  expect([...seen]).toEqual(Array.from({ length: SCHEMA }, (_, nth) => nth + 1))
})

/** A plan with one snapshot and a log tail long enough to compact. */
async function longPlan(rows: number) {
  const folder = tempFolder()
  const db = new SqliteConnection(folder)
  const store = storeOn(db)
  const committee = addCommittee(db, NOW)
  const { user, session } = addMember(db, committee, 'member', { at: NOW, expires: NOW + 1 })
  const plan = newPlanId()
  const doc = new Y.Doc()
  let update: Uint8Array = new Uint8Array()
  doc.on('update', (latest: Uint8Array) => (update = latest))
  for (let nth = 0; nth < rows; nth++) {
    doc.getXmlFragment(BODY).insert(nth % 7, [paragraphOf(`第${nth}段${'字'.repeat(nth % 50)}`)])
    await store.transaction(async () => {
      if (nth === 0)
        await store.plans.create({ id: plan, committee, author: user, first: update, at: NOW, session })
      else await store.log.append(plan, nth, [{ user, session, update }], NOW)
    })
    if (nth === rows / 2) await store.texts.compact(plan, NOW)
  }
  return { folder, db, store, plan, text: doc.getXmlFragment(BODY).toJSON() }
}

const snapshotsOf = (sqlite: DatabaseSync): number[] =>
  sqlite
    .prepare('SELECT upto FROM snapshots ORDER BY upto')
    .all()
    .map(({ upto }) => Number(upto))

/** Checks the text as loaded from snapshots and as replayed from the log. */
async function expectIntact(folder: string, plan: PlanId, text: string): Promise<void> {
  const db = new SqliteConnection(folder)
  const store = storeOn(db)
  expect((await store.texts.load(plan)).doc.getXmlFragment(BODY).toJSON()).toBe(text)
  const bodies = db.all('SELECT body FROM log WHERE plan = ? ORDER BY seq', plan)
  const whole = docOfLog(
    plan,
    bodies.map((row) => Body.parse(row).body),
  )
  expect(whole.getXmlFragment(BODY).toJSON()).toBe(text)
  db.close()
}

test('[W10] a crash during compaction keeps the text, its authors, and the old or the new snapshot', async () => {
  const { folder, db, store, plan, text } = await longPlan(300)
  const rows = logOf(db.sqlite)
  const old = snapshotsOf(db.sqlite)
  const before = imageOf(folder)
  await store.texts.compact(plan, NOW + 1)
  const fresh = snapshotsOf(db.sqlite)
  expect([old, fresh]).toEqual([[151], [300]])
  const after = imageOf(folder)
  db.close()
  const crashed = join(tempFolder(), 'crashed')
  const seen = new Set<string>()
  for (const image of commitCrashes(before, after)) {
    inspect(image, crashed, (sqlite) => {
      expect(logOf(sqlite)).toEqual(rows)
      seen.add(snapshotsOf(sqlite).join())
    })
    writeImage(image, crashed)
    await expectIntact(crashed, plan, text)
  }
  expect([...seen]).toEqual(['151', '300'])
})

/** The database before and after a checkpoint. */
async function checkpointed() {
  const { folder, db, plan, text } = await longPlan(300)
  const before = imageOf(folder)
  db.checkpoint()
  const { file: after } = imageOf(folder)
  db.close()
  expect(after.byteLength).toBeGreaterThan(before.file.byteLength)
  return { before, after, plan, text, crashed: join(tempFolder(), 'crashed') }
}
let checkpoint: ReturnType<typeof checkpointed> | null = null

scenario({
  title: '[W10][P1] a crash during a checkpoint loses nothing',
  test: 10,
  soak: 5_000,
  run: async (seed) => {
    const { before, after, plan, text, crashed } = await (checkpoint ??= checkpointed())
    const [pages] = await fc.sample(
      fc.uniqueArray(fc.nat(after.byteLength / 4096), { maxLength: 200, size: 'max' }),
      {
        seed,
        numRuns: 1,
      },
    )
    const written = new Set(pages)
    writeImage(
      checkpointCrash(before, after, (page) => written.has(page)),
      crashed,
    )
    await expectIntact(crashed, plan, text)
  },
})
