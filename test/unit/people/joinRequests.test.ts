import { expect, test } from 'vitest'
import { createCommittee } from '../../../server/features/people/founding.ts'
import {
  JOIN_REQUEST_MS,
  MAX_JOIN_REQUESTS_PER_MINUTE,
  MAX_WAITING_REQUESTS,
} from '#shared/plan/validation/limits.ts'
import { identify, openBallot } from '../../harness/adoption.ts'
import { newId, Visitor } from '../../harness/testApp.ts'
import { committee } from '../adoption/committee.ts'
import { consult, plansOf } from './guests.ts'
import { ask, decide, waitingFor } from './requests.ts'

test('[H11] a request grants nothing until the chair approves, and then signs one browser in', async () => {
  const { app, chair, member, plan } = await committee()
  const { visitor, token, code, poll } = await ask(app, { name: '孙新', plan })
  expect([await poll(), visitor.cookie]).toEqual(['waiting', ''])
  expect(JSON.stringify(app.db.all('SELECT * FROM join_requests'))).not.toContain(token)
  const [row] = await waitingFor(chair)
  expect(row).toMatchObject({ name: '孙新', code, claim: 'none', signsInAs: null, plan: { id: plan } })
  expect(await waitingFor(member)).toEqual([])
  expect(await decide(member, row)).toBe('404 not-found')

  expect(await decide(chair, row)).toBe('200')
  expect(await poll()).toBe('approved')
  expect(await plansOf(visitor)).toEqual([plan])
  expect(await visitor.me()).toMatchObject({ guest: true })
  expect(await poll(new Visitor(app))).toBe('waiting')
})

test('[H11] a request that is declined, withdrawn or too old admits nobody', async () => {
  const { app, chair } = await committee()
  const [declined, withdrawn, old] = [
    await ask(app, { name: 'A' }),
    await ask(app, { name: 'B' }),
    await ask(app, { name: 'C' }),
  ]
  const rows = await waitingFor(chair)
  expect(await decide(chair, rows[0], { standing: 'guest' })).toBe('400 malformed')
  await decide(chair, rows[0], { approve: false })
  expect(await declined.poll()).toBe('declined')
  await withdrawn.visitor.send('POST', '/join-requests/withdraw', { token: withdrawn.token })
  expect(await waitingFor(chair)).toEqual([rows[2]])
  app.clock += JOIN_REQUEST_MS
  for (const row of rows) expect(await decide(chair, row)).toBe('404 not-found')
  expect(await old.poll()).toBe('waiting')
})

test('[H11] the chair is warned of a voter’s, a member’s and a roster name', async () => {
  const { app, chair, member, delegate, plan } = await committee()
  await chair.send('POST', '/roster', { names: ['王芳'] })
  const claimant = await ask(app, { name: '王芳', invite: await consult(chair, plan) })
  await openBallot(chair, plan, [chair, member, delegate])
  for (const name of ['陈 静', '赵强']) await ask(app, { name, plan })
  const rows = await waitingFor(chair)
  expect(rows.map(({ name, claim, signsInAs }) => [name, claim, signsInAs])).toEqual([
    ['王芳', 'roster', null],
    ['赵强', 'member', 'reader'],
    ['陈 静', 'voter', 'delegate'],
  ])
  await decide(chair, rows[0])
  await claimant.poll()
  expect(await claimant.visitor.me()).toMatchObject({ user: { name: '王芳' }, role: 'delegate' })
})

test('[H11] of two requests in one new name, the second needs a fresh look', async () => {
  const { app, chair } = await committee()
  await ask(app, { name: '孙新' })
  await ask(app, { name: '孙新' })
  const [first, second] = await waitingFor(chair)
  expect(first?.code).not.toBe(second?.code)
  expect([await decide(chair, first), await decide(chair, second)]).toEqual(['200', '409 conflict'])
})

test('[H11] the first device approves a second, but gains no plan by it', async () => {
  const { app, chair, plan } = await committee()
  const first = new Visitor(app)
  await first.send('POST', '/join', {
    token: (await app.invite(chair, 'delegate', plan)).token,
    name: '孙新',
  })
  const { visitor, poll } = await ask(app, { name: '孙新', plan: await chair.plan() })
  const [row] = await waitingFor(first)
  expect(row?.plan).toBeNull()
  await decide(first, row)
  await poll()
  expect(await identify(visitor)).toEqual(await identify(first))
  expect(await plansOf(visitor)).toEqual([plan])
})

test('[H11] an unused approval ends when the person’s devices are signed out', async () => {
  const { app, chair, delegate } = await committee()
  const { poll } = await ask(app, { name: '陈静' })
  await decide(delegate, (await waitingFor(delegate))[0])
  await chair.send('POST', `/members/${(await identify(delegate)).id}/logins`, { endOthers: true })
  expect(await poll()).toBe('declined')
})

test('[H11] among several committees a request reaches one, and its answer reveals nothing', async () => {
  const { app, chair, plan } = await committee()
  await app.store.transaction(() =>
    createCommittee(app.store, { committee: '河西街道工会', chair: '何西' }, app.clock),
  )
  expect((await new Visitor(app).send('POST', '/join-requests', { name: 'A' })).said).toBe(
    '400 committee-required',
  )
  const targets = [
    { plan },
    { committee: '青杨路小学' },
    { committee: '河西街道工会' },
    { committee: '没有的工会' },
    { plan: newId() },
  ]
  for (const [index, target] of targets.entries())
    expect(await (await ask(app, { name: `N${index}`, ...target })).poll()).toBe('waiting')
  expect((await waitingFor(chair)).map(({ name }) => name)).toEqual(['N0', 'N1'])
})

test('[H11] requests are limited per address and per committee, and strangers cannot crowd out the invited', async () => {
  const { app, chair, plan } = await committee()
  const invite = await consult(chair, plan)
  const send = async (host: number, body = {}): Promise<string> =>
    (
      await new Visitor(app).send(
        'POST',
        '/join-requests',
        { name: newId(), ...body },
        { address: `192.0.2.${host}` },
      )
    ).said
  for (let count = 0; count < MAX_WAITING_REQUESTS; count += 1)
    expect(await send(Math.floor(count / MAX_JOIN_REQUESTS_PER_MINUTE))).toBe('201')
  expect([await send(0, { invite }), await send(200), await send(200, { invite })]).toEqual([
    '429 too-many',
    '429 too-many',
    '201',
  ])
  expect(await send(201, { name: '\u200b' })).toBe('400 malformed')
})
