import { messages } from '../../i18n/messages.ts'

export const ownerMenuWords = messages({
  'zh-Hans': { label: '选择负责人', hint: '选择负责人，可用拼音查找' },
  en: { label: 'Choose the owner', hint: 'Choose the owner, or type a name' },
})
