/** Every paper of every kind of meeting, read for statements that no event supports. */
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { type Facts, paperFactsOf } from '#shared/documents/papers/facts.ts'
import { listMaterials } from '#shared/documents/papers/materials.ts'
import { reportPaper } from '#shared/documents/papers/report.ts'
import { paperSource } from '#shared/documents/papers/source.ts'
import { paperOf } from '#shared/documents/papers/writeMaterials.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { blockText, walk } from '#shared/reading/render/walk.ts'
import { frozenPlanOf } from '#shared/record/adoption/freeze.ts'
import { listThreads } from '#shared/record/threads.ts'
import { BODY as ROOT } from '#shared/text/schema.ts'
import { readRecordState } from '../../../server/store/record/recordState.ts'
import { MemberRow } from '#shared/wire/api.ts'
import { adopt, closeBallot, openBallot, post, vote, withdraw } from '../../harness/adoption.ts'
import { importDoc } from '../../harness/exporting.ts'
import { ANCHOR, TestApp, type Visitor } from '../../harness/testApp.ts'

const TITLE = '2026年工会工作计划'
const BODY = '三月：\n1.办跳绳比赛\n'
const TALLY = { date: '2026-01-08', present: 29, yes: 27, no: 2, abstain: 0, invalid: 0 }
const DEADLINE = { date: '2026-01-20', closesAt: Date.UTC(2026, 0, 20, 16) }
const TYPED = { place: '礼堂', recorder: '周琳', requests: '会议要求，按月落实。', noticeDate: '2026-01-02' }

/** Each kind of vote meets each value of every other field, and each pair of roster and title. */
const CASES = (['planned', 'held', 'named'] as const).flatMap((method) =>
  (['none', 'pasted', 'commented', 'consulted'] as const).flatMap((before, index) =>
    [false, true].map((isTyped) => ({
      method,
      before,
      isTyped,
      hasRoster: (index % 2 === 0) === isTyped,
      hasTitle: index < 2 === isTyped,
    })),
  ),
)
type Case = (typeof CASES)[number]

async function committee(hasRoster: boolean) {
  const users = await new TestApp().committee()
  if (hasRoster) await users.chair.send('POST', '/roster', { names: ['未加入甲'], role: 'delegate' })
  return { ...users, members: (await users.chair.send('GET', '/members')).as(MemberRow.array()) }
}

async function hold(one: Case, plan: PlanId, chair: Visitor, member: Visitor): Promise<void> {
  const details = { body: 'teachers', ...(one.isTyped && { ...TYPED, eligible: 40 }) } as const
  await post(chair, plan, { kind: 'meeting-planned', details })
  if (one.before === 'consulted') await post(chair, plan, { kind: 'consultation-opened', deadline: DEADLINE })
  if (one.before === 'pasted' || one.before === 'commented') {
    const word = one.before === 'pasted' ? ({ word: { author: '', origin: 'paste' } } as const) : {}
    const { id } = await post(chair, plan, { kind: 'comment', anchor: ANCHOR, text: '请写明地点', ...word })
    await post(chair, plan, { kind: 'comments-answered', threads: [id], decision: 'accepted', text: '' })
  }
  const terms = { meeting: '教代会', body: 'teachers' } as const
  if (one.method === 'held')
    await adopt(chair, plan, { ...terms, eligible: one.isTyped ? 40 : 30, tally: TALLY })
  if (one.method !== 'named') return
  const size = one.isTyped ? { eligible: 40, unlisted: 38 } : {}
  const ballot = await openBallot(chair, plan, [chair, member], { ...terms, ...size })
  for (const voter of [chair, member]) await vote(voter, ballot, 'yes')
  await closeBallot(chair, ballot, { outcome: one.isTyped ? 'no-quorum' : 'adopted' })
}

/** The text of each paper, by its kind. After a failed vote, those of that meeting. */
async function papersOf(one: Case): Promise<Record<string, string>> {
  const { chair, member, members } = await committee(one.hasRoster)
  const source = (one.hasTitle ? `${TITLE}\n` : '') + BODY
  const plan = await chair.plan(source)
  await hold(one, plan, chair, member)
  const state = await readRecordState(chair.app.store, plan)
  if (state.stage === 'adopted')
    await post(chair, plan, { kind: 'published', closesAt: DEADLINE.closesAt, utcOffset: 480 })
  return read(await readRecordState(chair.app.store, plan), source, members)
}

