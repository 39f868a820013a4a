/** The wording and the answers of a question about an inherited month. */
import type { MonthQuestion } from '#shared/reading/table/monthQuestions.ts'
import type { EntryRef, Operation } from '#shared/writing/operations.ts'
import { applyToEditor } from '../../../editor/commands/write.ts'
import { messagesNow } from '../../../i18n/messages.ts'
import { readingWords } from '../../../i18n/readings.ts'
import type { RowAnswer } from './answer.ts'
import { monthWords } from './monthMessages.ts'

function monthNames(months: readonly number[]): string {
  const { month, list, range } = messagesNow(readingWords)
  const [first = 1] = months
  const isRange = months.length > 2 && months.every((one, at) => one === first + at)
  return isRange ? range(month(first), month(first + months.length - 1)) : list(months.map(month))
}

export function monthQuestionText(question: MonthQuestion): string {
  const { inherited, ownTime } = messagesNow(monthWords)
  return question.kind === 'inherited'
    ? inherited(question.items.length)
    : ownTime(question.words, monthNames(question.under))
}

export function monthAnswers(question: MonthQuestion & { ref: EntryRef; undecided: string }): RowAnswer[] {
  const words = messagesNow(monthWords)
  const { ref, keeps, undecided } = question
  const keep = (label: string): RowAnswer => ({
    label,
    isVerdict: true,
    run: (editor) =>
      applyToEditor(editor, { steps: [], verdicts: Object.fromEntries(keeps.map((key) => [key, 'right'])) }),
  })
  if (question.kind === 'inherited')
    return [
      keep(words.asAbove),
      {
        label: words.undecided,
        // Cells are filled from the last row up, so that none inherits the new words of the one above it.
        operation: (question.items[0]?.isLine ? question.items : question.items.toReversed()).flatMap(
          ({ block, index, isLine }): Operation[] => {
            const entry: EntryRef = { block, kind: 'monthlyItem', index }
            const set: Operation = { type: 'set', entry, changes: { due: undecided } }
            // Words alone would leave a line of text under its month.
            return isLine ? [{ type: 'move', entry, months: [] }, set] : [set]
          },
        ),
      },
    ]
  const moves = question.choices.map((months): RowAnswer => ({
    label: words.moveTo(monthNames(months)),
    operation: { type: 'move', entry: ref, months },
  }))
  const split: RowAnswer = {
    label: words.split,
    isVerdict: true,
    operation: question.halves.map(({ months, ...span }) => ({
      type: 'kind',
      of: { block: ref.block, ...span },
      kind: 'monthlyItem',
      months,
    })),
  }
  return [...(question.halves.length > 0 ? [split] : []), ...moves, keep(words.keep)]
}
