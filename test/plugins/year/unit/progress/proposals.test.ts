import { expect, test } from 'vitest'
import { Baseline } from '#shared/record/progress/baseline.ts'
import { formatWhen } from '#shared/plugins/year/progress/format.ts'
import { baselineOf, progressOf, reported, versionOf } from '../../../../harness/progress.ts'
import { missingBaseline } from '../../../../harness/upgrade/years.ts'

const TITLE = '2026年工会工作计划\n'
const rowsOf = (text: string) => progressOf(baselineOf(TITLE + text), []).rows
const listOf = (text: string): string[] =>
  rowsOf(text).map((row) => `${formatWhen(row, 'zh-Hans')} ${row.title}`)

const PROSE = `为把今年的工作做实，特制定本计划。
一、指导思想
紧紧依靠职工，开展各项活动，建设温暖的集体。
二、工作目标
凝心聚力，在服务水平上有新提高；在队伍建设上有新突破。
1、全面提高服务水平。
三、主要措施
（一）抓好民主管理
厂务公开是职工知情的窗口，要长期坚持。
1、我会将进一步完善厂务公开制度，让职工心里有数。
2、以班组为单位，积极开展合理化建议活动，激发职工热情。
（二）抓实两件事
一是要认真做好困难职工建档工作。二是继续办好职工书屋，由李明负责。
（三）办好职工食堂
食堂是职工最关心的地方，饭菜要可口，价格要公道。
四、人员分工
1、主席：主持全面工作，组织会议。
`

test('measures are the points that name work, without the preface, slogans, lead-ins and duties', () => {
  expect(listOf(PROSE)).toEqual([
    '三(一) 进一步完善厂务公开制度，让职工心里有数',
    '三(一) 以班组为单位，积极开展合理化建议活动，激发职工热情',
    '三(二) 认真做好困难职工建档工作',
    '三(二) 继续办好职工书屋',
    '三(三) 办好职工食堂',
  ])
  expect(rowsOf(PROSE)[3]).toMatchObject({
    kind: 'measure',
    status: 'unreported',
    quote: '继续办好职工书屋，由李明负责。',
    owners: [{ name: '李明' }],
    theme: [{ heading: '三、主要措施' }, { heading: '（二）抓实两件事' }],
  })
})

test('[G3] a measure’s key is its block and offset, and follows it through an amendment', () => {
  const keys = rowsOf(PROSE).map(({ key }) => key)
  expect(keys.slice(2, 4).map((key) => key.replace(/b\d+/u, 'B'))).toEqual(['m0.B.0', 'm0.B.16'])
  const amended = baselineOf(
    TITLE + PROSE,
    TITLE + PROSE.replace('一是要', '一是今年要').replace('办好职工书屋', '建设职工书屋'),
  )
  expect(progressOf(amended, []).rows.map(({ key }) => key)).toEqual(keys)
})

test('a slogan or an unproposed paragraph has a row only once it was reported on', () => {
  const baseline = baselineOf(TITLE + PROSE)
  const [slogan, paragraph] = [baseline.goals[0]?.key, baseline.measures[0]?.key]
  expect(progressOf(baseline, []).goals).toEqual([])
  const { goals, rows } = progressOf(baseline, [
    reported({ goal: slogan, rating: 'met' }),
    reported({ work: paragraph, status: 'done' }),
  ])
  expect(goals).toMatchObject([{ key: slogan, verdict: 'met' }])
  expect(rows[0]).toMatchObject({ key: paragraph, status: 'done' })
})

test.each([
  ['每天12:00-13:00及周末开放阅览室，方便职工借书。', '每天 每天12:00-13:00及周末开放阅览室'],
  ['坚持每季度召开一次委员例会。', '每季度 坚持每季度召开一次委员例会'],
  ['十月举办一次职业健康讲座。', '10月 举办一次职业健康讲座'],
  ['整合各方资源，为会员提供法律咨询服务。', '一 整合各方资源，为会员提供法律咨询服务'],
  ['把职工书屋建设作为重点，完善条件，丰富内容。', '一 把职工书屋建设作为重点，完善条件，丰富内容'],
  ['每周四组织瑜伽课。', '每周四 每周四组织瑜伽课'],
  ['下半年我会将组织消防演练，提高职工安全意识。', '7月–12月 组织消防演练，提高职工安全意识'],
])('%s is the one row %s', (text, row) => {
  expect(listOf(`一、主要措施\n1、${text}\n`)).toEqual([row])
})

