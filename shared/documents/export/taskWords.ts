/** What the separate 任务分解表 says beyond a plan's annex. */
import { inLanguages } from '../papers/words.ts'

export const TASK_WORDS = inLanguages({
  'zh-Hans': {
    stated: '计划总预算',
    left: '尚余',
    over: '超出',
    joins: (heading: string, numbers: readonly number[]) => `${heading}，共同负责第${numbers.join('、')}项`,
  },
  'zh-Hant': {
    stated: '計畫總預算',
    left: '尚餘',
    over: '超出',
    joins: (heading, numbers) => `${heading}，共同負責第${numbers.join('、')}項`,
  },
  en: {
    stated: 'Stated budget',
    left: 'Left',
    over: 'Over budget',
    joins: (heading, numbers) => `${heading}, also on no. ${numbers.join(', ')}`,
  },
})
