import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { writeJson } from '#shared/documents/export/json.ts'
import { check } from '#shared/plan/check/check.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { sourceOf } from '#shared/plan/blocks/sourceOf.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { freeze } from '#shared/record/adoption/freeze.ts'
import type { ReportContent } from '#shared/record/progress/events.ts'
import { readNotes, writeNotes } from '#shared/text/draftNotes.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { type NodeJson, nodesOfBlocks } from '#shared/text/toNodes.ts'
import { choicesFor } from '#shared/plugins/year/nextYear/choices.ts'
import { draftNextYear } from '#shared/plugins/year/nextYear/draft.ts'
import { baselineOf, progressOf, reported, workKeys, YEAR_PLAN } from '../../../../harness/progress.ts'

const TITLE = '2026年工会工作计划'

function next(text: string, reports?: Partial<ReportContent>[], by = 1) {
  let count = 0
  const newId = () => BlockId.parse(`b${count++}`)
  const { front, blocks } = readSource(text, newId)
  const progress = reports ? progressOf(baselineOf(text), reports.map(reported)) : null
  const draft = draftNextYear({ front, nodes: nodesOfBlocks(blocks), progress }, by, newId)
  const plan = readPlan(draft.front, draft.blocks)
  return {
    ...draft,
    plan,
    text: sourceOf(draft.front, draft.blocks),
    noteTexts: draft.notes.map((note) => note.text),
  }
}
const nextLine = (line: string, title = TITLE) => next(`${title}\n${line}`).text.split('\n')[1]
const added = (title: string, status: 'under-way' | 'done' = 'under-way') => ({
  adds: { title, section: null, unplanned: true },
  status,
})

test.each([
  ['2025—2026学年度第二学期工会工作计划', '2026—2027学年度第二学期工会工作计划'],
  ['2028-29学年工会工作计划', '2029-30学年工会工作计划'],
  ['二○二九年工会工作计划', '二○三○年工会工作计划'],
  ['２０２６年工会工作计划', '２０２７年工会工作计划'],
  ['114學年度教師會工作計畫', '115學年度教師會工作計畫'],
  ['Union work plan 2026', 'Union work plan 2027'],
  ['20xx年工会工作计划', '20xx年工会工作计划'],
])('the title %s becomes %s', (title, expected) => expect(next(title).text).toBe(expected))

test.each([
  ['2026年3月成立合唱队，经费2026元。', '2027年3月成立合唱队，经费2026元。'],
  ['会员比2025年增加，并制定2027年计划。', '会员比2026年增加，并制定2028年计划。'],
  ['二〇二五年十二月二十日', '二〇二六年十二月二十日'],
  ['Review (Date: 15 Jan 2027; Budget: 2026)', 'Review (Date: 15 Jan 2028; Budget: 2026)'],
  ['2026-01-08', '2027-01-08'],
  ['Recruit 2026 members by March 2026.', 'Recruit 2026 members by March 2027.'],
  ['9月24日举办中秋茶话会。9月24日交报表。', '9月14日举办中秋茶话会。9月24日交报表。'],
  ['2月10日至13日开展春节慰问。', '1月30日至2月2日开展春节慰问。'],
])('%s becomes %s', (line, expected) => expect(nextLine(line)).toBe(expected))

test.each([
  '学习《2026年职工教育要点》和区工发〔2026〕5号、[2026]6号文件。',
  '宣传2026年修订的《工会法》和《安全条例》（2026年）。',
  '根据区总工会2026年工作要点安排活动。',
  '2025年，工会慰问职工30人。',
  '落实2026—2030年规划和2035年远景目标。',
  '支出2026.5元，购书2026册，电话88202612，地点2026室。',
  '农历八月十五日举办中秋晚会。',
  '9月30日举办中秋、国庆联欢。',
  'Explain the Employment Act 2026.',
])('%s stays', (line) => expect(nextLine(line)).toBe(line))

