import { describe, expect, test } from 'vitest'
import { headingsOf, itemsOf, planOf } from '../../../harness/reading.ts'

describe('month headings', () => {
  test.each([
    ['1月：年会 2月：走访 3月：植树活动', ['1 年会', '2 走访', '3 植树活动']],
    ['五月份：拔河赛六月份：跳绳赛', ['5 拔河赛', '6 跳绳赛']],
    ['January: AGM; budget. February: training', ['1 AGM', '1 budget', '2 training']],
    ['（1月）召开年会。（2月）走访职工。', ['1 召开年会', '2 走访职工']],
    ['9 月份的系列活动: 招募新队员。 10 月份的系列活动: 清扫校园。', ['9 招募新队员', '10 清扫校园']],
    ['6—8月期间', []],
    ['2025年3月期间', []],
    ['時間：三月十日　內容：座談會　負責人：陳主任\n時間：四月中旬　內容：掃墓', ['3 座談會', '4 mid 掃墓']],
    ['1、5.1劳动节：表彰先进\n2、10.1国庆：文艺汇演', ['5 5.1劳动节：表彰先进', '10 10.1国庆：文艺汇演']],
    ['1、3.8妇女节：踏青（3月8日）', ['3 3.8妇女节：踏青（3月8日）']],
    [
      '活动安排\n1、七月初：送清凉\n2、八月底：助学\n3、寒假期间：走访\n4、适时外出考察',
      ['7 early 送清凉', '8 late 助学', '1,2 走访'],
    ],
    ['6 月 份：体检', ['6 体检']],
    ['JUNE\n Audit the books\nJULY\n Plan the fair', ['6 Audit the books', '7 Plan the fair']],
    ['July (office closed)\n- Plan the fair', ['7 Plan the fair']],
    ['November 15:\n- File the return', ['11 File the return']],
    ['Tasks for September\nHold a meeting', ['9 Hold a meeting']],
    ['三月：读书月\n活动：\n赠书', ['3 读书月', '3 赠书']],
    ['五月份：开展读书月：1、荐书2、朗诵会', ['5 开展读书月', '5 荐书', '5 朗诵会']],
    ['March\n- Elect; count the votes\nTwo weeks later:\n- Rest', ['3 Elect; count the votes']],
    [
      '1、3月：毽球赛\n分组：甲、乙\n2、5月：登山\n3、6月进行棋类比赛\n请大家出主意！',
      ['3 毽球赛', '5 登山', '6 进行棋类比赛'],
    ],
    ['4月份的文化节由我们负责，提前通知各社。节目要新颖。', ['4 文化节由我们负责，提前通知各社']],
    [
      '二、民主管理\n3月份召开职工大会，审议工会报告。公开栏每月更换一次。',
      ['3 召开职工大会，审议工会报告', ' month 公开栏每月更换一次'],
    ],
    [
      '二、办好小事\n5月份组织体检。8月下旬发放助学金。工友有难处随时来说。',
      ['5 组织体检', '8 late 发放助学金'],
    ],
    [
      '工会计划\n6、5月份办球赛。\n7、6月份办书展。\n8、9月份庆祝教师节：（1）新教师宣誓；（2）看望老教师。\n9、10月份登山。',
      ['5 办球赛', '6 办书展', '9 庆祝教师节', '9 新教师宣誓', '9 看望老教师', '10 登山'],
    ],
    [
      '10月，建群。\n11月，组织跳绳赛。并选拔队员。\n布置画展。\n12月，徒步。',
      ['10 建群', '11 组织跳绳赛', '11 并选拔队员', '11 布置画展', '12 徒步'],
    ],
    ['二、月度安排\n8月 高温慰问\n9月 无\n10月 登山', ['8 高温慰问', '10 登山']],
    ['组织两次义诊，分别安排在4月和10月。', ['4,10 组织两次义诊']],
    ['三月：\n1. 植树\n7\n2. 春游', ['3 植树', '3 春游']],
    ['六月份\n1、为七月初的体检报名', ['6 为七月初的体检报名']],
    ['June\nSchedule the review of early July', ['6 Schedule the review of early July']],
  ])('%s', (text, expected) => expect(itemsOf(text)).toEqual(expected))
})

test('reads ⑴ as a list number', () => expect(itemsOf('三月：\n⑴开会\n⑵植树')).toEqual(['3 开会', '3 植树']))

test('reads a month with spaces between its characters', () =>
  expect(itemsOf('教工活动安排\n十 一 月 份\n1、拔河赛\n元 月 份\n1、茶话会')).toEqual([
    '11 拔河赛',
    '1 茶话会',
  ]))

test('a numbered month with its task is not a heading', () =>
  expect(itemsOf('(三)办好活动。\n1、九月份 委员竞选\n2、十月份 建队节\n3、十一月份 演讲比赛')).toEqual([
    '9 委员竞选',
    '10 建队节',
    '11 演讲比赛',
  ]))

test('reads monthly themes, and ends at the introduction to another table', () => {
  const text = `附每月教育主题：
9月份：行为规范月，尊敬师长月。 10月份：讲文明月。
班队活动是工作的载体，现将具体活动安排如下：
主题
时间
收心会`
  expect(itemsOf(text)).toEqual(['9 行为规范月，尊敬师长月', '10 讲文明月'])
  expect(headingsOf(text)).toEqual(['附每月教育主题'])
})

test('reads a range of months with a long dash', () => {
  const text = '工会计划\n一、1———2月\n1、迎新茶话会。\n二、3———4月\n1、踏青。\n二、备注\n1、服从学校安排。'
  expect(itemsOf(text)).toEqual(['1,2 迎新茶话会', '3,4 踏青'])
  expect(headingsOf(text)).toEqual(['二、备注'])
})

