import { messages } from '../../i18n/messages.ts'

/** The plan's period above 任务表 and beside the text. */
export const periodWords = messages({
  'zh-Hans': {
    period: '计划期间',
    set: '填写计划期间',
    change: (months: string) => `修改计划期间${months}`,
    fromYear: '开始年份',
    fromMonth: '开始月份',
    toYear: '结束年份',
    toMonth: '结束月份',
    hint: '没写年份的月份按它来算，正文不变',
    backwards: '结束不能早于开始',
  },
  en: {
    period: 'Plan period',
    set: 'Set the plan period',
    change: (months) => `Change the plan period, ${months}`,
    fromYear: 'First year',
    fromMonth: 'First month',
    toYear: 'Last year',
    toMonth: 'Last month',
    hint: 'It gives each month its year. The text stays as it is',
    backwards: 'It cannot end before it starts',
  },
})
