import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { check } from '#shared/plan/check/check.ts'
import { Attachment } from '#shared/plan/files/file.ts'
import { renderPlan } from '#shared/reading/paper/render.ts'
import { imageFiles } from '#shared/reading/render/walk.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { createContext } from '#shared/plugins/year/summary/context.ts'
import { baselineOf, reported, workKeys, YEAR_PLAN } from '../../../../harness/progress.ts'
import {
  draft,
  type Entry,
  everything,
  keyOf,
  rewording,
  themed,
  tickOf,
} from '../../../../harness/summary.ts'

const YEAR: Entry[] = [
  ['校务公开', {}],
  ['合理化建议', { note: '收到31条，采纳6条' }],
  ['教代会', { note: '3月12日召开，通过了考核办法', participants: 58 }],
  ['走访', { value: 17, note: '因寒潮少走了几户' }],
  ['春节', { note: '12户', spent: 3600 }],
  ['跳绳', { honour: '区优秀组织奖' }],
  ['工会活动', { note: '羽毛球' }],
  ['篮球', { status: 'postponed', until: '2027-03-01', note: '球场翻修' }],
]

const unreportedTitles = (...args: Parameters<typeof createContext>): string[] =>
  createContext(...args).rows.flatMap(({ status, title }) => (status === 'unreported' ? title : []))

const year = baselineOf(YEAR_PLAN)
test('a year follows the plan’s headings, and leaves counts to the table', () => {
  const events = [
    { kind: 'row-hidden', row: keyOf(themed, '摄影'), hidden: true },
    { kind: 'row-retimed', row: keyOf(themed, '书法'), span: { first: '2026-09-01', last: '2026-09-30' } },
    { kind: 'budget-set', amount: 5000 },
  ] as const
  const { text, table } = draft(YEAR, { events: [...events] })
  expect(text).toMatchInlineSnapshot(`
    "青禾中学工会2026年工作总结
    现对照工作计划，将青禾中学工会2026年的工作情况总结如下。
    推进民主管理
    向会员征集合理化建议，确保条条有答复，收到31条，采纳6条。此外，完成的工作还有：认真做好校务公开，争取教职工满意率有明显提高。
    月度工作情况
    春节慰问活动，12户。召开三届二次教代会，3月12日召开，通过了考核办法，58人参加。跳绳比赛，获区优秀组织奖。工会活动，羽毛球。“教职工篮球赛”延至2027年3月1日，原因：球场翻修。
    附件：工作完成情况统计表
    青禾中学工会
    2026年12月20日
    附件
    工作完成情况统计表"
  `)
  expect(table).toMatchInlineSnapshot(`
    [
      "项目|计划|实际",
      "按月安排的工作|6项|完成4项",
      "工作措施|4项|完成2项",
      "已统计的参加人次|—|58人次",
      "全年走访困难教职工20户|20户|17户（因寒潮少走了几户）",
      "经费支出|5000元|3600元",
      "经费结余|—|1400元",
      "以下工作有调整|类别|调整情况",
      "举办摄影展|月度工作|不再跟踪",
      "成立书法兴趣小组|措施|原定未定时间，改为9月",
    ]
  `)
})

test('a tick prints its row’s name, and none of the plan’s other words', () => {
  const baseline = baselineOf(
    '云岭厂工会2026年工作计划\n一、做好劳动保护\n坚持预防为主。\n1、开展安全检查。添置防暑药箱，更换除尘设备。\n2、举办消防演练。',
  )
  const { text, progress } = draft(everything(baseline), { baseline })
  const names = progress.rows.map(({ title }) => title.replace(/。$/u, ''))
  expect(names).toHaveLength(2)
  expect(
    text
      .split('\n')
      .slice(2, 4)
      .map((line) => line.split(/[：、；]|。$/u).join('')),
  ).toEqual(['做好劳动保护', `完成的工作有${names.join('')}`])
})

