import { unzipSync } from 'fflate'
import mammoth from 'mammoth'
import { expect, test } from 'vitest'
import { DownloadLink } from '#shared/documents/export/formats.ts'
import { comparison } from '#shared/documents/papers/comparison.ts'
import { paperFactsOf } from '#shared/documents/papers/facts.ts'
import type { MaterialsRequest } from '#shared/documents/papers/materials.ts'
import { breakTitle, wrappingWidth } from '#shared/documents/papers/title.ts'
import { dayAt, isoDate } from '#shared/plan/calendar/days.ts'
import { BlockId, type PlanId } from '#shared/plan/ids.ts'
import { blockText, walk } from '#shared/reading/render/walk.ts'
import { checkCodeOf } from '#shared/record/adoption/code.ts'
import { frozenPlanOf } from '#shared/record/adoption/freeze.ts'
import { PRESETS } from '#shared/record/adoption/presets.ts'
import { meetingOf } from '#shared/record/meeting.ts'
import { INITIAL_STATE } from '#shared/record/reduce.ts'
import { PlanCreated } from '#shared/wire/api.ts'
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
import { importDoc, zipEntry } from '../../harness/exporting.ts'
import { ANCHOR, TestApp, type Visitor } from '../../harness/testApp.ts'

const SOURCE = '2026年工会工作计划\n一、工作目标\n1、全年新建兴趣小组6个。\n'
const PUBLISH = { kind: 'published', closesAt: Date.UTC(2026, 0, 23, 16), utcOffset: 480 } as const

type Choice = Omit<MaterialsRequest, 'today'>

/** Follows the link without a cookie, as another app would. */
async function download(user: Visitor, plan: PlanId, choice: Choice = {}): Promise<Response> {
  const materials = { ...choice, today: '2026-01-05' }
  const { path } = (await user.send('POST', `/plans/${plan}/downloads`, { materials })).as(DownloadLink)
  return user.app.hono.request(path, {}, {})
}

const bodyText = async (bytes: Uint8Array): Promise<string> =>
  (await mammoth.extractRawText({ buffer: Buffer.from(bytes) })).value.replace(/\s/gu, '')

/** The zip's files by name, without number and extension. */
async function pack(user: Visitor, plan: PlanId, choice?: Choice) {
  const files = unzipSync(await (await download(user, plan, choice)).bytes())
  const named = new Map(
    Object.entries(files).map(([name, bytes]) => [name.replace(/^\d+ |\.\w+$/gu, ''), bytes]),
  )
  const bytes = (name: string): Uint8Array => named.get(name) ?? expect.fail(`the zip has no ${name}`)
  return { names: [...named.keys()], bytes, text: (name: string) => bodyText(bytes(name)) }
}

async function committee(source = SOURCE) {
  const people = await new TestApp().committee()
  return { ...people, plan: await people.chair.plan(source) }
}

test('before the meeting, the papers have its details, and blanks for the rest', async () => {
  const { chair, plan } = await committee()
  const details = { body: 'teachers', date: '2026-01-12', time: '下午3:00', observers: ['孙校长'] } as const
  await post(chair, plan, {
    kind: 'meeting-planned',
    details: { ...details, observers: [...details.observers] },
  })
  const { names, text } = await pack(chair, plan)
  expect(names).toEqual([
    '2026年工会工作计划（草案）',
    '任务分解表',
    '会议通知',
    '签到表',
    '表决票',
    '会议记录',
    '决议',
  ])
  expect(await text('会议通知')).toMatch(
    /各位代表：.*青杨路小学教职工代表大会.*2026年1月12日（星期一）下午3:00.*会议地点：____.*共____人.*孙校长.*审议《2026年工会工作计划（草案）》.*青杨路小学工会2026年1月5日$/u,
  )
  expect(await text('签到表')).toMatch(/应到代表____人，实到____人.*王敏.*孙校长/u)
  expect(await text('签到表')).not.toContain('赵强')
  expect((await text('表决票')).match(/表决事项同意反对弃权/gu)).toHaveLength(4)
  expect(await text('表决票')).toContain('校验码')
  expect(await text('会议记录')).toContain('表决结果：同意____票')
  expect(await text('决议')).toMatch(/的决议（草案）.*同意____票/u)
})

