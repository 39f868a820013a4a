import { messages } from '../../../i18n/messages.ts'

/** The questions about a month that an item has only from its place, and their answers. */
export const monthWords = messages({
  'zh-Hans': {
    ownTime: (words: string, under: string) => `这项工作列在${under}，句中却写了“${words}”。`,
    moveTo: (months: string) => `移到${months}`,
    split: '分成两项',
    keep: '保持原样',
    inherited: (count: number) => `正文的表格里有${count}项工作的时间空着。和上一行相同吗？`,
    asAbove: '和上一行相同',
    undecided: '时间待定',
  },
  'zh-Hant': {
    inherited: (count) => `正文的表格裡有${count}項工作的時間空著。和上一列相同嗎？`,
    asAbove: '和上一列相同',
  },
  en: {
    ownTime: (words, under) => `This is listed under ${under}, but says “${words}”.`,
    moveTo: (months) => `Move to ${months}`,
    split: 'Make it two tasks',
    keep: 'Leave as it is',
    inherited: (count) =>
      count === 1
        ? 'This task has an empty date cell in the text. Does it share the date of the row above?'
        : `${count} tasks have an empty date cell in the text. Does each share the date of the row above?`,
    asAbove: 'Same as above',
    undecided: 'Date not decided',
  },
})
