import type { FieldName } from '#shared/plan/fields/fields.ts'
import type { Amount, Goal } from '#shared/plan/plan.ts'
import { isCorrected } from '#shared/plan/decisions/correction.ts'
import { isSymbol, type readingWords } from '../../i18n/readings.ts'

export type ReadingWords = (typeof readingWords)['en']

type Target = Pick<Goal, 'comparator' | 'strict' | 'value' | 'valueMax' | 'unit' | 'per' | 'change'>

function figureWords(goal: Target, words: ReadingWords): string | null {
  if (goal.comparator === 'zero') return words.zero
  if (goal.value === null) return goal.comparator === 'all' ? words.all : null
  const sign = goal.change === undefined ? '' : { increase: '+', decrease: '−' }[goal.change]
  const figure = sign + words.figure(goal.value, goal.unit)
  switch (goal.comparator) {
    case '>=':
      return goal.strict ? words.over(figure) : words.atLeast(figure)
    case '<=':
      return goal.strict ? words.under(figure) : words.atMost(figure)
    case 'about':
      return words.about(figure)
    case 'range':
      return goal.valueMax === null
        ? figure
        : words.range(
            isSymbol(goal.unit) ? figure : sign + words.figure(goal.value, null),
            words.figure(goal.valueMax, goal.unit),
          )
    default:
      return figure
  }
}

/** A goal's target as a person would say it (≥20家, 5–10名, +20%, 2次/学期, 全部); null where the text gives none. */
export function targetWords(goal: Target, words: ReadingWords): string | null {
  const figure = figureWords(goal, words)
  return figure === null || goal.per === undefined ? figure : `${figure}/${goal.per}`
}

/** A sum of money in words: 约3万元, 300元/人. */
export const amountLabel = (amount: Amount, words: ReadingWords): string => targetWords(amount, words) ?? ''

/** A field as it was typed; null if the text has no words for it, or they were corrected. */
export const typedFieldWords = (reading: Pick<Goal, 'fixed' | 'words'>, name: FieldName): string | null =>
  isCorrected(reading, name) ? null : (reading.words?.[name] ?? null)
