import { expect, test } from 'vitest'
import { UserId } from '#shared/plan/ids.ts'
import { PRESETS } from '#shared/record/adoption/presets.ts'
import { roundResult } from '#shared/record/adoption/rounds.ts'
import {
  adopt,
  closeBallot,
  identify,
  openBallot,
  post,
  UNANIMOUS,
  vote,
  withdraw,
} from '../../harness/adoption.ts'
import { newId } from '../../harness/testApp.ts'
import { committee } from './committee.ts'

const HOUR = 3_600_000

test('[V3] a changed vote counts once, and a double vote is refused', async () => {
  const { app, chair, member, plan, voters, stage, rounds, expectRefusal } = await committee()
  const ballot = await openBallot(chair, plan, voters)
  expect(await stage()).toBe('ballot')
  const first = await vote(member, ballot, 'no')
  await expectRefusal('already-voted', () => vote(member, ballot, 'no'))
  await vote(member, ballot, 'yes', { replaces: first.id })
  await expectRefusal('already-voted', () => vote(member, ballot, 'abstain', { replaces: first.id }))
  await vote(chair, ballot, 'yes')
  await closeBallot(chair, ballot, { date: '2001-01-01' })
  expect((await rounds()).map(roundResult)).toMatchObject([{ eligible: 3, present: 2, yes: 2, no: 0 }])
  expect(await rounds()).toMatchObject([{ status: 'adopted', end: { date: '2026-01-08' } }])
  expect(await stage()).toBe('adopted')
  expect(await app.store.verify()).not.toHaveProperty('corruption')
})

test('[V3] refuses a vote for another person, from outside the roster or on another text', async () => {
  const { app, chair, member, delegate, plan, expectRefusal } = await committee()
  const ballot = await openBallot(chair, plan, [member, delegate])
  const voter = (await identify(delegate)).id
  const newcomer = await app.join(chair, 'member', '孙新')
  await expectRefusal('not-allowed', () => vote(member, ballot, 'yes', { voter }))
  await expectRefusal('not-on-roster', () => vote(chair, ballot, 'yes'))
  await expectRefusal('not-on-roster', () => vote(newcomer, ballot, 'yes'))
  await expectRefusal('text-changed', () => vote(member, ballot, 'yes', { fingerprint: '0'.repeat(64) }))
})

test('[V3] refuses votes during the notice, at the deadline and after the close', async () => {
  const { app, chair, member, plan, voters, expectRefusal } = await committee()
  const [opensAt, closesAt] = [app.clock + HOUR, app.clock + 2 * HOUR]
  const ballot = await openBallot(chair, plan, voters, { opensAt, closesAt })
  await expectRefusal('vote-not-open', () => vote(member, ballot, 'yes'))
  app.clock = opensAt
  await vote(chair, ballot, 'yes')
  app.clock = closesAt
  await expectRefusal('vote-closed', () => vote(member, ballot, 'yes'))
  await closeBallot(chair, ballot, { outcome: 'no-quorum' })
  app.clock = opensAt
  await expectRefusal('vote-closed', () => vote(member, ballot, 'yes'))
})

test("[V3] a telephone vote is marked, and the voter's own vote overrides it", async () => {
  const { chair, reader, plan, rounds, expectRefusal } = await committee()
  const ballot = await openBallot(chair, plan, [chair, reader])
  const voter = (await identify(reader)).id
  const counted = async () => (await rounds())[0]?.votes.get(voter)
  const logged = await vote(chair, ballot, 'yes', { voter })
  expect(await counted()).toMatchObject({
    choice: 'yes',
    byTelephone: true,
    author: (await identify(chair)).id,
  })
  const own = await vote(reader, ballot, 'no', { replaces: logged.id })
  expect(await counted()).toMatchObject({ choice: 'no', byTelephone: false })
  await expectRefusal('already-voted', () => vote(chair, ballot, 'yes', { voter, replaces: own.id }))
})

