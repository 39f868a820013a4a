import type { Plan } from '#shared/plan/plan.ts'
import type { Question } from './question.ts'

type Words = {
  asks: Record<Question['kind'], string>
  overspent: (excess: string, stated: string, isAtLeast: boolean) => string
}

/** The sentences that the screen and programs get for each question. */
export const QUESTION_WORDS: Record<Plan['lang'], Words> = {
  'zh-Hans': {
    asks: {
      sum: '这笔金额还没有计入。',
      'wrong-total': '合计和各项相加不一致。',
      combination: '其他经费包括目标和工作的经费吗？',
      work: '这一段改动较大。这一项要列入任务表吗？',
      doubt: '有几种读法，以哪个为准？',
    },
    overspent: (excess, stated, isAtLeast) =>
      `已安排的经费比总预算${stated}${isAtLeast ? '至少' : ''}多出${excess}`,
  },
  'zh-Hant': {
    asks: {
      sum: '這筆金額還沒有計入。',
      'wrong-total': '合計和各項相加不一致。',
      combination: '其他經費包括目標和工作的經費嗎？',
      work: '這一段改動較大。這一項要列入任務表嗎？',
      doubt: '有幾種讀法，以哪個為準？',
    },
    overspent: (excess, stated, isAtLeast) =>
      `已安排的經費比總預算${stated}${isAtLeast ? '至少' : ''}多出${excess}`,
  },
  en: {
    asks: {
      sum: 'This sum is not counted.',
      'wrong-total': 'This total differs from its parts.',
      combination: 'Do the other costs include the budgets of the goals and work?',
      work: 'Its line has changed a lot. Is this work?',
      doubt: 'It can be read in several ways. Which holds?',
    },
    overspent: (excess, stated, isAtLeast) =>
      `The plan is ${isAtLeast ? 'at least ' : ''}${excess} over its budget of ${stated}`,
  },
}
