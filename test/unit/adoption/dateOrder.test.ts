import { expect, test } from 'vitest'
import type { Tally } from '#shared/record/adoption/events.ts'
import { closingDate } from '#shared/record/consultation.ts'
import type { MeetingChanges } from '#shared/record/meeting.ts'
import { readRecordState } from '../../../server/store/record/recordState.ts'
import { adopt, correct, openBallot, post, UNANIMOUS } from '../../harness/adoption.ts'
import { until } from '../people/guests.ts'
import { committee } from './committee.ts'

const on = (date: string, yes = 5): Tally => ({ ...UNANIMOUS, date, yes, no: 5 - yes })
const planned = (details: MeetingChanges) => ({ kind: 'meeting-planned', details }) as const

/** The consultation begins on 9 January in the chair's time zone, while it is the 8th in UTC. It is now the 15th. */
async function consulted() {
  const all = await committee()
  all.app.clock = Date.parse('2026-01-09T00:30+08:00')
  await post(all.chair, all.plan, until('2026-01-20'))
  all.app.clock = Date.parse('2026-01-15T12:00+08:00')
  await post(all.chair, all.plan, until('2026-01-25'))
  return all
}

test('[V11] a meeting is not planned, recorded or corrected to before its consultation began', async () => {
  const { chair, plan, expectRefusal } = await consulted()
  await expectRefusal('date-before-consultation', () => post(chair, plan, planned({ date: '2026-01-08' })))
  await expectRefusal('date-before-consultation', () => adopt(chair, plan, { tally: on('2026-01-08') }))
  const round = await adopt(chair, plan, { tally: on('2026-01-09') })
  await expectRefusal('date-before-consultation', () => correct(chair, round, { date: '2026-01-08' }))
})

test('a paper vote is not before the consultation began, which closed by the day of the vote', async () => {
  const { app, chair, plan, expectRefusal } = await consulted()
  const ballot = await openBallot(chair, plan, [], { method: 'meeting', eligible: 5 })
  const { round, fingerprint } = ballot
  const enter = (date: string) =>
    post(chair, plan, { kind: 'tally-entered', round, fingerprint, tally: on(date) })
  const closedOn = async () => closingDate((await readRecordState(app.store, plan)).consultation)
  await expectRefusal('date-before-consultation', () => enter('2026-01-08'))
  await enter('2026-01-12')
  expect(await closedOn()).toBe('2026-01-12')
  await correct(chair, ballot, { date: '2026-01-14' })
  expect(await closedOn()).toBe('2026-01-14')
})

test('a meeting is not before its notice, whichever date is entered last', async () => {
  const { chair, plan, expectRefusal } = await committee()
  await post(chair, plan, planned({ noticeDate: '2026-01-05' }))
  await expectRefusal('date-before-notice', () => post(chair, plan, planned({ date: '2026-01-04' })))
  await expectRefusal('date-before-notice', () => adopt(chair, plan, { tally: on('2026-01-04') }))
  const round = await adopt(chair, plan, { tally: on('2026-01-06') })
  await expectRefusal('date-before-notice', () => post(chair, plan, planned({ noticeDate: '2026-01-07' })))
  await expectRefusal('date-before-notice', () => correct(chair, round, { date: '2026-01-04' }))
})

test('meetings keep their order, and precede the public notice', async () => {
  const { app, chair, plan, expectRefusal } = await committee()
  const failed = await adopt(chair, plan, { tally: on('2026-01-05', 1) })
  await expectRefusal('date-out-of-order', () => adopt(chair, plan, { tally: on('2026-01-04') }))
  await post(chair, plan, until('2026-01-10'))
  const passed = await adopt(chair, plan)
  // The consultation came after the first meeting, and does not bind it.
  await correct(chair, failed, { date: '2026-01-03' })
  await post(chair, plan, { kind: 'published', closesAt: Date.UTC(2026, 0, 23, 16), utcOffset: 480 })
  app.clock = Date.parse('2026-01-15T12:00+08:00')
  for (const round of [failed, passed])
    await expectRefusal('date-out-of-order', () => correct(chair, round, { date: '2026-01-09' }))
})
