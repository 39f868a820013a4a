/** The demonstration that needs no file. The school is fictional. */
import { BlockId } from '#shared/plan/ids.ts'
import { readSource } from '#shared/reading/reader/lines.ts'
import { randomId } from '../../../store/secrets.ts'
import { CHAIR, type SampleReport, type DemoScript } from './script.ts'

const planText = (year: number): string => `云溪实验学校工会${year}年工作计划
一、指导思想
从教职工反映最多的午休、健康和子女照看三件事做起，每件事有人办、有期限，办完向大家报告。
二、工作目标
1、建成教职工午休室2间，6月底前完成，由周明远负责。
2、教职工体检率达到95%，10月底前完成，由许文静负责。
3、走访困难教职工不少于20户，12月底前完成，由高子衡负责。
三、主要措施
（一）先问需要再办事
在食堂门口放置意见箱，收到的意见由值班委员登记并答复。
（二）花钱的事公开说
活动结束后，把经费明细贴在教工之家，供会员查阅。
四、月程安排
三月份：
1、征集午休室选址意见，由周明远负责。
2、举办女教职工健康讲座，由许文静负责。
五月份：
1、组织沿溪健步走，由唐雨桐负责。
七月份：
1、开办教职工子女暑期托管班，由高子衡负责。
九月份：
1、组织教职工分批体检，由许文静负责。
十二月份：
1、向会员报告经费收支情况，由林晓岚负责。
云溪实验学校工会
`

const COMMENTS = [
  {
    by: '何书宁',
    quote: '午休室2间',
    text: '希望两个校区各设一间，中午来回太远。',
    answer: '选址时按每个校区一间安排。',
  },
  {
    by: '宋嘉禾',
    quote: '分批体检',
    text: '班主任工作日走不开，能否安排周末场？',
    answer: '将与医院预约一个周六上午。',
  },
] as const

/** `item` and `goal` are positions in the plan. `on` is the month and day; `until` is in the following year. */
type Entry = Omit<SampleReport, 'date' | 'work' | 'goal'> & {
  on: string
  item?: number
  goal?: number
}

const REPORTS: readonly Entry[] = [
  { by: '高子衡', on: '01-22', goal: 2, value: 12, spent: 6000 },
  { by: '许文静', on: '03-07', item: 1, status: 'done', spent: 800, note: '64名女教职工参加' },
  { by: '周明远', on: '03-24', item: 0, status: 'done', note: '收到意见47条' },
  { by: '唐雨桐', on: '05-12', item: 2, status: 'postponed', until: '04-20', note: '沿溪步道封闭施工' },
  { by: '周明远', on: '06-18', goal: 0, value: 2, spent: 15_600, note: '两个校区各设一间，共有躺椅30张' },
  { by: '高子衡', on: '07-06', item: 3, status: 'under-way' },
  { by: '高子衡', on: '07-30', item: 3, status: 'done', spent: 5200, note: '共照看孩子26名' },
  { by: '高子衡', on: '09-09', goal: 2, value: 10, spent: 5000 },
  { by: '许文静', on: '09-26', item: 4, status: 'done', goal: 1, value: 88, note: '为班主任增设了周六专场' },
  { by: '许文静', on: '10-28', goal: 1, value: 93, note: '外出支教的老师未能返校体检' },
  {
    by: '唐雨桐',
    on: '11-14',
    adds: { title: '参加区教职工气排球比赛', section: null, unplanned: true },
    status: 'done',
    spent: 900,
    note: '获得第三名',
  },
  { by: CHAIR, on: '12-18', item: 5, status: 'done' },
]

export const builtIn = (year: number): DemoScript => ({
  committee: '云溪实验学校工会（示例）',
  content: readSource(planText(year), () => BlockId.parse(randomId())),
  meetings: { plan: '工会委员会第二次会议', summary: '工会委员会年终会议', place: '教工之家' },
  comments: COMMENTS,
  year: ({ baseline: { items, goals } }) => ({
    budget: 36_000,
    reports: REPORTS.map(({ on, item, goal, until, ...rest }) => ({
      ...rest,
      date: `${year}-${on}`,
      until: until && `${year + 1}-${until}`,
      work: item === undefined ? undefined : items[item]?.occurrences[0]?.key,
      goal: goal === undefined ? undefined : goals[goal]?.key,
    })),
  }),
})
