import type { FieldName } from '#shared/plan/fields/fields.ts'
import type { Amount } from '#shared/plan/plan.ts'
import { totalBudget } from '#shared/reading/budget/total.ts'
import { amountLabel, type ReadingWords, targetWords } from '../../editor/readings/targetWords.ts'
import { currentLanguage, localeOf } from '../../i18n/language.ts'
import { messagesNow } from '../../i18n/messages.ts'
import { exactFigure, readingWords } from '../../i18n/readings.ts'
import { type EntryDraft, valuesOfWords } from './draft.ts'
import { formatField } from './fieldWords.ts'
import { fieldFormWords } from './messages.ts'

/** Figures in full, so that a misplaced 万 shows. */
const exactWords = (): ReadingWords => ({ ...messagesNow(readingWords), figure: exactFigure })

export const sumText = (amount: Amount): string => amountLabel(amount, exactWords())

/** 2028年1月15日, or 2027年4月–2027年6月 for whole months. */
function datesText(from: string | undefined, to: string): string {
  const language = currentLanguage()
  const isWholeMonths = from?.endsWith('-01') && new Date(Date.parse(to) + 86_400_000).getUTCDate() === 1
  const format = new Intl.DateTimeFormat(localeOf(language), {
    timeZone: 'UTC',
    year: 'numeric',
    month: 'long',
    ...(!isWholeMonths && { day: 'numeric' }),
  })
  return [...new Set([from ?? to, to].map((day) => format.format(new Date(day))))].join(' – ')
}

/** What a field's words are read as: = 4,000元, 共36次, or that they are kept as words. */
export function readingText(
  { opened, reading: entry }: EntryDraft,
  name: FieldName,
  written: string,
): string {
  const words = messagesNow(fieldFormWords)
  const values = valuesOfWords(opened, name, written)
  if (values === null) return words.keptAsWords
  const { amount, owners, recurrence, months = [] } = values
  if (owners) return `= ${owners.join(' | ')}`
  if (amount) {
    const sum = sumText(amount)
    if (amount.per === undefined) return `= ${sum}`
    // A price for each meeting of an item that repeats has a total.
    const [cost] = totalBudget({
      ...opened.typed.plan,
      goals: [],
      costs: [],
      monthly: entry && 'task' in entry ? [entry] : [],
    }).sums
    return cost ? `= ${sumText(cost.total)}` : words.rate(sum)
  }
  if (recurrence) {
    if (entry === undefined || !('expected' in entry) || recurrence.every === 'day') return ''
    return entry.expected === null ? words.uncounted : words.times(entry.expected)
  }
  if (name === 'target')
    return `= ${targetWords({ comparator: '=', value: null, valueMax: null, unit: null, ...values }, exactWords())}`
  // 3月、9月 is no range.
  const isUnbroken = months.every((month, at) => at === 0 || month === ((months[at - 1] ?? 0) % 12) + 1)
  if (entry?.to !== undefined && isUnbroken) return `= ${datesText(entry.from, entry.to)}`
  return `= ${formatField(name, values, currentLanguage()) || written}`
}
