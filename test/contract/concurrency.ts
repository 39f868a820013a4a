/** Rules that must hold when operations run on different relays at once. */
import { describe, expect, test } from 'vitest'
import { actAs, anyRole, type Services } from '../../server/features/people/authorize.ts'
import { acceptInvite } from '../../server/features/people/invitations.ts'
import { createDeviceLink, redeemLoginLink } from '../../server/features/people/logins.ts'
import { addToRoster, changeRole } from '../../server/features/people/membership.ts'
import { tokenSession } from '../../server/store/people/tokenSession.ts'
import { committeeScope } from '../../server/store/record/journal.ts'
import { Store } from '../../server/store/store.ts'
import type { Database } from '../../server/store/database.ts'
import { createWorld, NOW } from './world.ts'

const RELAYS = 4
const update = Uint8Array.of(0, 0)

const lockOf = async (db: Database, committee: string): Promise<number> =>
  Number((await db.execute<{ key: number }>('SELECT hashtext($1) & 1023 AS key', [committee])).rows[0]?.key)

/** A new committee that does not share its lock with the given one. */
async function otherCommittee(db: Database, committee: string): ReturnType<typeof createWorld> {
  const other = await createWorld(db)
  const isSameLock = (await lockOf(db, committee)) === (await lockOf(db, other.committee))
  return isSameLock ? otherCommittee(db, committee) : other
}

