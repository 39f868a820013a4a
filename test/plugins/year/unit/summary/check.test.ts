import * as Y from 'yjs'
import { expect, test } from 'vitest'
import { doubtFinder } from '#shared/plugins/year/summary/doubts.ts'
import { reportChecker } from '#shared/plugins/year/summary/reportFindings.ts'
import { shader } from '#shared/plugins/year/summary/shading.ts'
import { markDraftedFrom } from '#shared/text/draftedFrom.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { setIgnored } from '#shared/text/ignoredFindings.ts'
import { enteredFor } from '#shared/plugins/year/summary/factSheet.ts'
import { writingRequest } from '#shared/plugins/year/summary/request.ts'
import { polishedSummary } from '../../../../harness/polish.ts'
import { baselineOf, reported, workKeys, YEAR_PLAN } from '../../../../harness/progress.ts'
import { draft, type Entry, everything, keyOf } from '../../../../harness/summary.ts'

const baseline = baselineOf(`云岭厂工会2026年工作计划
一、指导思想
围绕生产经营中心，竭诚服务职工。
二、工作目标
1、职工满意率达到90%。
2、新建兴趣小组6个。
3、实现安全生产零事故。
三、主要措施
1、建立困难职工档案。全年走访困难职工20户。
四、月程安排
三月份：
1、插花活动
2、召开职工代表大会
五月份：
1、运动会
2、组织职工拔河比赛
3、工会活动
九月份：
1、组织全体职工进行健康检查
2、围绕质量月，邀请专家举办一次消防安全知识讲座，提高大家的防范意识
3、秋游
十月份：
1、合理化建议征集
2、摄影展
`)
const CANCELLED = { status: 'cancelled', note: '没办成' } as const
const YEAR: Entry[] = [
  ['插花', { participants: 120 }],
  ['运动会', { note: '第43届，花了2万', participants: 65 }],
  ['建议', { note: '收到3件，86个都投了票' }],
  ['建立困难', {}],
  ...['代表大会', '拔河', '工会活动', '健康检查', '消防', '秋游'].map((name): Entry => [name, CANCELLED]),
  ['满意率', { value: 82 }],
  ['兴趣小组', { value: 4 }],
  ['零事故', { value: 1 }],
  ['20户', { value: 17 }],
]
const enteredOf = (...args: Parameters<typeof draft>) => enteredFor(draft(...args).progress, 'year-end', {})
const entered = enteredOf(YEAR, { baseline })
const doubtsIn = doubtFinder(entered)

const NAMES = {
  拔河: [
    '组织职工拔河比赛',
    '拔河比赛',
    '拔河赛',
    '拔河',
    '“团结杯”拔河大赛',
    '拔河、跳绳等项目',
    '拔河比賽',
  ],
  代表大会: ['职工代表大会', '职代会', '三届二次职代会', '代表大会', '職工代表大會'],
  工会活动: ['工会活动', '形式多样的工会活动'],
  健康检查: ['健康检查', '体检', '全员健康体检', '身体检查'],
  消防: ['消防安全知识讲座', '消防讲座', '安全知识讲座', '消防知识专题讲座'],
  秋游: ['秋游', '职工秋游活动'],
  满意率: ['职工满意率', '满意度', '满意率90%的目标', '职工滿意率'],
  新建兴趣: ['兴趣小组建设', '6个兴趣小组', '新建小组', '兴趣社团'],
  零事故: ['零事故', '安全生产', '无安全事故', '安全生产“零事故”目标'],
  '20户': ['走访困难职工', '困难职工走访', '走访20户', '对困难家庭的走访慰问'],
}
const FRAMES = [
  '成功举办□。',
  '□圆满完成，反响热烈！',
  '一是抓好插花活动；二是落实□；三是办好运动会。',
  '虽然个别项目取消，□仍如期实现。',
  '（二）□全面达标',
  '克服了未能落实场地的困难，□不折不扣。',
]

test.each(Object.entries(NAMES))(
  '[G7] a sentence that names %s is shown beside its report, in any words',
  (row, names) => {
    const unshown = names
      .flatMap((name) => FRAMES.map((frame) => frame.replace('□', name)))
      .filter(
        (sentence) =>
          !doubtsIn(sentence).some(({ reported: lines }) => lines.some((line) => line.includes(row))),
      )
    expect(unshown).toEqual([])
  },
)

test('so is one in English, and one about a series of which one time was cancelled', () => {
  const english = baselineOf('Staff Committee Plan 2026\nMarch:\n1. Run 3 first-aid courses\n2. Hold a quiz')
  const inEnglish = doubtFinder(
    enteredOf(
      [
        ['courses', CANCELLED],
        ['quiz', CANCELLED],
      ],
      { baseline: english },
    ),
  )
  expect(
    inEnglish('Our first aid course was full. We met. The Quiz went well.').map(({ sentence }) => sentence),
  ).toEqual(['Our first aid course was full.', 'The Quiz went well.'])
  const year = baselineOf(YEAR_PLAN)
  const events = workKeys(year, '委员会议').map((work, at) =>
    reported({ work, ...(at ? { status: 'done' } : CANCELLED) }),
  )
  expect(doubtFinder(enteredOf([], { baseline: year, events }))('委员会议每季度如期召开。')).toHaveLength(1)
})

