import { messages } from '../../i18n/messages.ts'

/** Typing in a month's heading. */
export const monthHeadingWords = messages({
  'zh-Hans': {
    heading: '月份标题',
    kept: {
      noMonth: (words: string) => `“${words}”不是月份，已另起一行。下面各项工作的月份没有变。`,
      gone: (words: string) => `这个月份标题已被别人删去，您写的“${words}”留在了正文里。`,
    },
  },
  en: {
    heading: 'Month heading',
    kept: {
      noMonth: (words) =>
        `“${words}” is not a month, so it has its own line. The tasks below keep their month.`,
      gone: (words) =>
        `Someone has removed this month’s heading. Your words “${words}” are kept in the text.`,
    },
  },
})