test('a plain schedule is told by quarter, with whole notes, no added verb and no row missing', () => {
  const baseline = baselineOf(
    '云岭小学工会2026年工作计划\n二月：\n1.召开会员大会\n2.教师跳棋赛\n十月：\n1.意外伤害保险续保\n2.文明办公室评比',
  )
  const entries: Entry[] = [
    ['会员大会', { note: '2月27号开的，提了9条意见' }],
    ['跳棋', { status: 'cancelled', note: '报名的少，没办' }],
    ['续保', {}],
    ['评比', {}],
  ]
  const events = [reported({ adds: { title: '母婴室', section: null, unplanned: true }, status: 'done' })]
  const { text, table } = draft(entries, { baseline, events })
  expect(text).toMatchInlineSnapshot(`
    "云岭小学工会2026年工作总结
    现对照工作计划，将云岭小学工会2026年的工作情况总结如下。
    第一季度工作
    召开会员大会，2月27号开的，提了9条意见。“教师跳棋赛”已取消，原因：报名的少，没办。
    第四季度工作
    完成的工作有：意外伤害保险续保、文明办公室评比。
    其他工作
    完成的工作有：母婴室。
    附件：工作完成情况统计表
    云岭小学工会
    2026年12月20日
    附件
    工作完成情况统计表"
  `)
  expect(table).toContain('计划外工作|—|完成1项')
})

test('a report’s sentence is printed unchanged', () => {
  const sentence = '金秋十月,我们办了"第3届"篮球赛!'
  expect(draft([['篮球', { note: '打了两场', sentence }]]).text).toContain(`\n${sentence}\n`)
})

test('goals stay in the table unless someone writes their sentence, and 0 is not told as done', () => {
  const baseline = baselineOf(
    '2026年工会工作计划\n一、工作目标\n1、建成1个健身房。\n2、建成1个读书角。\n3、实现厂务全部公开。\n',
  )
  const entries: Entry[] = [
    ['健身房', { value: 1 }],
    ['读书角', { value: 0, note: '没有空房间' }],
    ['公开', { rating: 'mostly-met' }],
  ]
  const { text, table } = draft(entries, { baseline })
  expect(text).not.toMatch(/健身房|读书角|公开/u)
  expect(table).toMatchInlineSnapshot(`
    [
      "项目|计划|实际",
      "建成1个健身房|1个|1个",
      "建成1个读书角|1个|0个（没有空房间）",
      "实现厂务全部公开|—|基本达标",
    ]
  `)
  const written = entries.with(0, ['健身房', { value: 1, sentence: '健身房6月启用。' }])
  expect(draft(written, { baseline }).text).toContain('\n目标完成情况\n健身房6月启用。\n')
})

test('[G2] without reports, nothing is called done, not done or spent, and the check has the rest', () => {
  const { text, table, progress } = draft([])
  expect(text).not.toMatch(/校务公开|走访|篮球|完成|未能|核实/u)
  expect(table).toEqual([])
  expect(unreportedTitles(progress, 'year-end')).toHaveLength(progress.rows.length)
})

test('the amounts of some items are no budget for the others', () => {
  expect(draft([['体检', { spent: 9000 }]], { baseline: year }).table).toContain('经费支出|—|9000元')
})

test('an arrangement is counted if only some of its times were done', () => {
  const [first, ...others] = workKeys(year, '委员会议')
  const events = others.map((work) => reported({ work, status: 'done' }))
  expect(draft([], { baseline: year, events }).text).toContain('委员会议（已完成3次）。')
  const cancelled = reported({ work: first, status: 'cancelled', note: '放假' })
  expect(draft([], { baseline: year, events: [...events, cancelled] }).text).toContain(
    '放假。该项工作已完成3次。',
  )
})

