import { messages } from '../../i18n/messages.ts'

/** The plan's menu needs only this, so the dialog's other messages load with the dialog. */
export const tokenTitle = messages({
  'zh-Hans': { title: '程序和 AI 助手' },
  en: { title: 'Programs and assistants' },
})
