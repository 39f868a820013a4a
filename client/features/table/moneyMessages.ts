import { messages } from '../../i18n/messages.ts'
import { plural } from '../../i18n/readings.ts'

/** The total, the stated budget and the costs of 任务表. */
export const moneyWords = messages({
  'zh-Hans': {
    planned: '已安排',
    apart: (entries: string, costs: string) => `目标和工作${entries}，其他经费${costs}`,
    noBudget: '还没有写经费',
    noneCounted: '还没有计入的经费',
    noneAllotted: '经费还没有分到各项',
    kept: '合计沿用本年度原先的数字，不同之处见“执行”的经费',
    stated: '总预算',
    setStated: '填写总预算',
    changeStated: (sum: string) => `修改总预算${sum}`,
    statedHint: '写进正文；留空则删去',
    confirmStated: '确认总预算',
    overAtLeast: (sum: string) => `至少超出${sum}`,
    over: (sum: string) => `超出${sum}`,
    left: (sum: string) => `还剩${sum}`,
    uncounted: (count: number) => `${count}笔未计入`,
    question: (entries: string, costs: string) =>
      `目标和工作的经费共${entries}，其他经费共${costs}。其他经费里包括前者吗？`,
    cannotInclude: (entries: string, costs: string) =>
      `目标和工作的经费共${entries}，其他经费共${costs}。两边有重复的吗？`,
    noRepeats: (total: string) => `没有重复，合计${total}`,
    findRepeats: '有，去删掉重复的',
    include: (total: string) => `已包括，合计${total}`,
    add: (total: string) => `不包括，合计${total}`,
    included: (entries: string) => `其他经费已包括目标和工作的${entries}，合计不再相加。`,
    added: (entries: string, costs: string) => `合计是目标和工作的${entries}，加上其他经费${costs}。`,
    changeAnswer: '更改',
    forWriters: '这要由起草人在计划里确定。',
    title: '用途',
    examples: { title: '如：节日慰问品', budget: '如：3000元' },
    untitled: '（未写用途）',
    noFields: '其他经费没有负责人和时间，没有修改。',
  },
  en: {
    planned: 'Planned',
    apart: (entries, costs) => `Goals and work ${entries}, other costs ${costs}`,
    noBudget: 'No budgets yet',
    noneCounted: 'No sum is counted yet',
    noneAllotted: 'Nothing is allotted yet',
    kept: 'The sums use the year’s original figures. Its budget page lists the differences',
    stated: 'budget ',
    setStated: 'Set the total budget',
    changeStated: (sum) => `Change the total budget, ${sum}`,
    statedHint: 'It is written into the text. Leave it empty to remove it',
    confirmStated: 'Confirm the total budget',
    overAtLeast: (sum) => `(at least ${sum} over)`,
    over: (sum) => `(${sum} over)`,
    left: (sum) => `(${sum} left)`,
    uncounted: (count) => `${plural(count, 'sum')} not counted`,
    question: (entries, costs) =>
      `The goals and work come to ${entries}, and the other costs to ${costs}. Do the costs include the goals and work?`,
    cannotInclude: (entries, costs) =>
      `The goals and work come to ${entries}, and the other costs to ${costs}. Is anything listed in both?`,
    noRepeats: (total) => `No: ${total} in all`,
    findRepeats: 'Yes: find it in the costs',
    include: (total) => `Included: ${total} in all`,
    add: (total) => `Not included: ${total} in all`,
    included: (entries) =>
      `The other costs include the ${entries} of the goals and work, so that is not added again.`,
    added: (entries, costs) =>
      `The total is ${entries} for the goals and work, plus ${costs} of other costs.`,
    changeAnswer: 'Change',
    forWriters: 'A writer decides this in the plan itself.',
    title: 'What it is for',
    examples: { title: 'e.g. Hall hire', budget: 'e.g. £300' },
    untitled: '(no purpose given)',
    noFields: 'Other costs have no owner or time, so they were not changed.',
  },
})