test('a stored outline moves, stars and leaves out rows, renames themes, and prints the ticked sentences whole', () => {
  const { opening, themes } = draft(YEAR).outline
  const ticked = [opening[0], ...themes.flatMap(({ approach }) => approach)].flatMap((one) =>
    one ? tickOf(themed, one.text) : [],
  )
  const rows = [
    { key: keyOf(themed, '春节'), theme: themes.find(({ name }) => name === '关心教职工生活')?.id },
    { key: keyOf(themed, '跳绳'), starred: true },
    { key: keyOf(themed, '篮球'), omitted: true },
    { key: keyOf(themed, '教代会'), theme: 'no-such-theme' },
  ]
  const outline = { ticked, rows, themes: [{ id: 'schedule', name: '各项活动' }] }
  const answers = { outline, shortcomings: '活动少', priorities: '1、明年要办好夜校\n2、多下班组' }
  expect(draft(YEAR, { answers }).text).toMatchInlineSnapshot(`
    "青禾中学工会2026年工作总结
    在学校党支部的领导下，工会将围绕教学中心，切实履行维护职能，力争各项工作再上新台阶。现对照工作计划，将青禾中学工会2026年的工作情况总结如下。
    推进民主管理
    向会员征集合理化建议，确保条条有答复，收到31条，采纳6条。此外，完成的工作还有：认真做好校务公开，争取教职工满意率有明显提高。
    关心教职工生活
    坚持以人为本，把冷暖放在心上。春节慰问活动，12户。
    各项活动
    跳绳比赛，获区优秀组织奖。召开三届二次教代会，3月12日召开，通过了考核办法，58人参加。工会活动，羽毛球。
    存在的不足和下一步打算
    工作中还存在以下不足：活动少。
    下一步，重点做好以下工作：一是明年要办好夜校。二是多下班组。
    附件：工作完成情况统计表
    青禾中学工会
    2026年12月20日
    附件
    工作完成情况统计表"
  `)
})

test('a reworded row appears once; later reports follow it, and changed ones overtake it', () => {
  const answers = { outline: { rows: [rewording(YEAR, '合理化建议', '大家提了31条好建议')] } }
  const { text } = draft(YEAR, { answers })
  expect(text).toContain('\n大家提了31条好建议。')
  expect(text).not.toContain('合理化')
  const later: Entry[] = [...YEAR, ['合理化建议', { sentence: '年底评出3个金点子。' }], ['书法', {}]]
  expect(draft(later, { answers }).text).toMatch(/好建议。年底评出3个金点子。.*书法兴趣小组/su)
  const cancelled: Entry = ['合理化建议', { status: 'cancelled', note: '报错了' }]
  expect(draft([...YEAR, cancelled], { answers }).text).not.toContain('好建议')
})

test('the answers of released versions are printed whole, and once', () => {
  const highlights = ['建成职工书屋，力争人人借阅', '收到31条，采纳6条']
  const { text } = draft(YEAR, { answers: { highlights, honours: '市模范职工之家\n区优秀组织奖' } })
  expect(text).toContain('\n建成职工书屋，力争人人借阅。获得的荣誉有：市模范职工之家。')
  expect(text.match(/31条|优秀组织奖/gu)).toHaveLength(2)
})

test('a summary is in the plan’s script, and neither a masked name nor a review gets into its title', () => {
  const titles = ['2026年工會工作計畫', '2026年上半年工作總結及下半年工作計畫'].map((title) => {
    const baseline = baselineOf(`${title}\n九月份：\n1、舉辦花市\nxx小學工會\n2026年1月5日`)
    return draft(everything(baseline), { baseline }).text.split('\n').slice(0, 2)
  })
  expect(titles).toMatchInlineSnapshot(`
    [
      [
        "示范单位工会2026年工作總結",
        "現對照工作計畫，將示范单位工会2026年的工作情況總結如下。",
      ],
      [
        "示范单位工会2026年工作總結",
        "現對照工作計畫，將示范单位工会2026年7月至12月的工作情況總結如下。",
      ],
    ]
  `)
})

test('an English plan gets an English summary', () => {
  const baseline = baselineOf(
    'Riverside Staff Committee Work Plan 2026\nPurpose\nWe will represent every member and improve working life, aiming to double turnout.\nMarch:\n1. Hold a spring fair\n2. Locker audit\n3. Run 3 first-aid courses\nRiverside Staff Committee\n5 January 2026',
  )
  const entries: Entry[] = [
    ['fair', { participants: 90, honour: 'Best Branch Event' }],
    ['audit', {}],
    ['courses', { status: 'cancelled', note: 'the trainer left' }],
  ]
  expect(draft(entries, { baseline }).text).toMatchInlineSnapshot(`
    "Riverside Staff Committee Year-End Summary 2026
    This is an account of the work of Riverside Staff Committee in 2026.
    First quarter
    Hold a spring fair: 90 people took part; honour: Best Branch Event. “Run 3 first-aid courses” was cancelled: the trainer left. We also completed: Locker audit.
    Appendix: The work in figures
    Riverside Staff Committee
    20 December 2026
    Appendix
    The work in figures"
  `)
})

