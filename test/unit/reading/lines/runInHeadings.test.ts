import { describe, expect, test } from 'vitest'
import { goalsOf, headingsOf, itemsOf, planOf } from '../../../harness/reading.ts'

describe('run-in headings', () => {
  test('can state a task or a goal', () => {
    const text = `工会2026年工作计划
一、4月份组织全体职工春季健步走。要做好安全工作。
二、新建基层工会20家。重点在非公企业。
（一）每季度召开一次民主管理会议。听取意见。
三、进行一场联欢晚会。以歌舞为主。`
    expect(headingsOf(text)).toHaveLength(4)
    expect(itemsOf(text)).toEqual(['4 组织全体职工春季健步走', ' quarter 每季度召开一次民主管理会议'])
    expect(planOf(text).goals.map(({ value, unit }) => [value, unit])).toEqual([
      [20, '家'],
      [1, '场'],
    ])
  })
  describe('without a full stop', () => {
    const rest =
      '去年底业主大会通过了有关决议，施工单位已经选定，争取在今年4月中旬开工。其他事项另行公告，请各位业主相互转告，并予以配合。'
    test('end at a space', () =>
      expect(headingsOf(`一、推进地下车库改造 ${rest}\n二、更换单元门禁系统 ${rest}`)).toEqual([
        '一、推进地下车库改造',
        '二、更换单元门禁系统',
      ]))
    test('skip the past clause and read the planned one', () =>
      expect(itemsOf(`车库改造的${rest}`)).toEqual(['4 mid 争取在今年4月中旬开工']))
  })
  test('end at a colon or after the first sentence', () => {
    expect(
      headingsOf(
        '2026年计划\n指导思想：以服务职工为中心，围绕学校工作。\n一、继续做好校务公开工作。积极配合学校。',
      ),
    ).toEqual(['指导思想', '一、继续做好校务公开工作'])
  })
  test('do not end at the dot of their number', () =>
    expect(
      headingsOf(
        '一.加强政治学习，提高队伍素质。每人写一篇心得，并在工会小组里交流学习的体会和收获。\n二.办好食堂',
      ),
    ).toEqual(['一.加强政治学习，提高队伍素质', '二.办好食堂']))
  test('may be long if their number is the expected one', () => {
    const long =
      '加强对车间工会的指导，通过建立联合工会、行业工会和园区工会，发挥三级网络的作用，动员广大职工投身到健康文明的活动中来，立足本职求发展，服务职工保本色'
    expect(headingsOf(`工会工作计划\n一、抓学习\n二、${long}。配备专职干部。`)).toEqual([
      '一、抓学习',
      `二、${long}`,
    ])
  })
  test('end at an ASCII full stop after Chinese text', () => {
    expect(goalsOf('完善各项制度.新建分会2个.各组3人负责联络.')).toEqual([['=', 2, '个']])
    expect(
      headingsOf('一、坚持职代会制度,维护职工权益.充分发挥提案组的作用,提高参与民主管理的意识和水平.'),
    ).toEqual(['一、坚持职代会制度,维护职工权益'])
  })
})
