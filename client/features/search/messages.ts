import { messages } from '../../i18n/messages.ts'

/** Search across plans and comments. */
export const searchWords = messages({
  'zh-Hans': {
    label: '搜索计划和意见',
    searching: '正在搜索…',
    found: (count: number) => `找到 ${count} 份计划`,
    foundMore: (count: number) => `先列出最近的 ${count} 份计划`,
    none: (query: string) => `没有找到“${query}”，请换个关键词试试。`,
    offline: '现在离线，只搜索了本机保存的计划和意见。',
    skipped: (count: number) => `有 ${count} 份计划未能搜索，请稍后再试。`,
    comment: '意见',
    more: (total: number) => `展开（共 ${total} 处）`,
    less: '收起',
    unlisted: (count: number) => `另有 ${count} 处未列出，请打开计划查找。`,
  },
  'zh-Hant': {
    label: '搜尋計畫與意見',
    none: (query: string) => `找不到「${query}」，請換個關鍵字試試。`,
    offline: '目前離線，只搜尋了本機儲存的計畫與意見。',
  },
  en: {
    label: 'Search plans and comments',
    searching: 'Searching…',
    found: (count: number) => `Plans found: ${count}`,
    foundMore: (count: number) => `Showing the ${count} most recent plans`,
    none: (query: string) => `No results for “${query}”. Try other words.`,
    offline: 'You are offline. Only plans and comments on this device were searched.',
    skipped: (count: number) => `${count} of the plans could not be searched. Try again later.`,
    comment: 'Comment',
    more: (total: number) => `Show more (${total} matches)`,
    less: 'Show less',
    unlisted: (count: number) => `${count} more not listed. Open the plan to see all.`,
  },
})
