import { messages } from '../../../i18n/messages.ts'
import { plural } from '../../../i18n/readings.ts'

export const trackedWords = messages({
  'zh-Hans': {
    tracked: (counts: string) => `通过后跟踪：${counts}`,
    nothingTracked: '没有识别出月度工作或目标，通过后没有可跟踪的内容',
    kinds: {
      monthly: '月度工作',
      recurring: '常规工作',
      measures: '措施',
      goals: '目标',
      criteria: '考核标准',
    },
    counts: {
      monthly: (count: number) => `${count} 项月度工作`,
      recurring: (count: number) => `${count} 项常规工作`,
      measures: (count: number) => `${count} 条措施`,
      goals: (count: number) => `${count} 个目标`,
      criteria: (count: number) => `${count} 条考核标准`,
    },
    showList: '查看清单',
  },
  'zh-Hant': {
    counts: { measures: (count) => `${count} 項措施` },
  },
  en: {
    tracked: (counts) => `Tracked after adoption: ${counts}`,
    nothingTracked: 'No monthly items or goals were recognised, so nothing will be tracked',
    kinds: {
      monthly: 'Monthly items',
      recurring: 'Recurring items',
      measures: 'Measures',
      goals: 'Goals',
      criteria: 'Criteria',
    },
    counts: {
      monthly: (count) => plural(count, 'monthly item'),
      recurring: (count) => plural(count, 'recurring item'),
      measures: (count) => plural(count, 'measure'),
      goals: (count) => plural(count, 'goal'),
      criteria: (count) => (count === 1 ? '1 criterion' : `${count} criteria`),
    },
    showList: 'Show the list',
  },
})
