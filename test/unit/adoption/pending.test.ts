import { expect, test } from 'vitest'
import { readRecordState } from '../../../server/store/record/recordState.ts'
import { EventId } from '#shared/plan/ids.ts'
import type { PlanEventBody } from '#shared/record/events.ts'
import { reducePending } from '#shared/record/reduce.ts'
import { identify, meetingEvent, openBallot, withdraw } from '../../harness/adoption.ts'
import { newId } from '../../harness/testApp.ts'
import { committee } from './committee.ts'

test('pending events show at once, unless the record has superseded them', async () => {
  const { app, chair, plan, rounds } = await committee()
  const voter = (await identify(chair)).id
  const withUnsent = async (body: PlanEventBody) =>
    reducePending(await readRecordState(app.store, plan), voter, [{ id: EventId.parse(newId()), body }])
  const meeting = await meetingEvent(chair, plan)
  expect(await withUnsent(meeting)).toMatchObject({ stage: 'adopted', rounds: [{ end: { at: null } }] })

  const ballot = await openBallot(chair, plan, [chair])
  const vote = { kind: 'vote-cast', ...ballot, voter, choice: 'yes', replaces: null } as const
  expect(await withUnsent(meeting)).toMatchObject({ stage: 'ballot', rounds: [{ tally: null }] })
  expect((await withUnsent(vote)).rounds[0]?.votes.size).toBe(1)
  expect((await rounds())[0]?.votes.size).toBe(0)

  await withdraw(chair, ballot)
  await openBallot(chair, plan, [chair])
  expect((await withUnsent(vote)).rounds.map(({ votes }) => votes.size)).toEqual([0, 0])
})
