import { expect, test } from 'vitest'
import { isBaseUnchanged } from '#shared/documents/polish/paste.ts'
import { FileInfo } from '#shared/plan/files/file.ts'
import { readWarnings, settleWarning } from '#shared/text/factWarnings.ts'
import { isImage } from '#shared/text/merge/node.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { illustratedDoc } from '../../harness/images.ts'
import { PolishedPlan, polishedSummary, REPORTS } from '../../harness/polish.ts'
import { baselineOf } from '../../harness/progress.ts'
import { PHOTO } from '../../harness/scheme.ts'
import { everything, keyOf, rewording, themed, THEMED_PLAN } from '../../harness/summary.ts'

const REWRITE = `青禾中学工会2026年工作总结
2026年，在学校党支部的领导下，工会围绕教学中心，切实履行维护职能。
一、民主渠道更加畅通
3月18日，三届二次教代会顺利召开，共收到提案20件。校务公开认真落实。
二、关怀服务更有温度
（一）送温暖
春节慰问走访8名教职工，送去慰问金3000元；全年走访困难教职工23户。
（二）聚人心
跳绳比赛有42人参加，教职工篮球赛有36人参加，书法兴趣小组正式成立。
摄影展展出作品65件，工会被评为区先进集体。
三、下一步打算
我们将认真总结经验，查找差距和不足，把各项工作做得更加扎实。
青禾中学工会
2026年12月20日`

test('the fact sheet has what was reported, and pasting it back changes nothing', () => {
  const summary = polishedSummary(REPORTS)
  const before = summary.doc.getXmlFragment('body').toJSON()
  expect(summary.copy()).toMatch(/【事实清单】[^]*教代会；3月；已完成；3月18日；收到提案20件/u)
  summary.pasteWhole(summary.copy())
  expect(summary.doc.getXmlFragment('body').toJSON()).toBe(before)
})

test('what the outline adds counts as entered, and what it leaves out is not on the fact sheet', () => {
  const rows = [rewording(REPORTS, '跳绳', '12支队伍同场跳绳'), { key: keyOf(themed, '篮球'), omitted: true }]
  const outline = { rows, themes: [{ id: 'schedule', name: '办好8件实事' }] }
  const summary = polishedSummary(REPORTS, { answers: { outline, honours: '市模范职工之家' } })
  expect(summary.copy()).not.toContain('篮球')
  summary.pasteWhole(summary.copy())
  expect(summary.warnings).toEqual([])
  summary.pasteWhole(summary.lines.replace('12支', '多支'))
  expect(summary.warnings).toEqual(['12支→'])
})

test('a report’s own sentence is on the fact sheet, and its figures must stay', () => {
  const summary = polishedSummary([...REPORTS, ['工会活动', { sentence: '羽毛球打了9场。' }]])
  expect(summary.copy()).toMatch(/【事实清单】[^]*羽毛球打了9场/u)
  summary.pasteWhole(summary.lines.replace('打了9场', '打得热闹'))
  expect(summary.warnings).toEqual(['9场→'])
})

test('a free rewrite becomes the text without a warning, and the table that it lacks stays', () => {
  const summary = polishedSummary(REPORTS)
  summary.pasteWhole(REWRITE)
  expect(summary.lines.slice(0, REWRITE.length)).toBe(REWRITE)
  expect(summary.lines).toContain('附件\n工作完成情况统计表\n| 项目 |')
  expect(summary.warnings).toEqual([])
})

test.each([
  ['an invented figure', '正式成立', '正式成立，满意率达98%', ['→98%']],
  ['a changed figure', '提案20件', '提案二十六件', ['20件→二十六件']],
  ['a higher honour', '区先进', '省先进', ['区先进集体→省先进集体']],
  ['a reported figure that is left out', '展出作品65件', '佳作纷呈', ['65件→']],
  ['reported work that is left out', '，书法兴趣小组正式成立', '', [expect.stringContaining('书法')]],
])('%s gives one warning', (_, from, to, warnings) => {
  const summary = polishedSummary(REPORTS)
  summary.pasteWhole(REWRITE.replace(from, to))
  expect(summary.warnings).toEqual(warnings)
})

test('a warning outlasts a second paste, and goes when it is corrected or settled', () => {
  const summary = polishedSummary(REPORTS)
  const invented = REWRITE.replace('正式成立', '正式成立，满意率达98%，新增会员17人')
  summary.pasteWhole(invented)
  summary.pasteWhole(invented.replace('顺利', '如期'))
  expect(summary.warnings).toEqual(['→98%', '→17人'])
  summary.type('，满意率达98%', '')
  expect(summary.warnings).toEqual(['→17人'])
  for (const warning of readWarnings(summary.doc)) settleWarning(summary.doc, warning)
  expect(summary.warnings).toEqual([])
})

test('a version is outdated by an edit after the comparison', () => {
  const summary = polishedSummary(REPORTS)
  const version = summary.read(REWRITE)
  if (version?.scope !== 'whole') throw new Error('not whole')
  expect(isBaseUnchanged(summary.doc, version)).toBe(true)
  summary.type('工作情况', '各项工作')
  expect(isBaseUnchanged(summary.doc, version)).toBe(false)
})

test('another committee’s summary is refused, although it has the same template sentences', () => {
  const baseline = baselineOf(
    '云岭公司工会2026年工作计划\n三月份：\n1、召开职代会\n2、班组劳动竞赛\n九月份：\n1、中秋慰问\n2、职工拔河比赛',
  )
  const [own, other] = [polishedSummary(REPORTS), polishedSummary(everything(baseline), { baseline })]
  expect(own.read(other.lines)).toBeNull()
  expect(other.read(own.lines)).toBeNull()
})

test('one section, and an answer that was cut off early, are no whole text', () => {
  const plan = new PolishedPlan(THEMED_PLAN)
  expect(plan.read(plan.lines.slice(plan.lines.indexOf('三、'), plan.lines.indexOf('四、')))?.scope).toBe(
    'part',
  )
  expect(plan.read(plan.lines.slice(0, plan.lines.indexOf('三、')))?.scope).toBe('part')
})

test('a plan’s items keep or change their months, and a change is a warning', () => {
  const plan = new PolishedPlan(THEMED_PLAN)
  const revised = plan.lines
    .replace('1、工会活动\n2、举办摄影展', '工会活动')
    .replace('篮球赛', '篮球赛\n2、举办摄影展\n3、组织登山')
  plan.pasteWhole(revised)
  expect(plan.lines).toBe(revised)
  expect(plan.warnings).toEqual(['5月→10月'])
})

test('images stay in a new version', () => {
  const plan = new PolishedPlan(illustratedDoc(FileInfo.parse({ ...PHOTO, hash: 'a'.repeat(64), size: 1 })))
  const images = () =>
    readTree(plan.doc)
      .body.filter(isImage)
      .map(({ attrs }) => attrs)
  const before = images()
  plan.pasteWhole(`${plan.lines}\n另起一段。`)
  expect(before).not.toEqual([])
  expect(images()).toEqual(before)
})

test('a target that is changed to its own result is a warning, although both figures are known', () => {
  const summary = polishedSummary(REPORTS)
  summary.pasteWhole(summary.lines.replace('| 20户 |', '| 23户 |'))
  expect(summary.warnings).toEqual(['20户→23户'])
})
