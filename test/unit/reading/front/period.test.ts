import { describe, expect, test } from 'vitest'
import { headingsOf, itemsOf, planOf } from '../../../harness/reading.ts'

describe('the period in the title or first lines', () => {
  test.each([
    ['2026年工会工作计划', ['2026-01', '2026-12', '2026年']],
    ['2026学校工会工作计划', ['2026-01', '2026-12', '2026']],
    ['二〇二六年工会工作计划', ['2026-01', '2026-12', '二〇二六年']],
    ['2026年下半年工作安排', ['2026-07', '2026-12', '2026年下半年']],
    ['2026上半年工会工作计划', ['2026-01', '2026-06', '2026上半年']],
    ['20xx年工会工作计划', [null, null, '20xx年']],
    ['教師會113年度工作計畫', ['2024-01', '2024-12', '113年度']],
    ['民國114年工會工作計畫', ['2025-01', '2025-12', '民國114年']],
    ['工会工作计划\n本学期工会工作如下。', [null, null, '本学期']],
    ['工会工作计划\n本会成立于2009年，2019年被评为先进。', [null, null, null]],
    ['Union Work Plan 2026', ['2026-01', '2026-12', '2026']],
  ])('%s', (source, [from, to, text]) => expect(planOf(source).period).toEqual({ from, to, text }))
  test.each([
    ['局工会2022工作计划篇1\n一、目标\n正文', '2022-01', '2022-12'],
    ['社区工作安排（2026年1—6月）\n一月\n走访', '2026-01', '2026-06'],
    ['关于建家的实施方案\n各分会：\n经研究，决定2026年开展活动。', '2026-01', '2026-12'],
    ['公司工会下半年工作计划\n上半年活动不少。2026年下半年，工会继续努力。', '2026-07', '2026-12'],
    ['會務計劃\n本年度（2024年4月至2025年3月）工作如下', '2024-04', '2025-03'],
    ['2025 年度县供销社工会工作计划\n一、思路', '2025-01', '2025-12'],
    ['Action Plan, April 2025 – March 2026\nPurpose', '2025-04', '2026-03'],
    ['松濤社區 2025 年度工作计划（草案，提交大会审议）\n一、目标', '2025-01', '2025-12'],
    ['某某公司企業工會通過\n民國一一五年度工作計畫\n一、會務', '2026-01', '2026-12'],
    ['2025年工会上半年工作汇报\n一、会员权益', '2025-01', '2025-06'],
    ['安全竞赛计划\n（2025年5月制定）\n竞赛时间：2025年6月1日—30日。', '2025-06', '2025-06'],
    ['中秋节活动方案2026\n一、目的', '2026-01', '2026-12'],
  ])('%s', (text, from, to) => expect(planOf(text).period).toMatchObject({ from, to }))
  test.each([
    ['2021小学安全工作计划一\n一、目标', '2021-01'],
    ['支部主题党日制度\n2022年1月修订\n一、活动时间', null],
    ['关于报送材料的通知\n一、报送时间\n2021年11月10日中午12:00前', null],
  ])('%s', (text, from) => expect(planOf(text).period.from).toBe(from))
  test.each([
    ['2025年机关工会下半年的工作计划', '2025-07'],
    ['“2025 年学校工会计划范文”指导思想：以服务职工为根本，努力开创工会工作的新局面。', '2025-01'],
  ])('%s', (text, from) => expect(planOf(`${text}\n一、目标`).period.from).toBe(from))
  test('the year for which projects are announced', () =>
    expect(planOf('新年伊始，市总工会公布2023年10件实事项目。').period.from).toBe('2023-01'))
  test('a period of several years', () =>
    expect(planOf('柳湾社区2026—2030年工作规划\n一、目标').period).toMatchObject({
      from: '2026-01',
      to: '2030-12',
    }))
  test('a contest with start and end dates', () =>
    expect(planOf('劳动竞赛方案\n一、竞赛时间：2025年9月23日至12月31日\n二、要求').period).toMatchObject({
      from: '2025-09',
      to: '2025-12',
    }))
  test('the year in a cover letter', () =>
    expect(planOf('各工会小组：\n妇女节是活动的重点时段，现就2023年工会活动作如下计划：').period.from).toBe(
      '2023-01',
    ))
  test('a year with look-alike characters for zero', () =>
    expect(
      ['二0二四', '二O二四', '二〇二四'].map((year) => planOf(`云河镇总工会${year}年工作计划`).period.from),
    ).toEqual(['2024-01', '2024-01', '2024-01']))
  test('a period written with dots', () =>
    expect(planOf('云河小学工会工作安排（2026.9—2027.1）\n一、月程安排').period).toMatchObject({
      from: '2026-09',
      to: '2027-01',
    }))
})

describe('a year that is not the plan’s period', () => {
  test('a date that starts the text', () =>
    expect(planOf('2023年9月26日晚，家委会首次会议如期举行。\n十月：秋游').period.from).toBe(null))
  test('an earlier year under review', () =>
    expect(
      planOf('2025年支行工会围绕中心，作出了应有贡献。\n2026年支行工会将继续落实要求。\n1.加强建设。').period
        .from,
    ).toBe('2026-01'))
  test('a year in a table caption', () =>
    expect(planOf('分工会开展了活动。\n表1 2025年文体活动情况表\n登山').period.from).toBe(null))
  test('a year in a table row; a festival that is only mentioned gives no time either', () => {
    expect(planOf('健身活动安排\n活动 | 时间\n登山 | 2026年4月10日\n拔河 | 2026年5月1日').period.from).toBe(
      null,
    )
    expect(itemsOf('2026年活动方案\n通过象棋友谊赛等活动，丰富中秋节日庆祝活动。')).toEqual([])
  })
  test('a year that only dates a festival', () =>
    expect(planOf('迎新活动安排\n各位老师：\n学校决定在2010年元旦到来之际开展活动。').period.from).toBeNull())
})

describe('a collection of samples', () => {
  const text = '机关2025年工会计划（精选12篇）\n20__年，机关工会要做好以下工作：\n一、抓学习\n每月学习一次。'
  test('does not give the plan its year', () =>
    expect(planOf(text).period).toEqual({ from: null, to: null, text: '20__年' }))
  test('keeps the plan’s headings', () => expect(headingsOf(text)).toEqual(['一、抓学习']))
})
