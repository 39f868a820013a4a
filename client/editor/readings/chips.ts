import type { Goal, MonthlyItem } from '#shared/plan/plan.ts'
import type { FixField } from './fixRequest.ts'
import { editorWords } from '../messages/editor.ts'
import { messagesNow } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { amountWords, deadlineWords, targetWords } from './targetWords.ts'

/** One thing that was read, with the field and goal that a click corrects. An open chip needs a decision. */
export type Chip = {
  words: string
  field: FixField | null
  goal: number
  isOpen: boolean
  /** Its words in the text, if the reading keeps them. */
  quote?: string
  /** The question, for a reading that is in doubt. */
  why?: string
}

const doubtChip = (
  { reason, readings }: NonNullable<Goal['doubt']>,
  field: FixField | null,
  goal: number,
): Chip => ({
  words: messagesNow(editorWords).doubt,
  why: messagesNow(readingWords).why(reason, readings),
  field,
  goal,
  isOpen: true,
})

const ownerChips = ({ owners }: Goal | MonthlyItem, goal: number): Chip[] =>
  owners.map((quote) => ({
    words: messagesNow(editorWords).owner(quote),
    quote,
    field: 'owners',
    goal,
    isOpen: false,
  }))

/** A goal's chips (≥20家), worded as in its panel. */
export function goalChips(goal: Goal, index = 0): Chip[] {
  const reading = messagesNow(readingWords)
  const chips: Chip[] = []
  const add = (said: string | null, field: FixField): void => {
    if (said !== null) chips.push({ words: said, field, goal: index, isOpen: false })
  }
  add(targetWords(goal, reading), 'figure')
  add(deadlineWords(goal.deadline, reading), 'deadline')
  chips.push(...ownerChips(goal, index))
  if (goal.amount !== undefined) add(amountWords(goal.amount, reading), 'amount')
  if (goal.doubt !== null) chips.push(doubtChip(goal.doubt, 'figure', index))
  return chips
}

/** A monthly item's chips: 3月中旬, 待定, 负责人：王. `headingMonths` are not repeated unless corrected. */
export function itemChips(item: MonthlyItem, headingMonths?: unknown): Chip[] {
  const words = messagesNow(editorWords)
  const reading = messagesNow(readingWords)
  const { months, part } = item
  const when = reading.list(
    months.map((month) => (part === null ? words.month(month) : reading.monthPart(month, part))),
  )
  const chips: Chip[] = []
  const add = (said: string, field: FixField, isOpen = false): void => {
    if (said !== '') chips.push({ words: said, field, goal: 0, isOpen })
  }
  if (part !== null) add(when || reading.part(part), 'months')
  else if (months.join() !== headingMonths || item.fixed.includes('months')) add(when, 'months')
  const often = item.recurrence?.text
  if (often) chips.push({ words: often, quote: often, field: 'recurrence', goal: 0, isOpen: false })
  if (item.pending) add(words.pending, 'pending', true)
  if (item.amount !== null) add(amountWords(item.amount, reading), 'amount')
  chips.push(...ownerChips(item, 0))
  if (item.doubt !== null) chips.push(doubtChip(item.doubt, null, 0))
  return chips
}
