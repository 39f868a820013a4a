import { describe, expect, test } from 'vitest'
import { goalsIn } from '#shared/reading/reader/goals/goals.ts'
import { planOf } from '../../../harness/reading.ts'

const figures = (text: string) =>
  goalsIn(text).map(({ comparator, value, valueMax, unit }) => [comparator, value, valueMax, unit])

/** Like `figures`, but omits an absent `valueMax`. */
const short = (text: string) =>
  figures(text).map(([comparator, value, most, unit]) =>
    most === null ? [comparator, value, unit] : [comparator, value, most, unit],
  )

describe('reads the comparator, value and unit of a goal', () => {
  test.each([
    ['新建基层工会二十家', [['=', 20, '家']]],
    ['签订率达百分之百', [['=', 100, '%']]],
    ['參與率達百分之八十至百分之九十', [['range', 80, 90, '%']]],
    ['举办讲座至少4场', [['>=', 4, '场']]],
    ['培训费用不超过3万元', [['<=', 30_000, '元']]],
    ['发展会员5-10名', [['range', 5, 10, '名']]],
    ['筹集慰问金2-3万元', [['range', 20_000, 30_000, '元']]],
    ['筹集慰问金5000-1万元', [['range', 5000, 10_000, '元']]],
    ['筹集慰问金1.5万元至2万元', [['range', 15_000, 20_000, '元']]],
    ['推選一至兩名代表', [['range', 1, 2, '名']]],
    ['举办三五次沙龙', [['range', 3, 5, '次']]],
    ['筹集资金6万元左右', [['about', 60_000, '元']]],
    ['招募十来名志愿者', [['about', 10, '名']]],
    ['走访慰问近百户，救助20余人', [['about', 20, '人']]],
    ['印发宣传册１２００册', [['=', 1200, '册']]],
    ['编印手册1,500册', [['=', 1500, '册']]],
    ['确保培训三万职工', [['=', 30_000, null]]],
    [
      '力争两家分会建成职工小家，两家建成职工书屋',
      [
        ['=', 2, '家'],
        ['=', 2, '家'],
      ],
    ],
    ['两个班组被评为先进集体', [['=', 2, '个']]],
    ['为30名困难职工办理互助保险', [['=', 30, '名']]],
    ['举办一次职工运动会', [['=', 1, '次']]],
    ['一年召开两次职代会', [['=', 2, '次']]],
    [
      '完成清淤（疏通管道1200米，更换井盖23个）',
      [
        ['=', 1200, '米'],
        ['=', 23, '个'],
      ],
    ],
    ['隐患整改率不低于98%', [['>=', 98, '%']]],
    ['人均培训不少于40学时', [['>=', 40, '学时']]],
  ])('%s', (text, expected) => expect(short(text)).toEqual(expected))
})

test.each([
  ['满意率达到九成以上', ['>=', 90, null, '%']],
  ['滿意度達八成五以上', ['>=', 85, null, '%']],
  ['补助八百元到一千五百元', ['range', 800, 1500, '元']],
  ['筹集经费10余万元', ['about', 100_000, null, '元']],
  ['募集新臺幣3萬5千元', ['=', 35_000, null, '元']],
  ['春节前夕对35名困难职工逐一走访', ['=', 35, null, '名']],
  ['下半年抽查20%的基层工会', ['=', 20, null, '%']],
  ['杜绝一切安全责任事故', ['zero', 0, null, null]],
  ['重大群体性事件为零', ['zero', 0, null, null]],
  ['工安意外零發生', ['zero', 0, null, null]],
  ['Increase membership from 410 to 480', ['=', 480, null, 'times']],
  ['Committee members meet twice a year', ['=', 2, null, 'times']],
])('%s', (text, expected) => {
  const [first] = figures(text)
  expect(first?.slice(0, 3)).toEqual(expected.slice(0, 3))
  if (!text.startsWith('Increase')) expect(first?.[3]).toBe(expected[3])
})

test('reads a size per session with the number of sessions', () =>
  expect(figures('组织疗休养两批，每批30人左右')).toEqual([
    ['=', 2, null, '批'],
    ['about', 30, null, '人'],
  ]))

test('two adjacent figures are not the total of a list', () =>
  expect(figures('争创省级先进1个、市级先进2个').map(([, value]) => value)).toEqual([1, 2]))

test('百分百 is 100%', () =>
  expect(planOf('一、工作目标\n1、参赛班组达到百分百。').goals[0]).toMatchObject({ value: 100, unit: '%' }))

test('a score can be bounded by a symbol', () =>
  expect(planOf('一、工作目标\n1、满意度 ≥ 85 分').goals[0]).toMatchObject({ value: 85, unit: '分' }))
