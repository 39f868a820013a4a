import { describe, expect, test } from 'vitest'
import { goalsIn } from '#shared/reading/reader/goals/goals.ts'
import { goalsOf, planGoalsOf, planOf } from '../../../harness/reading.ts'

describe('a figure that the plan commits to is a goal', () => {
  test.each([
    ['实现覆盖率和签订率两个百分之百', [['=', 100, '%']]],
    [
      '计划贴息19万元，融资230万元',
      [
        ['=', 190_000, '元'],
        ['=', 2_300_000, '元'],
      ],
    ],
    [
      '争取组建一家非公企业工会和一家行业工会',
      [
        ['=', 1, '家'],
        ['=', 1, '家'],
      ],
    ],
    [
      '3名助学、1户救助任务，保证年底前完成',
      [
        ['=', 3, '名'],
        ['=', 1, '户'],
      ],
    ],
    ['每学期举行1—2次例会', [['range', 1, '次']]],
    [
      '设置“新建20家健康驿站，升级50家现有站点”两个项目',
      [
        ['=', 20, '家'],
        ['=', 50, '家'],
      ],
    ],
    ['每个学院至少组建1支队伍', [['>=', 1, '支']]],
    ['力争请法制副校长来校讲课一次', [['=', 1, '次']]],
    ['每学期班主任家访率要求达20%以上', [['>=', 20, '%']]],
    [
      '组建率 ≥ 95%，投诉 ≤ 3 件',
      [
        ['>=', 95, '%'],
        ['<=', 3, '件'],
      ],
    ],
    ['培训不少于 6 次/年', [['>=', 6, '次']]],
    ['新增农民工会员两万以上', [['>=', 20_000, null]]],
    ['出版一期国庆专刊', [['=', 1, '期']]],
    ['今年还要建10家，在6月份已新建2家。', [['=', 10, '家']]],
    ['合同签订率、备案率达95﹪以上', [['>=', 95, '%']]],
    [
      '各镇要组建3到5个中心村工会，并抓好2-3个示范点',
      [
        ['range', 3, '个'],
        ['range', 2, '个'],
      ],
    ],
    ['对成绩较好的20个小组，给予奖励', [['=', 20, '个']]],
    ['探索实施1—2个分会的组建', [['range', 1, '个']]],
    ['教工满意度95分以上', [['>=', 95, '分']]],
    ['放映露天电影20场', [['=', 20, '场']]],
    ['放映20场露天电影', [['=', 20, '场']]],
    ['3个工会争创市级先进', [['=', 3, '个']]],
    ['25人以上企业建会率达到90%', [['=', 90, '%']]],
    [
      '添置棋桌四至六张，画册三十册左右',
      [
        ['range', 4, '张'],
        ['about', 30, '册'],
      ],
    ],
    ['为从教满三十年的八位教师颁发纪念章', [['=', 8, '位']]],
    ['为全体教职工作一次校史报告', [['=', 1, '次']]],
    ['成立摄影组、读书组、歌咏组3个兴趣小组', [['=', 3, '个']]],
    ['新增技能人才人数达到100万以上', [['>=', 1_000_000, null]]],
    ['人均事务支出达30元', [['=', 30, '元']]],
    ['会员人数由现有82人增至90人以上', [['>=', 90, '人']]],
    [
      '新增图书500册，报刊20种',
      [
        ['=', 500, '册'],
        ['=', 20, '种'],
      ],
    ],
    ['选举产生委员7名', [['=', 7, '名']]],
    ['全年累计服务时长突破10万小时', [['>=', 100_000, '小时']]],
    ['在8个小区设立托管点', [['=', 8, '个']]],
    ['优化调整网格23个', [['=', 23, '个']]],
  ])('%s', (text, expected) => expect(goalsOf(text)).toEqual(expected))
})

test.each([
  ['上稿量较上年增长10%', [10]],
  ['评选小家5个，优秀工会干部8名', [5, 8]],
  ['力争发表论文5篇，有2人获奖', [5, 2]],
  ['建立教工健身房一间', [1]],
])('the figures of %s are %j', (text, values) =>
  expect(goalsIn(text).map(({ value }) => value)).toEqual(values),
)

test.each([
  ['报送信息不下30篇', '>=', 30],
  ['投诉率控制在1‰以内', '<=', 1],
])('%s is %s %s', (text, comparator, value) => expect(goalsIn(text)).toMatchObject([{ comparator, value }]))

test('reads further counts that precede their nouns', () =>
  expect(goalsOf('全年举行60场篮球赛,40场排球赛,12场棋牌赛,参加活动的职工都很高兴。')).toEqual([
    ['=', 60, '场'],
    ['=', 40, '场'],
    ['=', 12, '场'],
  ]))

test('a score is a goal, like a rate', () =>
  expect(goalsOf('业主满意度评分达到4.6分')).toEqual([['=', 4.6, '分']]))

test('counts the named places to be worked on', () =>
  expect(planGoalsOf('1.推进东园、西园、南园等3个社区工会建设。')).toEqual(['3个']))

test('an investment is a goal', () =>
  expect(planGoalsOf('投资15万元建成职工活动中心。')).toEqual(['150000元']))

test('full coverage, fundraising and dispute figures are goals', () =>
  expect(
    planGoalsOf('1.有关方案100%提交教代会审议。\n2.力争筹款30万。\n3.全系统无重大劳资纠纷引发的群体性事件。'),
  ).toEqual(['100%', '300000null', '0null']))

test('reads the goal column of a schedule table', () => {
  const last = planOf('工作项目\t目标要求\t完成时限\n建会\t新建工会20家\t6月底\n培训\t培训干部100人次\t9月')
  expect(last.goals.map(({ value, unit, quote }) => [value, unit, quote])).toEqual([
    [20, '家', '新建工会20家'],
    [100, '人次', '培训干部100人次'],
  ])
  expect(last.goals[0]?.deadline).toEqual({ month: 6, part: 'late' })
  const first = planOf(
    '月份 | 工作内容 | 工作目标 | 负责人\n3月 | 植树 | 种树200棵 | 王红\n5月 | 走访 | 走访30户 | 李明',
  )
  expect(first.goals.map(({ value }) => value)).toEqual([200, 30])
})