test('at half-year, later work is not asked for', () => {
  const { text, table, progress } = draft([['兴趣小组', { value: 3, date: '2026-04-01' }]], {
    baseline: year,
    kind: 'half-year',
  })
  expect(text).toMatch(/^示范单位工会2026年上半年工作总结/u)
  expect(table).toContain('新建兴趣小组6个|6个|3个')
  expect(unreportedTitles(progress, 'half-year').join()).not.toContain('运动会')
})

const halfYear = (...entries: Entry[]): string => draft(entries, { baseline: year, kind: 'half-year' }).text

test('at half-year, July’s reports count only for work that was due by June', () => {
  const date = '2026-07-02'
  expect(halfYear(['健步走', { date }])).toContain('举办女职工健步走')
  expect(halfYear(['运动会', { date }], ['兴趣小组', { value: 3, date }])).toBe(halfYear())
  expect(halfYear(['健步走', { date: '2026-08-01' }])).toBe(halfYear())
  const postponed: Entry = ['健步走', { status: 'postponed', until: date, note: '下雨' }]
  expect(halfYear(postponed, ['健步走', { date }])).toBe(halfYear(postponed))
})

test('the document has the shared photos on request, and a signature, but no plan findings', () => {
  const [shared, kept] = ['a', 'b'].map((letter) =>
    Attachment.parse({ hash: letter.repeat(64), type: 'png', size: 9, width: 8, height: 6, name: '合影' }),
  )
  const entries: Entry[] = [
    ...YEAR,
    ['跳绳', { files: shared && [shared], audience: 'everyone' }],
    ['春节', { files: kept && [kept], audience: 'writers' }],
  ]
  expect(draft(entries).blocks.flatMap(({ images = [] }) => images)).toEqual([])
  const { front, blocks } = draft(entries, { answers: { photos: true } })
  const doc = new Y.Doc()
  writeBlocks(doc, front, blocks)
  const { plan, document } = renderPlan(doc)
  expect(imageFiles(document.blocks)).toEqual([shared?.hash])
  expect(document.blocks.filter(({ type }) => type === 'signature')).toHaveLength(2)
  expect(check(plan, front, blocks)).toEqual([])
})

test.each([
  ['2026小学工会工作计划', '示范单位工会2026工作总结'],
  ['2026年学校工会工作计划', '示范单位工会2026年工作总结'],
  ['2026下半年工会工作计划', '示范单位工会2026下半年工作总结'],
])('%s names nobody, so its summary is titled %s', (title, expected) => {
  const { blocks } = draft([], { baseline: baselineOf(`${title}\n九月：\n1.办跳绳比赛`) })
  expect(blocks[0]?.text).toBe(expected)
})

test('without the table, a goal’s result is in the text and nothing is counted', () => {
  const { text, table } = draft(YEAR, { table: false })
  expect(table).toEqual([])
  expect(text).toContain('“全年走访困难教职工20户”的结果：尚未达标，17户（因寒潮少走了几户）。')
  expect(text).not.toMatch(/附件|\d项/u)
})

test.each([
  '一、开展劳动竞赛\n以班组为单位比学赶超。\n二、口号\n人人争先，岗岗创优。\n',
  '一、进一步唱响主旋律\n思想引领是根本。\n二、口号\n人人争先。\n三、进一步夯实基层基础。\n基层是根基。\n',
])('a ticked heading is not repeated below itself, and has no list number: %#', (body) => {
  const baseline = baselineOf(`云岭厂工会2026年工作计划\n${body}`)
  const entries = everything(baseline)
  const noted = entries.map(([title]): Entry => [title, { note: '贴了8条标语' }])
  expect(entries.map(([title]) => title).join()).toContain('口号')
  for (const { text } of [draft(entries, { baseline }), draft(noted, { baseline })]) {
    expect(text.match(/口号/gu)).toHaveLength(1)
    expect(text).not.toMatch(/[一二三]、/u)
  }
  expect(draft(noted, { baseline }).text).toContain('口号\n贴了8条标语。')
})
