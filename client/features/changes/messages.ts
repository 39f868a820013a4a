import { messages } from '../../i18n/messages.ts'

/** Changes since the user's last visit. */
export const changeWords = messages({
  'zh-Hans': {
    title: '上次看过之后的修改',
    notice: '您上次看过之后，正文有修改。',
    show: '查看修改',
    acknowledge: '标为已看',
    summary: (when: string, count: number) => `${when} 以来共 ${count} 处。`,
    go: '到正文',
  },
  'zh-Hant': { acknowledge: '標示為已看', go: '前往內文' },
  en: {
    title: 'Changes since your last visit',
    notice: 'The text has changed since your last visit.',
    show: 'See changes',
    acknowledge: 'Mark as seen',
    summary: (when: string, count: number) => `${count} ${count === 1 ? 'change' : 'changes'} since ${when}.`,
    go: 'Go to text',
  },
})
