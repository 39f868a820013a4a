/** The task table's rows as they are printed, in a plan's annex and in the separate 任务分解表. */
import { isBlankValue } from '#shared/plan/fields/fields.ts'
import { type Amount, ceilingOf, type Plan, type Sum } from '#shared/plan/plan.ts'
import { budgetWords, type BudgetEntry } from '../budget/total.ts'
import { type PrintedBudget, printedBudget } from '../render/budgetWords.ts'
import { showAmount } from '../render/notes.ts'
import { printedBudgetOf } from '../render/printedFields.ts'
import { sumWords } from './costRows.ts'
import type { TaskRow } from './table.ts'

type Lang = Plan['lang']

const SIMPLIFIED = {
  name: '任务分解表',
  number: '序号',
  notes: '备注',
  total: '合计',
  subtotal: '小计',
  costsInText: '其他经费（见正文）',
  /** The note beside the total, if only the text has costs. */
  allInText: '各项经费见正文',
  statedInText: '总预算（见正文）',
  income: (title: string) => (title === '' ? '收入' : `收入：${title}`),
  /** Starts the annex's last row, which adds the costs up. */
  costsWorking: '正文所列经费：',
  equation: (terms: readonly string[], sum: string) => `${terms.join('＋')}＝${sum}`,
  /** The note beside the entries' sum, if the costs are not added to it. */
  included: (costs: string) => `已包括在正文所列的${costs}之内`,
  undecided: (costs: string) => `正文另列${costs}，是否重复待定`,
  uncounted: (count: number) => `另有${count}笔未计入`,
  pending: '待定',
  separator: '；',
  /** What a figure is, if it is not exact. */
  bounds: { about: '估算', '<=': '上限', '>=': '下限' },
  aside: (text: string, aside: string) => `${text}（${aside}）`,
  leftOut: (budget: string) => `${budget}，未计入合计`,
  sameBudget: (budget: string, number: number) => `${budget}，见第${number}项`,
}

export const PRINTED_WORDS: Record<Lang, typeof SIMPLIFIED> = {
  'zh-Hans': SIMPLIFIED,
  'zh-Hant': {
    ...SIMPLIFIED,
    name: '任務分解表',
    number: '序號',
    notes: '備註',
    total: '合計',
    subtotal: '小計',
    costsInText: '其他經費（見內文）',
    allInText: '各項經費見內文',
    statedInText: '總預算（見內文）',
    costsWorking: '內文所列經費：',
    included: (costs) => `已包括在內文所列的${costs}之內`,
    undecided: (costs) => `內文另列${costs}，是否重複待定`,
    uncounted: (count) => `另有${count}筆未計入`,
    leftOut: (budget) => `${budget}，未計入合計`,
    sameBudget: (budget, number) => `${budget}，見第${number}項`,
  },
  en: {
    name: 'Task table',
    number: 'No.',
    notes: 'Notes',
    total: 'Total',
    subtotal: 'Subtotal',
    costsInText: 'Other costs (see the text)',
    allInText: 'The costs are listed in the text',
    statedInText: 'Total budget (see the text)',
    income: (title) => (title === '' ? 'Income' : `Income: ${title}`),
    costsWorking: 'Costs in the text: ',
    equation: (terms, sum) => `${terms.join(' + ')} = ${sum}`,
    included: (costs) => `Part of the ${costs} listed in the text`,
    undecided: (costs) => `The text also lists ${costs}, which may overlap`,
    uncounted: (count) => `${count} other ${count === 1 ? 'sum' : 'sums'} not counted`,
    pending: 'to be confirmed',
    separator: '; ',
    bounds: { about: 'Estimate', '<=': 'Maximum', '>=': 'Minimum' },
    aside: (text, aside) => `${text} (${aside})`,
    leftOut: (budget) => `${budget}, not in the total`,
    sameBudget: (budget, number) => `${budget}, see no. ${number}`,
  },
}

export type PrintedRow = Record<'title' | 'target' | 'time' | 'owners' | 'notes', string> & {
  number: number
  /** The column shows the top of a range, and the notes give the range. */
  cost: Amount | null
}

/** An entry's budget as a sum and its working, wherever it was read. */
export const budgetParts = (entry: BudgetEntry, lang: Lang): PrintedBudget =>
  printedBudgetOf(entry, lang) ?? printedBudget(budgetWords(entry, lang), lang, entry.amount?.unit)

/** The note beside a figure that is a bound, an estimate or the top of a range; otherwise ''. */
export function boundNote(amount: Amount, lang: Lang): string {
  const { comparator } = amount
  if (comparator === '=') return ''
  return comparator === 'range' ? showAmount(amount, lang) : PRINTED_WORDS[lang].bounds[comparator]
}

/** What a cost's words say beyond its figure in the column. */
export function costNote(cost: Sum, lang: Lang): string {
  const { working } = printedBudget(sumWords(cost), lang, cost.amount.unit)
  const bound = boundNote(cost.amount, lang)
  return bound && working ? PRINTED_WORDS[lang].aside(bound, working) : bound || working
}

/** What a budget's words say beyond its figure in the column. `holder` is the row that counts a shared budget. */
function budgetNote({ entry, cost, leftOut, cells }: TaskRow, lang: Lang, holder?: number): string {
  const words = PRINTED_WORDS[lang]
  const { sum, working } = budgetParts(entry, lang)
  const withWorking = (text: string): string => (working ? words.aside(text, working) : text)
  if (leftOut) return words.leftOut(withWorking(sum))
  if (!cost) return entry.amount && holder ? words.sameBudget(sum, holder) : withWorking(sum)
  if (entry.kept) return cells.budget
  if (!entry.amount?.per)
    return cost.comparator === '='
      ? working
      : withWorking(cost.comparator === 'range' ? sum : boundNote(cost, lang))
  const times = Math.round(ceilingOf(cost) / ceilingOf(entry.amount))
  return withWorking(times > 1 ? `${sum}×${times}` : sum)
}

function statusNote({ entry }: TaskRow, lang: Lang): string {
  const written = entry.fixed.includes('pending') ? '' : (entry.words?.status ?? '')
  if (!isBlankValue(written)) return written
  return 'task' in entry && entry.pending ? PRINTED_WORDS[lang].pending : ''
}

/** Entries of one block that were read with the same sum share it. */
const budgetOf = ({ block, entry }: TaskRow): string => `${block} ${entry.amount?.value}`

/** Numbers the rows in the given order. */
export function printedRows(rows: readonly TaskRow[], lang: Lang): PrintedRow[] {
  const holders = new Map(
    rows.flatMap((row, at) => ((row.cost ?? row.leftOut) ? [[budgetOf(row), at + 1] as const] : [])),
  )
  return rows.map((row, at) => {
    const { title, target, time, frequency, owners } = row.cells
    const notes = [budgetNote(row, lang, holders.get(budgetOf(row))), statusNote(row, lang)]
    return {
      number: at + 1,
      title,
      target,
      time: [time, frequency].filter(Boolean).join(lang === 'en' ? ', ' : ' '),
      owners,
      cost: row.cost,
      notes: notes.filter(Boolean).join(PRINTED_WORDS[lang].separator),
    }
  })
}
