import { describe, expect, test, vi } from 'vitest'
import { z } from 'zod'
import { randomId } from '../../server/store/secrets.ts'
import { ServerStatus } from '#shared/wire/routes/server.ts'
import { adopt, closeBallot, openBallot, UNANIMOUS, vote } from '../harness/adoption.ts'
import { type TestApp, Visitor } from '../harness/testApp.ts'

const DAY = 24 * 3_600_000
const YEAR = 365 * DAY

/** A page load on a device that shows this time. */
const visit = async (device: Visitor, time: number): Promise<ServerStatus> =>
  (await device.send('GET', `/server?clock=${time}`)).as(ServerStatus)

export function clockContract(open: () => Promise<TestApp>): void {
  async function setUp() {
    const app = await open()
    const chair = await app.chair()
    const member = await app.join(chair, 'member', '李文')
    const plan = await chair.plan()
    const readyz = async (): Promise<unknown> => {
      const response = await app.hono.request('/readyz')
      expect(response.status).toBe(200)
      return z.object({ warnings: z.unknown().optional() }).parse(await response.json()).warnings
    }
    return { app, chair, member, plan, readyz, start: app.clock }
  }

  async function readyToClose() {
    const world = await setUp()
    const ballot = await openBallot(world.chair, world.plan, [world.chair])
    await vote(world.chair, ballot, 'yes')
    const close = async (date: string): Promise<unknown> =>
      (await closeBallot(world.chair, ballot, { date })).body
    return { ...world, ballot, close }
  }

  describe('[O6] a wrong clock', () => {
    test('a year ahead, it refuses to close a vote and names its date, until it is put right', async () => {
      const { app, chair, plan, ballot, close, start } = await readyToClose()
      app.clock += YEAR
      const { round, fingerprint } = ballot
      const closing = {
        kind: 'round-closed',
        round,
        fingerprint,
        outcome: 'adopted',
        date: '2026-01-08',
      } as const
      expect((await chair.event(plan, closing)).body).toEqual({
        refusal: 'clock-wrong',
        serverDate: expect.stringMatching(/^2027-01-0[78]$/),
      })
      app.clock = start
      expect(await close('2026-01-08')).toMatchObject({ date: '2026-01-08' })
    })

    test('a server that was switched off for months works', async () => {
      const { app, chair, close } = await readyToClose()
      app.clock += 200 * DAY
      expect(await visit(chair, app.clock)).toMatchObject({ clockFault: null })
      // Also for a closing that waited on the device all that time.
      expect(await close('2026-01-08')).toMatchObject({ date: '2026-07-27' })
    })

    test.each(['2025-01-08', '2027-01-08'])('one device that shows %s refuses nothing', async (date) => {
      const { chair, close, readyz } = await readyToClose()
      expect(await visit(chair, Date.parse(date))).toMatchObject({ clockFault: null })
      expect(await readyz()).toBeUndefined()
      expect(await close(date)).toMatchObject({ date: '2026-01-08' })
    })

    test('two members’ devices outvote it, and strangers or one person’s two do not', async () => {
      const { app, chair, member, close, readyz, start } = await readyToClose()
      app.clock += 3 * DAY
      const { user, committee } = await chair.me()
      const phone = new Visitor(app)
      phone.cookie = `gongni=${await app.store.sessions.create(user.id, committee.id, start)}`
      for (const device of [chair, phone, new Visitor(app), new Visitor(app)]) await visit(device, start)
      expect(await readyz()).toBeUndefined()
      await visit(member, start)
      expect(await readyz()).toEqual(['clock-ahead-of-devices'])
      // The second date is what the server's own computer shows.
      for (const date of ['2026-01-08', '2026-01-11'])
        await expect(close(date)).rejects.toThrow('clock-wrong')
      app.clock = start
      expect(await readyz()).toBeUndefined()
    })

    test('a year behind the record, it warns and takes the blame for a right date', async () => {
      const { app, chair, plan, readyz, start } = await setUp()
      const warn = vi.spyOn(app.ops.log, 'warn')
      app.clock -= YEAR
      expect(await readyz()).toEqual(['clock-behind-record'])
      expect(await visit(chair, start)).toMatchObject({ clockFault: 'behind-record' })
      expect(warn.mock.calls).toMatchObject([[{ reason: 'behind-record' }, expect.stringContaining('clock')]])
      await expect(adopt(chair, plan)).rejects.toThrow('clock-wrong')
      app.clock = start
      expect(await readyz()).toBeUndefined()
      const tally = { ...UNANIMOUS, date: '2026-02-01' }
      await expect(adopt(chair, plan, { tally })).rejects.toThrow('date-invalid')
      await adopt(chair, plan)
    })

    test('events from when it ran ahead block nothing, and the chair can end the warning', async () => {
      const { app, chair, member, close, readyz, start } = await readyToClose()
      app.clock += YEAR
      await app.invite(chair, 'reader')
      app.clock = start
      expect(await close('2026-01-08')).toMatchObject({ date: '2026-01-08' })
      expect((await member.send('POST', '/server/clock')).said).toBe('403 not-allowed')
      expect(await readyz()).toEqual(['clock-behind-record'])
      await chair.send('POST', '/server/clock')
      expect(await readyz()).toBeUndefined()
      app.clock -= YEAR
      expect(await readyz()).toEqual(['clock-behind-record'])
    })

    test('sessions, invitations, requests to join and the trash survive it', async () => {
      const { app, chair, member, plan, start } = await setUp()
      const { user, committee } = await chair.me()
      const { token } = await app.invite(chair, 'reader')
      const ask = (name: string) =>
        app.store.joinRequests.add(randomId(), {
          committee: committee.id,
          name,
          code: '1234',
          device: '',
          plan: null,
          invite: null,
          created_at: app.clock,
          expires: app.clock + DAY,
        })
      await ask('周明')
      await chair.send('DELETE', `/plans/${plan}`)
      app.clock += 2 * YEAR
      const again = new Visitor(app)
      again.cookie = `gongni=${await app.store.sessions.create(user.id, committee.id, app.clock)}`
      await app.invite(again, 'reader')
      await ask('吴兰')
      app.clock = start
      for (const person of [chair, member]) expect((await person.send('GET', '/me')).said).toBe('200')
      expect((await new Visitor(app).send('POST', '/join', { token, name: '赵强' })).said).toBe('201')
      expect(await app.store.joinRequests.waiting(committee.id, start)).toHaveLength(2)
      expect(await app.store.plans.listDeleted(committee.id)).toMatchObject([{ id: plan }])
    })

    test('[H5] somebody removed while it is ahead cannot return by an invitation that seemed expired', async () => {
      const { app, chair, member, start } = await setUp()
      const { token } = await app.invite(chair, 'member')
      app.clock += YEAR
      await chair.send('DELETE', `/members/${(await member.me()).user.id}`)
      app.clock = start
      expect((await member.send('POST', '/join', { token, name: '李文' })).body).toMatchObject({
        reason: 'revoked',
      })
    })
  })
}
