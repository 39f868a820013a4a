import { describe, expect, test } from 'vitest'
import { headingsOf, itemsOf, planOf } from '../../../harness/reading.ts'

describe('the end of a schedule', () => {
  test('contest rules are not tasks', () =>
    expect(itemsOf('四月份：拔河赛\n五月份：跳绳赛\n1、比赛项目：长绳\n2、奖励办法：取前三名')).toEqual([
      '4 拔河赛',
      '5 跳绳赛',
    ]))
  test('a starred rules heading is not a task', () =>
    expect(itemsOf('一月份：羽毛球赛\n★乒乓球赛规程：\n1、比赛项目：个人赛')).toEqual(['1 羽毛球赛']))
  test('a heading for recurring work ends the month', () =>
    expect(headingsOf('三月份\n1、召开大会\n二、每周工作\n1、值班')).toEqual(['二、每周工作']))
  test('日常工作 ends the schedule', () => {
    const { monthly } = planOf('某计划\n六月\n1、总结\n日常工作\n1、档案每季更新。')
    expect(monthly.map(({ months, recurrence }) => [months.join(), recurrence?.every])).toEqual([
      ['6', undefined],
      ['', 'quarter'],
    ])
  })
  test('an attachment’s file name is not a task', () =>
    expect(itemsOf('11月：\n环湖骑行\n12月：\n迎新晚会\n柳湾社区工会年度文体活动安排（附表）.doc')).toEqual([
      '11 环湖骑行',
      '12 迎新晚会',
    ]))
  test('有关要求 after the last month is a heading', () => {
    const text = '11月：骑行\n12月：年会\n有关要求：\n1、提前报名。\n2、注意安全。'
    expect([headingsOf(text), itemsOf(text)]).toEqual([['有关要求'], ['11 骑行', '12 年会']])
  })
  test('tells the last task from a signature above the date', () => {
    expect(itemsOf('工作计划\n11月\n消防演练\n12月\n召开总结大会\n2026年1月5日')).toEqual([
      '11 消防演练',
      '12 召开总结大会',
    ])
    expect(itemsOf('教研计划\n6月\n期末复习\n某校语文教研组\n2026年2月10日')).toEqual(['6 期末复习'])
  })
  test('a note is not a task', () =>
    expect(itemsOf('11月：骑行\n12月：年会\n注：职工生日当月由工会送上贺卡。')).toEqual([
      '11 骑行',
      '12 年会',
    ]))
  test('an unbulleted recurring task after bullets has no month', () =>
    expect(itemsOf('五月\n*敬師日送花\n六月\n*打氣包派發\n福利部每月推出一次優惠')).toEqual([
      '5 敬師日送花',
      '6 打氣包派發',
      ' month 福利部每月推出一次優惠',
    ]))
  test('a recurring task in a note has no month', () =>
    expect(
      itemsOf(
        '家長教師會2025/26 年度活動一覽\n2025年9月 茶聚\n2026年5月 敬師日送花\n備註：義工逢星期二協助午膳。',
      ),
    ).toEqual(['9 茶聚', '5 敬師日送花', ' week 備註：義工逢星期二協助午膳']))
  test('a semester’s name is not a task', () =>
    expect(itemsOf('工会活动安排\n12月：汇演\n1月：期末慰问\n第二学期\n2月：座谈会')).toEqual([
      '12 汇演',
      '1 期末慰问',
      '2 座谈会',
    ]))
  test('常规工作 ends the last month', () =>
    expect(itemsOf('一、月程安排\n一月\n1、召开教代会\n常规工作：每周一例会。')).toEqual([
      '1 召开教代会',
      ' week 常规工作：每周一例会',
    ]))
  test('a season is not a task', () =>
    expect(
      itemsOf('Annual Checklist for Club Leaders\nDECEMBER\n• Plan the party\nSpring\nFEBRUARY\n• Meet'),
    ).toEqual(['12 Plan the party', '2 Meet']))
})

test('tells a task that starts with 推荐 from a web page’s links', () =>
  expect(itemsOf('工作安排\n五月：篮球赛。\n推荐县级先进个人。\n六月：体检。\n相关阅读：范文三篇')).toEqual([
    '5 篮球赛',
    '5 推荐县级先进个人',
    '6 体检',
  ]))