const byline = () => ({ author: '王敏', date: new Date(0) })

function read(state: Awaited<ReturnType<typeof readRecordState>>, source: string, members: MemberRow[]) {
  const doc = importDoc(source)
  const original = frozenPlanOf(doc)
  // As an amendment that adds one word to the last line.
  const line = doc.getXmlFragment(ROOT).toArray().at(-1)
  const words = line instanceof Y.XmlElement ? line.firstChild : null
  if (words instanceof Y.XmlText) words.insert(1, '亲子')
  const text = frozenPlanOf(doc)
  const discussion = { threads: listThreads(state.threads), byline, consultation: state.consultation }
  const record = {
    doc,
    discussion,
    state,
    committee: '青杨路小学工会',
    members,
    isAmendment: false,
    original,
    pastTitles: new Map(state.rounds.map(({ id }) => [id, original.document.title])),
  }
  const all = listMaterials(state, { role: 'chair' }, true)
  const materials = all.some(({ past }) => past)
    ? all.filter(({ past, kind }) => past ?? ['report', 'comparison'].includes(kind))
    : all
  const papers = materials.flatMap((material) => {
    const facts: Facts = paperFactsOf(paperSource(record, text.document, material.past))
    const paper =
      material.kind === 'report' && facts.report
        ? reportPaper(facts.report)
        : paperOf(material, facts, { ...record, publicUrl: 'https://example.org/p' }, text, '2026-01-05')
    const lines = [...walk(paper?.blocks ?? [])].flatMap((block) => ('runs' in block ? blockText(block) : []))
    return paper ? [[material.kind, lines.join('|').replaceAll('\n', '')] as const] : []
  })
  return Object.fromEntries(papers)
}

const numbersIn = (text: string, pattern: RegExp): number[] => [
  ...new Set([...text.matchAll(pattern)].map(([, number]) => Number(number))),
]

test.each(CASES)('the papers state only what was entered: $method, $before, typed $isTyped', async (one) => {
  const { method, before, hasRoster, isTyped, hasTitle } = one
  const papers = await papersOf(one)
  const all = Object.values(papers).join('\n')
  const isAdopted = method === 'held' || (method === 'named' && !isTyped)
  const hasComments = before === 'commented'
  const hasResolution = method === 'planned' || isAdopted

  const statements: [RegExp, boolean][] = [
    [/征求/u, before === 'consulted'],
    [/未收到意见/u, before === 'consulted'],
    [/采纳情况/u, before === 'consulted' || hasComments],
    [/请写明地点/u, hasComments],
    [/会议要求/u, isTyped && hasResolution],
    [/2026年1月2日/u, isTyped && hasResolution],
    [/礼堂|周琳/u, isTyped],
    [/2026年工会工作计划/u, hasTitle],
    [/《_+/u, !hasTitle],
    [/进行了审议|审议了|审议通过|提交的|见签到表/u, false],
    [/召开|签到表|应到|出席/u, method !== 'named' || isTyped],
    [/会议通过《|现予公示/u, isAdopted],
    [/未获通过/u, method === 'named' && isTyped],
    [/在线记名/u, method === 'named'],
    [/无记名投票|监票人|列席人员\|[^|一会]|主持人\|[^|记]/u, false],
    // An account tells nothing of who came to a meeting that was recorded without names.
    [/李文/u, method !== 'held'],
    [/未加入甲/u, hasRoster && method === 'planned'],
  ]
  expect(statements.map(([pattern]) => [pattern, pattern.test(all)])).toEqual(statements)

  const eligible = isTyped ? [40] : { planned: [], held: [30], named: [2] }[method]
  expect(numbersIn(all, /(?:应到代表|应参加的代表|，共)(\d+)人/gu)).toEqual(eligible)
  expect(numbersIn(all, /(?:实到|实际参加)(\d+)人/gu)).toEqual(
    { planned: [], held: [29], named: [2] }[method],
  )
  expect(numbersIn(all, /同意(\d+)票/gu)).toEqual({ planned: [], held: [27], named: [2] }[method])
  expect(numbersIn(papers['attendance'] ?? '', /实到(\d+)人/gu)).toEqual(method === 'held' ? [29] : [])
  if (method === 'named' && isTyped)
    expect(papers['minutes']).toContain('王敏、李文、周琳（记录人）|未投票|未列入表决名单的38人')
  expect(papers['comparison']).toMatch(/修订对照表.*\|修订后\|1\|三月\|1.办跳绳比赛\|1.办亲子跳绳比赛$/u)
  if (hasResolution && method !== 'named') {
    // Nobody knows when a past meeting's notice went out, unless it was typed.
    const issued = isTyped ? '2026年1月2日' : method === 'planned' ? '2026年1月5日' : '_+年_+月_+日'
    expect(papers['notice']).toMatch(new RegExp(`\\|${issued}$`, 'u'))
  }
  if (isTyped) expect(papers['attendance']).toMatch(/\|1\|[^|]*\|\|2\|.*\|39\|\|\|40\|/u)
})

