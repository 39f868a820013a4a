import type { Amount, Plan } from '#shared/plan/plan.ts'
import { sumsByCurrency } from '../reader/sums.ts'
import { showAmount } from '../render/notes.ts'
import { type CostedPlan, hasKeptBudgets } from './kept.ts'
import { type BudgetTotal, LEFT_OUT } from './schema.ts'
import type { BudgetEntry } from './total.ts'

const SIMPLIFIED = {
  total: (sums: string[]) => `所列经费合计：${sums.join('；') || '暂无法合计'}`,
  parts: (goals: string, items: string) => `（目标${goals}，工作${items}）`,
  added: (entries: string, costs: string) => `（目标和工作${entries}，其他经费${costs}）`,
  onlyCosts: '（均为其他经费）',
  included: (entries: string) => `（已包括目标和工作的${entries}）`,
  undecided: (entries: string, costs: string) =>
    `（目标和工作${entries}，其他经费${costs}，是否重复尚未确定）`,
  leftOut: (count: number) => `，另有${count}项未计入`,
  note: (reason: string, title: string, words: string) => `${reason}：${title}${words && `（${words}）`}`,
  rate: '未计入，只有单价',
  words: '未计入，没有确定的金额',
  doubt: '未计入，金额待核对',
  minimum: '按下限计入',
  reread: '已按通过的原文重新计算',
  correction: (amount: string) => `更正：按原文应为${amount}`,
  kept: '经费沿用本年度原先的数字，与原文不符的见备注。',
  keptWithoutGoals: '本年度的预算不含目标的经费。',
}

const WORDS: Record<Plan['lang'], typeof SIMPLIFIED> = {
  'zh-Hans': SIMPLIFIED,
  'zh-Hant': {
    ...SIMPLIFIED,
    total: (sums) => `所列經費合計：${sums.join('；') || '暫無法合計'}`,
    parts: (goals, items) => `（目標${goals}，工作${items}）`,
    added: (entries, costs) => `（目標和工作${entries}，其他經費${costs}）`,
    onlyCosts: '（均為其他經費）',
    included: (entries) => `（已包括目標和工作的${entries}）`,
    undecided: (entries, costs) => `（目標和工作${entries}，其他經費${costs}，是否重複尚未確定）`,
    leftOut: (count) => `，另有${count}項未計入`,
    rate: '未計入，只有單價',
    words: '未計入，沒有確定的金額',
    doubt: '未計入，金額待確認',
    minimum: '按下限計入',
    reread: '已依通過的原文重新計算',
    correction: (amount) => `更正：依原文應為${amount}`,
    kept: '經費沿用本年度原先的數字，與原文不符的見備註。',
    keptWithoutGoals: '本年度的預算不含目標的經費。',
  },
  en: {
    total: (sums) => `Total of the budgets: ${sums.join('; ') || 'none yet'}`,
    parts: (goals, items) => ` (goals ${goals}, items ${items})`,
    added: (entries, costs) => ` (goals and work ${entries}, other costs ${costs})`,
    onlyCosts: ' (all of it other costs)',
    included: (entries) => ` (including ${entries} for the goals and work)`,
    undecided: (entries, costs) => ` (goals and work ${entries} and other costs ${costs}, which may overlap)`,
    leftOut: (count) => `, with ${count} left out`,
    note: (reason, title, words) => `${reason}: ${title}${words && ` (${words})`}`,
    rate: 'Left out, only a rate',
    words: 'Left out, no definite sum',
    doubt: 'Left out, sum to be checked',
    minimum: 'Counted at its minimum',
    reread: 'Recalculated from the adopted text',
    correction: (amount) => `Correction: the text gives ${amount}`,
    kept: 'The amounts are the year’s original figures. The notes say where the text differs.',
    keptWithoutGoals: 'The year’s budget does not include the amounts of goals.',
  },
}

export const countLeftOut = ({ notes }: BudgetTotal): number =>
  notes.filter(({ reason }) => LEFT_OUT.some((one) => one === reason)).length

/** ，另有2项未计入; '' for none. */
export const formatLeftOut = (count: number, lang: Plan['lang']): string =>
  count > 0 ? WORDS[lang].leftOut(count) : ''

/** A paper names at most this many of the sums that belong to no row, and counts the rest. */
export const PRINTED_SUMS = 3

export function noteLine(
  { reason, title, words }: Omit<BudgetTotal['notes'][number], 'block'>,
  lang: Plan['lang'],
): string {
  const say = WORDS[lang]
  const name = title || words
  return say.note(say[reason], name, name.includes(words) ? '' : words)
}

/** 3000元、50美元. */
export const showSums = (sums: readonly Amount[], lang: Plan['lang']): string =>
  sums.map((one) => showAmount(one, lang)).join(lang === 'en' ? ' + ' : '、')

function totalLine({ sums, otherCosts }: BudgetTotal, lang: Plan['lang']): string {
  const say = WORDS[lang]
  const totals = sums.map(
    ({ total, goals, items }) =>
      showAmount(total, lang) +
      (goals && items && !otherCosts ? say.parts(showAmount(goals, lang), showAmount(items, lang)) : ''),
  )
  const entries = sumsByCurrency(sums.flatMap(({ goals, items }) => [goals ?? [], items ?? []].flat()))
  if (!otherCosts) return say.total(totals)
  if (entries.length === 0) return say.total(totals) + say.onlyCosts
  const { combination } = otherCosts
  const parts = say[combination](showSums(entries, lang), showSums(otherCosts.sums, lang))
  return say.total(combination === 'undecided' ? [] : totals) + parts
}

export const noTotalLine = (lang: Plan['lang']): string => WORDS[lang].total([])

/** The total, then a line for each of its notes. Empty for a plan without budgets. */
export function budgetSummaryLines(budget: BudgetTotal, lang: Plan['lang']): string[] {
  if (budget.sums.length + budget.notes.length === 0) return []
  return [
    totalLine(budget, lang) + formatLeftOut(countLeftOut(budget), lang),
    ...budget.notes.map((note) => noteLine(note, lang)),
  ]
}

/** 更正：按原文应为4000元, beside a figure that the year keeps; '' if the words give no other. */
export const keptFigureNote = ({ kept }: BudgetEntry, lang: Plan['lang']): string =>
  kept?.current ? WORDS[lang].correction(showAmount(kept.current, lang)) : ''

/** The lines below a sheet that has such figures. */
export function keptLines(plan: CostedPlan): string[] {
  if (!hasKeptBudgets(plan)) return []
  const say = WORDS[plan.lang]
  const lacksGoals = plan.keptTotal === null && plan.goals.some(({ amount }) => amount)
  return lacksGoals ? [say.kept, say.keptWithoutGoals] : [say.kept]
}
