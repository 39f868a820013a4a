import type { Decision } from '#shared/reading/table/decisions.ts'
import { messages } from '../../i18n/messages.ts'

/** What the task table asks. 检查 lists the same questions, and leads to them. */
export const decisionWords = messages({
  'zh-Hans': {
    count: (count: number) => `${count}处待确认`,
    inTable: (count: number) => `任务表里有 ${count} 处待确认`,
    asks: {
      doubt: '这个数字是多少？',
      months: '在哪几个月？',
      'own-time': '句中写的时间和所在的月份不同。',
      inherited: '空着的时间和前一项相同吗？',
      remark: '这句话像是说明。要列入任务表吗？',
      duplicate: '这句话也列在目标里。留哪一行？',
      amount: '金额对吗？',
      undated: '在哪个月？',
      budget: '这笔经费要计入吗？',
      other: '有几种读法，以哪个为准？',
      sum: '这笔金额还没有计入。',
      overall: '这笔金额是总预算吗？',
      'wrong-total': '合计和各项相加不一致。',
      column: '这张表格的各列读得对吗？',
      combination: '其他经费包括目标和工作的经费吗？',
    } satisfies Record<Decision['kind'], string>,
    overspent: (excess: string, stated: string) => `已安排的经费比总预算${stated}多出${excess}`,
  },
  en: {
    count: (count) => `${count} to decide`,
    inTable: (count) => `${count} to decide in the table`,
    asks: {
      doubt: 'What is this figure?',
      months: 'In which months?',
      'own-time': 'Its words name another time than the month it is under.',
      inherited: 'Does an empty date cell repeat the one above?',
      remark: 'This reads like a remark. Does it belong in the table?',
      duplicate: 'These words are also listed as a goal. Which are they?',
      amount: 'Is the sum right?',
      undated: 'In which month?',
      budget: 'Should its budget be counted?',
      other: 'It can be read in several ways. Which holds?',
      sum: 'This sum is not counted.',
      overall: 'Is this sum the total budget?',
      'wrong-total': 'This total differs from its parts.',
      column: 'Are this table’s columns read correctly?',
      combination: 'Do the other costs include the budgets of the goals and work?',
    },
    overspent: (excess, stated) => `The plan is ${excess} over its budget of ${stated}`,
  },
})
