import { describe, expect, test } from 'vitest'
import { readRecordState } from '../../../server/store/record/recordState.ts'
import { reportVerdict } from '#shared/documents/bundle/report.ts'
import { verifyBundle } from '#shared/documents/bundle/verify.ts'
import { DownloadLink } from '#shared/documents/export/formats.ts'
import type { MaterialsRequest } from '#shared/documents/papers/materials.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { explainResult, explainRule } from '#shared/record/adoption/explain.ts'
import { PRESETS } from '#shared/record/adoption/presets.ts'
import { type VoteCount, evaluate, quorumOf, VotingRule } from '#shared/record/adoption/rule.ts'
import { publishingApi } from '#shared/wire/routes/publishing.ts'
import {
  adopt,
  closeBallot,
  correct,
  identify,
  openBallot,
  post,
  UNANIMOUS,
  vote,
} from '../../harness/adoption.ts'
import { fileOf, holdings } from '../../harness/recovery.ts'
import { TestApp, type Visitor } from '../../harness/testApp.ts'
import { wordText } from '../../pages/adoption.ts'
import { archiveOf, importInto } from '../archive/archive.ts'
import { recoveredFrom } from '../recovery/firstRun.ts'
import { committee } from './committee.ts'

const ENGLISH = 'Garden plan 2026\nGoals\n1. Plant 12 trees in the school garden.\n'
const TWO_THIRDS = { numerator: 2, denominator: 3, strict: false, base: 'cast' } as const

const withQuorum = (people: number | null): VotingRule => ({
  ...PRESETS['votes-cast'].rule,
  attendance: quorumOf(people),
})

const count = (yes: number, no: number, abstain: number, invalid = 0): VoteCount => ({
  eligible: 20,
  present: yes + no + abstain + invalid,
  yes,
  no,
  abstain,
  invalid,
})

const MEETING = {
  body: 'general-meeting',
  meeting: 'Oakfield PTA general meeting',
  rule: withQuorum(8),
  eligible: 20,
  tally: { ...UNANIMOUS, present: 14, yes: 7, no: 2, abstain: 5 },
} as const

describe('[V1] a majority of the votes cast, with a quorum of 8', () => {
  test.each([
    ['ignores abstentions', count(7, 2, 5), 'adopted'],
    ['ignores invalid papers', count(3, 2, 0, 6), 'adopted'],
    ['counts abstainers towards the quorum', count(1, 0, 7), 'adopted'],
    ['loses a tie', count(4, 4, 3), 'rejected'],
    ['is not reached if nobody votes either way', count(0, 0, 9), 'rejected'],
    ['needs the quorum', count(7, 0, 0), 'no-quorum'],
  ])('%s', (_, votes, outcome) => {
    expect(evaluate(withQuorum(8), votes).outcome).toBe(outcome)
  })

  test('may be two thirds', () => {
    const rule = { ...withQuorum(8), passing: TWO_THIRDS }
    expect([count(6, 3, 5), count(7, 4, 0)].map((votes) => evaluate(rule, votes).outcome)).toEqual([
      'adopted',
      'rejected',
    ])
  })

  test.each([
    [
      'en',
      '7 for, 2 against, 5 abstaining. 9 votes were cast. Passing takes 5 (more than half of the votes cast): enough.',
    ],
    [
      'zh-Hans',
      '同意7票，反对2票，弃权5票。同意票与反对票共9票。通过需要5票（超过同意票与反对票之和的一半），票数已够。',
    ],
    [
      'zh-Hant',
      '同意7票，反對2票，棄權5票。同意票與反對票共9票。通過需要5票（超過同意票與反對票之和的一半），票數已足。',
    ],
  ] as const)('is explained in %s', (lang, line) => {
    const rule = withQuorum(8)
    expect(explainResult(rule, evaluate(rule, count(7, 2, 5)), lang)[1]).toBe(line)
    expect(explainRule(rule, lang)).toMatch(/at least 8 attend|到[会會]的人[达達]到8人/u)
  })
})

test.each([
  quorumOf(0),
  quorumOf(2.5),
  { people: 3, numerator: 1, denominator: 2, strict: true },
  { people: 3 },
])('a quorum of %o is no rule', (attendance) =>
  expect(VotingRule.safeParse({ ...withQuorum(1), attendance }).success).toBe(false),
)

test('a release that drops the number of people is left with no valid rule', () => {
  const { people: _people, ...attendance } = quorumOf(8)
  expect(VotingRule.safeParse({ ...PRESETS.committee.rule, attendance }).success).toBe(false)
})

test.each([null, 21])('no round opens with a quorum of %s among 20', async (people) => {
  const { chair, plan, expectRefusal } = await committee()
  await expectRefusal('malformed', () => adopt(chair, plan, { ...MEETING, rule: withQuorum(people) }))
})

test('[V4] an online vote stays open while the missing votes could tie it or make its quorum', async () => {
  const { app, chair, member, delegate, reader, plan, stage, expectRefusal } = await committee()
  const terms = { rule: withQuorum(2), closesAt: app.clock + 60_000 }
  const ballot = await openBallot(chair, plan, [chair, member, delegate, reader], terms)
  await vote(chair, ballot, 'yes')
  await expectRefusal('votes-outstanding', () => closeBallot(chair, ballot, { outcome: 'no-quorum' }))
  const { id } = await vote(member, ballot, 'abstain')
  await vote(delegate, ballot, 'abstain')
  await expectRefusal('votes-outstanding', () => closeBallot(chair, ballot))
  await vote(member, ballot, 'yes', { replaces: id })
  await closeBallot(chair, ballot)
  expect(await stage()).toBe('adopted')
})