/** The lines shown beside a sentence, when the plan's one item has this report. */
function shownFor(item: string, report: Entry[1], sentence: string): string[] {
  const head = /[a-z]/u.test(item)
    ? 'Staff Committee Plan 2026\nMarch:\n1. '
    : '工会2026年工作计划\n三月份：\n1、'
  const own = enteredOf([['', report]], { baseline: baselineOf(head + item) })
  return doubtFinder(own)(sentence).flatMap(({ reported: lines }) => lines)
}

test.each([
  ['组织职工一日游活动', '暑期组织职工一日游。'],
  ['开展爱心一日捐活动', '全体会员参加了“一日捐”。'],
  ['组织教职工2日游', '组织了二日游。'],
  ['三八节活动', '“三八”妇女节过得热闹。'],
  ['五一期间组织活动', '欢度五一。'],
  ['两节活动', '两节期间气氛热烈。'],
  ['组织半日活动', '安排了半日休整。'],
  ['十佳教师活动', '评出十佳。'],
  ['教师节活动', '隆重庆祝教师节。'],
])('[G7] a name with a numeral or few words of its own is found: %s', (item, sentence) => {
  expect(shownFor(item, CANCELLED, sentence)).toHaveLength(1)
  expect(shownFor(item, CANCELLED, '三月十一日，全体教师参加了体检。')).toEqual([])
})

test.each([
  '讲座没办',
  '未能举行',
  '講座沒辦',
  '推迟到下学期',
  '专家来不了',
  '改为发资料',
  '暂缓',
  '挪到明年',
  '只发了材料',
  '因雨作罢',
])('[G7] a ticked row is shown beside its sentence if its note is %s', (note) => {
  expect(shownFor('举办健康讲座', { note }, '成功举办了健康讲座。')).toEqual([expect.stringContaining(note)])
})

test.each([
  'Didn’t happen',
  'Not held',
  'No speaker',
  'Put off until May',
  'Called off',
  'Rescheduled',
  'Speaker unwell',
])('[G7] and if it is “%s”', (note) => {
  expect(shownFor('Hold a health talk', { note }, 'The health talk was held.')).toEqual([
    expect.stringContaining(note),
  ])
})

test('such a note is found by its own subject and behind a reworded sentence, and praise is not shown', () => {
  const report = { note: '讲座没办', sentence: '开展了健康教育。' }
  expect(shownFor('开展健康教育', report, '举办了专家讲座。')).toEqual([expect.stringContaining('讲座没办')])
  expect(shownFor('开展健康教育', report, '组织了春游。')).toEqual([])
  expect(shownFor('举办健康讲座', { note: '效果不错，大家非常满意' }, '举办了健康讲座。')).toEqual([])
  expect(
    shownFor('Hold a health talk', { note: 'The union hall was full' }, 'We held a health talk.'),
  ).toEqual([])
})

test('a ticked measure is shown with its missed goal, and unreported work with its status', () => {
  expect(doubtsIn('建立了档案。')[0]?.reported).toEqual([
    expect.stringMatching(/^建立困难职工档案.*已完成/u),
    expect.stringMatching(/20户；尚未达标；实际17户/u),
  ])
  expect(doubtsIn('举办了摄影展。')[0]?.reported).toEqual(['摄影展；原定10月；未填报'])
})

test('a ticked heading is shown with the missed goal below it', () => {
  const prose = baselineOf(
    '云岭厂工会2026年工作计划\n一、夯实基层基础\n基层是根基。全年新增会员200人。\n二、唱响主旋律\n思想是根本。',
  )
  const doubts = doubtFinder(
    enteredOf(
      [
        ['夯实', {}],
        ['200人', { value: 150 }],
      ],
      { baseline: prose },
    ),
  )
  expect(doubts('一、夯实基层基础')[0]?.reported).toEqual([
    '夯实基层基础；已完成',
    expect.stringContaining('实际150人'),
  ])
})

test.each([
  ['65人参加运动会，120人参加插花活动。', []],
  ['3月，举办插花活动，120名职工参加；5月举办第43届运动会，65人参加。', []],
  ['120人参加运动会，65人参加插花活动。', ['120人', '65人']],
  ['举办插花活动，共有65名职工参加。', ['65名']],
  ['举办插花活动，气氛热烈，掌声不断，65人参加。', ['65人']],
  ['10月，举办插花活动。', ['10月']],
])('in %s the misplaced figures are %j', (sentence, figures) => {
  expect(doubtsIn(sentence).map(({ figure }) => figure)).toEqual(figures)
})

test('a reordered section, and other units and counting words, draw no warning', () => {
  const summary = polishedSummary(YEAR, { baseline, table: false })
  const revised = summary.lines
    .replace('插花活动，120人参加', '120人参加插花活动')
    .replace('运动会，第43届，花了2万，65人参加', '65人参加第43届运动会，支出2万元')
    .replace('86个', '86名职工')
  expect(revised).toMatch(/120人参加插花.*2万元.*86名/su)
  summary.pasteWhole(revised)
  expect(summary.warnings).toEqual([])
  expect(summary.lines).toBe(revised)
})

