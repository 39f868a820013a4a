import { describe, expect, test } from 'vitest'
import { itemsInProse } from '#shared/reading/reader/items/prose.ts'
import { itemsOf } from '../../../harness/reading.ts'

const tasksOf = (text: string) => itemsInProse(text).map(({ months, task }) => [months.join(), task])

/** The items of one sentence in a company's plan. */
const read = (sentence: string): string[] =>
  itemsOf(`云河机械公司工会2025年工作计划\n一、主要措施\n${sentence}`)

const short = (text: string): unknown[] =>
  itemsInProse(text).map(({ months, part, task }) => [months.join(), part, task])

test('a paragraph’s leading month dates only its first sentence', () =>
  expect(itemsOf('工会工作计划\n一、维护权益\n4月份举办普法讲座。健全调解小组，调解成功率达90%。')).toEqual([
    '4 举办普法讲座',
  ]))

test('under a quarter heading, a leading month dates every sentence', () =>
  expect(
    itemsOf('工会工作计划\n一、一季度工作\n3月份召开代表会。签订合同。\n二、二季度工作\n5月份举办歌会。'),
  ).toEqual(['3 召开代表会', '3 签订合同', '5 举办歌会']))

test('第三季 as the third season of an event is not a quarter', () =>
  expect(itemsOf('工会工作计划\n一、活动\n第三季职工歌会于5月举行。第三季辦理健行活動。')).toEqual([
    '5 第三季职工歌会于5月举行',
    '7,8,9 辦理健行活動',
  ]))

test.each([
  ['1、 三月下旬召开六届一次会员会，完成换届选举', '3 late 召开六届一次会员会，完成换届选举'],
  ['12月至次年1月开展欠薪检查', '12,1 开展欠薪检查'],
  ['8月由后勤部牵头，给门卫送去凉茶', '8 由后勤部牵头，给门卫送去凉茶'],
  ['10月举办趣味运动会，设跳绳、投篮等项目', '10 举办趣味运动会'],
])('%s', (sentence, item) => expect(read(`${sentence}。`)).toEqual([item]))

describe('dated work in running prose', () => {
  test.each([
    ['由生活委员王某建立档案，6月底前完成。', [['6', 'late', '由生活委员王某建立档案，6月底前完成']]],
    ['今年3月开展读书会。', [['3', null, '开展读书会']]],
    ['五月中旬至六月初整理档案。', [['5,6', null, '整理档案']]],
    [
      '十月初举行登山，12月底前完成总结。',
      [
        ['10', 'early', '举行登山'],
        ['12', 'late', '完成总结'],
      ],
    ],
    [
      '“五一”和国庆期间分别举办歌咏比赛和演讲比赛。',
      [
        ['5', null, '举办歌咏比赛'],
        ['10', null, '举办演讲比赛'],
      ],
    ],
    ['国庆节前完成体检工作。', [['10', null, '国庆节前完成体检工作']]],
    ['春节期间走访困难职工。', [['', null, '春节期间走访困难职工']]],
    ['每年春节期间走访困难职工。', []],
    ['五一、国庆等节日开展活动。', []],
    ['上半年召开座谈会。', [['1,2,3,4,5,6', null, '召开座谈会']]],
    ['年底前评选先进。', [['12', null, '评选先进']]],
    ['按照年初计划开展活动。', []],
    ['3月份和下半年9月份组织观影各一次。', [['3,9', null, '组织观影各一次']]],
    ['2、每月召开一次委员例会。', [['', null, '每月召开一次委员例会']]],
    ['去年3月组织了旅游。', []],
    ['“三月学雷锋”是传统活动。', []],
    ['认真学习，提高认识。', []],
    ['第三季度检查台账。', [['7,8,9', null, '检查台账']]],
  ])('%s', (text, expected) => expect(short(text)).toEqual(expected))

  test('[R3] quotes are exact and in place', () => {
    const text = '一是加强管理；二是3月走访，5月总结。每周五下午组织健身。'
    for (const { start, end } of itemsInProse(text)) expect(text.slice(start, end)).not.toMatch(/^\s|\s$/u)
    expect(itemsInProse(text).map(({ start, end }) => text.slice(start, end))).toEqual([
      '二是3月走访',
      '5月总结',
      '每周五下午组织健身',
    ])
  })
})

