import { describe, expect, test } from 'vitest'
import { type Decisions, decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { type QuotedPart, rowDecision, valueDecision } from '#shared/plan/decisions/parts.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { namesIn } from '#shared/reading/reader/values/people.ts'
import { testId } from '../../harness/ids.ts'
import { itemsOf, planGoalsOf, planOf } from '../../harness/reading.ts'

const TITLE = '2027年工会工作计划'

/** The plan with the decisions that an earlier release stored for the block that has these words. */
function decided(text: string, words: string, decisionsFor: (block: QuotedPart['block']) => Decisions) {
  const { front, blocks } = readSource(text, testId)
  const { id } = blocks.findLast((block) => block.text.includes(words)) ?? expect.unreachable()
  return readPlan({ ...front, decisions: decisionsFor(id) }, blocks)
}

const outing = (time: string): string =>
  `${TITLE}\n一、活动安排\n（一）湖边骑行\n1.活动目的：\n放松身心；\n结识同事。\n2.活动时间：${time}\n3.活动地点：东湖。`

describe('the time line of a heading', () => {
  test('is no second item below a subheading', () => {
    expect(itemsOf(outing('9月11日。'))).toEqual(['9 湖边骑行'])
  })

  test('[O5] keeps its row if a member gave it a field', () => {
    expect(planOf(outing('9月11日（负责人：孙梅）')).monthly.flatMap(({ owners }) => owners)).toEqual([
      '孙梅',
    ])
  })
})

describe('the price of each gift', () => {
  const GIFT = '端午节发放每位职工150元的粽子礼盒'

  test.each([
    GIFT,
    '中秋节发放月饼每人120元',
    '教师节发放100元的购书卡',
    '春节为每位会员发放不超过300元的年货',
    'Give each volunteer a £15 voucher at Easter',
    'Give £10 per member at Christmas',
  ])('is no goal, and its sum is asked about: %s', (sentence) => {
    const { goals, budget } = planOf(`${TITLE}\n一、主要工作\n${sentence}`)
    expect(goals).toEqual([])
    expect(budget?.leftOut).toMatchObject([{ isDecided: false }])
  })

  test.each([
    ['人均慰问标准提高到600元', '600元'],
    ['发放4万元的助学金', '40000元'],
    ['Raise £25 per member', '25£'],
  ])('differs from the target of %s', (sentence, goal) => {
    expect(planGoalsOf(`${TITLE}\n一、主要工作\n${sentence}`)).toEqual([goal])
  })

  test('[O5] stays a goal that a member confirmed or gave a value', () => {
    const text = `${TITLE}\n一、主要工作\n${GIFT}。`
    const goal = { quote: GIFT, metric: '粽子礼盒' }
    const confirmed = decided(text, GIFT, (block) => decisionsOf([rowDecision({ ...goal, block }, 'kept')]))
    const entered = decided(text, GIFT, (block) => decisionsOf([valueDecision({ ...goal, block }, 'target')]))
    const owned = planOf(text.replace('。', '（负责人：孙梅）。'))
    for (const { goals } of [confirmed, entered, owned]) expect(goals).toMatchObject([{ value: 150 }])
  })
})

describe('the year of one event', () => {
  test.each([
    '工会活动安排\n一、集体活动\n（一）秋季登山\n（二）2029年元旦晚会',
    '工会活动安排\n1、5月举办棋赛\n2、2029年新春团拜会',
    'Club activities plan\n1. Summer fair\nStalls and games.\n2. New Year party 2029\nDetails to follow.',
  ])('is not the period of %j', (text) => {
    expect(planOf(text).period.from).toBeNull()
  })

  test.each(['2029年主要活动', '2029年工会重点工作', '2029年活动安排'])(
    'differs from that of %s',
    (heading) => {
      expect(planOf(`工会活动安排\n一、${heading}\n5月举办棋赛。`).period.from).toBe('2029-01')
    },
  )
})

const english = (line: string): string => `Work Plan 2027\nHillside Choir\n${line}\n1. Concert in June`
const chinese = (line: string): string => `${TITLE}\n松岭林场工会\n${line}\n一、主要工作\n6月举办歌会。`
const monthsOf = (text: string): number[] => planOf(text).monthly.flatMap(({ months }) => months)

describe('the meeting in a plan’s head', () => {
  test.each([
    english('Committee Meeting 3rd February 2027'),
    english('Drawn up at the AGM on 3 February 2027'),
    chinese('2027年2月3日工会委员会会议'),
    chinese('2月3日委员会议研究制定'),
  ])('is no item: %j', (text) => {
    expect(monthsOf(text)).toEqual([6])
  })

  test.each([
    english('Winter concert 3 February 2027'),
    english('Next meeting 3 February 2027'),
    chinese('2027年2月3日召开会员大会'),
    'Work Plan 2027\nHillside Choir\nCommittee meeting 3 February 2027\nConcert 5 June 2027',
  ])('differs from planned work: %j', (text) => {
    expect(monthsOf(text)).toEqual([2, 6])
  })

  test('[O5] stays an item that a member confirmed', () => {
    const quote = 'Committee Meeting 3rd February 2027'
    const plan = decided(english(quote), quote, (block) =>
      decisionsOf([rowDecision({ block, quote }, 'kept')]),
    )
    expect(plan.monthly).toHaveLength(2)
  })
})

describe('a comma at the end of a line', () => {
  test.each([
    [
      'Club plan 2027\nJune\nRiver walk June 5,\nSummer quiz June 19',
      ['6 River walk June 5', '6 Summer quiz June 19'],
    ],
    [`${TITLE}\n六月\n职工游泳比赛6月5日，\n消防演练6月19日`, ['6 职工游泳比赛6月5日', '6 消防演练6月19日']],
  ])('does not join two dated entries: %j', (text, items) => {
    expect(itemsOf(text)).toEqual(items)
  })

  test('joins the rest of a sentence', () => {
    expect(itemsOf('Club plan 2027\nJune\nRiver walk June 5,\nor June 12 if it rains')).toHaveLength(1)
  })
})

const schedule = (rules: string): string =>
  `2027年工会文体活动安排\n四月份：职工拔河比赛\n九月份：钓鱼活动\n${rules}`

describe('an event’s rules', () => {
  test.each([
    '★拔河比赛规程：\n1、比赛地点：操场\n2、比赛时间：4月9日',
    '附：拔河比赛须知\n时间：4月9日\n地点：操场',
    '拔河比赛规则：\n比赛时间：4月9日\n比赛地点：操场',
  ])('give no second item: %j', (rules) => {
    expect(itemsOf(schedule(rules))).toEqual(['4 职工拔河比赛', '9 钓鱼活动'])
  })

  test.each(['Darts match rules:', 'Rules for the darts match'])('give none below %s', (label) => {
    const text = `Club programme 2027\nApril: Darts match\nSeptember: Fishing day\n\n${label}\nVenue: The hall\nDate: 9 April`
    expect(itemsOf(text)).toEqual(['4 Darts match', '9 Fishing day'])
  })

  test.each([
    ['another event', '★台球比赛规程：\n1、比赛时间：4月9日', '4 ★台球比赛规程'],
    ['another month', '★拔河比赛规程：\n1、比赛时间：5月9日', '5 ★拔河比赛规程'],
  ])('keep their item for %s', (_, rules, item) => {
    expect(itemsOf(schedule(rules))).toContain(item)
  })
})

test.each([
  ['Events/Social officers', ['Events/Social officers']],
  ['Health/Safety/Welfare reps, Tom', ['Health/Safety/Welfare reps', 'Tom']],
  ['文体/宣传委员', ['文体/宣传委员']],
  ['男/女队长', ['男/女队长']],
  ['Boys’/Girls’ coach', ['Boys’/Girls’ coach']],
  ['Mia/Omar', ['Mia', 'Omar']],
  ['Treasurer/Events officer', ['Treasurer', 'Events officer']],
  ['Mia/Vice Chair', ['Mia', 'Vice Chair']],
  ['孙梅/办公室', ['孙梅', '办公室']],
  ['工会/人事处', ['工会', '人事处']],
])('a slash parts owners unless they share a noun: %s', (words, names) => {
  expect(namesIn(words)).toEqual(names)
})

describe('in a list of goals', () => {
  test.each([
    [`${TITLE}\n一、工作目标\n（1）发展会员15人\n（2）`, '年底前办起一个职工菜园'],
    [`${TITLE}\n一、工作目标\n1、`, '6月底前完成浴室改造'],
    ['Club plan 2027\nGoals\n1. Recruit 15 members\n2. ', 'Open a tool library by October'],
  ])('a result with a deadline is a goal: %j%s', (above, line) => {
    const { goals, monthly } = planOf(above + line)
    expect(monthly).toEqual([])
    expect(goals.at(-1)).toMatchObject({ quote: line, deadline: expect.any(Object) })
  })

  test.each(['一、工作目标\n1、6月举办歌会', '一、主要工作\n1、6月底前完成浴室改造'])(
    'dated work stays an item: %j',
    (body) => {
      expect(planOf(`${TITLE}\n${body}`)).toMatchObject({ goals: [], monthly: [{ months: [6] }] })
    },
  )
})

const lastMonths = (text: string): number[] | undefined => planOf(text).monthly.at(-1)?.months

describe('recurring work after the last month', () => {
  test.each([
    `${TITLE}\n11月：棋赛\n12月：迎新会\n另外，每月给当月退休的职工送花。`,
    `${TITLE}\n11月：棋赛\n12月：迎新会。此外，每季度检查一次食堂。`,
    'Club plan 2027\nNovember\nQuiz\nDecember\nParty\nWe also send a newsletter every month.',
  ])('is for the whole year: %j', (text) => {
    expect(planOf(text).monthly).toMatchObject([
      { months: [11] },
      { months: [12] },
      { months: [], recurrence: {} },
    ])
  })

  test('is no task of that month if it starts with the whole year', () => {
    const { monthly } = planOf(
      'Club plan 2027\nNovember\nQuiz\nDecember\nParty\nAll year, we lend out tools.',
    )
    expect(monthly.filter(({ months }) => months.includes(12))).toMatchObject([{ title: 'Party' }])
  })

  test.each([
    `${TITLE}\n十一月\n1、棋赛\n十二月\n1、迎新会\n2、每月检查一次食堂`,
    `${TITLE}\n十一月\n棋赛\n每月召开一次例会\n十二月\n迎新会\n每月召开一次例会`,
    `${TITLE}\n十一月\n一是举办棋赛。\n十二月\n一是举办迎新会。\n二是每月检查一次食堂。`,
    `${TITLE}\n十一月\n棋赛\n十二月\n迎新会\n每周排练一次合唱`,
    'Club plan 2027\nNovember\nQuiz\nDecember\nParty\nMonthly committee meeting',
  ])('differs from the month’s own: %j', (text) => {
    expect(lastMonths(text)).toEqual([12])
  })
})

test.each([
  ['全年收入9万元，预计支出8万元。', ['income', 'unclear']],
  ['收入9万元，慰问2万元，培训1万元。', ['income', 'unclear', 'unclear']],
  ['按收入情况安排支出8万元。', ['unclear']],
  ['去年支出7万元，今年慰问8万元。', ['past', 'unclear']],
  ['收入：会费3万元，行政补助2万元，利息100元。', ['income', 'income', 'income']],
  ['Income is £900, and we plan to spend £800.', ['income', 'unclear']],
])('a sum has the reason of an earlier one only if it is listed with it: %s', (line, reasons) => {
  const { budget, costs } = planOf(`${TITLE}\n一、经费预算\n${line}`)
  expect(budget?.leftOut.map(({ reason }) => reason)).toEqual(reasons)
  expect(costs).toBeUndefined()
})

test('a telephone number below a budget section is no cost', () => {
  const { costs } = planOf(`${TITLE}\n一、经费预算\n装修：1200000\n奖品：300元\n联系方式：8123456`)
  expect(costs?.map(({ amount }) => amount.value)).toEqual([1_200_000, 300])
})
