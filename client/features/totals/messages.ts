import { messages } from '../../i18n/messages.ts'
import { plural } from '../../i18n/readings.ts'

/** The totals beside the text, and the switch at the foot of its budget. */
export const totalsWords = messages({
  'zh-Hans': {
    title: '期间和合计',
    planned: '已安排',
    spending: '支出',
    tasks: '各项工作',
    costs: '其他经费',
    income: '收入',
    stated: '总预算',
    remainder: { left: '还剩', over: '超出', atLeastOver: '至少超出' },
    none: '写上金额，这里就会合计',
    noneToRead: '没有列出经费',
    noTotal: '合计待定',
    uncounted: (count: number) => `${count}个数没算进去`,
    tasksCosts: '各项工作的经费',
    states: { added: '另外计算', included: '已含在上面', undecided: '是否另外计算？' },
    options: {
      added: (total: string) => `另外计算，合计${total}`,
      included: (total: string) => `已含在上面各项里，合计${total}`,
    },
    cannotInclude: (costs: string) =>
      `上面各项只有${costs}，不够包含各项工作的经费。如有一项重复，请点它的金额，改为不计入。`,
    forWriters: '是否另外计算，由起草人确定',
  },
  en: {
    title: 'Period and totals',
    planned: 'Planned',
    spending: 'Spending',
    tasks: 'Tasks',
    costs: 'Other costs',
    income: 'Income',
    stated: 'Budget',
    remainder: { left: 'Left', over: 'Over by', atLeastOver: 'Over by at least' },
    none: 'Sums that you type add up here',
    noneToRead: 'No sums are listed',
    noTotal: 'No total yet',
    uncounted: (count) => `${plural(count, 'figure')} not counted`,
    tasksCosts: 'The tasks’ own costs',
    states: { added: 'come on top', included: 'are in these lines', undecided: 'on top, or in these lines?' },
    options: {
      added: (total) => `Come on top: ${total} in all`,
      included: (total) => `Are in these lines: ${total} in all`,
    },
    cannotInclude: (costs) =>
      `These lines come to only ${costs}, too little to include the tasks. If one repeats a task, click its sum and leave it out.`,
    forWriters: 'may be in these lines. A writer decides',
  },
})
