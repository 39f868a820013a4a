import { messages } from '../../../i18n/messages.ts'
import { plural } from '../../../i18n/readings.ts'

export const offerWords = messages({
  'zh-Hans': {
    count: (count: number) => `${count}项可填入负责人`,
    accept: (names: string) => `填入负责人：${names}`,
    title: '填入负责人',
    hint: '这些名字出现在各项的原文里。不是负责人的，去掉勾选。原句不会改动。',
    fill: (count: number) => `填入${count}项`,
    changed: (count: number) => `有${count}项刚被修改，没有填入。`,
  },
  en: {
    count: (count: number) => `${plural(count, 'owner')} to confirm`,
    accept: (names: string) => `Make ${names} the owner`,
    title: 'Fill in owners',
    hint: 'These names stand in the words of their rows. Untick any that is not the owner. The sentences stay as they are.',
    fill: (count: number) => `Fill in ${plural(count, 'row')}`,
    changed: (count: number) => `Not filled in: ${plural(count, 'row')} that somebody has just changed.`,
  },
})