test('an old year is left to the check, and a cited annual document is offered an update', () => {
  const { plan, front, blocks, notes } = next(
    `${TITLE}\n做好2019年帮扶工作。\n按照党委2026年工作意见，办好活动。`,
  )
  expect(check(plan, front, blocks)).toMatchObject([{ kind: 'stale-year', quote: '做好2019年帮扶工作' }])
  expect(notes).toMatchObject([{ kind: 'review', quote: '2026年工作意见', replacement: '2027年工作意见' }])
})

test('a corrected period moves, and a year split by formatting keeps its marks', () => {
  const bold: NodeJson = { type: 'text', text: '迎接20', marks: [{ type: 'bold' }] }
  const nodes = [{ type: 'paragraph', content: [bold, { type: 'text', text: '26年检查' }] }]
  const front = { ...next(TITLE).front, period: { from: '2026-03', to: '2027-02', text: null } }
  const draft = draftNextYear({ front, nodes, progress: null }, 2, () => BlockId.parse('new'))
  expect(draft.front.period).toMatchObject({ from: '2028-03', to: '2029-02' })
  expect(draft.nodes[0]?.content).toEqual([
    { ...bold, text: '迎接2028' },
    { type: 'text', text: '年检查' },
  ])
  expect(nodes[0]?.content[0]?.text).toBe('迎接20')
})

test('items follow their lunar festival into another month, unless they also name a solar one', () => {
  const { text, noteTexts } = next(
    '2025年工会工作计划\n一、月程安排\n1月：\n1、春节走访\n2、收缴会费\n3、元旦春节联欢\n2月：\n委员例会\n10月：\n中秋茶话会',
  )
  expect(text).toBe(
    '2026年工会工作计划\n一、月程安排\n1月：\n1、收缴会费\n2、元旦春节联欢\n2月：\n1、委员例会\n2、春节走访\n九月份：\n中秋茶话会',
  )
  expect(noteTexts).toEqual([
    '春节为2月17日，已相应调整',
    '春节为2月17日，请核对时间',
    '中秋为9月25日，已相应调整',
  ])
})

test('a festival is flagged in a plan without a year, and in a table', () => {
  expect(next('工会工作计划\n一、月程安排\n1月：\n春节走访').noteTexts).toEqual(['请核对春节在几月'])
  const table = '2025年工会工作计划\n一、月程安排\n月份\t内容\t负责人\n1月\t春节走访\t王芳\n3月\t体检\t李华'
  expect(next(table)).toMatchObject({
    text: table.replace('2025', '2026'),
    noteTexts: ['春节为2月17日，请核对时间'],
  })
})

test('ordinals and weekdays are flagged, not changed', () => {
  const line = '召开二届二次教代会，办第9届运动会和首届书展，3月6日（周五）庆祝建校三十周年，每年体检一次。'
  expect(nextLine(line)).toBe(line)
  expect(next(`${TITLE}\n${line}`).notes.map(({ quote, replacement }) => [quote, replacement])).toEqual([
    ['二届二次', '二届三次'],
    ['第9届', '第10届'],
    ['首届', '第二届'],
    ['三十周年', '三十一周年'],
    ['6日（周五）', undefined],
  ])
})

