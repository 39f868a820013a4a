import type { Question } from '#shared/questions/question.ts'
import { messages } from '../../i18n/messages.ts'

/** What the task table asks. 检查 lists the same questions, and leads to them. */
export const questionWords = messages({
  'zh-Hans': {
    count: (count: number) => `${count}处待确认`,
    inTable: (count: number) => `任务表里有 ${count} 处待确认`,
    asks: {
      sum: '这笔金额还没有计入。',
      'wrong-total': '合计和各项相加不一致。',
      combination: '其他经费包括目标和工作的经费吗？',
      work: '这一段改动较大。这一项要列入任务表吗？',
      doubt: '有几种读法，以哪个为准？',
    } satisfies Record<Question['kind'], string>,
    overspent: (excess: string, stated: string) => `已安排的经费比总预算${stated}多出${excess}`,
    notes: '识别说明（不必处理）',
    noNotes: '没有别的说明。',
  },
  en: {
    count: (count) => `${count} to decide`,
    inTable: (count) => `${count} to decide in the table`,
    asks: {
      sum: 'This sum is not counted.',
      'wrong-total': 'This total differs from its parts.',
      combination: 'Do the other costs include the budgets of the goals and work?',
      work: 'Its line has changed a lot. Is this work?',
      doubt: 'It can be read in several ways. Which holds?',
    },
    overspent: (excess, stated) => `The plan is ${excess} over its budget of ${stated}`,
    notes: 'Notes on the reading (no answer needed)',
    noNotes: 'There are no other notes.',
  },
})
