import { monthOf, yearOf } from '#shared/plan/calendar/days.ts'

const month = (index: number, withYear: boolean): string =>
  `${withYear ? `${yearOf(index)}年` : ''}${monthOf(index)}月`

const ORDINALS = '一二三四五六七八九十'

/** The fixed frames. None may claim work, a result or an attitude. */
export const HANS = {
  stop: '。',
  space: '',
  list: (parts: readonly string[]) => parts.join(parts.some((one) => /[，,、。]/u.test(one)) ? '；' : '、'),
  point: (index: number, count: number) =>
    count > 1 && count <= ORDINALS.length ? `${ORDINALS.charAt(index)}是` : '',
  items: (count: number) => `${count}项`,
  times: (count: number) => `${count}次`,
  points: (count: number) => `${count}分`,
  attendances: (count: number) => `${count}人次`,
  month,
  date: (index: number, day: number) => `${month(index, true)}${day}日`,
  year: (year: number, isHalf: boolean) => `${year}年${isHalf ? '上半年' : ''}`,
  thisTerm: '本学期',
  range: (from: string, to: string) => `${from}至${to}`,
  incidentUnit: '起',

  title: { 'year-end': '工作总结', 'half-year': '上半年工作总结', interim: '中期工作总结' },
  invented: '本总结依据虚构的示例填报生成，仅供演示，不可上交。',
  opening: (author: string, period: string) => `现对照工作计划，将${author}${period}的工作情况总结如下。`,
  honours: (names: string) => `获得的荣誉有：${names}`,
  theme: {
    work: '主要工作',
    goals: '目标完成情况',
    schedule: '月度工作情况',
    standing: '经常性工作',
    other: '其他工作',
  },
  quarter: (index: number, year: number | null) =>
    `${year ? `${year}年` : ''}第${ORDINALS.charAt(index)}季度工作`,
  common: {
    ideology: '思想引领',
    democracy: '民主管理',
    rights: '权益维护',
    care: '帮扶慰问',
    skills: '技能提升',
    recreation: '文体活动',
    women: '女职工工作',
    organisation: '自身建设',
  },
  listed: {
    done: (names: string) => `完成的工作有：${names}`,
    'under-way': (names: string) => `正在进行的工作有：${names}`,
    postponed: (names: string) => `延期的工作有：${names}`,
    cancelled: (names: string) => `取消的工作有：${names}`,
    'not-started': (names: string) => `尚未开始的工作有：${names}`,
  },
  moreDone: (names: string) => `此外，完成的工作还有：${names}`,
  doneSoFar: (name: string, times: string) => `${name}（已完成${times}）`,
  alsoDone: (times: string) => `该项工作已完成${times}。`,
  closing: { shortcomings: '存在的不足', priorities: '下一步打算', both: '存在的不足和下一步打算' },
  shortcomings: '工作中还存在以下不足：',
  priorities: '下一步，重点做好以下工作：',

  table: {
    attachment: '附件',
    title: '工作完成情况统计表',
    notice: '附件：工作完成情况统计表',
    header: ['项目', '计划', '实际'] as readonly [string, string, string],
    monthly: '按月安排的工作',
    standing: '经常性工作',
    measure: '工作措施',
    unplanned: '计划外工作',
    done: (count: string) => `完成${count}`,
    participants: '已统计的参加人次',
    changes: ['以下工作有调整', '类别', '调整情况'] as readonly [string, string, string],
    money: '经费支出',
    left: '经费结余',
    over: '经费超支',
    self: '自评得分',
    review: '考评得分',
  },
  partlyScored: '（部分项目尚未评分）',

  /** Only for checking the figures in the summaries of released versions. */
  legacy: {
    against: {
      reached: (target: string) => `达到${target}的目标`,
      exceeded: (target: string) => `超过${target}的目标`,
      missed: (target: string) => `未达到${target}的目标`,
      pending: (target: string) => `计划目标为${target}`,
      within: (target: string) => `控制在${target}以内`,
      over: (target: string) => `超出${target}的上限`,
    },
    exactly: '完成计划目标',
    doneCount: (done: number, total: number): string => (done === total ? '已全部完成' : `已完成${done}项`),
    rating: { met: '已经实现', 'mostly-met': '基本实现', 'not-met': '未能实现', holding: '截至目前保持达标' },
    left: (amount: string) => `结余${amount}`,
    over: (amount: string) => `超支${amount}`,
    percentagePoints: '个百分点',
    postponedTo: (time: string) => `推迟到${time}`,
  },
}

export type SummaryWords = typeof HANS