test.each(['named', 'meeting'] as const)(
  'the papers of a withdrawn %s vote name no attendance, nor the next meeting’s details',
  async (method) => {
    const { chair, member, members } = await committee(false)
    const plan = await chair.plan(BODY)
    await withdraw(chair, await openBallot(chair, plan, [chair, member], { method }))
    await post(chair, plan, { kind: 'meeting-planned', details: TYPED })
    const { comparison: _comparison, ...papers } = read(
      await readRecordState(chair.app.store, plan),
      BODY,
      members,
    )
    expect(Object.keys(papers)).toEqual(['minutes'])
    expect(papers['minutes']).toMatch(/本次表决已撤回，原因：预算需要重算。.*本次表决没有形成决定。/u)
    expect(papers['minutes']).not.toMatch(/签到表|出席|缺席|参加人员|审议了|礼堂|周琳/u)
    expect(papers['minutes']?.includes('在线记名投票')).toBe(method === 'named')
  },
)

test('the minutes of a failed vote keep the answers of that day', async () => {
  const { chair, members } = await committee(false)
  const plan = await chair.plan(BODY)
  const threads = [(await post(chair, plan, { kind: 'comment', anchor: ANCHOR, text: '请写明地点' })).id]
  await post(chair, plan, { kind: 'comments-answered', threads, decision: 'rejected', text: '还没有定' })
  await adopt(chair, plan, { eligible: 30, tally: { ...TALLY, yes: 2, no: 27 } })
  await post(chair, plan, { kind: 'comments-answered', threads, decision: 'accepted', text: '已经写上' })
  const papers = read(await readRecordState(chair.app.store, plan), BODY, members)
  expect(papers['minutes']).toMatch(/出席人员\|29人.*处理情况：不采纳。还没有定。/u)
  expect(papers['report']).toContain('采纳|已经写上')
})

test('an unclaimed name is on the roll of its role, and one listed without a role is a reader', async () => {
  const { chair } = await new TestApp().committee()
  for (const role of [undefined, 'delegate', 'member'])
    await chair.send('POST', '/roster', { names: [`名单${role ?? 'none'}`], role })
  expect((await chair.send('POST', '/roster', { names: ['名单'], role: 'chair' })).said).toBe('400 malformed')
  const members = (await chair.send('GET', '/members')).as(MemberRow.array())
  const plan = await chair.plan(BODY)
  const listed = async (body: 'committee' | 'teachers' | 'members') => {
    await post(chair, plan, { kind: 'meeting-planned', details: { body } })
    const { attendance } = read(await readRecordState(chair.app.store, plan), BODY, members)
    return attendance?.match(/(?<=名单)\w+/gu)?.toSorted()
  }
  expect(await listed('committee')).toEqual(['member'])
  expect(await listed('teachers')).toEqual(['delegate', 'member'])
  expect(await listed('members')).toEqual(['delegate', 'member', 'none'])
})
