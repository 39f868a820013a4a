/** Compares fields for the screen, where a value is worded like its chip. */
import {
  type ChangedField,
  compareFields,
  type FieldComparison,
} from '#shared/documents/fieldChanges/compareFields.ts'
import type { Goal, MonthlyItem, Plan } from '#shared/plan/plan.ts'
import { goalLabels, itemLabels } from '../../editor/readings/fieldLabels.ts'
import { currentLanguage } from '../../i18n/language.ts'
import { messagesNow } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'

function valuesOf(entry: Goal | MonthlyItem): Map<ChangedField, string> {
  const { list } = messagesNow(readingWords)
  const labels = 'task' in entry ? itemLabels(entry) : goalLabels(entry)
  const values = new Map<ChangedField, string>()
  for (const [field, own] of Map.groupBy(labels, (label) => label.field))
    values.set(field, list(own.map(({ words, quote }) => quote ?? words)))
  return entry.time ? values.set('time', entry.time) : values
}

export const onScreen = (): FieldComparison => ({ lang: currentLanguage(), valuesOf })

export const fieldChanges = (
  before: Plan,
  after: Plan,
  { withNew = false } = {},
): ReturnType<typeof compareFields> => compareFields(before, after, { ...onScreen(), withNew })
