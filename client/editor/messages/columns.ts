import { messages } from '../../i18n/messages.ts'

export const columnWords = messages({
  'zh-Hans': {
    thisColumn: '本列内容',
    roles: { month: '时间', task: '工作内容', owner: '负责人', amount: '金额', other: '其他' },
  },
  'zh-Hant': { thisColumn: '本欄內容' },
  en: {
    thisColumn: 'Column type',
    roles: { month: 'Time', task: 'Item', owner: 'Owner', amount: 'Amount', other: 'Other' },
  },
})