test('after a named vote, the papers tell the discussion and the result, with the code in the footer', async () => {
  const { chair, member, delegate, reader, plan } = await committee()
  const anchor = { ...ANCHOR, block: BlockId.parse('b3') }
  const thread = (await post(member, plan, { kind: 'comment', anchor, text: '6个太少' })).id
  await post(chair, plan, {
    kind: 'comments-answered',
    threads: [thread],
    decision: 'rejected',
    text: '场地有限',
  })
  const terms = { meeting: '第三届教代会第二次会议', body: 'teachers' } as const
  const ballot = await openBallot(chair, plan, [chair, member, delegate, reader], terms)
  for (const voter of [chair, member]) await vote(voter, ballot, 'yes')
  await vote(chair, ballot, 'yes', { voter: (await identify(delegate)).id })
  expect(await (await pack(chair, plan)).text('会议记录')).not.toContain('同意：')
  await closeBallot(chair, ballot)
  await post(chair, plan, { ...PUBLISH, contact: '李文 5550123' })

  const { names, text, bytes } = await pack(chair, plan)
  expect(await text('决议')).toContain('在线表决，应参加的代表4人，实际参加3人')
  expect(names).toEqual([
    '采纳情况表',
    '2026年工会工作计划（2026年1月8日通过）',
    '任务分解表',
    '会议记录',
    '决议',
    '公示',
  ])
  expect(await text('会议记录')).toMatch(
    /2026年1月8日.*方式在线记名投票.*参加人员.*未投票赵强.*李文就.*提出：6个太少。处理情况：不采纳。场地有限。.*应参加表决的代表4人，实际参加3人.*同意：王敏、李文、陈静（电话表决.*表决通过《/u,
  )
  expect(await text('会议记录')).not.toMatch(/出席|列席|地点|应到/u)
  const paragraphs = zipEntry(bytes('会议记录'), 'word/document.xml').split('</w:p>')
  expect(paragraphs.filter((one) => one.includes('<w:keepNext/>')).join()).not.toContain('同意')
  expect(await text('决议')).toMatch(
    /同意3票.*会议决定，通过.*青杨路小学第三届教代会第二次会议2026年1月8日$/u,
  )
  expect(await text('采纳情况表')).toMatch(/起草单位：青杨路小学工会.*6个太少李文不采纳场地有限/u)
  expect(await text('决议')).not.toMatch(/须|至少|达到|合法有效|会议要求|____/u)
  expect(await text('公示')).toMatch(/公示期：2026年1月8日至2026年1月23日.*联系人：李文5550123/u)
  expect(Object.keys(unzipSync(bytes('公示'))).join()).toMatch(/word\/media\/\w+\.png/u)
  const code = checkCodeOf(ballot.fingerprint)
  for (const name of ['采纳情况表', '会议记录', '决议', '公示']) {
    expect(zipEntry(bytes(name), 'word/footer1.xml')).toContain(code)
    expect(await text(name)).not.toMatch(/校验码|公钥|[0-9a-f]{16}/u)
  }

  expect((await pack(delegate, plan)).names).toEqual(['采纳情况表', names[1], '任务分解表'])
  expect((await download(delegate, plan, { kind: 'minutes' })).status).toBe(404)
})

test('a meeting that adopted nothing keeps its minutes, without what came later', async () => {
  const { chair, member, plan } = await committee()
  const tally = { ...UNANIMOUS, yes: 2, no: 3, observers: ['孙校长'], note: '预算偏高' }
  const { round } = await adopt(chair, plan, { tally })
  await withdraw(chair, await openBallot(chair, plan, [chair, member]))
  chair.app.clock += 1000
  await post(member, plan, { kind: 'comment', anchor: ANCHOR, text: '会后的意见' })
  const minutes = await bodyText(await (await download(chair, plan, { kind: 'minutes', round })).bytes())
  expect(minutes).toMatch(/孙校长.*预算偏高.*反对3票.*未获通过/u)
  expect(minutes).not.toContain('会后的意见')
  expect((await download(chair, plan, { kind: 'resolution', round })).status).toBe(404)
  expect(await (await pack(chair, plan)).text('会议记录（第2次表决，已撤回）')).toContain(
    '已撤回，原因：预算需要重算。',
  )
})

test('a round without a body is signed by the body that its name tells, in the committee’s script', async () => {
  const { chair, plan } = await committee(
    '2026年工會工作計劃\n一、工作目標\n1、舉辦職工運動會，開展學習活動。\n',
  )
  const tally = { ...UNANIMOUS, signedBy: ['周琳'] }
  await adopt(chair, plan, { meeting: '職工代表大會', rule: PRESETS.congress.rule, tally })
  const { text } = await pack(chair, plan)
  expect(await text('决议')).toMatch(/进行无记名投票表决.*青杨路小学職工代表大會2026年1月8日$/u)
  expect(await text('会议记录')).toMatch(/监票人：周琳.*监票人（签字）/u)
  const amendment = (await chair.send('POST', `/plans/${plan}/amendment`)).as(PlanCreated).plan.id
  expect(await (await pack(chair, amendment)).text('修订对照表')).toContain('内容没有变动')
})

