import { messages } from './messages.ts'

/** Words that were typed into a form or cell and not saved. */
export const draftWords = messages({
  'zh-Hans': {
    title: '有填写的内容还没有保存',
    hint: '回到原处可以接着写；那里已改动或删除的，请从这里复制。',
    discard: '丢弃',
    discardTitle: '丢弃这些内容？',
    restored: '这是上次填写的内容，还没有保存。',
    volatile: '这台设备存不下正在填写的内容。请先保存或复制，再离开这一页。',
  },
  en: {
    title: 'You typed something that is not saved yet',
    hint: 'Go back to where you typed it to continue. If that has changed or is gone, copy it from here.',
    discard: 'Discard',
    discardTitle: 'Discard these words?',
    restored: 'You typed this earlier. It is not saved yet.',
    volatile: 'This device cannot store what you are typing. Save or copy it before you leave this page.',
  },
})
