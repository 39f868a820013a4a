/** The relay's view of the store (server/store/text/textStore.ts). */
import { describe, expect, test } from 'vitest'
import * as Y from 'yjs'
import { callOffMove, declareMove } from '../../server/features/move/departure.ts'
import { type Append, updatesOf } from '../../server/store/text/textStore.ts'
import { PlanId, type UserId } from '#shared/plan/ids.ts'
import { MAX_NEW_CLIENT_IDS } from '#shared/plan/validation/limits.ts'
import type { OpenWorld } from './world.ts'

const doc = new Y.Doc()
function nextUpdate(words: string): Uint8Array {
  const before = Y.encodeStateVector(doc)
  doc.getText('front').insert(0, words)
  return Y.encodeStateAsUpdate(doc, before)
}

const row = (who: { user: UserId; session: string }, clients: number[] = [], words = '字'): Append => ({
  ...who,
  update: nextUpdate(words),
  clients,
})

export function textStoreContract(open: OpenWorld): void {
  describe('the text log', () => {
    test('[W1][W2] appended updates load in order, numbered without gaps', async () => {
      const { store, plan, person, now } = await open()
      const [id, member] = [await plan(), await person('member')]
      const rows = [row(member), row(member), row(member)]
      expect(await store.forRelay.append([{ plan: id, base: 1, rows }], now)).toEqual([
        { kind: 'appended', seq: 4 },
      ])
      const more = row(member)
      expect(await store.forRelay.append([{ plan: id, base: 4, rows: [more] }], now)).toEqual([
        { kind: 'appended', seq: 5 },
      ])
      const text = await store.forRelay.load(id)
      expect(text.seq).toBe(5)
      expect(updatesOf(text).slice(1)).toEqual([...rows, more].map(({ update }) => new Uint8Array(update)))
    })

    test('[W6] one forbidden row rejects its plan’s whole batch, but not other plans', async () => {
      const { store, plan, person, now } = await open()
      const [here, there] = [await plan(), await plan()]
      const [member, delegate] = [await person('member'), await person('delegate')]
      const outcomes = await store.forRelay.append(
        [
          { plan: here, base: 1, rows: [row(member), row(delegate)] },
          { plan: there, base: 1, rows: [row(member)] },
        ],
        now,
      )
      expect(outcomes).toEqual([
        { kind: 'refused', index: 1, code: 'not-allowed' },
        { kind: 'appended', seq: 2 },
      ])
      expect((await store.forRelay.load(here)).seq).toBe(1)
      expect((await store.forRelay.load(there)).seq).toBe(2)
    })

    test('[W6] role, stage and session are checked at append time', async () => {
      const { store, plan, person, committee, now } = await open()
      const [id, member, other] = [await plan(), await person('member'), await person('member')]
      const attempt = (who = member) => store.forRelay.append([{ plan: id, base: 1, rows: [row(who)] }], now)
      await store.plans.setStage(id, 'ballot')
      expect(await attempt()).toEqual([{ kind: 'refused', index: 0, code: 'plan-frozen' }])
      await store.plans.setStage(id, 'draft')
      await store.members.setRole(committee, member.user, 'reader')
      expect(await attempt()).toEqual([{ kind: 'refused', index: 0, code: 'not-allowed' }])
      expect(await store.forRelay.access(id, member.user, member.session, now)).toEqual({
        role: 'reader',
        stage: 'draft',
      })
      await store.sessions.end(other.session)
      expect(await attempt(other)).toEqual([{ kind: 'refused', index: 0, code: 'not-allowed' }])
      expect(await store.forRelay.access(id, other.user, other.session, now)).toBeNull()
      await store.members.setRole(committee, member.user, 'member')
      expect(await attempt()).toEqual([{ kind: 'appended', seq: 2 }])
      const again = () => store.forRelay.append([{ plan: id, base: 2, rows: [row(member)] }], now)
      await store.members.setRole(committee, member.user, 'reader')
      expect(await again()).toEqual([{ kind: 'refused', index: 0, code: 'not-allowed' }])
      await store.members.setRole(committee, member.user, 'member')
      await store.sessions.end(member.session)
      expect(await again()).toEqual([{ kind: 'refused', index: 0, code: 'not-allowed' }])
    })

    test('[O10] a move is checked at append time, also after access was cached', async () => {
      const { store, plan, person, chair, now } = await open()
      const [id, member] = [await plan(), await person('member')]
      const attempt = (base: number) => store.forRelay.append([{ plan: id, base, rows: [row(member)] }], now)
      const services = { store, now: () => now }
      expect(await attempt(1)).toEqual([{ kind: 'appended', seq: 2 }])
      await declareMove(services, chair, 'https://plan.example.org')
      expect(await attempt(2)).toEqual([{ kind: 'departing' }])
      expect(await store.forRelay.access(id, member.user, member.session, now)).toMatchObject({
        isMoving: true,
      })
      expect(await store.moves.list('departure')).toMatchObject([{ to: 'https://plan.example.org' }])
      await callOffMove(services, chair)
      expect(await attempt(2)).toEqual([{ kind: 'appended', seq: 3 }])
    })

    test('[W7] within a plan, a client id belongs to its first writer', async () => {
      const { store, plan, person, now } = await open()
      const [id, elsewhere, first, second] = [
        await plan(),
        await plan(),
        await person('member'),
        await person('member'),
      ]
      expect(await store.forRelay.clientOwner(id, 77)).toBeNull()
      const by = (who: typeof first, base: number, target = id) =>
        store.forRelay.append([{ plan: target, base, rows: [row(who, [77])] }], now)
      expect(await by(first, 1)).toEqual([{ kind: 'appended', seq: 2 }])
      expect(await by(second, 2)).toEqual([{ kind: 'refused', index: 0, code: 'foreign-client-id' }])
      expect(await by(first, 2)).toEqual([{ kind: 'appended', seq: 3 }])
      expect(await by(second, 1, elsewhere)).toEqual([{ kind: 'appended', seq: 2 }])
      expect([
        await store.forRelay.clientOwner(id, 77),
        await store.forRelay.clientOwner(elsewhere, 77),
      ]).toEqual([first.user, second.user])
    })

    test('[W7] a refused batch claims no client id', async () => {
      const { store, plan, person, now } = await open()
      const [id, first, second, reader] = [
        await plan(),
        await person('member'),
        await person('member'),
        await person('reader'),
      ]
      const rows = [row(first, [88]), row(reader)]
      expect((await store.forRelay.append([{ plan: id, base: 1, rows }], now))[0]?.kind).toBe('refused')
      expect(await store.forRelay.append([{ plan: id, base: 1, rows: [row(second, [88])] }], now)).toEqual([
        { kind: 'appended', seq: 2 },
      ])
    })

    test('[P7] new client ids are limited per user and day, and known ids still work', async () => {
      const { store, plan, person, now } = await open()
      const [id, elsewhere, first, second] = [
        await plan(),
        await plan(),
        await person('member'),
        await person('member'),
      ]
      const append = async (target: PlanId, base: number, who: typeof first, ids: number[], at = now) =>
        (await store.forRelay.append([{ plan: target, base, rows: [row(who, ids)] }], at))[0]
      const ids = Array.from({ length: MAX_NEW_CLIENT_IDS - 1 }, (_, n) => n + 1)
      const tooMany = { kind: 'refused', index: 0, code: 'too-many' }
      expect(await append(id, 1, first, [...ids, 9001, 9002])).toEqual(tooMany)
      expect(await append(id, 1, first, ids)).toEqual({ kind: 'appended', seq: 2 })
      expect(await append(elsewhere, 1, first, [9001])).toEqual({ kind: 'appended', seq: 2 })
      expect(await append(id, 2, first, [9002])).toEqual(tooMany)
      expect(await append(id, 2, first, [7])).toEqual({ kind: 'appended', seq: 3 })
      expect(await append(id, 3, second, [9002])).toEqual({ kind: 'appended', seq: 4 })
    })

    test('[W2] an append based on another log position is not written', async () => {
      const { store, plan, person, now } = await open()
      const [id, member] = [await plan(), await person('member')]
      expect(await store.forRelay.append([{ plan: id, base: 1, rows: [row(member)] }], now)).toHaveLength(1)
      for (const base of [0, 1, 3])
        expect(await store.forRelay.append([{ plan: id, base, rows: [row(member)] }], now)).toEqual([
          { kind: 'moved' },
        ])
      expect((await store.forRelay.load(id)).seq).toBe(2)
    })

    test('[W2] a large batch over many plans is stored in order', async () => {
      const { store, plan, chair, now } = await open()
      const plans = await Promise.all(Array.from({ length: 40 }, () => store.transaction(plan)))
      const batch = plans.map((id) => ({ plan: id, base: 1, rows: [row(chair), row(chair), row(chair)] }))
      expect(await store.forRelay.append(batch, now)).toEqual(plans.map(() => ({ kind: 'appended', seq: 4 })))
      for (const { plan: id, rows } of batch)
        expect((await store.forRelay.load(id)).tail.slice(1)).toEqual(rows.map(({ update }) => update))
    })

    test('[W9] loading fails for an unknown plan or a log with a gap', async () => {
      const { store, plan, person, db, now } = await open()
      await expect(store.forRelay.load(PlanId.parse('A'.repeat(22)))).rejects.toThrow(/no log position/)
      const [id, member] = [await plan(), await person('member')]
      await store.forRelay.append([{ plan: id, base: 1, rows: [row(member), row(member)] }], now)
      await db.query.deleteFrom('log').where('seq', '=', 2).execute()
      await expect(store.forRelay.load(id)).rejects.toThrow(/lacks log rows/)
    })
  })
}
