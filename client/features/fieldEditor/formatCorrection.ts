import type { FixFields } from '#shared/plan/decisions/fix.ts'
import type { Goal } from '#shared/plan/plan.ts'
import { correctedAmount } from '#shared/reading/reader/entries.ts'
import { formatDeadline, formatMonths } from '#shared/reading/render/notes.ts'
import type { fieldFormWords } from './messages.ts'
import { amountWords, type ReadingWords, targetWords } from '../../editor/readings/targetWords.ts'
import { currentLanguage } from '../../i18n/language.ts'

type Words = { fix: (typeof fieldFormWords)['en']; reading: ReadingWords }

const NO_FIGURE = { comparator: '=', value: null, valueMax: null, unit: null } as const

const hasFigure = ({ comparator, value, valueMax, unit }: FixFields): boolean =>
  [comparator, value, valueMax, unit].some((field) => field !== undefined)

/** Formats a correction with the form's field labels: 目标值 15人次、期限 9月. */
export function formatCorrection(
  fields: FixFields,
  goal: Goal | undefined,
  { fix, reading }: Words,
  lang = currentLanguage(),
): string {
  const { deadline, months, part, pending, owners, recurrence, amount } = fields
  const parts: string[] = []
  if (hasFigure(fields)) {
    const { comparator, value, valueMax, unit } = { ...(goal ?? NO_FIGURE), ...fields }
    parts.push(`${fix.figure} ${targetWords({ comparator, value, valueMax, unit }, reading) ?? fix.none}`)
  }
  if (deadline !== undefined) parts.push(`${fix.deadline} ${formatDeadline(deadline, lang) || fix.none}`)
  if (months !== undefined)
    parts.push(`${fix.months} ${months.length === 0 ? fix.none : reading.list(months.map(reading.month))}`)
  if (part !== undefined)
    parts.push(`${fix.part} ${part === null ? fix.noPart : formatMonths([], part, lang)}`)
  if (pending !== undefined) parts.push(`${fix.pending} ${pending ? fix.yes : fix.no}`)
  if (recurrence !== undefined) parts.push(`${fix.recurrence} ${recurrence?.text ?? fix.notRecurring}`)
  if (owners !== undefined)
    parts.push(`${fix.owners} ${owners.length === 0 ? fix.none : reading.list(owners)}`)
  if (amount !== undefined) {
    const sum = correctedAmount(null, amount)
    parts.push(`${fix.amount} ${sum === null ? fix.none : amountWords(sum, reading)}`)
  }
  return reading.list(parts)
}
