import { messages } from '../../i18n/messages.ts'

/** "No more than £2,200" would not fit into a question. */
const withoutBound = (sum: string): string => sum.replace(/^(?:[a-z]+ )+(?=\p{Sc})/iu, '')

/** The questions of the task table and their answers, in its rows and in the notes above them. */
export const tableQuestionWords = messages({
  'zh-Hans': {
    correct: '更正…',
    keepRow: '列入任务表',
    asShown: '表里的没错',
    rowNotSuggestible: '确认原文要由起草人来做。',
    decide: (sum: string) => `${withoutBound(sum)}计入吗？`,
    reasons: {
      income: '像是收入',
      past: '像是往年的',
      rate: '像是单价',
      target: '目标里的数字',
      overall: '像是总预算',
      foreign: '可能是别的货币',
      partial: '金额没读全',
      'now-income': '原先计入，现在读起来像是收入',
      'in-plain-text': '这一行已设为普通文字，后来写了金额',
      reworded: '这一行改动较大，原先的回答可能不是指这笔金额',
      'outdated-total': '填写总额之后，单价或数量改过；总额没错就再计入一次',
    },
    wrongTotal: (written: string, parts: string) => `合计写的是${written}，各项相加是${parts}`,
    correctTotal: '改为各项之和',
    correctTo: (sum: string) => `改为${sum}`,
    keepTotal: '合计没错',
    changed: (words: string) => `“${words}”刚被改过，请再看一遍。`,
  },
  en: {
    correct: 'Correct…',
    keepRow: 'Keep in the table',
    asShown: 'The row is right',
    rowNotSuggestible: 'Only a writer can confirm it as written.',
    decide: (sum) => `Does ${withoutBound(sum)} count?`,
    reasons: {
      income: 'may be income',
      past: 'may be another year’s',
      rate: 'may be a rate',
      target: 'a goal’s figure',
      overall: 'may be the total budget',
      foreign: 'may be in another currency',
      partial: 'only partly understood',
      'now-income': 'it was counted, and now reads as income',
      'in-plain-text': 'this line was made plain text, and has since gained a sum',
      reworded: 'the line has changed so much that the earlier answer may be about another sum',
      'outdated-total':
        'the rate or the count has changed since this total was entered; count it again if it is still right',
    },
    wrongTotal: (written, parts) => `The total says ${written}, and its parts come to ${parts}`,
    correctTotal: 'Change to the sum of the parts',
    correctTo: (sum) => `Change to ${sum}`,
    keepTotal: 'The total is right',
    changed: (words) => `“${words}” has just been edited. Look at it again.`,
  },
})
