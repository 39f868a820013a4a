import { expect, test, vi } from 'vitest'
import { LogCompactor } from '../../../server/store/compaction/compactor.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { BODY } from '#shared/text/schema.ts'
import { SCHOOL_YEAR } from '../../fixtures/plans.ts'
import { TestApp } from '../../harness/testApp.ts'

test('[P7][W10] an unreadable log is reported, not retried at once, and does not block other plans’ compaction', async () => {
  const app = new TestApp()
  const { chair } = await app.committee()
  const [broken, intact] = [await chair.plan(SCHOOL_YEAR), await chair.plan(SCHOOL_YEAR)]
  app.db.run('UPDATE log SET body = ? WHERE plan = ?', Uint8Array.of(1, 200, 200), broken)
  const faults: Error[] = []
  const compactor = new LogCompactor(app.store, (cause) => faults.push(cause as Error))
  const compacted = (plan: PlanId): number =>
    Number(app.db.sqlite.prepare('SELECT count(*) AS n FROM snapshots WHERE plan = ?').get(plan)?.['n'])
  compactor.materialize(broken)
  compactor.compact(broken)
  compactor.compact(intact)
  await vi.waitFor(() => expect(compacted(intact)).toBe(1), 20_000)
  expect(faults.map(({ message }) => message)).toEqual([
    expect.stringContaining(`plan ${broken} could not be compacted`),
  ])
  compactor.compact(broken)
  const later = await chair.plan(SCHOOL_YEAR)
  compactor.compact(later)
  await vi.waitFor(() => expect(compacted(later)).toBe(1), 20_000)
  expect(faults).toHaveLength(1)
  expect(compacted(broken)).toBe(0)
  compactor.close()
})

test('[W10][P4] a corrupt snapshot is ignored in favour of the log, and replaced by the next compaction', async () => {
  const app = new TestApp()
  const { store, db } = app
  const { plan } = await app.committee()
  const { doc } = await store.texts.load(plan)
  const text = doc.getXmlFragment(BODY).toJSON()
  await store.texts.compact(plan, Date.now())
  const size = Number(db.all('SELECT length(state) AS size FROM snapshots')[0]?.['size'])
  const faults = vi.fn<(cause: unknown) => void>()
  store.texts.onFault = faults
  const flip = `UPDATE snapshots SET state = CAST(substr(state, 1, ?1) || x'2a' || substr(state, ?1 + 2) AS BLOB)`
  for (let at = 0; at < size; at += 7)
    await store.transaction(async () => {
      db.run('SAVEPOINT flipped')
      db.run(flip, at)
      expect((await store.texts.load(plan)).doc.getXmlFragment(BODY).toJSON()).toBe(text)
      db.run('ROLLBACK TO flipped')
    })
  expect(faults.mock.calls.length).toBeGreaterThan(size / 10)
  db.run(flip, size - 9)
  await store.texts.compact(plan, Date.now())
  faults.mockClear()
  expect(await store.texts.load(plan)).toMatchObject({ tail: 0 })
  expect(faults).not.toHaveBeenCalled()
})
