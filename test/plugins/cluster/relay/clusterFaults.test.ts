import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { digestRequestFrame } from '#shared/wire/messages.ts'
import { SCHOOL_YEAR } from '../../../fixtures/plans.ts'
import { sampled, scenario } from '../../../harness/cases.ts'
import { canRunCluster, startCluster, type TestCluster } from '../../../harness/cluster.ts'
import { CommitProxy } from '../../../harness/commitProxy.ts'
import { storedDoc, NO_QUOTAS, withStore } from '../../../harness/testServer.ts'
import { foundCommittee, type Person } from '../../../harness/relayProcess.ts'
import { Writer } from '../../../harness/writer.ts'

const WRITERS = sampled(12, 30)
const WAIT = { timeout: 60_000, interval: 20 }

const proxy = new CommitProxy()
let cluster: TestCluster
let chair: Person
let members: Person[]

/** Waits until `count` writers have had two more words saved. */
async function progress(writers: Writer[], count = WRITERS): Promise<void> {
  const goals = writers.map((writer) => ({ writer, acks: writer.acks + 2 }))
  await vi.waitUntil(() => goals.filter(({ writer, acks }) => writer.acks >= acks).length >= count, WAIT)
}

const FAULTS: Record<string, (writers: Writer[], seed: number) => Promise<unknown>> = {
  'a relay is killed': async (writers, seed) => {
    await cluster.relay(seed).stop('SIGKILL')
    await progress(writers).finally(() => cluster.relay(seed).start())
  },
  'a relay is paused while it holds locks': async (writers) => {
    await proxy.withhold()
    process.kill(cluster.relay(0).pid(), 'SIGSTOP')
    await progress(writers, WRITERS / 6).finally(() => process.kill(cluster.relay(0).pid(), 'SIGCONT'))
  },
  'a commit succeeds and its response is lost': () => proxy.loseResponse(),
  'Redis is stopped': async (writers) => {
    await cluster.redis.stop()
    await progress(writers).finally(() => cluster.redis.start())
  },
  'PostgreSQL crashes and restarts': async () => {
    await cluster.postgres.stop()
    await expect.poll(async () => (await fetch(`${cluster.url}/readyz`)).status, WAIT).toBe(503)
    await cluster.postgres.start()
  },
}

async function writeThrough(fault: (typeof FAULTS)[string], seed: number): Promise<void> {
  // nginx would avoid a relay that failed in the previous case.
  await cluster.nginx.stop()
  await cluster.nginx.start()
  const plans = [await chair.createPlan(SCHOOL_YEAR), await chair.createPlan(SCHOOL_YEAR)]
  const groups = plans.map((plan) => ({
    plan,
    group: members.map(
      (member, n) => new Writer(member, plan, { name: `${n}`, via: cluster.url, keepsDoc: n % 2 === 0 }),
    ),
  }))
  const writers = groups.flatMap(({ group }) => group)
  try {
    await progress(writers)
    await fault(writers, seed)
    await progress(writers)
    await Promise.all(writers.map((writer) => writer.finish()))
    for (const { plan, group } of groups) {
      const stored = (await storedDoc(cluster.relay(1), plan)).getXmlFragment('body').toJSON()
      const promised = group.flatMap((writer) => writer.promised)
      expect(promised.filter((word) => stored.split(word).length !== 2)).toEqual([])
      for (const { client, refusals } of group) {
        await expect.poll(() => client.text(), WAIT).toBe(stored)
        client.raw(digestRequestFrame())
        await client.until(() => client.digests > 0)
        expect([client.wrongDigests, refusals]).toEqual([0, []])
      }
    }
  } finally {
    for (const writer of writers) writer.close()
  }
}

describe.runIf(canRunCluster)(`three relays behind nginx, ${WRITERS} writers`, () => {
  beforeAll(async () => {
    cluster = await startCluster({
      environment: { ...NO_QUOTAS, GONGNI_LOG_LEVEL: 'warn' },
      databaseUrl: (url, nth) =>
        nth === 0 ? proxy.listen(`${url}&idle_in_transaction_session_timeout=2000`) : url,
    })
    chair = await foundCommittee(cluster.relay(1))
    members = await Promise.all(
      Array.from({ length: WRITERS / 2 }, (_, n) => chair.bring('member', `委员${n}`)),
    )
  })
  afterAll(() => cluster.remove())

  for (const [name, fault] of Object.entries(FAULTS))
    scenario({
      title: `[P1][P4] ${name}: nothing acknowledged is lost and digests agree`,
      test: 1,
      soak: 50,
      limit: 120_000,
      run: (seed) => writeThrough(fault, seed),
    })

  test('[O4] afterwards every log verifies', async () => {
    expect(await withStore(cluster.relay(1), (store) => store.verify())).toHaveProperty('updates')
  })
})