test('unfinished work appears once, and results stay out of goals, exports and the vote', () => {
  const baseline = baselineOf(YEAR_PLAN)
  const work = (words: string) => workKeys(baseline, words)[0]
  const { plan, noteTexts, front, blocks, notes } = next(YEAR_PLAN, [
    { goal: baseline.goals[0]?.key, value: 4 },
    { work: work('健步走'), status: 'done' },
    { work: work('运动会'), status: 'postponed', until: '2027-04-10', note: '操场施工' },
    added('改造母婴室'),
    added('改造母婴室。'),
    added('组织职工体检'),
    added('捐书', 'done'),
  ])
  expect(plan.monthly.slice(1).map(({ months, quote }) => `${months.join()} ${quote.slice(0, 5)}`)).toEqual([
    '1 改造母婴室',
    '3 举办女职工',
    '4 举办趣味运',
    '5 组织职工体',
  ])
  expect(noteTexts).toContain('上年度：目标6个，实际4个，未达标')
  expect(noteTexts).toContain('上年度结转：延至2027年4月10日，操场施工')
  expect(notes.filter(({ kind }) => kind === 'unfinished')).toHaveLength(3)
  expect(plan.goals).toEqual(next(YEAR_PLAN).plan.goals)
  const doc = new Y.Doc()
  writeBlocks(doc, front, blocks)
  writeNotes(doc, notes)
  expect(readNotes(doc)).toMatchObject(notes)
  expect(freeze(doc).canonical + writeJson(doc).text).not.toContain('上年度')
})

test.each([
  ['2026-10-03', 1, 5],
  ['2027-03-06', 1, 3],
  ['2027-03-06', 2, 5],
])('a term’s work postponed to %s, drafted %i years on, is in month %i', (until, by, month) => {
  const text = '2025—2026学年度第二学期工会工作计划\n一、月程安排\n三月份：\n委员例会\n五月份：\n组织休养'
  const work = workKeys(baselineOf(text), '休养')[0]
  const { plan } = next(text, [{ work, status: 'postponed', until, note: '下雨' }], by)
  expect(plan.monthly.at(-1)).toMatchObject({ task: '组织休养', months: [month] })
})

test('without a schedule, carried work gets a section above the signature', () => {
  expect(
    next(`${TITLE}\n一、主要工作\n办好食堂。\n河湾街道工会\n2026年1月`, [added('改造母婴室')]).text,
  ).toBe(
    '2027年工会工作计划\n一、主要工作\n办好食堂。\n二、结转事项\n一月份：\n改造母婴室\n河湾街道工会\n2027年1月',
  )
})

test.each([
  ['召开八届四次教代会。\n召开八届五次教职工代表大会。', ['八届六次', '八届七次']],
  ['贯彻八届三次教代会精神，召开八届四次教代会。', ['八届四次', '召开八届五次']],
  ['举办第三届运动会、第四届艺术节。', ['第四届', '、第五届']],
  ['举办第1期瑜伽班、第2期瑜伽班。', ['第3期', '第4期']],
  ['落实三届一次教代会的决议\n召开三届二次双代会', ['三届二次', '三届三次']],
  ['做好三届一次教代会提案答复工作\n三届二次双代会', ['三届二次', '三届三次']],
  ['检查三届一次教代会各项任务的完成情况\n召开三届二次教代会并形成决议', ['三届二次', '三届三次']],
  ['办理三届一次教代会提案，召开三届二次教代会。', ['三届二次', '召开三届三次']],
])('the ordinals of %s continue as %j', (text, expected) => {
  expect(next(`${TITLE}\n${text}`).notes.map(({ replacement }) => replacement)).toEqual(expected)
})

const SPRING = '\n一、月程安排\n三月份：\n庆祝妇女节\n五月份：\n委员例会\n七——八月份：\n整理档案'
const AUTUMN = '\n一、月程安排\n9月：\n委员例会\n1月：\n整理档案'

test.each([
  ['2008—2009学年度下学期计划', SPRING, '2026—2027学年度下学期计划', '2027—2028学年度上学期计划'],
  ['2026—2027学年第一学期计划', AUTUMN, '2026—2027学年第二学期计划', '2027—2028学年第一学期计划'],
  ['115學年度第1學期計畫', '', '115學年度第2學期計畫', '116學年度第1學期計畫'],
  ['2026年秋季学期工会计划', AUTUMN, '2027年春季学期工会计划', '2027年秋季学期工会计划'],
  ['2026年上半年工会计划', '', '2027年上半年工会计划', '2027年下半年工会计划'],
  ['2016年工会工作计划', SPRING, '2027年工会工作计划', '2028年工会工作计划'],
  ['2027年工会工作计划', '', '2028年工会工作计划', '2029年工会工作计划'],
])('in December 2026, %s is first offered for the coming period', (title, body, ...expected) => {
  const choices = choicesFor(next(title + body, undefined, 0).plan, title, '2026-12').slice(0, 2)
  expect(choices.map((choice) => choice.title)).toEqual(expected)
  expect(choices.map(({ by }) => next(title + body, undefined, by).plan.title)).toEqual(expected)
})

