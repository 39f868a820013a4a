import { expect, onTestFinished, test } from 'vitest'
import { SqliteConnection } from '../../../server/store/sqlite/connection.ts'
import type { Store } from '../../../server/store/store.ts'
import { PlanId, UserId } from '#shared/plan/ids.ts'
import { storeOn } from '../../harness/store.ts'
import { tempFolder } from '../../harness/tempFolder.ts'

const [one, other] = ['a', 'b'].map((letter) => PlanId.parse(letter.repeat(22))) as [PlanId, PlanId]
/** Rows whose updates hold their own log positions. */
const rowsAt = (...seqs: number[]) =>
  seqs.map((seq) => ({ user: UserId.parse('u'.repeat(22)), session: 's', update: Uint8Array.of(seq) }))

const found = async ({ log }: Store, plan: PlanId, after: number, upto: number): Promise<number[]> =>
  (await log.updates(plan, after, upto)).flatMap((update) => [...update])

test('[W2] reads any range of a log that is interleaved with another plan’s', async () => {
  const db = new SqliteConnection(tempFolder())
  const store = storeOn(db)
  for (let seq = 0; seq < 200; seq++) {
    expect(await store.log.append(one, seq, rowsAt(seq + 1), 0)).toBe(seq + 1)
    if (seq % 3 === 0)
      expect(await store.log.append(other, seq, rowsAt(seq + 1, seq + 2, seq + 3), 0)).toBe(seq + 3)
  }
  for (const plan of [one, other])
    for (const [after, upto] of [
      [0, 200],
      [0, 1],
      [62, 64],
      [63, 65],
      [64, 130],
      [191, 193],
      [199, 200],
    ] as const)
      expect(await found(store, plan, after, upto)).toEqual(
        Array.from({ length: upto - after }, (_, nth) => after + nth + 1),
      )
  expect([
    await found(store, one, 7, 7),
    await found(store, one, 200, 201),
    await found(store, PlanId.parse('c'.repeat(22)), 0, 1),
  ]).toEqual([[], [], []])
  // An append at the wrong position is refused.
  expect([
    await store.log.append(one, 199, rowsAt(200), 0),
    await store.log.append(one, 201, rowsAt(202), 0),
    await store.log.head(one),
  ]).toEqual([null, null, 200])
  db.close()
})

test('[W2] a process with a stale cached head appends only at the current end', async () => {
  const folder = tempFolder()
  const [here, there] = [new SqliteConnection(folder), new SqliteConnection(folder)]
  onTestFinished(() => [here, there].forEach((db) => db.close()))
  const [ours, theirs] = [storeOn(here), storeOn(there)]
  class RolledBack extends Error {}
  /** Like the store, rolls back an append at the wrong position. */
  const append = async (store: Store, plan: PlanId, base: number, fails = false): Promise<number | null> => {
    try {
      return await store.transaction(async () => {
        const seq = await store.log.append(plan, base, rowsAt(base + 1), 0)
        if (seq === null || fails) throw new RolledBack()
        return seq
      })
    } catch (cause) {
      if (cause instanceof RolledBack) return null
      throw cause
    }
  }
  expect(await append(ours, one, 0)).toBe(1)
  expect(await append(theirs, one, 1)).toBe(2)
  expect([await append(ours, one, 1), await append(ours, one, 2)]).toEqual([null, 3])
  expect([await append(ours, one, 3, true), await append(ours, one, 3)]).toEqual([null, 4])
  // The other process takes the position that was rolled back here, with a different row id.
  expect(await append(ours, one, 4, true)).toBeNull()
  expect([await append(theirs, other, 0), await append(theirs, one, 4)]).toEqual([1, 5])
  expect([await append(ours, one, 5), await append(ours, one, 5)]).toEqual([6, null])
  // Continue past the indexed rows, which must be unique.
  for (let seq = 6; seq < 130; seq++) {
    const [writer, late] = seq % 2 === 0 ? [ours, theirs] : [theirs, ours]
    expect([await append(writer, one, seq), await append(late, one, seq)]).toEqual([seq + 1, null])
  }
  for (const store of [ours, theirs])
    expect(await found(store, one, 0, 130)).toEqual(Array.from({ length: 130 }, (_, nth) => nth + 1))
})
