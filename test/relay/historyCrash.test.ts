/** Simulated crashes at every step of recording and materializing a version. */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { materializeVersions } from '../../server/store/history/materialize.ts'
import { SqliteConnection } from '../../server/store/sqlite/connection.ts'
import { BODY } from '#shared/text/schema.ts'
import { commitCrashes, imageOf, writeImage } from '../harness/crashImages.ts'
import { addCommittee, addMember } from '../harness/members.ts'
import { paragraphOf } from '../harness/rawClient.ts'
import { newPlanId } from '../harness/relayProcess.ts'
import { storeOn } from '../harness/store.ts'
import { tempFolder } from '../harness/tempFolder.ts'

const NOW = Date.UTC(2026, 0, 8, 9)

test('[W15] a crash keeps both an update and its version or neither, and the next start materializes it', async () => {
  const folder = tempFolder()
  const db = new SqliteConnection(folder)
  const store = storeOn(db)
  const committee = addCommittee(db, NOW)
  const { user, session } = addMember(db, committee, 'member', { at: NOW, expires: NOW + 1_000_000 })
  const plan = newPlanId()
  const doc = new Y.Doc()
  const body = doc.getXmlFragment(BODY)
  body.insert(
    0,
    Array.from({ length: 60 }, (_, nth) => paragraphOf(`第${nth}段${'字'.repeat(nth % 40)}`)),
  )
  const first = Y.encodeStateAsUpdate(doc)
  const text = body.toJSON()
  await store.transaction(() =>
    store.plans.create({ id: plan, committee, author: user, first, at: NOW - 3_600_000, session }),
  )

  const before = imageOf(folder)
  const known = Y.encodeStateVector(doc)
  body.delete(0, 50)
  const update = Y.encodeStateAsUpdate(doc, known)
  const row = { user, session, update, clients: [] }
  const [outcome] = await store.forRelay.append([{ plan, base: 1, rows: [row] }], NOW + 1)
  expect(outcome).toEqual({ kind: 'appended', seq: 2 })
  const recorded = imageOf(folder)
  await materializeVersions(store, plan, NOW + 2)
  const materialized = imageOf(folder)
  db.close()

  const crashed = join(tempFolder(), 'crashed')
  const seen = new Set<string>()
  for (const image of [...commitCrashes(before, recorded), ...commitCrashes(recorded, materialized)]) {
    writeImage(image, crashed)
    const after = new SqliteConnection(crashed)
    const store = storeOn(after)
    const states = (await store.versions.all(plan)).map(({ writers }) => (writers ? 'complete' : 'pending'))
    seen.add(`${await store.log.head(plan)} ${states.join()}`)
    for (const pending of await store.versions.pendingPlans())
      await materializeVersions(store, pending, NOW + 3)
    const versions = await store.versions.list(plan)
    expect(versions.map(({ upto, kind }) => [upto, kind])).toEqual(
      (await store.log.head(plan)) === 1 ? [] : [[1, 'hourly']],
    )
    for (const { upto } of versions)
      expect((await store.texts.load(plan, upto)).doc.getXmlFragment(BODY).toJSON()).toBe(text)
    after.close()
  }
  expect([...seen]).toEqual(['1 ', '2 pending', '2 complete'])
})
