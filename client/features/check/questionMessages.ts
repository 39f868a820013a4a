import { messages } from '../../i18n/messages.ts'

/** What the task table asks. 检查 lists the same questions, and leads to them. */
export const questionWords = messages({
  'zh-Hans': {
    count: (count: number) => `${count}处待确认`,
    inTable: (count: number) => `任务表里有 ${count} 处待确认`,
  },
  en: {
    count: (count) => `${count} to decide`,
    inTable: (count) => `${count} to decide in the table`,
  },
})
