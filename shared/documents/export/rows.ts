import { withoutLabelled } from '#shared/plan/fields/fields.ts'
import { ceilingOf, type Goal, type MonthlyItem, type Plan, type Sum } from '#shared/plan/plan.ts'
import { countedIncome } from '#shared/reading/budget/remainder.ts'
import { budgetWords, type Costs, type BudgetEntry } from '#shared/reading/budget/total.ts'
import { keptFigureNote } from '#shared/reading/budget/words.ts'
import {
  formatAmount,
  formatDeadline,
  formatMonths,
  targetInWords,
  timeInWords,
} from '#shared/reading/render/notes.ts'
import { cellsOf } from '#shared/reading/table/cells.ts'
import { sumWords } from '#shared/reading/table/costRows.ts'
import { budgetParts, costNote, PRINTED_WORDS } from '#shared/reading/table/printedRows.ts'
import { TABLE_WORDS } from '#shared/reading/table/words.ts'
import { LABELS } from './labels.ts'

export type ExportColumn = keyof (typeof LABELS)['en']['columns']
/** A goal or monthly item as spreadsheet cells. Figures are numbers, so that a column can be summed. */
export type SheetRow = Partial<Record<ExportColumn, string | number>>

export function formatTarget(goal: Goal, lang: Plan['lang']): string | number {
  const { comparator, value, valueMax } = goal
  const words = targetInWords(goal)
  if (words !== null) return words
  if (comparator === 'zero') return 0
  if (value === null) return comparator === 'all' ? LABELS[lang].all : ''
  if (comparator === '=' || comparator === 'all') return value
  return formatAmount({ comparator, value, valueMax, unit: '' }, lang)
}

/** What an item's title leaves out and no column has: 地点：礼堂. */
export const asidesOf = ({ task, title = task }: MonthlyItem): string[] =>
  (withoutLabelled(task).match(/(?<=[（(])[^（()）]+/gu) ?? []).filter((words) => !title.includes(words))

function timeCells(entry: BudgetEntry, months: string, { period, lang }: Plan): SheetRow {
  const written = timeInWords(entry)
  const { to = '', from = to, time, words } = entry
  const isOutside = to !== '' && (from < (period.from ?? '') || to.slice(0, 7) > (period.to ?? ''))
  const years = [...new Set([from, to].map((date) => date.slice(0, 4)))].join('–')
  const deadline = months === '' ? written : isOutside ? LABELS[lang].withYear(months, years) : months
  const recurrence = 'task' in entry ? entry.recurrence?.text : undefined
  const frequency = recurrence ?? (entry.fixed.includes('recurrence') ? '' : words?.frequency)
  const parts = [...new Set([frequency ?? '', deadline === written ? '' : written, time ?? ''])]
  return {
    deadline,
    time: parts.filter((part) => !parts.some((other) => other !== part && other.includes(part))).join(' '),
  }
}

/** A budget with its working: 8000元（400元×20）. One that its year keeps has the words as they were adopted. */
export function budgetWithWorking(entry: BudgetEntry, lang: Plan['lang']): string {
  if (entry.kept) return budgetWords(entry, lang)
  const { sum, working } = budgetParts(entry, lang)
  return working === '' ? sum : PRINTED_WORDS[lang].aside(sum, working)
}

/** What an entry says that has no column: 待定, 地点：礼堂, 待核对. */
export function remarksOf(entry: BudgetEntry, lang: Plan['lang']): string[] {
  const { words, doubt, fixed } = entry
  const isItem = 'task' in entry
  const status = fixed.includes('pending') ? undefined : words?.status
  return [
    keptFigureNote(entry, lang),
    isItem && entry.pending ? LABELS[lang].pending : (status ?? ''),
    ...(isItem ? asidesOf(entry) : []),
    doubt === null ? '' : LABELS[lang].doubtful,
  ].filter(Boolean)
}

/** `amount` is a number only if it counts towards the total. The notes say whatever that number does not. */
function commonCells(entry: BudgetEntry, { lang }: Plan, costs: Costs): SheetRow {
  const labels = LABELS[lang]
  const { amount, owners, words, fixed } = entry
  const [cost, budget] = [costs.get(entry), budgetWithWorking(entry, lang)]
  const isItem = 'task' in entry
  // A goal's `unit` is its target's.
  const isPlain = amount?.comparator === '=' && !amount.per && (isItem || amount.unit === '元')
  const remark = isPlain && !entry.kept ? budgetParts(entry, lang).working : budget
  const notes = [cost && remark, ...remarksOf(entry, lang)]
  return {
    owners: owners.join(labels.separator) || (fixed.includes('owners') ? '' : (words?.owners ?? '')),
    amount: cost ? ceilingOf(cost) : budget,
    notes: notes.filter(Boolean).join(labels.separator),
    title: cellsOf(entry, lang).title,
    currency: cost?.unit ?? '',
  }
}

export function goalRow(goal: Goal, plan: Plan, costs: Costs): SheetRow {
  const { lang } = plan
  return {
    kind: LABELS[lang].goals,
    text: goal.quote,
    // The reader may have taken a bracket of fields for the metric.
    metric: withoutLabelled(goal.metric) || cellsOf(goal, lang).title,
    target: formatTarget(goal, lang),
    unit: goal.unit ?? '',
    ...timeCells(goal, formatDeadline(goal.deadline, lang), plan),
    ...commonCells(goal, plan, costs),
  }
}

export const itemRow = (item: MonthlyItem, plan: Plan, costs: Costs): SheetRow => ({
  kind: LABELS[plan.lang].monthly,
  text: item.title || item.task,
  unit: costs.get(item)?.unit ?? '',
  ...timeCells(item, formatMonths(item.months, item.part, plan.lang), plan),
  ...commonCells(item, plan, costs),
})

/** As with an entry, `amount` is a number only if the cost `isCounted`. */
export function costRow(cost: Sum, lang: Plan['lang'], isCounted = true): SheetRow {
  const { title, amount } = cost
  const named = { kind: TABLE_WORDS[lang].costs, text: title, title }
  if (!isCounted) return { ...named, amount: sumWords(cost), notes: LABELS[lang].doubtful }
  const { unit } = amount
  return { ...named, amount: ceilingOf(amount), unit, currency: unit, notes: costNote(cost, lang) }
}

/** Its figure has a column of its own, so that it is never added to the spending. */
export function incomeRow(sum: Sum, lang: Plan['lang']): SheetRow {
  const { title } = sum
  const { value, unit } = countedIncome(sum)
  const kind = LABELS[lang].columns.income
  return { kind, text: title, title, income: value, unit, currency: unit, notes: costNote(sum, lang) }
}

/** Puts the text's own words (6月底, 第二季度) in place of their reading, unless the column of times has them. */
export function withWrittenDeadline(row: SheetRow, entry: BudgetEntry, lang: Plan['lang']): SheetRow {
  const isReading = entry.words?.due && !entry.time && timeInWords(entry) === ''
  return { ...row, deadline: (isReading && cellsOf(entry, lang).time) || row.deadline }
}

/** Programs and formulas expect a number or nothing in the budget's column, so its words go to the notes. */
export function withNumericAmount(row: SheetRow, lang: Plan['lang']): SheetRow {
  const { amount, notes } = row
  if (typeof amount !== 'string' || amount === '') return row
  const { columns, colon, separator } = LABELS[lang]
  return {
    ...row,
    amount: '',
    notes: [columns.amount + colon + amount, notes].filter(Boolean).join(separator),
  }
}
