import { describe, expect, test } from 'vitest'
import { headingsOf, itemsOf, planOf } from '../../../harness/reading.ts'

test('joins cells that end in bars, with the time column last', () =>
  expect(
    itemsOf(
      '活动形式 |\n活动主题 |\n参加人员 |\n完成时间 |\n统 |\n登山 |\n语文组 |\n2026年4月10日 |\n分 |\n拔河 |\n数学组 |\n2026年4月30 |\n统 |\n跳绳 |\n英语组、音乐组 |\n2026年5月8日 |',
    ),
  ).toEqual(['4 登山', '4 拔河', '5 跳绳']))

test('rows under a merged month cell share its month', () =>
  expect(
    planOf(
      '2026年工会工作计划\n一、活动安排\n月份\n活动\n责任部门\n经费（元）\n3月\n春游\n女工部\n2000\n家访\n德育处\n—\n5月\n歌会\n文体部\n1500\n9月\n迎新\n组织部\n800\n敬老\n老龄委\n600\n合计\n4900\n二、要求\n认真落实。',
    ).monthly.map(({ months, task, owner, amount }) => [months.join(), task, owner, amount?.value].join(' ')),
  ).toEqual([
    '3 春游 女工部 2000',
    '3 家访 德育处 ',
    '5 歌会 文体部 1500',
    '9 迎新 组织部 800',
    '9 敬老 老龄委 600',
  ]))

describe('a table with multi-line cells', () => {
  const text = `2026年安全工作行事历
时
间
工作主题
工作重点
具体措施
一
月
总结月
1．交流经验；
2．排查隐患。
二月
教育月
1．开展安全教育，关注外来职工
的安全意识；
2．检查台账、设施等自
查。
三月
培训月
1．组织消防培训；
2．制订应急预案，办好逃生
演练，提高自救能力。`
  test('reads its months, including one written vertically', () =>
    expect(itemsOf(`安全工作思路\n一、指导思想\n预防为主。\n${text}`)).toEqual([
      '1 总结月',
      '1 交流经验',
      '1 排查隐患',
      '2 教育月',
      '2 开展安全教育，关注外来职工的安全意识',
      '2 检查台账、设施等自查',
      '3 培训月',
      '3 组织消防培训',
      '3 制订应急预案，办好逃生演练，提高自救能力',
    ]))
  test('reads its title as a heading, but not its column names', () =>
    expect(headingsOf(`安全工作思路\n一、指导思想\n预防为主。\n${text}`)).toEqual([
      '一、指导思想',
      '2026年安全工作行事历',
    ]))
})

test('reads a table of trips with merged cells', () =>
  expect(
    itemsOf(
      '疗休养计划表\n序号\n疗休养地点\n计划时间\n天数\n1\n黄山\n7月6—10日\n五天\n2\n庐山\n7月6—10日\n3\n青岛\n8月3—7日',
    ),
  ).toEqual(['7 黄山', '7 庐山', '8 青岛']))

test('keeps a motto with a space as one task', () =>
  expect(
    itemsOf(
      '板报安排\n日期\n主题\n9月1日—9月30日\n书香满园 与你同读\n10月1日—10月31日\n歌唱祖国\n11月1日—11月30日\n科学精神',
    ),
  ).toEqual(['9 书香满园 与你同读', '10 歌唱祖国', '11 科学精神']))

describe('a table whose empty cells were dropped', () => {
  const text = `第一学期工会安排
月份
工作内容
负责人
备注
九月
1.教师节茶话会
2.新教师入会
陈某
结合开学典礼
十月
1.秋季健步行
林某
十一月
1.气排球联赛
2.提案征集`
  test('does not read owners and remarks as tasks', () =>
    expect(itemsOf(text)).toEqual([
      '9 教师节茶话会',
      '9 新教师入会',
      '10 秋季健步行',
      '11 气排球联赛',
      '11 提案征集',
    ]))
})

test('a bare number in a cost column is in yuan', () => {
  const text = '序号\n活动\n时间\n预算（元）\n1\n灯会\n2月\n800\n2\n棋赛\n5月\n待定\n3\n义诊\n9月\n1,200'
  expect(planOf(text).monthly.map(({ amount }) => amount?.value)).toEqual([800, undefined, 1200])
})

test('reads numbered rows whose last cells are missing', () =>
  expect(
    itemsOf(
      '序号\n活动内容\n时间\n类别\n备注\n1\n踏青\n3\n文体\n2\n读书节\n3-4\n文体\n全员\n3\n义诊\n4\n服务\n4\n运动会\n5\n文体\n校工会',
    ),
  ).toEqual(['3 踏青', '3,4 读书节', '4 义诊', '5 运动会']))

test('gives the owner below a month’s tasks to the last task', () => {
  const { monthly } = planOf(
    '月度安排\n月份\n工作内容\n责任人\n一月\n团拜会\n走访慰问\n女工委\n二月\n猜灯谜\n文体组\n三月\n植树\n体检\n讲座\n办公室\n柳湾小学工会\n2026年1月5日',
  )
  expect(monthly.map(({ months, task, owner }) => [...months, task, owner])).toEqual([
    [1, '团拜会', null],
    [1, '走访慰问', '女工委'],
    [2, '猜灯谜', '文体组'],
    [3, '植树', null],
    [3, '体检', null],
    [3, '讲座', '办公室'],
  ])
})

test('pairs tasks and owners that alternate', () => {
  const { monthly } = planOf(
    '活动安排\n时间\n活动内容\n牵头部门\n3月\n踏青\n女工委\n换书角\n图书室\n4月\n拔河赛\n文体部\n5月\n慰问护士\n办公室\n查看灶具\n后勤部\n某校工会\n2026年2月9日',
  )
  expect(monthly.map(({ months, task, owner }) => `${months.join()} ${task}: ${owner}`)).toEqual([
    '3 踏青: 女工委',
    '3 换书角: 图书室',
    '4 拔河赛: 文体部',
    '5 慰问护士: 办公室',
    '5 查看灶具: 后勤部',
  ])
})

test('a numbered row without a month takes the month above', () =>
  expect(
    itemsOf(
      '活动表\n序号\n月份\n活动名称\n责任人\n1\n3月\n踏青\n吴某\n2\n5月\n拔河\n郑某\n3\n投篮\n何某\n4\n9月\n登高\n吴某',
    ),
  ).toEqual(['3 踏青', '5 拔河', '5 投篮', '9 登高']))

test('keeps rows dated by a day, a part of a month or a range', () =>
  expect(
    itemsOf(
      '工会工作安排\n时间\n工作内容\n责任部门\n9月上旬\n登记新会员\n组织部\n9月10日前\n走访老教师\n福利部\n10月\n越野赛\n文体部\n11月下旬至12月上旬\n排球联赛\n文体部\n12月\n联欢会\n文体部',
    ),
  ).toHaveLength(5))
