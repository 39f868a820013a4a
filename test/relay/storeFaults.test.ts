/** Injects the SQL faults of sqlFaults.test.ts into multi-plan batches, background jobs and the CLI. */
import { expect, onTestFinished, test, vi } from 'vitest'
import * as Y from 'yjs'
import { token } from '../../server/cli/token.ts'
import { materializeVersions } from '../../server/store/history/materialize.ts'
import type { SqliteConnection } from '../../server/store/sqlite/connection.ts'
import { SqliteDatabase } from '../../server/store/sqlite/sqliteDatabase.ts'
import type { PlanAppends } from '../../server/store/text/textStore.ts'
import { BODY } from '#shared/text/schema.ts'
import { contentOf, type Fault, FAULTS, FaultySql } from '../harness/faultySql.ts'
import { InProcessRelay } from '../harness/inProcessRelay.ts'
import type { Member } from '../harness/members.ts'
import { paragraphOf } from '../harness/rawClient.ts'
import { TestApp } from '../harness/testApp.ts'

// The relay's periodic queries would shift the count of statements.
vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })

const NOW = Date.UTC(2026, 0, 8, 9)

function openStore() {
  const local = new InProcessRelay()
  onTestFinished(() => local.close())
  return { local, store: local.store, sql: new FaultySql(local.db) }
}

/** Replaces a new plan's text, which claims a client id, appends a row and records a version. */
async function rewriteBatch(local: InProcessRelay, who: Member): Promise<PlanAppends> {
  const plan = await local.plan(`${'全年新建兴趣小组。'.repeat(9)}\n`)
  // The first text is an hour old, so a version is due.
  local.db.run('UPDATE log SET at = ? WHERE plan = ?', NOW - 3_600_000, plan)
  const { doc } = await local.store.texts.load(plan)
  const [body, known] = [doc.getXmlFragment(BODY), Y.encodeStateVector(doc)]
  body.delete(0, body.length)
  body.insert(0, [paragraphOf('重写')])
  const update = Y.encodeStateAsUpdate(doc, known)
  return { plan, base: 1, rows: [{ ...who, update, clients: [doc.clientID] }] }
}

/** How many of the client id, the row and the version are stored. */
async function partsOf({ store }: InProcessRelay, { plan, rows }: PlanAppends): Promise<number> {
  const owners = await Promise.all(
    rows.flatMap(({ clients }) => clients.map((id) => store.clientIds.owner(plan, id))),
  )
  const { seq } = await store.texts.stored(plan)
  return owners.filter((owner) => owner !== null).length + (seq - 1) + (await store.versions.all(plan)).length
}

test.each(FAULTS)(
  '[W1][P7] $name at each statement of a multi-plan batch: each plan is stored atomically and independently',
  async (fault) => {
    const { local, store, sql } = openStore()
    const refused = await rewriteBatch(local, local.member('delegate'))
    const seen = new Set<string>()
    // A refused plan splits the batch before any fault; otherwise the fault splits it.
    for (const between of [[], [refused]])
      for (let nth = 0, wasInjected = true; wasInjected; nth++) {
        const member = local.member('member')
        const batch = [await rewriteBatch(local, member), ...between, await rewriteBatch(local, member)]
        sql.arm(nth, fault)
        const outcomes = await store.forRelay.append(batch, NOW).catch(() => null)
        wasInjected = sql.disarm()
        seen.add(outcomes?.map(({ kind }) => kind).join() ?? 'thrown')
        for (const [index, one] of batch.entries()) {
          const isStored =
            outcomes?.[index]?.kind === 'appended' || (fault.afterCommit === true && one !== refused)
          expect([nth, index, await partsOf(local, one)]).toEqual([nth, index, isStored ? 3 : 0])
          if (isStored || one === refused) continue
          expect(await store.forRelay.append([one], NOW)).toEqual([{ kind: 'appended', seq: 2 }])
          expect(await partsOf(local, one)).toBe(3)
        }
      }
    const alone =
      fault.endsTransaction || fault.afterCommit === true
        ? []
        : ['failed,refused,appended', 'appended,failed,appended', 'appended,refused,failed']
    expect(seen).toEqual(new Set(['thrown', 'appended,appended', 'appended,refused,appended', ...alone]))
  },
)

/** Fails each statement in turn until `work` succeeds. `work` arms the fault at the nth statement. */
async function failEach(db: SqliteConnection, fault: Fault, work: (nth: number) => unknown): Promise<void> {
  const before = contentOf(db)
  for (let nth = 0; ; nth++) {
    try {
      await work(nth)
    } catch (cause) {
      expect(cause).toMatchObject({ errcode: fault.code })
      if (fault.afterCommit !== true) expect(contentOf(db)).toEqual(before)
      continue
    }
    expect(nth).toBeGreaterThanOrEqual(fault.afterCommit === true ? 1 : 3)
    return
  }
}

test.each(FAULTS)(
  '[P7][W15] $name at each statement of compaction and materialization rolls back, and a retry succeeds',
  async (fault) => {
    const { local, store, sql } = openStore()
    // Its access polling would take the fault while the work waits for a worker.
    await local.relay.close()
    const { db } = local
    const one = await rewriteBatch(local, local.chair)
    const { plan } = one
    const textAt = async (seq?: number): Promise<string> =>
      (await store.texts.load(plan, seq)).doc.getXmlFragment(BODY).toJSON()
    const first = await textAt()
    await store.forRelay.append([one], NOW)
    for (const work of [() => local.compact(plan), () => materializeVersions(store, plan, NOW)])
      await failEach(db, fault, async (nth) => {
        sql.arm(nth, fault)
        await work()
        expect(sql.disarm()).toBe(false)
      })
    expect([(await store.texts.load(plan)).tail, await textAt(1), await textAt()]).toEqual([
      0,
      first,
      '<paragraph>重写</paragraph>',
    ])
    expect(await store.versions.list(plan)).toMatchObject([{ upto: 1, kind: 'hourly' }])
    expect(await store.versions.pendingPlans()).toEqual([])
  },
)

test('[H8] a fault while creating or revoking a token writes and prints nothing, and a retry succeeds', async () => {
  const app = new TestApp()
  const plan = await (await app.chair()).plan()
  const printed = vi.spyOn(console, 'log').mockImplementation(() => undefined)
  const transaction = vi.spyOn(SqliteDatabase.prototype, 'transaction')
  onTestFinished(() => void vi.restoreAllMocks())
  for (const fault of FAULTS.filter(({ afterCommit }) => afterCommit !== true)) {
    const run = (...words: string[]): Promise<void> =>
      failEach(app.db, fault, async (nth) => {
        // The command opens a database of its own.
        transaction.mockImplementationOnce(function (this: SqliteDatabase, work) {
          new FaultySql(this.connection, { reads: false }).arm(nth, fault)
          return this.transaction(work)
        })
        expect(await token(['--data', app.folder, ...words])).toBe(0)
      })
    printed.mockClear()
    for (const where of [plan, 'new']) await run('--plan', where, '--role', 'member')
    expect(printed).toHaveBeenCalledTimes(2)
    const made = await app.store.apiTokens.list()
    expect(made).toMatchObject([{ plans: 1 }, { plans: 1 }])
    for (const { id } of made) await run('revoke', id)
    expect(await app.store.apiTokens.list()).toEqual([])
  }
})
