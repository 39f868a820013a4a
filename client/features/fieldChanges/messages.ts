import { messages } from '../../i18n/messages.ts'

/** An entry's field, and its two values. */
export const fieldChangeWords = messages({
  'zh-Hans': {
    none: '无',
    subject: (entry: string, field: string) => [entry, field].filter(Boolean).join('，'),
    value: (subject: string) => `${subject}：`,
    more: (count: number) => `另有 ${count} 处`,
    fields: {
      figure: '目标值',
      deadline: '期限',
      months: '月份',
      monthHeading: '月份标题',
      time: '时间',
      pending: '状态',
      owners: '负责人',
      recurrence: '多久一次',
      amount: '经费',
    },
  },
  en: {
    none: 'none',
    subject: (entry: string, field: string) =>
      entry === '' || field === '' ? entry + field : `${entry}, ${field.toLowerCase()}`,
    value: (subject: string) => `${subject}: `,
    more: (count: number) => `and ${count} more`,
    fields: {
      figure: 'Target',
      deadline: 'Deadline',
      months: 'Month',
      monthHeading: 'Month heading',
      time: 'Date',
      pending: 'Status',
      owners: 'Owner',
      recurrence: 'Repeats',
      amount: 'Budget',
    },
  },
})
