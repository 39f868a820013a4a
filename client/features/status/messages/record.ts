import { messages } from '../../../i18n/messages.ts'

export const recordWords = messages({
  'zh-Hans': { outdated: '共拟已更新，部分内容需刷新后才能显示。' },
  en: { outdated: 'Gongni has been updated. Reload to see all activity on this plan.' },
})
