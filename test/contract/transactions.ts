import { setImmediate } from 'node:timers/promises'
import { describe, expect, test, vi } from 'vitest'
import { addToRoster } from '../../server/features/people/membership.ts'
import { actOnPlan } from '../../server/features/plans/access.ts'
import type { Session } from '../../server/store/people/sessions.ts'
import { planScope } from '../../server/store/record/journal.ts'
import { randomId } from '../../server/store/secrets.ts'
import type { Store } from '../../server/store/store.ts'
import { EventId, type PlanId } from '#shared/plan/ids.ts'
import { NOW, type OpenWorld } from './world.ts'

const edit = (store: Store, plan: PlanId, by: Session) =>
  store.forRelay.append([{ plan, base: 1, rows: [{ ...by, update: Uint8Array.of(0, 0), clients: [] }] }], NOW)

export function transactionContract(open: OpenWorld): void {
  describe('transactions', () => {
    test.each([false, true])('concurrent read-modify-writes lose no update (nested: %s)', async (nested) => {
      const { store } = await open()
      const increment = (_: unknown, n: number) =>
        store.transaction(async () => {
          const count = Number(await store.meta.address())
          await setImmediate()
          await store.meta.setAddress(String(count + 1))
          if (n % 4 === 0) throw new Error('undo')
        })
      const race = () => Promise.allSettled(Array.from({ length: 20 }, increment))
      await (nested ? store.transaction(race) : race())
      expect(await store.meta.address()).toBe('15')
    })

    test.each([
      { commits: true, stage: 'ballot', events: 1, outcome: { kind: 'refused', code: 'plan-frozen' } },
      { commits: false, stage: 'draft', events: 0, outcome: { kind: 'appended', seq: 2 } },
    ])(
      '[W6] a freeze reads the text and the record and writes both as one (commits: $commits)',
      async ({ commits, stage, events, outcome }) => {
        const { store, chair, plan } = await open()
        const id = await plan()
        const hasRead = Promise.withResolvers<void>()
        const freeze = actOnPlan({ store, now: () => NOW }, chair, id, async ({ user }, { seq }, at) => {
          const title = await store.texts.read(id, seq, (doc) => doc.getMap('front').get('title'))
          expect([title, await store.journal.all(planScope(id))]).toEqual(['计划', []])
          hasRead.resolve()
          await setImmediate()
          const body = { kind: 'stage', stage: 'ballot' }
          await store.journal.append(planScope(id), { id: EventId.parse(randomId()), author: user, at, body })
          await store.plans.setStage(id, 'ballot')
          if (!commits) throw new Error('undo')
        })
        await hasRead.promise
        const lateEdit = edit(store, id, chair)
        await (commits ? freeze : expect(freeze).rejects.toThrow('undo'))
        expect(await lateEdit).toMatchObject([outcome])
        expect(await store.plans.find(id)).toMatchObject({ stage, seq: commits ? 1 : 2 })
        expect(await store.journal.head(planScope(id))).toBe(events)
      },
    )

    test('outside reads see no uncommitted data, and outside writes survive a rollback', async () => {
      const { store, plan } = await open()
      const id = await plan()
      const hasWritten = Promise.withResolvers<void>()
      const failing = store.transaction(async () => {
        await store.meta.setAddress('uncommitted')
        hasWritten.resolve()
        await setImmediate()
        throw new Error('undo')
      })
      await hasWritten.promise
      const [address] = await Promise.all([
        store.meta.address(),
        store.plans.setStage(id, 'ballot'),
        expect(failing).rejects.toThrow('undo'),
      ])
      expect([address, (await store.plans.find(id))?.stage]).toEqual([null, 'ballot'])
    })

    test('[W1] a group commit started from inside a transaction is not part of it', async () => {
      const { store, plan, chair } = await open()
      const id = await plan()
      let appended: unknown
      const failing = store.transaction(async () => {
        appended = edit(store, id, chair)
        await setImmediate()
        throw new Error('undo')
      })
      await expect(failing).rejects.toThrow('undo')
      expect([await appended, await store.log.head(id)]).toEqual([[{ kind: 'appended', seq: 2 }], 2])
    })

    test.each([false, true])(
      'a task that outlives a rollback writes nothing (in a savepoint: %s)',
      async (nested) => {
        const { store } = await open()
        const writeLate = () => setImmediate().then(() => store.meta.setAddress('late'))
        let late: unknown
        const failing = store.transaction(async () => {
          late = Promise.allSettled([nested ? store.transaction(writeLate) : writeLate()])
          throw new Error('undo')
        })
        await expect(failing).rejects.toThrow('undo')
        await late
        expect(await store.meta.address()).toBeNull()
      },
    )

    test('afterCommit waits for the outermost commit and skips what was rolled back', async () => {
      const { db } = await open()
      const [kept, dropped] = [vi.fn(), vi.fn()]
      await db.transaction(async () => {
        await db.transaction(async () => db.afterCommit(kept))
        const failing = db.transaction(async () => {
          await db.transaction(async () => db.afterCommit(dropped))
          throw new Error('undo')
        })
        await expect(failing).rejects.toThrow('undo')
        expect(kept).not.toHaveBeenCalled()
      })
      expect([kept.mock.calls.length, dropped.mock.calls.length]).toEqual([1, 0])
    })

    test('[H3] an operation checks the role and the session as they are in its transaction', async () => {
      const { store, chair, committee } = await open()
      const act = () => addToRoster({ store, now: () => NOW }, chair, ['李文'])
      await store.members.setRole(committee, chair.user, 'reader')
      await expect(act()).rejects.toThrow('not-allowed')
      await store.sessions.end(chair.session)
      await expect(act()).rejects.toThrow('signed-out')
    })
  })
}