test('reads month headings in Traditional characters', () =>
  expect(itemsOf('一、5月份工作計劃\n1. 籌備晚會。\n二、6月份工作計劃\n1. 職工體檢。')).toEqual([
    '5 籌備晚會',
    '6 職工體檢',
  ]))

describe('space-separated text after a month', () => {
  test('is split when every piece is an event', () =>
    expect(itemsOf('重点工作安排\n二月 迎新座谈会 慰问退休老教师\n三月 跳绳比赛 教代会筹备')).toEqual([
      '2 迎新座谈会',
      '2 慰问退休老教师',
      '3 跳绳比赛',
      '3 教代会筹备',
    ]))
  test('stays whole when a piece may name people', () =>
    expect(itemsOf('重点工作安排\n二月 迎新座谈会 全体职工代表')).toEqual(['2 迎新座谈会 全体职工代表']))
})

test('a task that mentions goals is not a heading', () =>
  expect(itemsOf('May\nElect officers\nSet goals for the year')).toEqual([
    '5 Elect officers',
    '5 Set goals for the year',
  ]))

describe('a notice to residents', () => {
  const text = `柳湾社区2025年下半年活动计划
下半年为大家准备了这些活动，欢迎报名。
🌟7月
✅ 消防演练
✅ 8日 亲子游园
🌟8月
✅ 七夕联欢会
报名电话：0571-88001234`
  test('reads emoji as bullets', () =>
    expect(itemsOf(text)).toEqual(['7 消防演练', '7 8日 亲子游园', '8 七夕联欢会']))
})

test('a lone bar under a month is not a task', () =>
  expect(itemsOf('January |\n- Elect officers\n|\nFebruary |\n|\nMarch |\n- Plant trees\n|')).toEqual([
    '1 Elect officers',
    '3 Plant trees',
  ]))

describe('English months', () => {
  test('may have a dash before or after them', () =>
    expect(
      itemsOf('— JULY\n- Choose officers\n— AUGUST\n- Meet teachers\nMay -\nWeek 1 - Plant trees'),
    ).toEqual(['7 Choose officers', '8 Meet teachers', '5 Week 1 - Plant trees']))
  test('reads “end of month” as the late part', () =>
    expect(itemsOf('October\n• Toward end of month, announce the potluck')[0]).toMatch(/^10 late /u))
})

test('St. does not end a sentence', () =>
  expect(itemsOf('March Bake sale (for St. Mary’s School)')).toEqual(['3 Bake sale (for St. Mary’s School)']))

test('keeps an owner label with the task before it', () => {
  const { monthly } = planOf('某计划\n一、工作安排\n12 月：年度考核。责任单位：办公室')
  expect(monthly.map(({ owner }) => owner)).toEqual(['办公室'])
})

test('a dated heading that introduces a schedule is not a task', () =>
  expect(itemsOf('二、“三八”期间有关活动安排（以通知为准）：\n（一）3月8日，举行启动仪式。')).toEqual([
    '3 举行启动仪式',
  ]))

test('reads pending state in Traditional characters and English', () =>
  expect(
    ['迎新茶聚（暫定9月19日）', 'Sports day, tentatively 5 June'].map(
      (task) => planOf(`一、時間表\n九月：\n1、${task}`).monthly[0]?.pending,
    ),
  ).toEqual([true, true]))

test('reads a list number before digits when the previous task has ended', () =>
  expect(
    itemsOf('一、月程安排\n一季度：1、摸清底数；2、慰问15户；3、3510合理化建议活动启动。').map((item) =>
      item.replace('1,2,3 ', ''),
    ),
  ).toEqual(['摸清底数', '慰问15户', '3510合理化建议活动启动']))

test('splits months on one line with ASCII full stops', () =>
  expect(itemsOf('三、安排\n1月:慰问;签责任书.2月:开会.3月:插花.4月:点钞比赛.')).toEqual([
    '1 慰问',
    '1 签责任书',
    '2 开会',
    '3 插花',
    '4 点钞比赛',
  ]))

test('reads 次年1月, and an unnumbered month after a numbered list', () => {
  expect(
    itemsOf('三、安排\n1、11月份：讲座；球赛。\n2、12月份：评优。\n3、次年1月份：团拜会；述职会。'),
  ).toEqual(['11 讲座', '11 球赛', '12 评优', '1 团拜会', '1 述职会'])
  expect(itemsOf('二、安排\n（一）一月份\n1、看望病号。\n（二）二月份\n订好计划。各组报设想。')).toEqual([
    '1 看望病号',
    '2 订好计划',
    '2 各组报设想',
  ])
})

test('a numbered list of consecutive months can have several tasks per line', () =>
  expect(
    itemsOf(
      '1、一月份，慰问退休教师；召开茶话会。\n2、二月份，筹备职代会。\n3、三月份，组织踏青；评选文明办公室。\n4、四月份，举办拔河赛。\n5、五月份，表彰先进。',
    ),
  ).toEqual([
    '1 慰问退休教师',
    '1 召开茶话会',
    '2 筹备职代会',
    '3 组织踏青',
    '3 评选文明办公室',
    '4 举办拔河赛',
    '5 表彰先进',
  ]))

test('a week’s name is not a task, and a month in 【】 heads the list after it', () =>
  expect(
    itemsOf('工会计划\n四月\n第八周\n拔河比赛\n【9月】1、中秋慰问 2、书画展\n【10月】\n1、合唱'),
  ).toEqual(['4 拔河比赛', '9 中秋慰问', '9 书画展', '10 合唱']))

test('reads a double dash as a bullet', () =>
  expect(itemsOf('三、月程安排\n五月\n——签订师徒协议\n——摄影展')).toEqual(['5 签订师徒协议', '5 摄影展']))
