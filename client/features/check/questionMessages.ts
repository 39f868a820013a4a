import { messages } from '../../i18n/messages.ts'

/** The number of open questions, in the task table and in 检查. */
export const questionWords = messages({
  'zh-Hans': {
    count: (count: number) => `${count}处待确认`,
  },
  en: {
    count: (count) => `${count} to decide`,
  },
})
