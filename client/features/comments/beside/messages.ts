import { messages } from '../../../i18n/messages.ts'

/** The margin, and the sheet that stands in for it on a phone. */
export const besideWords = messages({
  'zh-Hans': {
    margin: '正文旁的意见',
    sheet: '这一处的意见',
    steps: '逐条查看',
    previous: '上一条',
    next: '下一条',
    unsettled: (count: number) => (count === 0 ? '都处理完了' : `${count} 条待处理`),
    more: (count: number) => `这里还有 ${count} 条`,
    begin: '对这一节提意见',
    all: '全部',
    close: '收起这一条',
  },
  'zh-Hant': {
    steps: '逐則查看',
    previous: '上一則',
    next: '下一則',
    unsettled: (count: number) => (count === 0 ? '都處理完了' : `${count} 則待處理`),
    more: (count: number) => `這裡還有 ${count} 則`,
    close: '收合這一則',
  },
  en: {
    margin: 'Comments beside the text',
    sheet: 'Comment on this passage',
    steps: 'One by one',
    previous: 'Previous',
    next: 'Next',
    unsettled: (count: number) => (count === 0 ? 'All settled' : `${count} open`),
    more: (count: number) => `${count} more here`,
    begin: 'Comment on this section',
    all: 'All',
    close: 'Hide this card',
  },
})
