import { messages } from '../../../i18n/messages.ts'

export const summaryWords = messages({
  'zh-Hans': {
    write: { 'half-year': '写半年总结', 'year-end': '写年终总结' },
    none: '还没有这份总结。',
    optional: '做过的工作取自填报。下面三项都可以不填，每行写一条。',
    empty: '还没有填报。先在“执行”里填报，总结才有内容。',
    questions: { honours: '其他荣誉', shortcomings: '存在的不足', priorities: '下一步的重点' },
    examples: {
      honours: '例如：区先进职工之家',
      shortcomings: '例如：活动形式还比较单一',
      priorities: '例如：办好青年职工联谊活动',
    },
    table: '附上工作完成情况统计表',
    photos: '在总结里插入照片',
    copy: '复制给 AI 助手写',
    draft: '整理素材，自己写',
    byHand: '把填报过的工作按计划的小标题排好。这只是素材，不是成稿，大家可以一起改。',
    another: '另起一稿',
    hint: '总结的素材来自填报记录，请整理成文并核对。',
    late: (count: number) => `起草之后，有 ${count} 项填报是新填或改过的。`,
    show: '查看',
    cutoff: (date: string) =>
      `统计截至${date}。此后补报的数字如未计入，请把那条填报的日期更正为实际发生的日期。`,
    unchecked: '暂时读不到原计划的填报记录，文中数字未经核对。',
  },
  'zh-Hant': {
    hint: '總結的素材來自填報紀錄，請整理成文並核對。',
    cutoff: (date) => `統計截至${date}。此後補報的數字如未計入，請把那筆填報的日期更正為實際發生的日期。`,
  },
  en: {
    write: { 'half-year': 'Half-year summary', 'year-end': 'Year-end summary' },
    none: 'There is no such summary yet.',
    optional: 'The work comes from the reports. These three are optional; write one point a line.',
    empty: 'Nothing has been reported yet. The summary is made from the reports.',
    questions: { honours: 'Other honours', shortcomings: 'Shortcomings', priorities: 'Next priorities' },
    examples: {
      honours: 'For example: Branch of the Year',
      shortcomings: 'For example: Few night staff came to our events',
      priorities: 'For example: Reach more new members',
    },
    table: 'Append the table of figures',
    photos: 'Put photos in the summary',
    copy: 'Copy for an AI assistant',
    draft: 'Write it by hand',
    byHand:
      'Puts the reported work under the plan’s headings. This is material, not a finished text, and you can rework it together.',
    another: 'Start another draft',
    hint: 'The material for this summary came from the reports. Work it into a text, and check it.',
    late: (count) => `Rows reported on or changed since the draft: ${count}. `,
    show: 'Show',
    cutoff: (date) =>
      `It covers the time up to ${date}. If a figure reported later is missing, correct that report’s date to when it happened.`,
    unchecked: 'The plan’s reports are unavailable, so the figures have not been checked.',
  },
})
