import { messages } from '../../../i18n/messages.ts'

export const oneDiskWords = messages({
  'zh-Hans': {
    warning: '每天的备份都和数据在同一块硬盘上，硬盘坏了会一起丢。',
    unknown: '这里没有每日备份，只有管理员另行安排的备份，请向管理员确认。',
    advice: '请导出一份，存到另一台电脑或 U 盘上。',
    about: '导出的是什么，怎样恢复',
    later: '本月不再提醒',
  },
  'zh-Hant': {
    warning: '每天的備份都和資料在同一顆硬碟上，硬碟壞了會一起遺失。',
    advice: '請匯出一份，存到另一部電腦或隨身碟上。',
  },
  en: {
    warning: 'The daily backups are all on the same disk as the data, and would be lost with it. ',
    unknown: 'There are no daily backups here, only those that the operator arranges, so ask about them. ',
    advice: 'Export a copy, and keep it on another computer or a USB drive.',
    about: 'What it holds, and how to put it back',
    later: 'Hide this month',
  },
})
