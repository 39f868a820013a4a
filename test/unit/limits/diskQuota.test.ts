import { expect, onTestFinished, test, vi } from 'vitest'
import * as Y from 'yjs'
import { TokenBucket } from '../../../server/ops/limits/tokenBucket.ts'
import { SCHEMA_VERSION } from '#shared/text/schema.ts'
import { SCHOOL_YEAR } from '../../fixtures/plans.ts'
import { InProcessRelay } from '../../harness/inProcessRelay.ts'
import { Client, ready } from '../../harness/rawClient.ts'

const saved = (client: Client): Promise<void> => client.until(() => client.acked === client.sent)

test('[P7] writes over the disk quota are held until it refills, while reading and other users continue', async () => {
  const here = new InProcessRelay()
  onTestFinished(() => here.close())
  let now = 0
  const bucket = new TokenBucket(1, 1_000, () => now)
  const { diskQuota: storage } = here.relay
  const forUser = storage.forUser.bind(storage)
  const flooder = here.member('member')
  vi.spyOn(storage, 'forUser').mockImplementation((user, session) =>
    user === flooder.user ? bucket : forUser(user, session),
  )
  const plan = await here.plan(SCHOOL_YEAR)
  const join = async (member: typeof flooder): Promise<Client> => {
    const client = new Client(here.dial(plan, member, SCHEMA_VERSION), new Y.Doc())
    await ready(client)
    return client
  }
  const [flood, other] = [await join(flooder), await join(here.chair)]

  flood.type('满'.repeat(1_000))
  await saved(flood)
  const { acked } = flood
  flood.type('后来一')
  flood.type('后来二')
  for (const words of ['照常一', '照常二']) {
    other.type(words)
    await saved(other)
    await flood.until(() => flood.text().includes(words))
  }
  expect([flood.acked, flood.refused, flood.closed]).toEqual([acked, [], null])
  expect(other.text()).not.toContain('后来')

  now += 10_000
  await saved(flood)
  await other.until(() => other.text() === flood.text())
  expect(other.text()).toContain('后来二')
  expect(here.faults).toEqual([])
})