test('wording and names that nobody entered are shaded, without a warning', () => {
  const text = '积极开展插花活动、厨艺擂台赛，市总工会主席参加，赵建国老师参加运动会，竭诚服务职工。'
  const shaded = shader(entered, [])(text)
  expect(shaded.map((piece) => piece.text).join('')).toBe(text)
  expect(shaded.flatMap((piece) => (piece.isNew ? piece.text : []))).toEqual([
    '厨艺擂台赛',
    '市总工会主席参加',
    '赵建国老师参加运动会',
  ])
  const summary = polishedSummary(YEAR, { baseline, table: false })
  summary.pasteWhole(summary.lines.replace('插花活动，120', `${text}120`))
  expect(summary.warnings).toEqual([])
})

function findings(doc: Y.Doc, entries: Entry[]) {
  return reportChecker(enteredOf(entries, { baseline }))(doc, blocksOfDoc(doc).blocks)
}
const late = (doc: Y.Doc, entries: Entry[]) =>
  findings(doc, entries).find((one) => one.kind === 'reported-later')

test('reports that were corrected, made or withdrawn after the draft are listed, also after a whole paste', () => {
  const summary = polishedSummary(YEAR, { baseline, table: false })
  summary.pasteWhole(summary.lines.replace('收到3件', '共计收到3件'))
  const { doc } = summary
  expect(late(doc, YEAR)).toBeUndefined()
  const later: Entry[] = [
    ...YEAR.with(2, ['建议', { note: '收到2件' }]).slice(1),
    ['摄影展', { asPlanned: true }],
  ]
  const found = late(doc, later)
  expect(found?.lines.map((line) => line.replace(/；.*；/u, ' ')).toSorted()).toEqual([
    '合理化建议征集 收到2件',
    '插花活动 未填报',
    '摄影展 已完成',
  ])
  markDraftedFrom(doc, found?.stamps ?? {})
  expect(late(doc, later)).toBeUndefined()
})

test('a released summary, which does not know its reports, lists those whose figures it lacks', () => {
  const { doc } = polishedSummary(YEAR, { baseline })
  doc.getMap('front').delete('reports.1')
  expect(late(doc, YEAR)).toBeUndefined()
  expect(late(doc, YEAR.with(0, ['插花', { participants: 119 }]))?.lines).toEqual([
    expect.stringContaining('119人'),
  ])
})

test('a confirmation holds on a colleague’s device, until the sentence or the report changes', () => {
  const summary = polishedSummary(YEAR, { baseline })
  const open = (doc: Y.Doc, entries = YEAR) =>
    findings(doc, entries).filter((one) => one.kind === 'to-confirm')
  setIgnored(
    summary.doc,
    open(summary.doc).map(({ key }) => key),
    true,
  )
  const colleague = new Y.Doc()
  Y.applyUpdate(colleague, Y.encodeStateAsUpdate(summary.doc))
  expect(open(colleague)).toEqual([])
  expect(open(colleague, [...YEAR, ['秋游', { status: 'postponed', note: '下雨' }]])).toHaveLength(1)
  summary.type('“秋游”已取消', '秋游顺利进行')
  expect(open(summary.doc).map(({ quote }) => quote)).toEqual([expect.stringContaining('秋游顺利进行')])
})

test('the request has the guiding text and every row’s month, status and note, but no row that an outline left out', () => {
  const { progress } = draft(
    [...YEAR, ['秋游', { status: 'postponed', until: '2027-04-01', note: '下雨' }]],
    { baseline },
  )
  const answers = {
    honours: '1、区先进集体',
    outline: { rows: [{ key: keyOf(baseline, '拔河'), omitted: true }] },
  }
  const request = writingRequest(enteredFor(progress, 'year-end', answers), '', '2026-12-20')
  expect(request).toMatch(/标题“云岭厂工会2026年工作总结”/u)
  expect(request.split('\n- ').map((line) => line.split('\n')[0])).toEqual(
    expect.arrayContaining([
      '围绕生产经营中心，竭诚服务职工。',
      '插花活动；3月；已完成；3月31日；120人参加',
      '秋游；原定9月；已延期；延至2027年4月1日；没办成；下雨',
      '职工满意率达到90%；尚未达标；实际82%',
      '摄影展；原定10月；未填报',
      '区先进集体',
    ]),
  )
  expect(request).not.toContain('拔河')
})

test('an answer that is much longer than the material, under another title, is the whole text', () => {
  const year = baselineOf(YEAR_PLAN)
  const summary = polishedSummary(everything(year), { baseline: year, table: false })
  const filler = '回首这段历程，点滴进步都凝结着集体智慧，离不开各方鼎力支持。\n'.repeat(20)
  const answer = `同心同行\n${filler}每季度召开一次委员会议。\n举办女职工健步走、趣味运动会，组织职工体检。`
  expect(summary.read(answer)?.scope).toBe('whole')
  expect(summary.read(filler)).toBeNull()
})
