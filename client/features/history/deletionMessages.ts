import { messages } from '../../i18n/messages.ts'

/** The list of deleted passages. */
export const deletionWords = messages({
  'zh-Hans': {
    title: '删去的内容',
    search: '查找删去的文字',
    find: '查找',
    none: '还没有删去的内容。',
    noMatch: '删去的内容里没有这些字。',
    earlier: '显示更早的',
    others: (count: number) => `另外 ${count} 处`,
    restoreAll: (count: number) => `全部恢复（${count} 处）`,
    textBefore: '删除前的全文',
    image: '（图片）',
    isBack: '这处已经在正文里了。',
    lastWording: '删除前已改为：',
  },
  en: {
    title: 'Deleted passages',
    search: 'Find deleted words',
    find: 'Find',
    none: 'Nothing has been deleted.',
    noMatch: 'No deleted passage has these words.',
    earlier: 'Show earlier ones',
    others: (count: number) => `${count} more`,
    restoreAll: (count: number) => `Restore all ${count}`,
    textBefore: 'The text before',
    image: '(picture)',
    isBack: 'This is in the text again already.',
    lastWording: 'It last read: ',
  },
})
