import { describe, expect, test } from 'vitest'
import { headingsOf, itemsOf, levelsOf } from '../../../harness/reading.ts'

/** The items of a plan whose lines are joined by spaces. */
const itemsOnOneLine = (...all: string[]): string[] => itemsOf(`工会工作安排 ${all.join(' ')}`)

test('a stray space inside a word does not restart the numbering', () => {
  const text = `秋季学期大队部工作计划 一、指导思想： ${'以活动为载体培养队员良好习惯，让每个队员都有收获。'.repeat(12)} 二、工作重点： 1、以团结统 一、爱好和平为主题开展教育。 2、每周一次广播。 三、工作安排： 二月份： 1、安全教育 三月份： 1、学雷锋`
  expect(headingsOf(text)).toEqual(['一、指导思想', '二、工作重点', '三、工作安排'])
  expect(itemsOf(text)).toEqual([' week 每周一次广播', '2 安全教育', '3 学雷锋'])
})

test('splits at headings that have no punctuation before them', () => {
  const text = `本局工会对全年文体活动做如下安排：一、集体活动全局职工自愿参加。${'活动由工会统一组织和协调，并对优胜者给予奖励。'.repeat(6)}年内组织两次二、兴趣小组各组自选组长，活动自行安排。`
  expect(headingsOf(text).map((heading) => heading.slice(0, 6))).toEqual(['一、集体活动', '二、兴趣小组'])
})

describe('a table on one line', () => {
  const rest = '以上活动由工会组织实施，请全体教职工提前安排好各自的工作并积极报名参加。'
  const rows = '3月 女教工踏青 陈某 5月 拔河赛 林某 9月 教师节座谈会 全体委员 12月 元旦联欢会 全体委员'
  const text = `工会工作计划表 月份 活动内容 负责人 ${rows} ${rest}${'大家庭的温暖来自每一位会员。'.repeat(6)}`
  test('leaves owners and the closing sentence out of the tasks', () =>
    expect(itemsOf(text)).toEqual(['3 女教工踏青', '5 拔河赛', '9 教师节座谈会', '12 元旦联欢会']))
})

describe('a schedule copied as one line', () => {
  test('splits lists that restart under each quarter', () =>
    expect(
      itemsOnOneLine(
        '第一季度 1、1月份，送温暖；',
        '2、3月份，办讲座。',
        '第二季度 1、4月份，办竞赛；',
        '2、6月份，献血。',
      ),
    ).toEqual(['1 送温暖', '3 办讲座', '4 办竞赛', '6 献血']))
  test('splits at bullets', () =>
    expect(
      itemsOnOneLine('二月份 ⊙ 制订计划 ⊙ 元宵游园', '三月份 ⊙ 女工踏青', '四月份 ⊙ 读书会 ⊙ 资料整理'),
    ).toEqual(['2 制订计划', '2 元宵游园', '3 女工踏青', '4 读书会', '4 资料整理']))
  test('splits at dates with days', () =>
    expect(itemsOnOneLine('3月8日 女职工运动会', '4月 植树活动', '5月4日 青年座谈会')).toEqual([
      '3 女职工运动会',
      '4 植树活动',
      '5 青年座谈会',
    ]))
  test('splits a table with bars', () =>
    expect(
      itemsOnOneLine(
        '月份 | 内容 | 参加范围 |',
        '一月 | 春节联欢会 | 全体 |',
        '二月 | 登塔比赛 | 青年 |',
        '三月 | 踏青 | 女工 |',
      ),
    ).toEqual(['1 春节联欢会', '2 登塔比赛', '3 踏青']))
  test('splits a table with numbered rows', () =>
    expect(
      itemsOnOneLine(
        '序号 活动内容 完成时间 责任人',
        '1 慰问退休职工 1月 陈某',
        '2 健步走 4月 林某',
        '3 羽毛球赛 11月 黄某',
      ),
    ).toEqual(['1 慰问退休职工', '4 健步走', '11 羽毛球赛']))
})

describe('a long text without line breaks', () => {
  const filler =
    '工会要团结广大职工，围绕全年的中心任务，发挥桥梁和纽带的作用，努力把各项工作做实做好，让职工满意。'
  const unbroken = `柳湾水厂工会工作计划 ${filler.repeat(3)} 一、加强学习，提高素质 ${filler} 二、办好
食堂 ${filler} 三、抓好安全生产 ${filler.repeat(2)}`
  test('continues heading numbers across its remaining lines', () =>
    expect(headingsOf(unbroken)).toEqual(['一、加强学习，提高素质', '二、办好', '三、抓好安全生产']))
  test('splits months and tasks at spaces', () =>
    expect(
      itemsOf(
        `水厂工会工作计划 ${filler.repeat(4)} 活动月程 3月 小组长会议 女职工登山 4月 1、拔河 2、植树 5月 歌咏比赛`,
      ),
    ).toEqual(['3 小组长会议', '3 女职工登山', '4 拔河', '4 植树', '5 歌咏比赛']))
})

test('splits a one-line plan at its headings and list numbers', () => {
  const text = `南湖小学家委会工作计划 ${'这一年家委会同学校一起做了许多事，大家心里都有数。'.repeat(12)} 一、工作目标 帮助班级办好活动。 二、具体工作 1.每月办一次故事会。 2. 11 月组织家长听讲座。`
  expect(levelsOf(text)).toEqual([
    [1, '一、工作目标'],
    [1, '二、具体工作'],
  ])
  expect(itemsOf(text)).toEqual([' month 每月办一次故事会', '11 组织家长听讲座'])
})

test('splits at capitalised months followed by numbered tasks', () =>
  expect(
    itemsOf(
      'Yearly Schedule\nMEETINGS 1. Follow the rules. JANUARY 1. Audit the books. 2. Elect officers. FEBRUARY 1. Hold the dinner.',
    ),
  ).toEqual(['1 Audit the books', '1 Elect officers', '2 Hold the dinner']))

test('keeps a heading whole when it only contains a standard section name', () =>
  expect(
    headingsOf(
      `一、以活动内容为载体,丰富职工生活。${'坚持每月走访职工,听取大家的意见。'.repeat(6)}二、工作重点任务是维护权益。${'落实各项制度。'.repeat(10)}`,
    ),
  ).toEqual(['一、以活动内容为载体,丰富职工生活', '二、工作重点任务是维护权益']))

test('months inside English sentences are no headings', () => {
  const paragraph =
    'Hold a picnic in May (Owner: Ann). Run a raffle in July (Owner: Bob). Hold a dance by October (Owner: Cy).'
  const months = itemsOf(`Branch Plan 2027\nSchedule\n${paragraph}`).map((item) =>
    item.split(' ').slice(0, 4).join(' '),
  )
  expect(months).toEqual(['5 Hold a picnic', '7 Run a raffle', '10 Hold a dance'])
})
