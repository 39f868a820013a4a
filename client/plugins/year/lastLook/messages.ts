import { messages } from '../../../i18n/messages.ts'
import { plural } from '../../../i18n/readings.ts'

export const trackedWords = messages({
  'zh-Hans': {
    tracked: (counts: string) => `通过后跟踪：${counts}`,
    nothingTracked: '任务表里没有目标或工作，通过后可自行填报',
    kinds: {
      work: '工作',
      goals: '目标',
      criteria: '考核标准',
    },
    counts: {
      work: (count: number) => `${count} 项工作`,
      goals: (count: number) => `${count} 个目标`,
      criteria: (count: number) => `${count} 条考核标准`,
    },
    showList: '查看清单',
  },
  en: {
    tracked: (counts) => `Tracked after adoption: ${counts}`,
    nothingTracked: 'The task table has no goals or work. You can still report work after adoption',
    kinds: {
      work: 'Work',
      goals: 'Goals',
      criteria: 'Criteria',
    },
    counts: {
      work: (count) => plural(count, 'work item'),
      goals: (count) => plural(count, 'goal'),
      criteria: (count) => (count === 1 ? '1 criterion' : `${count} criteria`),
    },
    showList: 'Show the list',
  },
})
