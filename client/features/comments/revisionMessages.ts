import { messages } from '../../i18n/messages.ts'
import { plural } from '../../i18n/readings.ts'

/** The suggestions of a pasted revision, a new draft or 建议模式, taken together. */
export const revisionWords = messages({
  'zh-Hans': {
    title: '修改稿',
    open: (count: number) => `共 ${count} 条修改建议。`,
    flagged: (count: number) => `其中 ${count} 条改动了数字、日期、人名或荣誉，“全部采纳”会跳过它们。`,
    unchecked: '只核对了数字、日期、人名、荣誉和《》里的名称；其他事实没有核对，请通读一遍。',
    acceptAll: '全部采纳',
    accepted: (count: number) => `已采纳 ${count} 条。`,
    skipped: (count: number) => `跳过了 ${count} 条改动数字、日期、人名或荣誉的建议，请逐条核对。`,
    stale: (count: number) => `另有 ${count} 条的原文已经改过，没有采纳。`,
    submitted: (name: string, count: number) => `${name}提交了 ${count} 条修改建议。`,
    submittedTitle: (name: string) => `${name}的建议`,
    contested: '提交前别人也改过这里，请核对',
    months: (months: string[]) => `列入${months.join('、')}`,
    discard: '全部不采纳',
    discardTitle: (count: number) => `不采纳这 ${count} 条建议？`,
    discardBody: '正文不变。这些建议可以在“全部”里重新打开。',
  },
  'zh-Hant': {
    open: (count: number) => `共 ${count} 則修改建議。`,
    flagged: (count: number) => `其中 ${count} 則更動了數字、日期、人名或榮譽，「全部採納」會略過它們。`,
    accepted: (count: number) => `已採納 ${count} 則。`,
    skipped: (count: number) => `略過了 ${count} 則更動數字、日期、人名或榮譽的建議，請逐則核對。`,
    stale: (count: number) => `另有 ${count} 則的原文已經改過，沒有採納。`,
    submitted: (name: string, count: number) => `${name}提交了 ${count} 則修改建議。`,
  },
  en: {
    title: 'Revised text',
    open: (count: number) => `Suggestions: ${count}. `,
    flagged: (count: number) => `Accept all skips the ${count} with a changed figure, date, name or honour.`,
    unchecked:
      'Only figures, dates, names, honours and the titles of Chinese documents are checked. Other facts are not, so read the text through.',
    acceptAll: 'Accept all',
    accepted: (count: number) => `Accepted ${count}. `,
    skipped: (count: number) => `Skipped ${count} with a changed figure, date, name or honour: check each. `,
    stale: (count: number) => `Left ${count} whose text has been edited since.`,
    submitted: (name: string, count: number) => `${plural(count, 'suggestion')} from ${name}. `,
    submittedTitle: (name: string) => `Suggestions from ${name}`,
    contested: 'Someone else edited this before it was submitted',
    months: (months: string[]) => `Scheduled for ${months.join(', ')}`,
    discard: 'Decline all',
    discardTitle: (count: number) =>
      count === 1 ? 'Decline this suggestion?' : `Decline these ${count} suggestions?`,
    discardBody: 'The text stays as it is. You can reopen them under All.',
  },
})
