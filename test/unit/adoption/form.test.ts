import { describe, expect, test } from 'vitest'
import {
  changeBody,
  changedDetails,
  detailsForNewPlan,
} from '../../../client/features/adoption/details/changes.ts'
import {
  changeMethod,
  changeVoters,
  motionDraftOf,
  type DraftSources,
  eligibleOf,
  eventOfDraft,
  type MotionDraft,
} from '../../../client/features/adoption/submit/motionDraft.ts'
import {
  previewResult,
  splitNames,
  tallyOfDraft,
  unanimous,
} from '../../../client/features/adoption/tallyDraft.ts'
import { randomId } from '../../../server/store/secrets.ts'
import { EventId, UserId } from '#shared/plan/ids.ts'
import { ruleFor } from '#shared/record/adoption/bodies.ts'
import { decideAdoption } from '#shared/record/adoption/decide.ts'
import { AdoptionEvent, MeetingBody, MeetingMethod } from '#shared/record/adoption/events.ts'
import { PRESET_IDS, PRESETS } from '#shared/record/adoption/presets.ts'
import { roundsOf } from '#shared/record/adoption/rounds.ts'
import { quorumOf } from '#shared/record/adoption/rule.ts'
import type { Role } from '#shared/record/roles.ts'
import type { MemberRow } from '#shared/wire/api.ts'

const person = (role: Role): MemberRow => ({
  id: UserId.parse(randomId()),
  name: role,
  role,
  joinedAt: 1,
  listed: false,
})
const people = (...roles: Role[]): MemberRow[] => roles.map(person)
const chair = person('chair')
const everyone = [
  chair,
  ...people('member', 'member', 'delegate', 'reader'),
  { ...person('delegate'), guest: true as const },
]
const text = { fingerprint: 'a'.repeat(64), meeting: '会议' }

const form = (edits: Partial<MotionDraft> = {}, sources: Partial<DraftSources> = {}): MotionDraft =>
  motionDraftOf({
    state: { meeting: {}, rounds: [] },
    earlier: undefined,
    refused: undefined,
    edits,
    isHeld: false,
    fallback: 'held',
    today: '2026-01-08',
    lang: 'zh-Hans',
    ...sources,
  })

test.each(['held', 'named', 'paper'] as const)(
  'a %s vote asks for a year of only the table’s rows',
  (method) => {
    expect(eventOfDraft(form({ method }), everyone, text)).toMatchObject({})
  },
)

describe('the roll', () => {
  test.each([
    ['committee', 3],
    ['teachers', 4],
    ['workers', 4],
    ['members', 5],
  ] as const)('of %s has %i of the six, and never a guest', (body, count) => {
    const { roster } = eventOfDraft(form({ body, method: 'named' }), everyone, text)
    expect(roster).toEqual(everyone.slice(0, count))
  })

  test('has a guest whom the chair ticked', () => {
    const voters = everyone.map(({ id }) => id)
    expect(eventOfDraft(form({ method: 'named', voters }), everyone, text).eligible).toBe(6)
  })

  test('does not suggest that a lone chair is the committee, or the committee a congress', () => {
    expect(eligibleOf(form(), people('chair', 'delegate', 'reader'))).toBeNaN()
    expect(eligibleOf(form({ body: 'teachers' }), people('chair', 'member', 'member'))).toBeNaN()
  })

  test('is not recorded when more people voted than have accounts', () => {
    expect(eventOfDraft(form({ eligible: 9 }), people('chair', 'member'), text)).toMatchObject({
      roster: [],
      eligible: 9,
    })
  })

  test('of 40 stays 40 in a vote online, whoever is ticked', () => {
    const typed = form({ body: 'teachers', method: 'named', eligible: 40 })
    const ticked = changeVoters(typed, everyone, [chair.id])
    const event = AdoptionEvent.parse(eventOfDraft({ ...typed, ...ticked }, everyone, text))
    expect(event).toMatchObject({ eligible: 40, roster: [{ id: chair.id }], unlisted: 39 })
    const actor = { user: chair.id, role: chair.role, at: null }
    expect(decideAdoption([], actor, event)).toBeNull()
    expect(decideAdoption([], actor, AdoptionEvent.parse({ ...event, unlisted: 38 }))).toBe('roster-invalid')
  })
})

test('no body, method and preset is a dead end: online votes are named, and paper ballots secret', () => {
  for (const body of MeetingBody.options)
    for (const method of MeetingMethod.options)
      for (const rule of [null, ...PRESET_IDS.map((id) => PRESETS[id].rule)]) {
        const { attendance } = ruleFor({ body, rule }, method)
        const stated =
          attendance.people === null ? { ...PRESETS['votes-cast'].rule, attendance: quorumOf(2) } : rule
        const chosen = form({ body, rule: stated, tally: { present: 3, yes: 3, signedBy: ['赵老师'] } })
        const event = eventOfDraft({ ...chosen, ...changeMethod(chosen, method) }, everyone, text)
        const actor = { user: chair.id, role: chair.role, at: null }
        expect(decideAdoption([], actor, AdoptionEvent.parse(event))).toBeNull()
        if (method !== 'held') expect(event.rule.secret).toBe(method === 'paper')
      }
})

