import { describe, expect, test } from 'vitest'
import { importOf } from '../../../harness/importing.ts'
import { planOf } from '../../../harness/reading.ts'

const inGoals = (line: string): string =>
  `${/\p{Script=Han}/u.test(line) ? '一、工作目标' : 'Choir Plan 2028\nGoals'}\n${line}`
const valuesOf = (text: string): string =>
  planOf(text)
    .goals.map(({ comparator, value }) => `${comparator}${value}`)
    .join(' ')

test.each([
  ['给加班20小时以上的司机安排调休。', ''],
  ['表彰献血2次以上的职工10名。', '=10'],
  ['走访有2个以上子女的家庭。', ''],
  ['对住院超过7天的护林员上门看望。', ''],
  ['缺席3次以上者补课1次。', '=1'],
  ['30人以上的林区设立3个服务点。', '=3'],
  ['会员满25人的站点配备2名委员。', '=2'],
  ['入会率低于60%的林区各办2场宣讲。', '=2'],
  ['月收入低于3000元的家庭纳入帮扶。', ''],
  ['Phone singers who miss more than 3 rehearsals.', ''],
  ['Sections with 12 or more singers elect 2 leaders.', '=2'],
  ['Name 2 leaders in each section with over 12 singers.', '=2'],
  ['Offer lifts to members over 70.', ''],
  ['Give free places to members earning under £15,000.', ''],
])('a figure that says who is meant is no goal: %s', (line, values) =>
  expect(valuesOf(inGoals(line))).toBe(values),
)

test.each([
  ['80%以上的护林员参加轮训。', '>=80'],
  ['为职工提供不少于2次的心理咨询服务。', '>=2'],
  ['组建30人以上的志愿者队伍。', '>=30'],
  ['组织40名以上的职工参加比武。', '>=40'],
  ['完成6个林区的宿舍改造。', '=6'],
  ['培训200人（其中女职工60人）。', '=200 =60'],
  ['建设面积200平方米以上的职工服务中心。', '>=200'],
  ['放映10场以上的露天公益电影。', '>=10'],
  ['培训200人（一线职工120人）。', '=200 =120'],
  ['Run events that attract at least 100 people.', '>=100'],
  ['Hold 2 concerts with at least 90 guests.', '=2 >=90'],
  ['Raise the share of members who vote to 60%.', '=60'],
  ['Collect feedback from 40 singers.', '=40'],
])('a share, a size or a part of the work is a goal: %s', (line, values) =>
  expect(valuesOf(inGoals(line))).toBe(values),
)

test.each([
  ['培训护林员150人（2027年为120人）。', '=150'],
  ['参保率达到98%，2027年为91%。', '=98'],
  ['2027年参保率为91%，2028年达到98%。', '=98'],
  ['会员从2027年底的120人发展到150人。', '=150'],
  ['参保率（目前为91%）提高到98%。', '=98'],
  ['参保率在去年91%的基础上提高到98%。', '=98'],
  ['Fill 75% of seats (2027: 61%).', '=75'],
  ['Fill 75% of seats, compared with 61% in the autumn.', '=75'],
  ['Lift attendance from 61% last year to at least 75%.', '>=75'],
  ['Lift attendance to 75% from 61%.', '=75'],
  ['Lift attendance (now 61%) to 75%.', '=75'],
  ['Grow from 40 singers to 55 singers.', '=55'],
])('a starting level is no goal: %s', (line, values) => expect(valuesOf(inGoals(line))).toBe(values))

test.each([
  ['Attendance>75%', '>=75'],
  ['Ticket income >= £900', '>=900'],
  ['Late starts ≤ 3', '<=3'],
  ['Empty seats 5% or less', '<=5'],
  ['~40 singers', 'about40'],
])('a sign bounds an English goal: %s', (line, values) => expect(valuesOf(inGoals(line))).toBe(values))

describe('a number that continues its list', () => {
  test.each([
    [inGoals('1.85%的职工参保。\n2.12个班组达标。\n3.新建驿站4个。'), '=85 =12 =4'],
    [inGoals('1.Give 4 concerts.\n2.75% of seats sold.\n3.12 new singers.'), '=4 =75 =12'],
    ['一、职工服务\n1.办好食堂。\n2.85%以上的职工参保。', '>=85'],
  ])('is no part of the figure after it: %j', (text, values) => expect(valuesOf(text)).toBe(values))
  test('is not assumed in a decimal', () =>
    expect(valuesOf(inGoals('1、新建驿站4个。\n2.5%的职工获评先进。'))).toBe('=4 =2.5'))
})

describe('a sum without a verb of raising', () => {
  const line = 'End the season with a balance of £900.'
  test('is a goal among goals, unless it is spent', () =>
    expect(valuesOf(inGoals(`${line}\nBuy a piano for £700.`))).toBe('=900'))
  test('is asked about elsewhere', async () =>
    expect((await importOf(`Choir Plan 2028\n${line}\nSet aside £700 for a piano.`)).questions).toEqual([
      `sum ${line.slice(0, -1)}`,
      'sum Set aside £700 for a piano',
    ]))
})
