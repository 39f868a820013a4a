import { describe, expect, test } from 'vitest'
import { planOf } from '../../../harness/reading.ts'

const MONTHS = '\n一、月程安排\n九月份：\n1、开会\n十二月份：\n1、总结\n一月份：\n1、慰问'
const SPRING = '\n一、月程安排\n二月份：\n1、开会\n六月份：\n1、总结'

describe('the months of a school year or semester', () => {
  test('follow semester order when prose names January first', () =>
    expect(
      planOf(
        '工会工作计划\n（2025—2026学年度第一学期）\n一、工作\n元旦前举办一次义卖。\n9月10日召开座谈会。11月举办拔河比赛。',
      ).period,
    ).toMatchObject({ from: '2025-09', to: '2026-01' }))
  test.each([
    [`2025—2026学年度第一学期工会工作计划${MONTHS}`, ['2025-09', '2026-01', '2025—2026学年度第一学期']],
    [`2025-2026学年下学期工会工作计划${SPRING}`, ['2026-02', '2026-06', '2025-2026学年下学期']],
    [`2026年春季学期工会工作计划${SPRING}`, ['2026-02', '2026-06', '2026年春季学期']],
  ])('%s', (source, [from, to, text]) => expect(planOf(source).period).toEqual({ from, to, text }))
  test.each([
    ['2026年上学期', '三月：踏青\n六月：总结', '2026-03', '2026-06'],
    ['2026下学期', '九月：开学\n一月：总结', '2026-09', '2027-01'],
  ])('%s', (term, schedule, from, to) =>
    expect(planOf(`工会${term}工作计划\n${schedule}`).period).toEqual({ from, to, text: term }),
  )
  test.each([
    ['Club Calendar\n2026-2027\nJune\n- Camp\nFebruary\n- General meeting', '2026-06', '2027-02'],
    ['Club Calendar\n2026-2027\nMarch\n- Camp\nMay\n- General meeting', null, null],
    ['Annual Calendar\n2026-2027\nSeptember\n- Open night\nJune\n- Picnic', '2026-09', '2027-06'],
    ['Association Calendar 2026/27\nSeptember\n- Open night\nMay\n- Picnic', '2026-09', '2027-05'],
    ['Annual Calendar\n2026-2027\nJanuary\n- Open night\nJune\n- Picnic', null, null],
    ['東港國中教師會一一四學年度工作計畫\n九月：迎新\n一月：大會', '2025-09', '2026-01'],
    ['某中學教師會112學年度工作計畫\n9月：大會\n6月：決算', '2023-09', '2024-06'],
    ['Work Plan for the 2025/26 School Year\nSchedule\nSeptember: lunch\nMay: meeting', '2025-09', '2026-05'],
  ])('%s', (text, from, to) => expect(planOf(text).period).toMatchObject({ from, to }))
  test('a year that spans two calendar years', () =>
    expect(
      planOf('家長教師會2025/26 年度活動一覽\n2025年9月 茶聚\n2026年5月 敬師日送花').period,
    ).toMatchObject({
      from: '2025-09',
      to: '2026-05',
    }))
  test('a school year may be written in numerals', () =>
    expect(
      planOf('育才中學教職員工會二零二五至二零二六學年工作計劃\n（一）時間表\n九月：迎新\n七月：大會').period,
    ).toEqual({ from: '2025-09', to: '2026-07', text: '二零二五至二零二六學年' }))
})

test('school years that lost their dash', () =>
  expect(planOf('工会2025 2026学年第二学期工作计划\n二月：开学\n六月：总结').period.from).toBe('2026-02'))
