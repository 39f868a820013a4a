import { describe, expect, test } from 'vitest'
import { itemsOf } from '../../../harness/reading.ts'

describe('the extent of a task in a sentence', () => {
  test('ends after a deadline with 完成', () =>
    expect(itemsOf('全体女会员的体检预约要在10月底前完成，当天记得空腹，还要带上身份证。')).toEqual([
      '10 late 全体女会员的体检预约要在10月底前完成',
    ]))
  test('is the dated clause, plus earlier ones if that only gives a deadline', () => {
    expect(itemsOf('为活跃身心，大队部将在四月份组织读书节。')).toEqual(['4 大队部将在四月份组织读书节'])
    expect(itemsOf('3月底前召开职代会，提案办复率达100%。')).toEqual(['3 late 召开职代会'])
    expect(itemsOf('春节办茶话会，“三八”节组织女工参观。')).toEqual(['3 “三八”节组织女工参观'])
    expect(itemsOf('组织女职工体检，4月底前完成。')).toEqual(['4 late 组织女职工体检，4月底前完成'])
    expect(itemsOf('把旧仓库改成阅览室，8月份投入使用。')).toEqual(['8 把旧仓库改成阅览室，8月份投入使用'])
    expect(itemsOf('10月底以前全部搬进新楼。')).toEqual(['10 late 全部搬进新楼'])
    expect(itemsOf('4月下旬开展电工比武，前三名发奖状。')).toEqual(['4 late 开展电工比武'])
  })
  test('ends where another task starts', () =>
    expect(itemsOf('5.5月底前走访一线劳模，按时发放劳模津贴。')).toEqual(['5 late 走访一线劳模']))
  test('continues after a clause that names the participants', () =>
    expect(itemsOf('3月工会和安全科一起，把灭火器查一遍。')).toEqual(['3 工会和安全科一起，把灭火器查一遍']))
  test('leaves out an enumerator such as 二是', () =>
    expect(itemsOf('要办好两件事：一是读书会；二是五月中旬举办运动会。')).toEqual(['5 mid 举办运动会']))
  test('leaves out an unclosed bracket', () =>
    expect(itemsOf('核对会员信息，办理新会员入会手续（3月底前完成，责任人：赵敏）')).toEqual([
      '3 late 办理新会员入会手续',
    ]))
  test('is empty for an expiry date', () => expect(itemsOf('现行集体合同到八月期满。')).toEqual([]))
  describe('a month between commas', () => {
    test('dates the next clause if that has an action', () =>
      expect(itemsOf('本学期开展读书活动，六月份，举办一次心得座谈会。')).toEqual(['6 举办一次心得座谈会']))
    test('otherwise dates the previous clause', () =>
      expect(itemsOf('教工拔河比赛，六月份，地点在操场。')).toEqual(['6 教工拔河比赛，六月份，地点在操场']))
  })
})