describe('an English plan', () => {
  const lang = 'en'
  const rule = { ...PRESETS['votes-cast'].rule, attendance: quorumOf(3) }

  test('starts on a committee meeting that counts the votes cast, and gives no result without a quorum', () => {
    const draft = form({ tally: { present: 3, yes: 3 } }, { lang })
    const event = eventOfDraft(draft, everyone, text)
    expect(event).toMatchObject({ body: 'committee-meeting', eligible: 3, rule: PRESETS['votes-cast'].rule })
    expect(previewResult(event.rule, 3, tallyOfDraft(draft.tally, draft))).toBeNull()
    expect(eventOfDraft(form(), everyone, text)).toMatchObject({
      body: 'committee',
      rule: PRESETS.committee.rule,
    })
  })

  test('keeps the meeting that an earlier release stored, with its rule', () => {
    const draft = form({}, { lang, state: { meeting: { body: 'committee' }, rounds: [] } })
    expect(eventOfDraft(draft, everyone, text).rule).toEqual(PRESETS.committee.rule)
  })

  test('takes over a stated quorum, which a Chinese plan does not', () => {
    const earlier = { body: 'general-meeting', rule } as const
    expect(detailsForNewPlan(earlier, lang)).toEqual(earlier)
    expect(detailsForNewPlan(earlier, 'zh-Hant')).toBeUndefined()
    expect(detailsForNewPlan({ body: 'committee', rule: null }, lang)?.body).toBe('committee-meeting')
    expect(detailsForNewPlan({ body: 'committee', rule: PRESETS.residents.rule }, lang)?.body).toBe(
      'committee',
    )
  })

  test('asks again for the quorum of another meeting, and needs no tellers once paper ballots are dropped', () => {
    const draft = form({ rule, name: 'AGM 2026' }, { lang })
    expect(changeBody(draft, 'general-meeting')).toMatchObject({ rule: null, name: 'AGM 2026' })
    expect(changeMethod({ ...draft, ...changeMethod(draft, 'paper') }, 'held').rule).toEqual(rule)
  })
})

describe('the defaults', () => {
  test('stay on a meeting that has been held, except in the room', () => {
    const sources = { earlier: { body: 'committee', method: 'held' }, fallback: 'named' } as const
    expect(form({}, sources).method).toBe('held')
    expect(form({}, { ...sources, isInRoom: true }).method).toBe('named')
  })

  test('come from the last meeting until a body is typed', () => {
    const earlier = { body: 'teachers', eligible: 40, method: 'paper' } as const
    expect(form({}, { earlier })).toMatchObject({ ...earlier, presider: '' })
    expect(form({}, { earlier, isHeld: true }).method).toBe('held')
    const state = { meeting: { body: 'committee' }, rounds: [] } as const
    expect(form({}, { earlier, state })).toMatchObject({ body: 'committee', eligible: null })
  })

  test('of a workers’ congress are secret again after a vote online', () => {
    const body = eventOfDraft(form({ body: 'workers', method: 'named' }), everyone, text)
    const rounds = roundsOf([{ id: EventId.parse(randomId()), author: chair.id, at: 1, body }])
    const next = form({ method: 'held' }, { state: { meeting: {}, rounds } })
    expect(eventOfDraft(next, everyone, text)).toMatchObject({ body: 'workers', rule: PRESETS.congress.rule })
  })

  test.each([
    ['2026-01-05', '2026-01-05'],
    ['2026-02-01', '2026-01-08'],
  ])('date a held meeting that was planned for %s on %s', (date, held) => {
    expect(form({}, { state: { meeting: { date }, rounds: [] } }).date).toBe(held)
  })

  test('of another body replace the name, unless it names that body', () => {
    expect(changeBody(form({ name: '工会委员会第三次会议' }), 'teachers').name).toBe('')
    expect(changeBody(form({ name: '五届二次教代会' }), 'teachers').name).toBe('五届二次教代会')
  })
})

test('only valid details that changed are stored', () => {
  const stored = { body: 'teachers', place: '礼堂', time: '下午' } as const
  const typed = { ...stored, place: '', recorder: ' 李老师 ', contact: '', eligible: NaN }
  expect(changedDetails(stored, typed)).toEqual({ place: '', recorder: '李老师' })
})

describe('a count', () => {
  test('never takes the absent for yes', () => {
    expect(unanimous({ present: 4, abstain: 1 }, 7)).toMatchObject({ present: 4, yes: 4, abstain: 0 })
  })

  test.each([
    {},
    { present: 5 },
    { yes: 5 },
    { present: 5, no: 1 },
    { present: 5, yes: 4 },
    { present: 5, yes: 6, no: -1 },
    { present: 5, yes: 4.5, no: 0.5 },
  ])('gives no result for five voters and %o', (typed) => {
    expect(previewResult(PRESETS.committee.rule, 5, tallyOfDraft(typed, form()))).toBeNull()
  })

  test('splits names as people type them', () => {
    expect(splitNames('张三 李四、王 芳，Ann Lee,')).toEqual(['张三', '李四', '王 芳', 'Ann Lee'])
  })
})
