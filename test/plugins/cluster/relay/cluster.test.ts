import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { awarenessFrame } from '../../../../server/relay/awareness/frames.ts'
import { DownloadLink } from '#shared/documents/export/formats.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { basisFrame } from '#shared/wire/messages.ts'
import { closeBallot, openBallot, vote } from '../../../harness/adoption.ts'
import { canRunCluster, on, startCluster, type TestCluster } from '../../../harness/cluster.ts'
import { textFor, withStore } from '../../../harness/testServer.ts'
import { type Client, openRaw } from '../../../harness/rawClient.ts'
import { RawExchange } from '../../../harness/rawExchange.ts'
import { foundCommittee, type Person } from '../../../harness/relayProcess.ts'
import { converged, Device, retype, stubBrowser, until } from '../../../harness/sessions.ts'
import { freshUpdate } from '../../../harness/writing.ts'

const TEXT = '举办女职工讲座，经费3000元。'
const WAIT = { timeout: 30_000 }

let cluster: TestCluster
/** They use different relays. */
let chair: Person
let member: Person

async function connect(person: Person, plan: PlanId): Promise<Client> {
  const client = await openRaw(person, plan)
  onTestFinished(() => client.close())
  await saved(client)
  return client
}

async function openOnBoth(second = member) {
  const plan = await chair.createPlan(TEXT)
  return { plan, a: await connect(chair, plan), b: await connect(second, plan) }
}

const saved = (client: Client): Promise<void> => client.until(() => client.acked === client.sent)
const headOf = (plan: PlanId): Promise<number> => withStore(chair.server, ({ log }) => log.head(plan))
const presenceSeenBy = (client: Client): string => Buffer.concat(client.awareness).toString()
const announce = (from: Client, client: number): void =>
  from.raw(awarenessFrame([{ client, clock: 1, json: `{"id":${client}}` }]))

describe.runIf(canRunCluster)('two relays', () => {
  beforeAll(async () => {
    cluster = await startCluster({ relays: 2, environment: { GONGNI_LOG_LEVEL: 'info' } })
    chair = await foundCommittee(cluster.relay(0))
    member = on(cluster.relay(1), await chair.bring('member', '李老师'))
  })
  afterAll(() => cluster.remove())

  test('the other relay’s start link cannot create a second committee', async () => {
    const body = { token: member.server.startToken, committee: '另一个工会', chair: '某人' }
    expect(await (await member.request('POST', '/start', body)).json()).toEqual({ refusal: 'link-used' })
  })

  test('a download link works on another relay, and not when it is altered', async () => {
    const created = await chair.request('POST', `/plans/${await chair.createPlan(TEXT)}/downloads`, {
      format: 'md',
    })
    const link = member.server.url + DownloadLink.parse(await created.json()).path
    expect(await (await fetch(link)).text()).toContain(TEXT)
    expect((await fetch(link.slice(0, -2))).status).toBe(404)
  })

  describe.each(['up', 'down'])('while Redis is %s', (redis) => {
    if (redis === 'down') {
      beforeAll(() => cluster.redis.stop())
      afterAll(() => cluster.redis.start())
    }

    test('a saved edit reaches open connections, and a new request sees it at once', async () => {
      const { plan, a, b } = await openOnBoth()
      a.type('第一处')
      await b.until(() => b.text().includes('第一处'))
      a.type('第二处')
      await saved(a)
      const http = new RawExchange(member, plan)
      const [text] = await Promise.all([textFor(member, plan), http.pull()])
      expect([text, http.text()]).toEqual([a.text(), a.text()])
    })

    test('[W2] an update that arrives at both relays is stored once', async () => {
      const { plan, a, b } = await openOnBoth(on(member.server, chair))
      const update = freshUpdate(a.doc, '只有一次')
      for (const client of [a, b]) client.update(update)
      await Promise.all([saved(a), saved(b)])
      expect([await headOf(plan), a.refused, b.refused]).toEqual([2, [], []])
    })

    test.each([
      { exclusive: false, stale: 0 },
      { exclusive: true, stale: 1 },
    ])(
      '[L7] of two crossing edits, $stale must merge first (exclusive: $exclusive)',
      async ({ exclusive, stale }) => {
        const { plan, a, b } = await openOnBoth()
        for (const client of [a, b]) {
          client.raw(basisFrame({ seq: 1, graceMs: 60_000, exclusive, madeAt: 0 }))
          client.type('同时')
        }
        for (const client of [a, b]) await client.until(() => client.acked + client.stale === client.sent)
        expect([a.stale + b.stale, await headOf(plan)]).toEqual([stale, 3 - stale])
      },
    )

    test('[W6] a freeze and votes reach both relays, each event once and in order', async () => {
      const { plan, a, b } = await openOnBoth()
      const ballot = await openBallot(chair, plan, [chair, member])
      b.type('迟到的修改')
      await b.until(() => b.access?.stage === 'ballot' && b.refused.length > 0)
      await Promise.all([vote(chair, ballot, 'yes'), vote(member, ballot, 'yes')])
      await closeBallot(chair, ballot)
      for (const client of [a, b]) {
        await client.until(() => client.access?.stage === 'adopted' && client.records.includes(4))
        expect(client.records).toEqual([1, 2, 3, 4])
      }
      expect([b.refused[0]?.code, await headOf(plan)]).toEqual(['plan-frozen', 1])
    })

    test('[H3] a role change and a removal reach the other relay', async () => {
      const leaver = on(member.server, await chair.shareAll(await chair.bring('member', `赵老师${redis}`)))
      const { a, b } = await openOnBoth(leaver)
      await chair.request('PATCH', `/members/${leaver.me.user.id}`, { role: 'reader' })
      await b.until(() => b.access?.role === 'reader')
      await chair.request('DELETE', `/members/${leaver.me.user.id}`)
      await b.until(() => b.closed !== null)
      expect([a.closed, b.closed]).toEqual([null, 1008])
    })
  })

  test('[W11] after Redis is back, presence crosses relays and a client id keeps its user', async () => {
    const plan = await chair.createPlan(TEXT)
    const b = await connect(member, plan)
    announce(b, 7)
    const writers = async (): Promise<unknown> =>
      (await chair.request('GET', `/plans/${plan}/writers`)).json()
    await expect.poll(writers, WAIT).toMatchObject([{ online: false }, { online: true }])
    const a = await connect(chair, plan)
    await a.until(() => presenceSeenBy(a).includes('李老师'))
    announce(a, 7)
    announce(a, 8)
    await b.until(() => presenceSeenBy(b).includes('周主席'))
    expect(presenceSeenBy(b)).toContain('"id":8')
    b.close()
    await a.until(() => presenceSeenBy(a).includes('\u0004null'))
    await expect.poll(writers, WAIT).toMatchObject([{}, { online: false, syncedAt: expect.any(Number) }])
    expect(chair.server.log.match(/REDIS_URL/g)).toHaveLength(1)
  })

  test('[L7] the same correction, made offline and on another relay, is merged into one', async () => {
    const [desk, laptop] = [new Device(chair), new Device(member)]
    stubBrowser(desk, laptop)
    const plan = await chair.createPlan(TEXT)
    const [a, b] = [await desk.open(plan), await laptop.open(plan)]
    await converged(a, b)
    laptop.cut()
    await until(() => !b.facts.get().connected)
    for (const session of [a, b]) retype(session, '3000', '5000')
    await converged(a)
    laptop.network = 'online'
    expect(await converged(a, b)).toBe('举办女职工讲座，经费5000元。')
  })
})
