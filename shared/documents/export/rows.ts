import type { Deadline, Goal, Month, MonthlyItem, Plan } from '#shared/plan/plan.ts'
import { formatAmount } from '#shared/reading/render/notes.ts'
import { LABELS } from './labels.ts'

export type Column = keyof (typeof LABELS)['en']['columns']
/** A goal or monthly item as spreadsheet cells. Figures are numbers, so that a column can be summed. */
export type SheetRow = Partial<Record<Column, string | number>>

function formatDeadline(months: readonly Month[], part: Deadline['part'], lang: Plan['lang']): string {
  const labels = LABELS[lang]
  const name = part === null ? '' : labels.parts[part]
  const isSpan = part === 'first-half' || part === 'second-half' || part === 'year-end'
  return isSpan || months.length === 0 ? name : labels.months(months, name)
}

function formatTarget({ comparator, value, valueMax }: Goal, lang: Plan['lang']): string | number {
  if (comparator === 'zero') return 0
  if (value === null) return comparator === 'all' ? LABELS[lang].all : ''
  if (comparator === '=' || comparator === 'all') return value
  return formatAmount({ comparator, value, valueMax, unit: '' }, lang)
}

export function goalRow(goal: Goal, lang: Plan['lang']): SheetRow {
  const labels = LABELS[lang]
  const { month = null, part = null } = goal.deadline ?? {}
  const { amount } = goal
  const notes = [
    amount && (amount.comparator !== '=' || amount.unit !== '元') && formatAmount(amount, lang),
    goal.doubt !== null && labels.doubtful,
  ]
  return {
    kind: labels.goals,
    text: goal.quote,
    metric: goal.metric,
    target: formatTarget(goal, lang),
    unit: goal.unit ?? '',
    deadline: formatDeadline(month === null ? [] : [month], part, lang),
    time: goal.time ?? '',
    owners: goal.owners.join(labels.separator),
    // `unit` is the target's, so a budget that is no plain sum of yuan is also given in words.
    amount: amount?.valueMax ?? amount?.value ?? '',
    notes: notes.filter(Boolean).join(labels.separator),
  }
}

export function itemRow(item: MonthlyItem, lang: Plan['lang']): SheetRow {
  const labels = LABELS[lang]
  const { amount } = item
  const frequency = item.recurrence?.text ?? ''
  const notes = [
    amount !== null && amount.comparator !== '=' && formatAmount(amount, lang),
    item.pending && labels.pending,
    item.doubt !== null && labels.doubtful,
  ]
  return {
    kind: labels.monthly,
    text: item.task,
    deadline: formatDeadline(item.months, item.part, lang),
    time: frequency.includes(item.time ?? '') ? frequency : `${frequency} ${item.time}`.trim(),
    owners: item.owners.join(labels.separator),
    // A budget has to cover the top of a range; the notes give both ends.
    amount: amount?.valueMax ?? amount?.value ?? '',
    unit: amount?.unit ?? '',
    notes: notes.filter(Boolean).join(labels.separator),
  }
}
