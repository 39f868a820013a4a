import { messages } from '../../../i18n/messages.ts'

export const recordWords = messages({
  'zh-Hans': { outdated: '共拟已更新，部分内容需刷新后才能显示。' },
  'zh-Hant': { outdated: '共擬已更新，部分內容需重新整理後才能顯示。' },
  en: { outdated: 'Gongni has been updated. Reload to see all activity on this plan.' },
})
