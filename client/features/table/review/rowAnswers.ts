/** The answers to a question in a row. Each is one step. */
import type { Entry } from '#shared/reading/budget/total.ts'
import { doubtedField, isDoubtful } from '#shared/reading/reader/fields/doubts.ts'
import type { RowQuestion } from '#shared/reading/table/decisions.ts'
import { workKey } from '#shared/reading/table/remarkQuestions.ts'
import type { EntryRef } from '#shared/writing/operations.ts'
import { applyToEditor } from '../../../editor/commands/write.ts'
import { FIX_FIELDS, type FixField, LABELLED_AS, requestFix } from '../../../editor/readings/fixRequest.ts'
import { amountWords } from '../../../editor/readings/targetWords.ts'
import { messagesNow } from '../../../i18n/messages.ts'
import { readingWords } from '../../../i18n/readings.ts'
import { exactWords } from '../../fieldEditor/readingText.ts'
import { saveEntries } from '../../fieldEditor/saveEntries.ts'
import { commandWords } from '../commands/messages.ts'
import type { RowAnswer } from './answer.ts'
import { reviewWords } from './messages.ts'
import { monthAnswers } from './monthAnswers.ts'
import { isAsWritten, keepAsRead, noteLostDash, writeChoice } from './writeChoice.ts'

/** A row's question, with the months that an undated item can be given and the plan's word for none yet. */
export type AskedInRow = RowQuestion & { ref: EntryRef; term: readonly number[]; undecided: string }

/** The field of the form that settles a question. */
function fieldOf({ kind, entry }: RowQuestion): FixField | null {
  if (kind === 'budget' || kind === 'amount') return 'amount'
  if (kind === 'own-time') return 'months'
  const name = doubtedField(entry)
  if (name === 'due') return 'task' in entry ? 'months' : 'deadline'
  return FIX_FIELDS.find((field) => LABELLED_AS[field] === name) ?? (kind === 'doubt' ? 'figure' : null)
}

const drop = (label: string, { block, kind, index }: EntryRef): RowAnswer => ({
  label,
  isVerdict: true,
  operation: { type: 'drop', entry: { block, kind, index } },
})

const keep = (label: string, key: string): RowAnswer => ({
  label,
  isVerdict: true,
  run: (editor) => applyToEditor(editor, { steps: [], verdicts: { [key]: 'right' } }),
})

const hasValuesOf = (kept: Entry, { amount, owners }: Entry): boolean =>
  (!amount || amount.value === kept.amount?.value) && owners.every((name) => kept.owners.includes(name))

export function answersTo(question: AskedInRow): RowAnswer[] {
  const words = messagesNow(reviewWords)
  const reading = messagesNow(readingWords)
  const { ref, entry } = question
  const form = (label = words.correct): RowAnswer => ({
    label,
    run: (editor, anchor) => {
      noteLostDash(editor, entry)
      requestFix(anchor, ref, fieldOf(question))
    },
  })
  if (question.kind === 'remark')
    return [drop(messagesNow(commandWords).keepWords, ref), keep(words.keepRow, workKey(entry))]
  if (question.kind === 'duplicate') {
    const { goal, keptKey } = question
    // A row that alone has the sum or an owner is not offered for dropping.
    return [
      ...(hasValuesOf(entry, goal.entry) ? [drop(words.onlyWork, goal)] : []),
      ...(hasValuesOf(goal.entry, entry) ? [drop(words.onlyGoal, ref)] : []),
      keep(words.keepBoth, keptKey),
    ]
  }
  if (question.kind === 'inherited') return monthAnswers(question)
  if (question.kind === 'own-time') return [...monthAnswers(question), form()]
  if (question.kind === 'other' || (question.kind === 'doubt' && question.choices.length === 0))
    return [{ label: words.asShown, isVerdict: true, run: (editor) => keepAsRead(editor, entry) }, form()]
  if (question.kind === 'undated')
    return [
      ...question.term.map((month): RowAnswer => ({
        label: reading.month(month).slice(0, 3),
        operation: { type: 'move', entry: ref, months: [month] },
      })),
      {
        label: words.noMonthYet,
        operation: { type: 'set', entry: ref, changes: { due: question.undecided } },
      },
    ]
  if (question.kind === 'budget') {
    const { sum } = question
    const { per, ...once } = sum.amount
    const decide = (label: string, as: 'cost' | 'leftOut'): RowAnswer => ({
      label,
      isVerdict: true,
      operation: { type: 'sum', sum, as },
    })
    const leaveOut = decide(words.leaveOut, 'leftOut')
    // The £3 of "£3 200" is not the amount, so it cannot be counted as it stands.
    if (per === undefined && entry.doubt?.reason === 'partial' && isDoubtful(entry))
      return [form(words.enterTotal), leaveOut]
    const count = decide(words.countSum(amountWords(once, exactWords())), 'cost')
    // A sum that lost its dash may be a range.
    const ranges = entry.doubt?.reason === 'glued' && isDoubtful(entry) ? entry.doubt.readings.slice(1) : []
    const rewrite = (budget: string): RowAnswer => ({
      label: budget,
      run: (editor) => saveEntries(editor, [ref], () => ({ budget })),
    })
    // A rate is seldom paid only once, so its total comes first.
    return [
      ...(per === undefined ? [...ranges.map(rewrite), count, form()] : [form(words.enterTotal), count]),
      leaveOut,
    ]
  }
  const labels =
    question.kind === 'doubt'
      ? question.choices
      : question.kind === 'months'
        ? question.choices.map((months) => reading.list(months.map(reading.month)))
        : [amountWords(question.amount, exactWords())]
  return [
    ...labels.map((label, choice): RowAnswer => ({
      label,
      isVerdict: isAsWritten(question, choice),
      run: (editor) => writeChoice(editor, ref, question, choice),
    })),
    form(),
  ]
}
