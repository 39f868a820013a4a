import { afterAll, expect, test } from 'vitest'
import { DownloadLink } from '#shared/documents/export/formats.ts'
import { DeviceRow } from '#shared/wire/routes/devices.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { beside, startTestServer, textFor } from '../harness/testServer.ts'
import { openRaw } from '../harness/rawClient.ts'
import { storeOn } from '../harness/store.ts'

const { server, chair } = await startTestServer()
afterAll(() => server.remove())

test.each(['unsharing', 'narrowing', 'another process', 'demotion', 'signing out'] as const)(
  '[H9] %s closes the socket and invalidates download links',
  async (cause) => {
    const [plan, other] = [await chair.createPlan(SCHOOL_YEAR), await chair.createPlan(SCHOOL_YEAR)]
    const { token } = await (cause === 'demotion'
      ? chair.invite('member', other)
      : chair.invite('delegate', cause === 'narrowing' ? null : plan))
    const person = await chair.join(token, cause)
    const { id } = person.me.user
    if (cause === 'narrowing') await chair.shareAll(person)
    const client = await openRaw(person, plan)
    const link = await person.request('POST', `/plans/${plan}/downloads`, { format: 'md' })
    const { path } = DownloadLink.parse(await link.json())
    const devices = await chair.request('GET', `/members/${id}/devices`)
    const [device] = DeviceRow.array().parse(await devices.json())

    const actions = {
      unsharing: () => chair.request('PATCH', `/plans/${plan}/audience`, { users: [id], shared: false }),
      narrowing: () => chair.request('PATCH', '/access', { users: [id], allPlans: false }),
      'another process': () => beside(server, (db) => storeOn(db).shares.remove(plan, [id])),
      demotion: () => chair.request('PATCH', `/members/${id}`, { role: 'delegate' }),
      'signing out': () => chair.request('DELETE', `/members/${id}/devices/${device?.id}`),
    }
    await actions[cause]()
    await client.until(() => client.closed !== null)
    await expect(textFor(person, plan)).rejects.toThrow(cause === 'signing out' ? '401' : '404')
    expect((await fetch(server.url + path)).status).toBe(404)
  },
)
