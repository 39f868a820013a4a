import { messages } from '../../../i18n/messages.ts'

export const offerWords = messages({
  'zh-Hans': {
    accept: (names: string) => `填入负责人：${names}`,
    changed: '这一项刚被修改，没有填入。',
  },
  en: {
    accept: (names: string) => `Make ${names} the owner`,
    changed: 'Not filled in: somebody has just changed this row.',
  },
})
