/** The labels of the balance lines. The reader knows the lines by these alone, so they survive a round trip through Word. */
import type { Plan } from '#shared/plan/plan.ts'

/** `annexed` is `tasks` in a plan that has an annex, and `over` is `rest` below zero. */
export type BalanceLabel = 'tasks' | 'annexed' | 'rest' | 'over'

export const BALANCE_LABELS: Record<Plan['lang'], Record<BalanceLabel, string>> = {
  'zh-Hans': {
    tasks: '各项任务经费（见正文）',
    annexed: '各项任务经费（见附件）',
    rest: '尚未安排的经费',
    over: '超出预算的经费',
  },
  'zh-Hant': {
    tasks: '各項任務經費（見正文）',
    annexed: '各項任務經費（見附件）',
    rest: '尚未安排的經費',
    over: '超出預算的經費',
  },
  en: {
    tasks: 'Allotted to tasks (see the text)',
    annexed: 'Allotted to tasks (see the annex)',
    rest: 'Not yet allotted',
    over: 'Allotted in excess',
  },
}

const BY_TITLE = new Map(
  Object.values(BALANCE_LABELS).flatMap((labels) =>
    Object.entries(labels).map(([label, title]) => [title, label as BalanceLabel] as const),
  ),
)

export const balanceLabelOf = (title: string): BalanceLabel | undefined => BY_TITLE.get(title)
