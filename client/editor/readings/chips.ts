import type { Goal, MonthlyItem } from '../../../shared/plan/plan.ts'
import type { FixField } from './fixRequest.ts'
import { editorWords } from '../messages/editor.ts'
import { messagesNow } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { amountWords, deadlineWords, targetWords } from './targetWords.ts'

/** A label beside the text, with the field and goal that a click corrects. An open chip needs a decision. */
export type Chip = { words: string; field: FixField | null; goal: number; isOpen: boolean }

const doubtChip = ({ reason, readings }: NonNullable<Goal['doubt']>): string =>
  `${messagesNow(editorWords).doubt} · ${messagesNow(readingWords).why(reason, readings)}`

/** A goal's chips (≥20家), worded as in its panel. */
export function goalChips(goal: Goal, index = 0): Chip[] {
  const words = messagesNow(editorWords)
  const reading = messagesNow(readingWords)
  const chips: Chip[] = []
  const add = (said: string | null, field: FixField, isOpen = false): void => {
    if (said !== null) chips.push({ words: said, field, goal: index, isOpen })
  }
  add(targetWords(goal, reading), 'figure')
  add(deadlineWords(goal.deadline, reading), 'deadline')
  for (const owner of goal.owners) add(words.owner(owner), 'owners')
  if (goal.doubt !== null) add(doubtChip(goal.doubt), 'figure', true)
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
  const add = (said: string, field: FixField | null, isOpen = false): void => {
    if (said !== '') chips.push({ words: said, field, goal: 0, isOpen })
  }
  if (part !== null) add(when || reading.part(part), 'months')
  else if (months.join() !== headingMonths || item.fixed.includes('months')) add(when, 'months')
  if (item.recurrence !== null) add(item.recurrence.text, 'recurrence')
  if (item.pending) add(words.pending, 'pending', true)
  if (item.amount !== null) add(amountWords(item.amount, reading), 'amount')
  for (const owner of item.owners) add(words.owner(owner), 'owners')
  if (item.doubt !== null) add(doubtChip(item.doubt), null, true)
  return chips
}
