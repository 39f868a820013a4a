/** Finds the field that an entry's doubt is about. */
import type { FieldName } from '#shared/plan/fields/fields.ts'
import { moneyIn } from '../values/proseSums.ts'
import type { Reading } from './spans.ts'

/** Whether the budget is in doubt. An entry has one doubt, which may be about its target or its date instead. */
export function isDoubtful(entry: Reading): boolean {
  const { doubt, amount } = entry
  if (doubt === null) return false
  if (doubt.reason !== 'glued' && doubt.reason !== 'partial')
    return doubt.readings.some((one) => one === entry.words?.budget || moneyIn(one).length > 0)
  return 'task' in entry || doubt.readings.some((one) => Number(one) === amount?.value)
}

/** The field that settles a doubt, if it is not the entry's figure. */
export const DOUBTED: Partial<Record<string, FieldName>> = {
  'two-sums': 'budget',
  'unclear-sum': 'budget',
  'two-dates': 'due',
  'date-order': 'due',
}

/** A goal's partly read figure may be its target or its budget, so the reason alone does not name the field. */
export const doubtedField = (reading: Reading | null | undefined): FieldName | undefined =>
  reading?.doubt?.reason === 'partial' && isDoubtful(reading)
    ? 'budget'
    : DOUBTED[reading?.doubt?.reason ?? '']
