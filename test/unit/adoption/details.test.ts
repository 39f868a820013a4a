import { expect, test } from 'vitest'
import { readRecordState } from '../../../server/store/record/recordState.ts'
import { meetingName, signatoryOf } from '#shared/record/adoption/bodies.ts'
import { PRESETS } from '#shared/record/adoption/presets.ts'
import { type MeetingChanges, meetingOf, NO_DETAILS } from '#shared/record/meeting.ts'
import { adopt, post, UNANIMOUS } from '../../harness/adoption.ts'
import { committee } from './committee.ts'

async function planning() {
  const setup = await committee()
  const { app, plan, member } = setup
  return {
    ...setup,
    state: () => readRecordState(app.store, plan),
    type: (details: MeetingChanges, by = member) => post(by, plan, { kind: 'meeting-planned', details }),
  }
}

test('writers each type some details, and nobody else does', async () => {
  const { chair, delegate, type, state, expectRefusal } = await planning()
  await type({ body: 'teachers', place: '礼堂' })
  await type({ time: '下午3:00' }, chair)
  await expectRefusal('not-allowed', () => type({ place: '操场' }, delegate))
  await expectRefusal('malformed', () => type({ date: '2026-02-30' }))
  expect(meetingOf(await state())).toMatchObject({
    place: '礼堂',
    time: '下午3:00',
    rule: PRESETS.school.rule,
  })
})

test('after adoption the place can be corrected, but not what the vote fixed', async () => {
  const { chair, plan, type, state } = await planning()
  await adopt(chair, plan, { body: 'members', tally: { ...UNANIMOUS, place: '礼堂', recorder: '李老师' } })
  await type({ place: '报告厅', body: 'workers', name: '别的会', date: '2025-01-01', eligible: 99 })
  expect(meetingOf(await state())).toMatchObject({
    place: '报告厅',
    recorder: '李老师',
    body: 'members',
    name: '工会委员会第三次会议',
    date: UNANIMOUS.date,
    method: 'held',
    eligible: 5,
  })
})

test('a failed meeting keeps its own date and place while the next is planned', async () => {
  const { chair, plan, type, state } = await planning()
  await type({ date: UNANIMOUS.date })
  await adopt(chair, plan, { tally: { ...UNANIMOUS, present: 2, yes: 2, place: '礼堂' } })
  await type({ place: '报告厅' })
  const now = await state()
  expect(meetingOf(now)).toMatchObject({ date: null, place: '报告厅', round: null })
  expect(meetingOf(now, now.rounds[0])).toMatchObject({ date: UNANIMOUS.date, place: '礼堂' })
})

test.each([
  ['五届二次教职工代表大会', 'committee', 'teachers'],
  ['第三届职代会', 'committee', 'workers'],
  ['工会委员会会议', 'congress', 'workers'],
  ['工会委员会会议', 'committee', 'committee'],
] as const)(
  'a round without a body, named %s under the rule %s, was of %s',
  async (meeting, preset, body) => {
    const { chair, plan, state } = await planning()
    await adopt(chair, plan, {
      meeting,
      rule: PRESETS[preset].rule,
      tally: { ...UNANIMOUS, signedBy: ['赵老师'] },
    })
    expect(meetingOf(await state()).body).toBe(body)
  },
)

test.each([
  ['committee', '青杨路小学工会委员会会议', '青杨路小学工会委员会'],
  ['members', '青杨路小学工会会员大会', '青杨路小学工会会员大会'],
  ['teachers', '青杨路小学教职工代表大会', '青杨路小学教职工代表大会'],
  ['workers', '青杨路小学职工代表大会', '青杨路小学职工代表大会'],
] as const)('a meeting of %s is called %s, and %s signs', (body, name, signatory) => {
  const meeting = { ...NO_DETAILS, body }
  expect(meetingName(meeting, '青杨路小学工会', 'zh-Hans')).toBe(name)
  expect(signatoryOf(meeting, '青杨路小学工会委员会', 'zh-Hans')).toBe(signatory)
})
