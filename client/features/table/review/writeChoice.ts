import type { Editor } from '@tiptap/core'
import { decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { readingDecision } from '#shared/plan/decisions/parts.ts'
import { writeDecisions } from '#shared/text/decisions.ts'
import { type EntryQuestion, targetOfChoice } from '#shared/questions/choices.ts'
import { type FieldValues, hasValues, type Reading } from '#shared/reading/reader/entries.ts'
import { langFor } from '#shared/writing/fields/fieldWords.ts'
import { applyToEditor } from '../../../editor/commands/write.ts'
import { readingAt } from '../../../editor/readings/entryRefs.ts'
import type { EntryRef } from '../../../editor/readings/fixRequest.ts'
import { typedPlanOf } from '../../../editor/readings/typedPlan.ts'
import { bindingOf } from '../../../editor/yjs/binding.ts'
import { asOneUndo } from '../../../editor/yjs/undo.ts'
import { formatField } from '../../fieldEditor/fieldWords.ts'
import { saveEntries } from '../../fieldEditor/saveEntries.ts'

/** The values of a question's choices: figures, months, or the amount as it was read. */
function valuesOfChoices(question: EntryQuestion): FieldValues[] {
  if (question.kind === 'amount') return [{ amount: question.amount }]
  if (question.kind === 'months') return question.choices.map((months) => ({ months: [...months] }))
  return question.choices.map((choice) => targetOfChoice(choice, question.entry))
}

/** Whether a choice only confirms what the text has already. */
export function isAsWritten(question: EntryQuestion, choice: number): boolean {
  const { amount, ...values } = valuesOfChoices(question)[choice] ?? {}
  return amount !== undefined || hasValues(question.entry, values)
}

/** Call before a figure that lost its dash is rewritten, because it is what puts the plan's other figures in doubt. */
export function noteLostDash({ state }: Editor, entry: Reading): void {
  const isCause = 'metric' in entry && ['glued', 'joined'].includes(entry.doubt?.reason ?? '')
  const hasOthers =
    isCause && typedPlanOf(state)?.plan.goals.some(({ doubt }) => doubt?.reason === 'lost-dash')
  const doc = bindingOf(state)?.doc
  if (hasOthers && doc) writeDecisions(doc, decisionsOf([{ about: 'lostDash', block: entry.block }]))
}

/** Confirms a doubtful reading, as one undo step. The text stays as it is. */
const keepAsRead = (editor: Editor, entry: Reading): void =>
  applyToEditor(editor, { steps: [], decisions: decisionsOf([readingDecision(entry)]) })

/**
 * Answers a question about the editor's current text, in one undo step. Another value is written into the text, as
 * the form would. A value that is still in doubt then is confirmed by a decision.
 */
export function writeChoice(editor: Editor, ref: EntryRef, question: EntryQuestion, choice: number): void {
  const { kind, entry } = question
  const chosen = valuesOfChoices(question)[choice]
  if (chosen === undefined) return
  noteLostDash(editor, entry)
  asOneUndo(editor, () => {
    const { amount: _amount, ...values } = chosen
    const name = kind === 'doubt' ? 'target' : 'due'
    if (!isAsWritten(question, choice))
      saveEntries(editor, [ref], ({ sentence, typed }) => ({
        [name]: formatField(name, { ...entry, time: null, ...values }, langFor(sentence, typed.plan)),
      }))
    const typed = typedPlanOf(editor.state)
    const now = typed && readingAt(typed.plan, ref)
    if (now?.doubt && !typed?.isWordsOnly) keepAsRead(editor, now)
  })
}