test('[V9] a correction is counted by the same rule', async () => {
  const { chair, plan, rounds } = await committee()
  const ballot = await adopt(chair, plan, MEETING)
  const statusAfter = async (changes: Partial<VoteCount>): Promise<string | undefined> => {
    await correct(chair, ballot, changes)
    return (await rounds())[0]?.status
  }
  expect(await statusAfter({ no: 7, abstain: 0 })).toBe('void')
  expect(await statusAfter({ yes: 2, no: 1, abstain: 11 })).toBe('adopted')
  expect(await statusAfter({ eligible: 7, present: 7, abstain: 4 })).toBe('void')
})

test.each([
  ['the votes cast', { rule: { ...PRESETS.committee.rule, passing: TWO_THIRDS } }],
  ['a quorum in people', { rule: { ...PRESETS.committee.rule, attendance: quorumOf(3) } }],
  ['a general meeting', { body: 'general-meeting' }],
] as const)('a record with %s has a bundle that verifies and an archive that imports', async (_, terms) => {
  const { app, chair, plan } = await committee()
  await adopt(chair, plan, terms)
  const file = await app.hono.request(`/api/plans/${plan}/bundle`, { headers: { cookie: chair.cookie } }, {})
  expect(await verifyBundle(await file.bytes())).toMatchObject({
    ok: true,
  })
  const bytes = await archiveOf(app.folder, (await chair.me()).committee.id)
  await importInto(new TestApp().folder, bytes)
})

async function paper(chair: Visitor, plan: PlanId, choice: Partial<MaterialsRequest>): Promise<Buffer> {
  const materials = { ...choice, today: '2026-01-05' }
  const { path } = (await chair.send('POST', `/plans/${plan}/downloads`, { materials })).as(DownloadLink)
  return Buffer.from(await (await chair.app.hono.request(path, {}, {})).bytes())
}

test.each([
  [
    { yes: 7, no: 2, abstain: 4 },
    'adopted',
    ', by secret ballot, was 7 for, 2 against, 4 abstaining, 1 invalid.',
  ],
  [{ yes: 5, no: 5, abstain: 3 }, 'rejected', null],
])('[V2] a secret ballot of %o is %s once its tellers confirm', async (votes, status, sentence) => {
  const { app, chair, member, delegate } = await committee()
  const plan = await chair.plan(ENGLISH)
  const { tally, ...terms } = MEETING
  const ballot = await openBallot(chair, plan, [], {
    ...terms,
    method: 'meeting',
    rule: { ...terms.rule, secret: true },
    tellers: await Promise.all([member, delegate].map(identify)),
  })
  const counted = { ...tally, ...votes, invalid: 1 }
  const { id: entry } = await post(chair, plan, { kind: 'tally-entered', ...ballot, tally: counted })
  for (const teller of [member, delegate])
    await post(teller, plan, { kind: 'tally-confirmed', ...ballot, entry })
  expect((await readRecordState(app.store, plan)).rounds).toMatchObject([{ status }])
  if (sentence !== null)
    expect(await wordText(await paper(chair, plan, { kind: 'resolution' }))).toContain(sentence)
})

test('the public page states the count and the rule that adopted it', async () => {
  const { app, chair } = await committee()
  const plan = await chair.plan(ENGLISH)
  await adopt(chair, plan, MEETING)
  await post(chair, plan, { kind: 'published', closesAt: Date.parse('2026-01-24T00:00Z'), utcOffset: 0 })
  const { url } = (await chair.send('GET', `/plans/${plan}/publication`)).as(publishingApi.address.response)
  const page = await (await app.hono.request(url ?? '')).text()
  expect(page).toContain('14 of 20 members took part; 7 for, 2 against, 5 abstaining.')
  expect(page).toContain('A quorum is 8 members. Passing takes more than half of the votes cast.')
  expect(page).not.toMatch(/congress|delegate/iu)
})

test('[O9] a committee that is recovered from a device keeps its rule and its adoption', async () => {
  const { app: old, chair, plan, rounds } = await committee()
  await adopt(chair, plan, MEETING)
  const file = await fileOf(await holdings(old.store, await chair.me(), old.clock + 1))
  const { app, losses } = await recoveredFrom([file])
  const after = (await readRecordState(app.store, plan)).rounds
  expect(losses).toEqual([])
  expect(after).toMatchObject([{ status: 'adopted', rule: MEETING.rule, tally: MEETING.tally }])
  expect(after).toEqual(await rounds())
})

describe('the papers', () => {
  test('leave a gap for a quorum that nobody has stated', async () => {
    const { chair } = await committee()
    const plan = await chair.plan(ENGLISH)
    const minutes = async (choice: Partial<MaterialsRequest>): Promise<string> =>
      wordText(await paper(chair, plan, { kind: 'minutes', ...choice }))
    expect(await minutes({})).toContain('A quorum is ____ committee members.')
    await post(chair, plan, {
      kind: 'meeting-planned',
      details: { body: 'general-meeting', rule: withQuorum(8) },
    })
    expect(await minutes({ body: 'committee-meeting' })).toContain('A quorum is 8 members.')
  })

  test('of a Chinese plan state the rule in Chinese, and its bundle explains the count', async () => {
    const { chair, plan } = await committee()
    await adopt(chair, plan, MEETING)
    expect(await wordText(await paper(chair, plan, { kind: 'minutes' }))).toContain(
      '表决办法：出席人数达到8人，同意票超过同意票与反对票之和的一半为通过。弃权票和无效票不计入。',
    )
    const bytes = await paper(chair, plan, { kind: 'bundle' })
    const verdict = await verifyBundle(bytes)
    const key = verdict.ok ? verdict.bundle.seal.key : ''
    expect(reportVerdict(await verifyBundle(bytes, { key }), 'en')).toContain(
      '14 of 20 present. The meeting needs 8 (the quorum): enough.',
    )
  })
})
