/** The fictional committees and plans of the pictures. */
import type { Language } from './names.ts'

/** The clocks of the server and the browser are set to these, so no picture depends on the real date. */
export const DAYS = {
  review: '2027-01-12',
  deadline: '2027-01-18',
  meeting: '2027-01-20',
  report: '2027-05-28',
}

type Comment = { by: string; quote: string; text: string; suggestion?: string }

export type Story = {
  locale: string
  committee: string
  chair: string
  meeting: string
  place: string
  plan: string
  /** One from each member. */
  comments: [Comment, ...Comment[]]
  /** Why the chair accepts the first comment only in part. */
  reason: string
  /** The rows of Progress that have a figure, are done, and are being ticked. */
  progress: { goal: string; amount: number; done: string; ticked: string[] }
}

export const STORIES: Record<Language, Story> = {
  zh: {
    locale: 'zh-CN',
    committee: '青杨路小学工会委员会',
    chair: '林晓岚',
    meeting: '工会委员会会议',
    place: '二楼会议室',
    plan: `青杨路小学工会2027年工作计划
为了教职工的身心健康，特制定本计划。全年总预算12000元。
一、工作目标
1、6月底前发展新会员30人（负责人：周明远）
2、10月底前新建兴趣小组3个（负责人：唐雨桐）
二、月程安排
三月份：
举办健康讲座（负责人：许文静；经费：800元）
五月份：
组织环湖健步走（负责人：唐雨桐；经费：2000元）
举办青年教师读书会（负责人：周明远；经费：1200元）
九月份：
慰问退休教师（经费：6000元）
青杨路小学工会委员会
2027年1月20日`,
    comments: [
      { by: '许文静', quote: '身心健康', text: '不少老师嗓子不好，能不能每学期请医生来一次？' },
      { by: '周明远', quote: '兴趣小组', text: '请写明是哪几个。羽毛球和合唱已经有人报名了。' },
      { by: '唐雨桐', quote: '环湖', suggestion: '校园', text: '湖边五月在修路。' },
    ],
    reason: '三月的讲座先讲护嗓，下学期看效果再定。',
    progress: { goal: '发展新会员', amount: 32, done: '健康讲座', ticked: ['健步走', '读书会'] },
  },
  en: {
    locale: 'en-GB',
    committee: 'Alder Road Staff Association',
    chair: 'Helen Carter',
    meeting: 'Committee meeting',
    place: 'Staff room',
    plan: `Alder Road Staff Association Plan 2027
This year we put staff health first, and make more time to meet.
Goals
1. Recruit 30 new members by 30 June (Owner: Tom Reed)
2. Start 3 clubs by 31 October (Owner: Sam Ellis)
Calendar
March:
Hold a health talk (Owner: Priya Shah; Budget: £150)
May:
Organise a lakeside walk (Owner: Sam Ellis; Budget: £300)
Run a book swap (Owner: Tom Reed; Budget: £100)
September:
Host a lunch for retired staff (Budget: £900)
Budget
Total budget: £2,000`,
    comments: [
      {
        by: 'Priya Shah',
        quote: 'staff health',
        text: 'Many of us lose our voices. Could a coach visit every term?',
      },
      { by: 'Tom Reed', quote: 'clubs', text: 'Please name them: badminton, chess and choir.' },
      { by: 'Sam Ellis', quote: 'lakeside', suggestion: 'woodland', text: 'The lake path is closed in May.' },
    ],
    reason: 'We will start with one visit, for the health talk in March.',
    progress: { goal: 'new members', amount: 32, done: 'health talk', ticked: ['walk', 'book swap'] },
  },
}
