import { expect, test, vi } from 'vitest'
import { statusLine, stepLabel } from '../../../client/features/stage/describe.ts'
import { EventId, UserId } from '#shared/plan/ids.ts'
import { yearsBehind } from '#shared/plan/calendar/outdated.ts'
import { PRESETS } from '#shared/record/adoption/presets.ts'
import { nextStep, type PlanFacts } from '#shared/record/nextStep.ts'
import { INITIAL_STATE, reduce } from '#shared/record/reduce.ts'
import { Role } from '#shared/record/roles.ts'
import { Standing, stepsOf } from '#shared/record/standing.ts'
import type { SubjectEventBody } from '#shared/record/subjects.ts'
import { UNANIMOUS } from '../../harness/adoption.ts'
import { ANCHOR } from '../../harness/testApp.ts'

vi.hoisted(() => vi.stubGlobal('localStorage', { getItem: () => 'zh-Hans' }))

const DAY = 86_400_000
const userOf = (role: Role): UserId => UserId.parse(role.padEnd(22, '0'))
const eventId = (index: number): EventId => EventId.parse(`e${index}`.padEnd(22, 'x'))
const voter = (role: Role) => ({ id: userOf(role), name: role })

type Act = readonly [Role, SubjectEventBody]

const motion = { fingerprint: 'a'.repeat(64), meeting: '委员会', rule: PRESETS.committee.rule, eligible: 5 }
const inRound = { round: eventId(0), fingerprint: motion.fingerprint }
const terms = { kind: 'round-opened', ...motion, tellers: [], opensAt: null, closesAt: null } as const
const roster = [voter('chair'), voter('delegate')]

const CONSULT: Act = [
  'chair',
  { kind: 'consultation-opened', deadline: { date: '2027-01-08', closesAt: DAY } },
]
const READ: Act = ['delegate', { kind: 'consultation-read' }]
const COMMENT: Act = ['delegate', { kind: 'comment', anchor: ANCHOR, text: '再想想' }]
const NAMED: Act = ['chair', { ...terms, tellers: [], method: 'named', roster }]
const PAPER: Act = ['chair', { ...terms, tellers: [voter('member')], method: 'meeting', roster: [] }]
const VOTE: Act = [
  'chair',
  { kind: 'vote-cast', ...inRound, voter: userOf('chair'), choice: 'yes', replaces: null },
]
const TALLY: Act = ['chair', { kind: 'tally-entered', ...inRound, tally: UNANIMOUS }]
const WITHDRAW: Act = ['chair', { kind: 'round-withdrawn', ...inRound, reason: '改期' }]
const ADOPT: Act = ['chair', { kind: 'meeting-recorded', ...motion, roster: [], tally: UNANIMOUS }]
const PUBLISH: Act = ['chair', { kind: 'published', closesAt: 7 * DAY, utcOffset: 480 }]
const OBJECT: Act = ['reader', { kind: 'objection', text: '经费不清' }]
const CLOSE: Act = ['chair', { kind: 'year-closed' }]

type Situation = PlanFacts & { day?: number }

function standing(acts: readonly Act[], role: Role, { day = 0, ...facts }: Situation = {}): Standing {
  const events = acts.map(([author, body], index) => ({
    id: eventId(index),
    author: userOf(author),
    at: 0,
    body,
  }))
  return nextStep(reduce(INITIAL_STATE, events), { user: userOf(role), role }, day * DAY, facts)
}

const YEAR = { from: '2026-01', to: '2026-12' }
const OLD = { period: YEAR, month: '2027-01' }
const audience = roster.map(({ id }) => id)

