import { QUESTION_WORDS } from '#shared/questions/words.ts'
import { messages } from '../../i18n/messages.ts'

/** What the task table asks. 检查 lists the same questions, and leads to them. */
export const questionWords = messages({
  'zh-Hans': {
    count: (count: number) => `${count}处待确认`,
    inTable: (count: number) => `任务表里有 ${count} 处待确认`,
    asks: QUESTION_WORDS['zh-Hans'].asks,
    overspent: QUESTION_WORDS['zh-Hans'].overspent,
  },
  'zh-Hant': {
    asks: QUESTION_WORDS['zh-Hant'].asks,
    overspent: QUESTION_WORDS['zh-Hant'].overspent,
  },
  en: {
    count: (count) => `${count} to decide`,
    inTable: (count) => `${count} to decide in the table`,
    asks: QUESTION_WORDS.en.asks,
    overspent: QUESTION_WORDS.en.overspent,
  },
})
