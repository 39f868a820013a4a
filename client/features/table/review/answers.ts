/** The buttons of a question, in a row or in a note. Each is one undo step. A sum also has the sum menu. */
import type { Editor } from '@tiptap/core'
import type { QuestionAnswer, QuestionOf } from '#shared/questions/question.ts'
import { doubtedField } from '#shared/reading/reader/entries.ts'
import { applyToEditor } from '../../../editor/commands/write.ts'
import {
  FIX_FIELDS,
  type CorrectableField,
  LABELLED_AS,
  requestFix,
} from '../../../editor/readings/fixRequest.ts'
import { messagesNow } from '../../../i18n/messages.ts'
import { readingWords } from '../../../i18n/readings.ts'
import { sumText } from '../../fieldEditor/readingText.ts'
import { commandWords } from '../commands/messages.ts'
import { Refused, runCommand } from '../commands/runCommand.ts'
import type { GridContext } from '../gridContext.ts'
import { type Asked, askedIn } from './asked.ts'
import { tableQuestionWords } from '../../answers/questionMessages.ts'
import { isAsWritten, noteLostDash, writeChoice } from './writeChoice.ts'

export type AnswerButton = {
  /** Unique among its question's buttons. */
  label: string
  /** It stores a decision, which a suggestion cannot carry. */
  isDecision: boolean
  effect: QuestionAnswer | ((editor: Editor, anchor: HTMLElement) => void)
}

function labelOf({ name, words = '' }: QuestionAnswer, question: Asked): string {
  const own = messagesNow(tableQuestionWords)
  if (name === 'drop') return messagesNow(commandWords).keepWords
  if (name === 'rewrite' || name === 'dateOrder') return words
  // A balance line at 0 may turn from a rest into an excess, whose sum is another.
  const parts = question.kind === 'wrong-total' && question.parts.value > 0 ? question.parts : null
  return name === 'correctTotal' && parts ? own.correctTo(sumText(parts)) : own[name]
}

/** The field of the form that settles a doubt. */
function fieldOf({ entry, choices }: QuestionOf<'doubt'>): CorrectableField | null {
  if (choices?.kind === 'amount') return 'amount'
  const name = doubtedField(entry)
  return FIX_FIELDS.find((field) => LABELLED_AS[field] === name) ?? ('metric' in entry ? 'figure' : null)
}

function choiceButtons({ ref, choices }: QuestionOf<'doubt'>): AnswerButton[] {
  if (choices === null) return []
  const { list, month } = messagesNow(readingWords)
  const labels =
    choices.kind === 'doubt'
      ? choices.choices
      : choices.kind === 'months'
        ? choices.choices.map((months) => list(months.map(month)))
        : [sumText(choices.amount)]
  return labels.map((label, choice) => ({
    label,
    isDecision: isAsWritten(choices, choice),
    effect: (editor) => writeChoice(editor, ref, choices, choice),
  }))
}

export function buttonsOf(question: Asked): AnswerButton[] {
  const buttons = question.answers.map((answer) => ({
    label: labelOf(answer, question),
    isDecision: answer.name !== 'rewrite' && answer.name !== 'correctTotal',
    effect: answer,
  }))
  if (question.kind !== 'doubt') return buttons
  const openForm = (editor: Editor, anchor: HTMLElement): void => {
    noteLostDash(editor, question.entry)
    requestFix(anchor, question.ref, fieldOf(question))
  }
  const form = { label: messagesNow(tableQuestionWords).correct, isDecision: false, effect: openForm }
  return [...choiceButtons(question), ...buttons, form]
}

/** Gives the answer with this label, unless a colleague's edit has changed the question since it was drawn. */
export function pressAnswer(grid: GridContext, shown: Asked, label: string, anchor: HTMLElement): void {
  const { editor } = grid
  const words = messagesNow(tableQuestionWords)
  runCommand(
    () => grid,
    ({ typed, commit }) => {
      const question = askedIn(typed).find(({ key }) => key === shown.key)
      const effect = question && buttonsOf(question).find((one) => one.label === label)?.effect
      if (!effect || !editor) throw new Refused(words.changed(shown.quote))
      if (typeof effect === 'function') effect(editor, anchor)
      else if ('operation' in effect) commit([{ operation: effect.operation, title: shown.quote }])
      else applyToEditor(editor, effect.change)
      return ''
    },
  )
}
