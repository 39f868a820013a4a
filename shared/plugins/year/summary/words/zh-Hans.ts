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
  goal: (name: string, result: string) => `“${name}”的结果：${result}`,
  closing: { shortcomings: '存在的不足', priorities: '下一步打算', both: '存在的不足和下一步打算' },
  shortcomings: '工作中还存在以下不足：',
  priorities: '下一步，重点做好以下工作：',

  request: (title: string, signature: readonly string[], length: number) => [
    `请根据下面的材料，写一份完整的工作总结，${length}字左右；材料不够就写短些，不要凑字数。`,
    `第一行是标题“${title}”；结尾落款“${signature.join('”和“')}”，各占一行。`,
    '按通常的格式写：开头一段概述；主体按工作领域归为几个部分，用“一、”“二、”编号并拟小标题，不要按月份记流水账；最后写存在的不足和下一步打算。',
    '材料每行是一项工作，依次是计划里的说法、时间、完成情况和随手记的说明。请改成回顾的语气和书面语，每项已填报的工作都要写到。',
    '数字、日期、人名和荣誉照材料写，不要改动、遗漏、合计或推算。计划里的指标不等于实际结果。',
    '只写材料里有的事，不要添加活动、做法、人物、荣誉、成效或反响。',
    '已取消、已延期、未开始和未达标的要如实写，不能写成已经完成；未填报的不要写。',
    '只回复总结正文，不用表格，不要附上材料或说明。',
  ],
  facts: {
    planned: (time: string) => `原定${time}`,
    attended: (count: number) => `${count}人参加`,
    won: (honour: string) => `荣誉：${honour}`,
    guiding: '年初计划的指导思想，可用于开头',
    unreported: '未填报的工作',
    spending: '已登记的支出合计',
    highlights: '亮点',
    honours: '其他荣誉',
    shortcomings: '存在的不足',
    priorities: '下一步的重点',
  },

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
}

export type SummaryWords = typeof HANS