// The last column: the phase, then the next step of the chair, a member, a delegate and a reader.
test.each<[string, Act[], Situation, string]>([
  ['an empty plan', [], { isEmpty: true }, 'draft import import - -'],
  ['a draft', [], {}, 'draft consult - comment -'],
  ['this year’s draft', [], { period: YEAR, month: '2026-09' }, 'draft consult - comment -'],
  ['last year’s draft', [], OLD, 'draft nextYear nextYear comment -'],
  ['its amendment', [], { ...OLD, isAmendment: true }, 'draft consult - comment -'],
  ['its summary', [], { ...OLD, isSummary: true }, 'draft submit - comment -'],
  ['a summary', [], { isSummary: true }, 'draft submit - comment -'],
  ['a consultation', [CONSULT], { audience }, 'consultation remind - comment -'],
  ['one with nobody to ask', [CONSULT], { audience: [userOf('chair')] }, 'consultation remind - comment -'],
  ['one that all have read', [CONSULT, READ], { audience }, 'consultation submit - comment -'],
  ['an open comment', [CONSULT, COMMENT], {}, 'consultation answer answer comment -'],
  ['a passed deadline', [CONSULT], { day: 1 }, 'consultation submit - - -'],
  ['a comment left at the deadline', [CONSULT, COMMENT], { day: 1 }, 'consultation answer answer - -'],
  ['a named vote', [NAMED], {}, 'ballot vote - vote -'],
  ['the chair’s vote', [NAMED, VOTE], {}, 'ballot announce - vote -'],
  ['paper ballots', [PAPER], {}, 'ballot tally - - -'],
  ['a tally', [PAPER, TALLY], {}, 'ballot - confirm - -'],
  ['a withdrawn round', [NAMED, WITHDRAW], {}, 'draft submit - comment -'],
  ['an adoption', [ADOPT], {}, 'publicity publish download download download'],
  ['one never published', [ADOPT], { day: 31 }, 'in-force progress progress download download'],
  ['公示', [ADOPT, PUBLISH], {}, 'publicity materials materials download download'],
  ['an objection', [ADOPT, PUBLISH, OBJECT], { day: 8 }, 'in-force objections progress download download'],
  [
    'the last month',
    [ADOPT, PUBLISH],
    { day: 8, period: YEAR, month: '2026-12' },
    'in-force summary summary download download',
  ],
  [
    'the last month of a plan that names no year',
    [ADOPT],
    { day: 31, period: { from: null, to: null }, month: '2028-12' },
    'in-force summary summary download download',
  ],
  [
    'an adopted summary',
    [ADOPT],
    { day: 31, isSummary: true },
    'publicity download download download download',
  ],
  ['a closed year', [ADOPT, CLOSE], {}, 'closed nextYear nextYear download download'],
  [
    'a superseded plan',
    [ADOPT],
    { amendment: 'adopted' },
    'in-force amendment amendment amendment amendment',
  ],
])('the next step after %s', (_name, acts, situation, expected) => {
  const all = Role.options.map((role) => Standing.parse(standing(acts, role, situation)))
  expect([all[0]?.phase, ...all.map(({ next }) => next ?? '-')].join(' ')).toBe(expected)
  for (const one of all) expect(new Set(stepsOf(one)).size).toBe(stepsOf(one).length)
})

test('the short path stands beside 征求意见, and the stages that it leaves out are marked', () => {
  expect(standing([], 'chair').beside).toEqual(['submit', 'record'])
  expect(standing([ADOPT], 'chair', { day: 31 }).skipped).toEqual(['consultation', 'publicity'])
  expect(standing([CONSULT, ADOPT, PUBLISH], 'chair', { day: 31 }).skipped).toEqual([])
})

test('an old plan says when it ended, and can still be consulted on or adopted', () => {
  const old = standing([], 'chair', OLD)
  expect(statusLine(old, 'zh-Hans')).toBe('这份计划只安排到2026年12月')
  expect(old.beside).toEqual(['consult', 'submit', 'record'])
})

test('a draft amendment says that it is one', () => {
  expect(statusLine(standing([], 'member', { isAmendment: true }), 'zh-Hans')).toContain('修订稿')
})

test.each([
  ['2026-01', '2026-12', '2026-09', 0],
  ['2026-01', '2026-12', '2026-10', 1],
  ['2026-01', '2026-12', '2027-09', 1],
  ['2025-01', '2025-12', '2026-12', 2],
  ['2026-09', '2027-01', '2027-01', 0],
  ['2009-02', '2009-08', '2026-12', 18],
  [null, null, '2026-12', 0],
])('a period from %s to %s is, in %s, %i years behind', (from, to, month, years) => {
  expect(yearsBehind({ from, to }, month)).toBe(years)
})

const mayAmend = (...args: Parameters<typeof standing>) => stepsOf(standing(...args)).includes('amend')

test('only writers amend, and not twice or after the year is closed', () => {
  expect(mayAmend([ADOPT], 'member')).toBe(true)
  expect(mayAmend([ADOPT], 'delegate')).toBe(false)
  expect(mayAmend([ADOPT], 'chair', { amendment: 'draft' })).toBe(false)
  expect(mayAmend([ADOPT, CLOSE], 'chair')).toBe(false)
})

test('the status gives the deadline, and to writers the number of readers', () => {
  const chair = standing([CONSULT, COMMENT], 'chair', { audience: [...audience, userOf('reader')] })
  expect(statusLine(chair, 'zh-Hans')).toBe('1月8日截止 · 已读2/3')
  expect(stepLabel('answer', chair, null, 'en')).toBe('Answer 1 comment')
  expect(stepLabel('nextYear', chair, '2026年秋季学期工作计划', 'zh-Hans')).toBe('起草下一期计划')
  expect(statusLine(standing([CONSULT], 'delegate', { day: 1 }), 'zh-Hans')).toBe('已于1月8日截止')
})
