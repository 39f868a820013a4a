import { messages } from '../../i18n/messages.ts'
import { plural } from '../../i18n/readings.ts'

/** The line menu and the sum menu. */
export const answerWords = messages({
  'zh-Hans': {
    sumMenu: (sum: string) => `金额${sum}`,
    sumIs: '这笔金额',
    sums: { cost: '计入合计', stated: '总预算', subtotal: '小计', leftOut: '不计入' },
    undecided: '待确认',
    sumState: (sum: string, state: string) => `${sum}：${state}`,
    countOnce: (sum: string) => `只计一次（${sum}）`,
    enterTotal: '填写总额…',
    total: '这笔经费的总额',
    totalHint: '写在原文后面，原文不变',
    totalExample: '如：3000元',
    count: '计入',
    sectionSums: '本节的所有金额…',
    sectionTitle: (heading: string) => `“${heading}”的金额`,
    sectionHint: '勾选的计入合计。本节以后新写的“名称：金额”也会计入。',
    needsTotal: '要先填写总额',
    ticked: (count: number, total: string) => `已选${count}笔${total && `，共${total}`}`,
    countTicked: '计入勾选的',
    edited: '这些文字刚被改过，没有修改。请再看一遍。',
    refused: '这一处不能这样改，没有修改。',
    notSuggestible: '建议只能改动文字，这要由起草人来定。',
  },
  en: {
    sumMenu: (sum) => `The sum ${sum}`,
    sumIs: 'This sum',
    sums: { cost: 'Counts', stated: 'Total budget', subtotal: 'Subtotal', leftOut: 'Not counted' },
    undecided: 'Undecided',
    sumState: (sum, state) => `${sum}: ${state}`,
    countOnce: (sum) => `Counts once, as ${sum}`,
    enterTotal: 'Enter the total…',
    total: 'What this cost comes to',
    totalHint: 'It is added after your words, which stay',
    totalExample: 'e.g. £300',
    count: 'Count it',
    sectionSums: 'All sums of this section…',
    sectionTitle: (heading) => `Sums under “${heading}”`,
    sectionHint: 'The ticked sums count. So will any line of a name and a price that is added here later.',
    needsTotal: 'enter its total first',
    ticked: (count, total) => `${plural(count, 'sum')} ticked${total && `: ${total}`}`,
    countTicked: 'Count the ticked sums',
    edited: 'These words have just been edited, so nothing was changed. Look at them again.',
    refused: 'That answer does not fit these words, so nothing was changed.',
    notSuggestible: 'A suggestion can change only words, so a writer decides this.',
  },
})

/** Why the typed words of a cost or of the total budget were refused. */
export const typedSumWords = messages({
  'zh-Hans': {
    needsWhat: '请写明这笔经费的用途。',
    needsAmount: '请写一个确定的金额，如 3000元 或 100元×30人。',
    gone: '这笔经费已被删除，没有修改。',
    notSuggestible: '建议只能改动文字，这一处要由起草人来改。',
    refused: '正文里的这一处不能在表里改，请到正文修改。',
    conflict: (theirs: string) => `同事刚把它改为“${theirs}”。再按一次 Enter 或“保存”，就用你写的。`,
  },
  en: {
    needsWhat: 'Say what this cost is for.',
    needsAmount: 'Write one definite sum, such as £300 or £10 × 30.',
    gone: 'This cost was deleted meanwhile, so nothing was changed.',
    notSuggestible: 'A suggestion can change only words. A writer has to change this.',
    refused: 'The table cannot change these words. Change them in the text.',
    conflict: (theirs) =>
      `A colleague has just changed it to “${theirs}”. Press Enter or Save again to use yours.`,
  },
})
