import { expect, test } from 'vitest'
import type { EventId } from '#shared/plan/ids.ts'
import { PRESETS } from '#shared/record/adoption/presets.ts'
import { createConflict } from '#shared/text/merge/merging/conflict.ts'
import {
  adopt,
  identify,
  meetingEvent,
  openBallot,
  post,
  UNANIMOUS,
  vote,
  withdraw,
} from '../../harness/adoption.ts'
import { newId, type Visitor } from '../../harness/testApp.ts'
import { committee } from './committee.ts'

test('one event adopts the plan on the day of the meeting, even if it arrives late and twice', async () => {
  const { app, chair, plan, stage, rounds } = await committee()
  const [body, id] = [await meetingEvent(chair, plan), newId()]
  app.clock += 3 * 86_400_000
  expect((await chair.event(plan, body, id)).status).toBe(201)
  expect((await chair.event(plan, body, id)).status).toBe(200)
  expect(await stage()).toBe('adopted')
  expect(await rounds()).toMatchObject([{ status: 'adopted', end: { date: '2026-01-08', at: app.clock } }])
})

test('an adopted plan cannot be reopened, voted on again or deleted', async () => {
  const { chair, plan, voters, expectRefusal } = await committee()
  const ballot = await adopt(chair, plan)
  await expectRefusal('vote-closed', () => withdraw(chair, ballot))
  await expectRefusal('plan-frozen', () => openBallot(chair, plan, voters))
  await expectRefusal('not-allowed', () => post(chair, plan, { kind: 'stage', stage: 'draft' }))
  expect((await chair.send('DELETE', `/plans/${plan}`)).said).toBe('409 plan-frozen')
})

test('a failed meeting is recorded and leaves a draft', async () => {
  const { app, chair, plan, stage, rounds } = await committee()
  await adopt(chair, plan, { tally: { ...UNANIMOUS, present: 2, yes: 2 } })
  await adopt(chair, plan, { tally: { ...UNANIMOUS, yes: 2, no: 1, abstain: 1, invalid: 1 } })
  expect(await rounds()).toMatchObject([{ status: 'no-quorum' }, { status: 'rejected' }])
  expect(await stage()).toBe('draft')
  expect((await chair.send('GET', `/plans/${plan}/frozen`)).status).toBe(404)
  expect(await app.store.verify()).not.toHaveProperty('corruption')
})

test('[V2] refuses impossible numbers and dates, and anyone but the chair', async () => {
  const { chair, member, plan, expectRefusal } = await committee()
  await expectRefusal('not-allowed', () => adopt(member, plan))
  for (const [code, change] of [
    ['tally-invalid', { no: 1 }],
    ['tally-invalid', { yes: 4 }],
    ['tally-invalid', { present: 6, yes: 6 }],
    ['malformed', { yes: 6, no: -1 }],
    ['malformed', { date: '2025-02-30' }],
    ['date-invalid', { date: '2026-01-09' }],
  ] as const)
    await expectRefusal(code, () => adopt(chair, plan, { tally: { ...UNANIMOUS, ...change } }))
})

test('[V5] freezing waits for open comments and conflicts', async () => {
  const { chair, member, plan, voters, stage, expectRefusal } = await committee()
  const thread = await member.comment(plan, '请列出经费')
  const conflict = createConflict({ kind: 'text', base: '5', theirs: '6', ours: '8' })
  const { id: event } = await post(member, plan, { kind: 'conflict-opened', conflict, theirsBy: [] })
  await expectRefusal('comments-unanswered', () => adopt(chair, plan))
  await expectRefusal('comments-unanswered', () => openBallot(chair, plan, voters))
  await post(member, plan, { kind: 'resolve', thread })
  await expectRefusal('conflicts-undecided', () => adopt(chair, plan))
  await post(member, plan, { kind: 'conflict-decided', event, choice: 'theirs' })
  await adopt(chair, plan)
  expect(await stage()).toBe('adopted')
})

const budget = (total: number): string =>
  `2026年工作计划\n一、月度安排\n三月份：\n1、春游（经费：570元）\n二、经费预算\n1、保险：6000元\n2、场地：700元\n各项任务经费（见正文）：570元\n合计：${total}元`

test('[V5] a text with two totals reaches no vote', async () => {
  const { chair, voters, expectRefusal } = await committee()
  const plan = await chair.plan(budget(6700))
  await expectRefusal('two-totals', () => adopt(chair, plan))
  await expectRefusal('two-totals', () => openBallot(chair, plan, voters))
  await adopt(chair, await chair.plan(budget(7270)))
})

test('[V2] a secret ballot needs tellers, who may sign on paper', async () => {
  const { chair, plan, stage, expectRefusal } = await committee()
  const { rule } = PRESETS.congress
  await expectRefusal('tellers-required', () => adopt(chair, plan, { rule }))
  await adopt(chair, plan, { rule, tally: { ...UNANIMOUS, signedBy: ['周平'] } })
  expect(await stage()).toBe('adopted')
})

test('a tally decides an open round at once if it has no tellers', async () => {
  const { app, chair, member, plan, expectRefusal } = await committee()
  const ballot = await openBallot(chair, plan, [], { method: 'meeting', eligible: 5 })
  const entry = { kind: 'tally-entered', ...ballot, tally: UNANIMOUS } as const
  await expectRefusal('not-allowed', () => post(member, plan, entry))
  const { hash } = await post(chair, plan, entry)
  expect(await app.store.frozenTexts.sealOf(plan)).toMatchObject({ head: hash })
})

test('[V2] every teller confirms, and again after a correction', async () => {
  const { app, chair, member, delegate, plan, stage, expectRefusal } = await committee()
  const terms = { method: 'meeting', eligible: 6, rule: PRESETS.congress.rule } as const
  const open = async (...tellers: Visitor[]) =>
    openBallot(chair, plan, [], { ...terms, tellers: await Promise.all(tellers.map(identify)) })
  await expectRefusal('tellers-required', () => open(chair))
  const ballot = await open(member, delegate)
  const enter = async (no: number) =>
    (await post(chair, plan, { kind: 'tally-entered', ...ballot, tally: { ...UNANIMOUS, yes: 5 - no, no } }))
      .id
  const confirm = (teller: Visitor, entry: EventId) =>
    post(teller, plan, { kind: 'tally-confirmed', ...ballot, entry })
  await expectRefusal('not-allowed', () => vote(member, ballot, 'yes'))

  const mistaken = await enter(0)
  await confirm(member, mistaken)
  const corrected = await enter(1)
  await expectRefusal('conflict', () => confirm(delegate, mistaken))
  await expectRefusal('not-allowed', () => confirm(chair, corrected))
  await confirm(delegate, corrected)
  await expectRefusal('conflict', () => confirm(delegate, corrected))
  expect(await stage()).toBe('ballot')
  await confirm(member, corrected)
  expect(await stage()).toBe('adopted')
  expect(await app.store.verify()).not.toHaveProperty('corruption')
})