test('[V1] absent is not yes, and removing a voter does not shrink the roster', async () => {
  const { chair, member, delegate, reader, plan, voters, stage, rounds, expectRefusal } = await committee()
  const ballot = await openBallot(chair, plan, [...voters, reader])
  await Promise.all([
    vote(chair, ballot, 'yes'),
    vote(member, ballot, 'yes'),
    vote(delegate, ballot, 'abstain'),
  ])
  expect((await chair.send('DELETE', `/members/${(await identify(reader)).id}`)).status).toBe(200)
  await expectRefusal('conflict', () => closeBallot(chair, ballot))
  await closeBallot(chair, ballot, { outcome: 'rejected', note: '经费有分歧' })
  expect(await rounds()).toMatchObject([{ status: 'rejected', eligible: 4, end: { reason: '经费有分歧' } }])
  expect(await stage()).toBe('draft')
})

test('[V4] closes before the deadline only when the missing votes cannot matter', async () => {
  const { app, chair, member, delegate, reader, plan, voters, stage, expectRefusal } = await committee()
  const terms = { rule: PRESETS.residents.rule, closesAt: app.clock + HOUR }
  const ballot = await openBallot(chair, plan, [...voters, reader], terms)
  const against = await vote(delegate, ballot, 'no')
  await expectRefusal('votes-outstanding', () => closeBallot(chair, ballot, { outcome: 'no-quorum' }))
  await Promise.all([vote(chair, ballot, 'yes'), vote(member, ballot, 'yes')])
  await expectRefusal('votes-outstanding', () => closeBallot(chair, ballot))
  await vote(delegate, ballot, 'yes', { replaces: against.id })
  await closeBallot(chair, ballot)
  expect(await stage()).toBe('adopted')
})

test('a withdrawn round keeps its reason, and its votes do not reach the next', async () => {
  const { chair, member, delegate, plan, voters, stage, rounds, expectRefusal } = await committee()
  const first = await openBallot(chair, plan, voters)
  await vote(member, first, 'yes')
  await expectRefusal('malformed', () => withdraw(chair, first, ' '))
  await withdraw(chair, first, '漏了预算')
  expect(await stage()).toBe('draft')
  await openBallot(chair, plan, voters)
  await expectRefusal('vote-closed', () => vote(delegate, first, 'yes'))
  expect(await rounds()).toMatchObject([
    { status: 'withdrawn', end: { reason: '漏了预算' } },
    { status: 'open' },
  ])
  expect((await rounds())[1]?.votes.size).toBe(0)
  const earlier = `/plans/${plan}/frozen?round=${first.round}`
  expect((await member.send('GET', earlier)).body).toMatchObject({ round: first.round })
  expect((await delegate.send('GET', earlier)).said).toBe('403 not-allowed')
})

test('only the chair runs a round, and cannot replace its votes with a tally', async () => {
  const { chair, member, plan, voters, expectRefusal } = await committee()
  await expectRefusal('not-allowed', () => openBallot(member, plan, voters))
  const ballot = await openBallot(chair, plan, voters)
  await expectRefusal('not-allowed', () => closeBallot(member, ballot, { outcome: 'no-quorum' }))
  await expectRefusal('not-allowed', () => withdraw(member, ballot))
  await expectRefusal('not-allowed', () =>
    post(chair, plan, { kind: 'tally-entered', ...ballot, tally: UNANIMOUS }),
  )
  await expectRefusal('plan-frozen', () => adopt(chair, plan))
})

test('validates the terms, and takes names from the committee', async () => {
  const { app, chair, member, plan, voters, rounds, expectRefusal } = await committee()
  const withVoter = (id: UserId | null) =>
    openBallot(chair, plan, [member], { roster: [{ id, name: '别人' }] })
  await expectRefusal('roster-invalid', () => openBallot(chair, plan, [member, member]))
  await expectRefusal('roster-invalid', () => openBallot(chair, plan, voters, { eligible: 1 }))
  await expectRefusal('roster-invalid', () => withVoter(null))
  await expectRefusal('roster-invalid', () => withVoter(UserId.parse(newId())))
  await expectRefusal('date-invalid', () => openBallot(chair, plan, voters, { closesAt: app.clock }))
  await expectRefusal('malformed', () => openBallot(chair, plan, voters, { rule: PRESETS.congress.rule }))
  await withVoter((await identify(member)).id)
  expect(await rounds()).toMatchObject([{ roster: [{ name: '李文' }] }])
})