/** `connect` opens that many connection pools to one new database. */
export function concurrencyContract(connect: (count: number) => Promise<[Database, ...Database[]]>): void {
  async function open() {
    const dbs = await connect(RELAYS)
    // They also race to migrate the empty database.
    await Promise.all(dbs.map((db) => db.maintenance.schemaVersion()))
    const relays = dbs.map((db) => ({ store: new Store(db), now: () => NOW }))
    /** The results of the attempts that succeeded. */
    const race = async <T>(attempt: (relay: Services, n: number) => Promise<T>): Promise<T[]> =>
      (await Promise.allSettled(relays.map(attempt))).flatMap((one) =>
        one.status === 'fulfilled' ? [one.value] : [],
      )
    return { ...(await createWorld(dbs[0])), dbs, race }
  }

  describe('several relays', () => {
    test('[H4] when all chairs step down at once, one stays', async () => {
      const { store, committee, person, race } = await open()
      for (const { id } of await store.members.list(committee))
        await store.members.setRole(committee, id, 'member')
      const chairs = await Promise.all(Array.from({ length: RELAYS }, () => person('chair')))
      const stepDown = async (relay: Services, n: number) =>
        chairs[n] && changeRole(relay, chairs[n], chairs[n].user, 'member')
      expect(await race(stepDown)).toHaveLength(RELAYS - 1)
    })

    test('[H1] a login link works once, and an invitation up to its limit', async () => {
      const { store, chair, race } = await open()
      const link = await createDeviceLink({ store, now: () => NOW }, chair)
      expect(await race((relay) => redeemLoginLink(relay, link.token, null))).toHaveLength(1)
      const terms = { role: 'member', plan: null, days: 1, maxUses: 2 } as const
      const { token } = await store.invites.create(chair, terms, NOW)
      const joined = await race((relay, n) => acceptInvite(relay, token, { name: `新人${n}`, former: null }))
      expect(joined).toHaveLength(2)
    })

    test('[J2] concurrent events form one chain, and there is one signing key', async () => {
      const { db, store, chair, committee, race } = await open()
      await db.query.deleteFrom('meta').where('key', '=', 'signing-key').execute()
      expect(await race((relay, n) => addToRoster(relay, chair, [`甲${n}`, `乙${n}`]))).toHaveLength(RELAYS)
      expect(await store.journal.firstBroken(committeeScope(committee))).toBeNull()
      const keys = await race((relay, n) => relay.store.meta.initSigningKey(`key ${n}`))
      expect(keys).toEqual(Array(RELAYS).fill(await store.meta.signingKey()))
    })

    test('[W2] each log position goes to one relay, in whatever order they name the plans', async () => {
      const { chair, plan, race } = await open()
      const plans = [await plan(), await plan(), await plan()]
      for (let base = 1; base <= 5; base++) {
        const batch = plans.map((id) => ({ plan: id, base, rows: [{ ...chair, update, clients: [] }] }))
        const outcomes = await race(({ store }, n) =>
          store.forRelay.append(n % 2 === 0 ? batch : batch.toReversed(), NOW),
        )
        const count = (kind: string): number => outcomes.flat().filter((one) => one.kind === kind).length
        expect([count('appended'), count('moved')]).toEqual([3, 3 * (RELAYS - 1)])
      }
    })

    test('[W2] rows are appended after another relay’s if the caller agrees, and the missed rows are returned', async () => {
      const { store, chair, plan } = await open()
      const appends = {
        plan: await plan(),
        base: 1,
        rows: [{ ...chair, update, clients: [], exclusive: true }],
      }
      const append = (agrees: boolean) =>
        store.forRelay.append([{ ...appends, canFollow: () => agrees }], NOW)
      const missed = [{ seq: 2, update, at: NOW, exclusive: true }]
      expect(await append(false)).toEqual([{ kind: 'appended', seq: 2 }])
      expect(await append(false)).toMatchObject([{ kind: 'moved', missed }])
      expect(await append(true)).toMatchObject([{ kind: 'appended', seq: 3, missed }])
    })

    test('[W6] access read in bulk equals access read one by one', async () => {
      const { db, store, chair, committee, person, plan } = await open()
      const plans = [await plan(), await plan(), await (await createWorld(db)).plan()] as const
      const [reader, removed] = [await person('reader'), await person('member')]
      await store.shares.setAllPlans(committee, reader.user, false)
      await store.shares.add(plans[0], [reader.user])
      await store.members.remove(committee, removed.user, NOW)
      const { id, user } = await store.apiTokens.create(committee, 'member', NOW)
      await store.apiTokens.bind(id, plans[1])
      const callers = [chair, reader, removed, { user, session: tokenSession(id) }, { ...chair, user }]
      const keys = plans.flatMap((one) => callers.map((caller) => ({ ...caller, plan: one })))
      const single = await Promise.all(
        keys.map((key) => store.permissions.of(key.plan, key.user, key.session, NOW)),
      )
      expect(single.filter((access) => access !== null)).toHaveLength(4)
      expect(await store.permissions.ofAll(keys, NOW)).toEqual(single)
    })

    test('an open transaction does not delay another committee', async () => {
      const { db, store, chair } = await open()
      const other = await otherCommittee(db, chair.committee)
      const batch = [{ plan: await other.plan(), base: 1, rows: [{ ...other.chair, update, clients: [] }] }]
      const outcomes = actAs({ store, now: () => NOW }, chair, anyRole, () =>
        store.forRelay.append(batch, NOW),
      )
      expect(await outcomes).toEqual([{ kind: 'appended', seq: 2 }])
    })

    test('an append survives a deadlock with an operation on two committees', async () => {
      const { db, store, committee, chair, plan } = await open()
      const other = await otherCommittee(db, committee)
      const [low, high] =
        (await lockOf(db, committee)) < (await lockOf(db, other.committee))
          ? [committee, other.committee]
          : [other.committee, committee]
      const batch = [
        { plan: await plan(), base: 1, rows: [{ ...chair, update, clients: [] }] },
        { plan: await other.plan(), base: 1, rows: [{ ...other.chair, update, clients: [] }] },
      ]
      let appended: unknown
      await store.transaction(
        async () => {
          // Whoever looks for the deadlock first is aborted.
          await db.execute("SET LOCAL deadlock_timeout = '10s'", [])
          appended = store.forRelay.append(batch, NOW)
          await expect
            .poll(() => db.execute('SELECT FROM pg_locks WHERE NOT granted', []), { timeout: 30_000 })
            .toMatchObject({ changes: 1 })
          await store.transaction(() => Promise.resolve(), { committee: low })
        },
        { committee: high },
      )
      expect(await appended).toMatchObject([{ seq: 2 }, { seq: 2 }])
    })

    test('a job is skipped while another relay runs it', async () => {
      const [first, second] = (await open()).dbs
      const ran: string[] = []
      const run = async (job: string) => second?.unlessRunning(job, async () => void ran.push(job))
      await first.unlessRunning('a', () => run('a').then(() => run('b')))
      await run('a')
      expect(ran).toEqual(['b', 'a'])
    })
  })
}
