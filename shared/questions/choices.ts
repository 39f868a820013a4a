/** The readings that a doubt offers as buttons. */
import type { BlockId } from '#shared/plan/ids.ts'
import type { Amount, Goal, MonthlyItem } from '#shared/plan/plan.ts'
import type { FieldValues, Reading } from '#shared/reading/reader/entries.ts'

/**
 * - `doubt`: a goal's target that can be read in several ways.
 * - `months`: an item whose month heading may start with a list number (三、四月份：). Each choice is a list of months.
 * - `amount`: an item whose amount may have lost a dash, is one of several, or may be no budget. It can be confirmed as written.
 */
export type EntryQuestion = { block: BlockId } & (
  | { kind: 'doubt'; entry: Goal; choices: readonly string[] }
  | { kind: 'months'; entry: MonthlyItem; choices: readonly (readonly number[])[] }
  | { kind: 'amount'; entry: MonthlyItem; amount: Amount }
)

function goalChoices(entry: Goal): EntryQuestion | null {
  const { block, doubt } = entry
  if (doubt === null || doubt.readings.length === 0) return null
  // A choice corrects the target, so a doubt about another field has none.
  const isOfTarget = ['partial', 'glued'].includes(doubt.reason)
    ? entry.amount === undefined || Number(doubt.readings[0]) === entry.value
    : !doubt.reason.startsWith('two-') && doubt.reason !== 'unclear-sum'
  return isOfTarget ? { kind: 'doubt', block, entry, choices: doubt.readings } : null
}

const AMOUNT_DOUBTS = ['glued', 'partial', 'two-sums', 'unclear-sum']

function itemChoices(entry: MonthlyItem): EntryQuestion | null {
  const { block, doubt, source, amount } = entry
  if (doubt?.reason === 'month-number') {
    const choices = doubt.readings.map((reading) => reading.split('、').map(Number))
    return { kind: 'months', block, entry, choices }
  }
  return source === 'block' && amount !== null && AMOUNT_DOUBTS.includes(doubt?.reason ?? '')
    ? { kind: 'amount', block, entry, amount }
    : null
}

export const choicesOf = (entry: Reading): EntryQuestion | null =>
  'task' in entry ? itemChoices(entry) : goalChoices(entry)

/** The values of a chosen reading: 35, 6000-10000. */
export function targetOfChoice(reading: string, { comparator }: Goal): FieldValues {
  const [value = null, valueMax = null] = reading.split('-').map(Number)
  if (valueMax !== null) return { comparator: 'range', value, valueMax }
  return { comparator: comparator === 'range' ? '=' : comparator, value, valueMax: null }
}
