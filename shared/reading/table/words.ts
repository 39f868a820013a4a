/** The task table's headings, on screen and on paper. */
import type { Plan } from '#shared/plan/plan.ts'
import { formatMonths } from '../render/notes.ts'
import type { GroupSubject } from './groups.ts'
import type { TaskTable } from './table.ts'

type Lang = Plan['lang']

const SIMPLIFIED = {
  columns: { title: '内容', target: '目标值', time: '时间', owners: '负责人', budget: '经费' },
  goals: '目标',
  recurring: '全年或定期',
  undated: '未定月份',
  unowned: '没有负责人',
  noSection: '正文开头',
  costs: '其他经费',
  countCosts: (costs: number) => `${costs}笔`,
  withYear: (month: string, year: number) => `${year}年${month}`,
  count: (rows: number) => `${rows}项`,
  shared: (rows: number) => `${rows}项的经费计在别的组`,
}

export const TABLE_WORDS: Record<Lang, typeof SIMPLIFIED> = {
  'zh-Hans': SIMPLIFIED,
  'zh-Hant': {
    ...SIMPLIFIED,
    columns: { title: '內容', target: '目標值', time: '時間', owners: '負責人', budget: '經費' },
    goals: '目標',
    undated: '月份未定',
    unowned: '沒有負責人',
    noSection: '內文開頭',
    costs: '其他經費',
    countCosts: (costs) => `${costs}筆`,
    count: (rows) => `${rows}項`,
    shared: (rows) => `${rows}項的經費計在別的組`,
  },
  en: {
    columns: { title: 'What', target: 'Target', time: 'When', owners: 'Owner', budget: 'Budget' },
    goals: 'Goals',
    recurring: 'All year or recurring',
    undated: 'No month yet',
    unowned: 'No owner',
    noSection: 'Before the first heading',
    costs: 'Other costs',
    countCosts: (costs) => `${costs} ${costs === 1 ? 'cost' : 'costs'}`,
    withYear: (month, year) => `${month} ${year}`,
    count: (rows) => `${rows} ${rows === 1 ? 'entry' : 'entries'}`,
    shared: (rows) => `${rows} budgeted in another group`,
  },
}

/** A month has its year unless the whole plan is in that year. */
export function groupName(group: GroupSubject, { term }: Pick<TaskTable, 'term'>, lang: Lang): string {
  const words = TABLE_WORDS[lang]
  if (group.kind === 'owner') return group.name
  if (group.kind === 'section') return group.section?.heading.replace(/[：:\s]+$/u, '') ?? words.noSection
  if (group.kind !== 'month') return words[group.kind]
  const { month, year } = group
  const name = formatMonths([month], null, lang)
  return year === null || term.every((one) => one.year === year) ? name : words.withYear(name, year)
}