test('next term’s months move by six, and seasonal work is flagged', () => {
  const { text, plan, noteTexts } = next(`2025—2026学年度下学期计划${SPRING}`, undefined, 0.5)
  expect(text).toBe(
    '2026—2027学年度上学期计划\n一、月程安排\n九月份：\n庆祝妇女节\n十一月份：\n委员例会\n一——二月份：\n整理档案',
  )
  expect(plan.period).toMatchObject({ from: '2026-09', to: '2027-02' })
  expect(noteTexts).toEqual(['时间已推后半年，请核对“妇女节”'])
})

const FACTS = '1、2026年走访一线职工20户次。'
const reviewAndPlan = ([title, reviewed, planned]: readonly string[]): string =>
  `${title}\n一、${reviewed}工作回顾\n${FACTS}\n二、${planned}工作打算\n1、9月举办运动会。`

test.each([
  [
    ['青禾镇工会2026年上半年工作总结及下半年工作计划', '上半年', '下半年'],
    ['青禾镇工会2026年工作总结及2027年工作计划', '2026年', '2027年'],
  ],
  [
    ['2026年镇工会上半年总结和2026年下半年打算', '2026年上半年', '2026年下半年'],
    ['2026年镇工会总结和2027年打算', '2026年', '2027年'],
  ],
  [
    ['2025年工作总结暨2026年工作计划', '2025年', '2026年'],
    ['2026年工作总结暨2027年工作计划', '2026年', '2027年'],
  ],
  [
    ['2026年上学期工作总结及下学期工作计划', '上学期', '下学期'],
    ['2026年下学期工作总结及2027年上学期工作计划', '2026年下学期', '2027年上学期'],
  ],
] as const)('in December 2026, %j is followed by %j, with the review left to rewrite', (old, expected) => {
  const source = reviewAndPlan(old)
  const [choice] = choicesFor(next(source, undefined, 0).plan, old[0], '2026-12')
  expect(choice?.title).toBe(expected[0])
  const { text, notes } = next(source, undefined, choice?.by)
  expect(text).toBe(reviewAndPlan(expected))
  expect(notes.filter((note) => note.text.includes('重写'))).toMatchObject([
    { quote: expect.stringContaining('20户次') },
  ])
})

test('work postponed to July joins a heading that covers July', () => {
  const source = `2025—2026学年度下学期计划${SPRING}`
  const work = workKeys(baselineOf(source), '例会')[0]
  const { text } = next(source, [{ work, status: 'postponed', until: '2027-07-10', note: '下雨' }])
  expect(text.replace(/^\d\W\s?/gmu, '')).toMatch(/妇女节\n七——八月份：\n整理档案\n委员例会$/u)
})

test('unreported work is counted apart, and a standing arrangement is carried over once', () => {
  const source = `${TITLE}\n一、月程安排\n三月份：\n1、委员例会\n2、植树\n3、体检\n4、每周五开放健身房`
  const work = (words: string) => workKeys(baselineOf(source), words)[0]
  const { leftovers, noteTexts } = next(source, [
    { work: work('例会'), status: 'done' },
    { work: work('健身房'), status: 'under-way' },
  ])
  expect(leftovers).toEqual({ unfinished: 1, unreported: 2 })
  expect(noteTexts).toEqual(['上年度结转：进行中'])
})