test('the table of amendments lists changed, added and deleted passages by section', () => {
  const original = frozenPlanOf(importDoc(`${SOURCE}2、办好食堂。\n二、主要措施\n每月走访一次。\n`))
  const amended = structuredClone(original)
  const { blocks } = amended.document
  const [, , goal, , , last] = blocks
  if (goal === undefined || !('runs' in goal) || last === undefined || !('runs' in last))
    throw new Error('no text')
  goal.runs = [{ text: '全年新建兴趣小组8个。' }]
  blocks.splice(3, 1)
  blocks.push({ ...last, id: null, runs: [{ text: '增设意见箱。' }] })
  const meeting = meetingOf(INITIAL_STATE)
  const source = {
    committee: '校工会',
    meeting,
    roll: [],
    fingerprint: 'ab'.repeat(32),
    isAmendment: true,
    report: null,
  }
  const paper = comparison(paperFactsOf({ ...amended.document, ...source }), original, amended)
  const rows = paper.blocks.flatMap((block) => (block.type === 'table' ? block.rows : []))
  expect(
    rows.map((row) =>
      row.flatMap((cell) => [...walk(cell.blocks)].map((block) => 'runs' in block && blockText(block))),
    ),
  ).toEqual([
    ['序号', '所在部分', '原条文', '修订后'],
    ['1', '一、工作目标', '1、全年新建兴趣小组6个。', '1、全年新建兴趣小组8个。'],
    ['2', '一、工作目标', '2、办好食堂。', '（删除）'],
    ['3', '二、主要措施', '（新增）', '增设意见箱。'],
  ])
})

test.each([
  [['关于', '《2026年工会工作计划》的决议'], '关于《2026年工会工作计划》的决议'],
  [
    ['关于', '《2026—2027学年度第一学期工会工作计划》的决议'],
    '关于《2026—2027学年度\n第一学期工会工作计划》的决议',
  ],
  [
    ['关于召开', '青杨路小学第三届教职工代表大会第二次会议的通知'],
    '关于召开青杨路小学\n第三届教职工代表大会第二次会议的通知',
  ],
  [
    ['關於', '《東湖街道工會2026年工作思路和目標》的決議'],
    '關於《東湖街道工會2026年\n工作思路和目標》的決議',
  ],
])('a title breaks between phrases: %s', (parts, expected) => {
  expect(breakTitle(parts)).toBe(expected)
})

test('a plan’s long title is given the width of its first phrases', () => {
  expect(wrappingWidth('青杨路小学工会2026—2027学年度第一学期工作计划')).toBe(15.5)
  expect(wrappingWidth('2026年工会工作计划')).toBeNull()
})

test.each([
  ['临川市东湖区望江路街道和平社区联合工会委员会2028年度工作计划', '临川市东湖区望江路街道'],
  ['临川市滨湖高新技术产业开发区机关工会委员会2028年工作计划', '临川市滨湖高新技术产业开发区机关'],
])('%s does not wrap inside 工会 or 委员会', (title, first) => {
  expect(wrappingWidth(title)).toBe(first.length)
})

test('a time falls on the day that the calendar gives it', () => {
  const day = 86_400_000
  const times = Array.from({ length: 3_000 }, (_, index) => Date.UTC(2023, 11, 1) + (index * day) / 2 - 1)
  expect(times.map((time) => isoDate(dayAt(time)))).toEqual(
    times.map((time) => new Date(time).toISOString().slice(0, 10)),
  )
})

test('the task table is a paper of a plan with rows', async () => {
  const { chair, reader, plan } = await committee()
  expect(await (await pack(chair, plan)).text('任务分解表')).toContain('任务分解表（草案）')
  await adopt(chair, plan)
  const adopted = await bodyText(await (await download(reader, plan, { kind: 'tasks' })).bytes())
  expect(adopted).toMatch(/任务分解表（.+通过）.*全年新建兴趣小组6个/u)
  expect((await download(chair, await chair.plan('通知\n请准时参加。'), { kind: 'tasks' })).status).toBe(404)
})