test.each([
  ['举办健步走（负责人：王芳），经费2000元', '4月 举办健步走'],
  [
    '以“书香车间”为主题，精心组织好读书分享会，陶冶职工情操',
    '4月 以“书香车间”为主题，精心组织好读书分享会，陶冶职工情操',
  ],
  ['新会员入会，调整工会小组', '4月 新会员入会，调整工会小组'],
  ['春游', '4月 春游'],
  ['開展職工籃球賽（分三組進行）', '4月 開展職工籃球賽（分三組進行）'],
  ['12日组织义务植树', '4月12日 12日组织义务植树'],
  ['召开职代会（20—21日）', '4月20日–4月21日 召开职代会（20—21日）'],
  ['组织3日游', '4月 组织3日游'],
])('the entry %s is listed as %s', (entry, row) => {
  expect(listOf(`一、月程安排\n四月份：\n${entry}\n`)).toEqual([row])
})

const month = (name: string): string => `${name}月份：\n1、单周三下午3:30-4:30合唱排练\n`

test('an arrangement under several months is one row, and a measure that repeats an item joins it', () => {
  const rows = rowsOf(
    `一、主要措施\n1、开展职工生日会活动。\n二、月程安排\n${['三', '四', '五'].map(month).join('')}2、职工生日会\n`,
  )
  expect(rows).toMatchObject([
    { kind: 'standing', title: '单周三下午3:30-4:30合唱排练', merged: [{}, {}] },
    { kind: 'monthly', title: '职工生日会', merged: [{ title: '开展职工生日会活动' }] },
  ])
})

test.each([
  ['三', '庆祝“三八”节', '03-08', '03-08'],
  ['九', '教師節座談會', '09-10', '09-10'],
  ['三', '评选三八红旗手', '03-01', '03-31'],
  ['三', '三八节前走访女职工', '03-01', '03-08'],
  ['四', '五一庆祝活动', '04-01', '04-30'],
  ['五', '五一、五四联欢', '05-01', '05-31'],
])('under %s月, %s runs from %s to %s', (month, entry, first, last) => {
  expect(rowsOf(`一、月程安排\n${month}月份：\n${entry}\n`)[0]?.span).toEqual({
    first: `2026-${first}`,
    last: `2026-${last}`,
  })
})

const monthsOf = (schedule: string): string[] =>
  baselineOf(`工会工作计划\n${schedule}`).items.map(
    ({ occurrences }) => occurrences[0]?.span?.first.slice(0, 7) ?? '',
  )

test('a schedule’s opening and closing months stay in the order that they are written in', () => {
  expect(monthsOf('12月：制定计划\n1月：走访慰问\n6月：运动会\n12月：年终总结')).toEqual([
    '2025-12',
    '2026-01',
    '2026-06',
    '2026-12',
  ])
  expect(monthsOf('1月：制定计划\n6月：运动会\n12月：年终总结\n1月：走访慰问')).toEqual([
    '2026-01',
    '2026-06',
    '2026-12',
    '2027-01',
  ])
})

test('a month on the schedule’s heading line opens the year, and released keys are kept', () => {
  const text =
    '工会工作计划\n一、措施\n每月召开一次例会。\n二、活动安排：二月份：确定全年活动安排。\n三月份：\n1、举办讲座\n九月份：\n1、举办球赛\n一月份：\n1、走访慰问\n'
  const { span, items } = missingBaseline(versionOf(text))
  expect(span).toEqual({ first: '2026-02-01', last: '2027-01-31' })
  expect(items[0]?.occurrences[0]).toMatchObject({
    key: expect.stringMatching(/@2027-02$/u),
    span: { first: '2026-02-01' },
  })
})

test('a table’s day counts in a plan that was frozen without it, and its row is not also a measure', () => {
  const version = versionOf(
    `# ${TITLE}\n## 一、月程安排\n\n|时间|工作内容|\n|---|---|\n|6月18日|职工篮球比赛|\n|9月|职工体检|\n`,
  )
  const { plan } = version.frozen
  const frozen = {
    ...version.frozen,
    plan: { ...plan, monthly: plan.monthly.map((item) => ({ ...item, time: null })) },
  }
  expect(
    progressOf(missingBaseline({ ...version, frozen }), []).rows.map((row) => formatWhen(row, 'zh-Hans')),
  ).toEqual(['6月18日', '9月'])
})

test.each([
  ['每个分会至少举办2次活动', 'units'],
  ['各車間一年召開一至兩次民主管理會', 'units'],
  ['已建会企业全部签订集体合同', 'units'],
  ['为各分会举办2期培训班', 'sum'],
  ['新建分会3个', 'sum'],
  ['各分会入会率达到95%', 'latest'],
])('the goal %s counts as %s', (text, counting) => {
  expect(rowsOf(`一、工作目标\n1、${text}。\n`).map(({ goal }) => goal?.measure)).toEqual([counting])
})

test('a baseline that an older version cached still opens, and is known to be outdated', () => {
  const { measures: _measures, reading: _reading, ...old } = baselineOf(TITLE + PROSE)
  expect(Baseline.parse(old)).toMatchObject({ measures: [], reading: 0 })
})