describe('a task in prose', () => {
  test.each([
    [
      '协会将于4月30日组织各村秘书学习条例，各村在节日期间走访困难家庭，采取多种形式做好宣传，营造良好氛围。',
      ['4 协会将于4月30日组织各村秘书学习条例，各村在节日期间走访困难家庭'],
    ],
    [
      '在5月，结合助残日的主题，组织会员到康复站服务，增进感情。',
      ['5 结合助残日的主题，组织会员到康复站服务，增进感情'],
    ],
    [
      '训练时间定在每周六下午14:00-16:00,4月4日正式开始。',
      [' week 训练时间定在每周六下午14:00-16:00', '4 正式开始'],
    ],
    ['每月开一次例会，时间安排在每月最后一个周五。', [' month 每月开一次例会']],
  ])('%s', (text, expected) => expect(itemsOf(text)).toEqual(expected))
  test('splits two numbered, dated tasks on one line', () =>
    expect(
      itemsOf(
        '1、6月20日前完成东侧施工；\n2、8月30日前完成西侧施工；\n3、9月1日前完成验收；4、10月5日前交付。',
      ),
    ).toEqual(['6 完成东侧施工', '8 完成西侧施工', '9 完成验收', '10 交付']))
})

describe('sentences of a company’s plan', () => {
  test.each([
    ['元旦春节期间慰问困难职工100户。', ['1 元旦春节期间慰问困难职工100户']],
    ['“十一”举办职工书画展。', ['10 “十一”举办职工书画展']],
    ['2.坚持职代会制度，每年召开两次，分别安排在1月和7月。', ['1,7 year 坚持职代会制度，每年召开两次']],
    ['为女职工每两年安排一次体检，今年安排在9月份。', ['9 为女职工每两年安排一次体检，今年安排在9月份']],
  ])('%s', (sentence, expected) => expect(read(sentence)).toEqual(expected))
})

describe('date ranges', () => {
  test.each([
    ['6月10日至9月10日，在全市开展入会集中行动。', ['6,7,8,9 在全市开展入会集中行动']],
    ['9月25日至30日举办征文比赛。', ['9 举办征文比赛']],
  ])('%s', (text, expected) => expect(itemsOf(text)).toEqual(expected))
})

test('reads a quarter and a month in one sentence', () =>
  expect(tasksOf('第二季度完成换届，9月召开例会').map(([months]) => months)).toEqual(['4,5,6', '9']))

test('a recurring task needs no known verb', () =>
  expect(tasksOf('公司领导接待日定于每月15日')).toHaveLength(1))

test('a quoted slogan is not a task', () =>
  expect(tasksOf('倡导“每天锻炼一小时，健康工作五十年”的生活')).toEqual([]))

test('a range of eleven months or more is the period, not a task’s date', () =>
  expect(tasksOf('本年度（2024年4月至2025年3月）理事会将扩大会员基础')).toEqual([]))

test('reads a festival followed by its date', () =>
  expect(tasksOf('教師節（9/28）致贈禮券').map(([months]) => months)).toEqual(['9']))

test.each([
  ['三八节：组织郊游', ['3']],
  ['1. 元旦：联欢会', ['1']],
  ['双月有小活动，9月28日举办运动会', ['', '9']],
  ['每半年开展一次调研，年底形成报告', ['', '12']],
  ['于3、6、9、12月各开展一次检查', ['3,6,9,12']],
  ['上半年和下半年各组织一次疗休养', ['1,2,3,4,5,6,7,8,9,10,11,12']],
  ['母亲节举办插花活动', ['5']],
  ['國慶連假後召開檢討會', ['10']],
])('%s has the months %j', (text, months) => expect(tasksOf(text).map(([month]) => month)).toEqual(months))

test('reads a long heading like a sentence', () =>
  expect(
    itemsOf('一、组织女职工学习有关的法律法规，五月底前各分会自学，六月上旬统一考试，并公布成绩'),
  ).toEqual(['5 late 各分会自学', '6 early 统一考试，并公布成绩']))

test('reads a public holiday as a date', () =>
  expect(itemsOf('国庆假期组织登山活动')).toEqual(['10 国庆假期组织登山活动']))

test('reads a festival after a preposition', () =>
  expect(itemsOf('在“七一”开展文艺汇演，居民均可报名。')[0]).toMatch(/^7 /u))

test('中上旬 gives no part of the month', () =>
  expect(itemsOf('10月中上旬，组织社团招新')).toEqual(['10 组织社团招新']))

test('reads a festival after 四是', () =>
  expect(itemsOf('四是教师节举行庆祝大会；五是加强宣传。')).toEqual(['9 四是教师节举行庆祝大会']))

describe('an introduction to a month-by-month schedule', () => {
  const text = '各项工作逐月展开：'
  test('is not part of the first task', () =>
    expect(itemsOf(`${text}3月举办棋类赛；4月上旬走访退休职工。`)).toEqual([
      '3 举办棋类赛',
      '4 early 走访退休职工',
    ]))
  test('is not a task on its own line', () =>
    expect(itemsOf(`某工会计划\n${text}\n3月举办棋类赛。`)).toEqual(['3 举办棋类赛']))
})
