import type { Editor } from '@tiptap/core'
import { correct, type FixFields, sumFix } from '#shared/plan/fix.ts'
import { lostDashKey } from '#shared/plan/verdicts.ts'
import { hasValues } from '#shared/reading/reader/fields/values.ts'
import { fieldsOf, type Question } from '#shared/reading/reader/questions.ts'
import { writeVerdicts } from '#shared/text/verdicts.ts'
import { langFor } from '#shared/writing/fields/fieldWords.ts'
import { readingAt } from '../../editor/readings/entryRefs.ts'
import type { EntryRef } from '../../editor/readings/fixRequest.ts'
import { typedPlanOf } from '../../editor/readings/typedPlan.ts'
import { bindingOf } from '../../editor/yjs/binding.ts'
import { asOneUndo } from '../../editor/yjs/undo.ts'
import { uncorrectedReadings } from '../fieldEditor/automatic.ts'
import { formatField } from '../fieldEditor/fieldWords.ts'
import { saveEntries } from '../fieldEditor/saveEntries.ts'
import { currentFix, writeFix } from '../fieldEditor/writeFix.ts'

type Asked = Question & { kind: 'doubt' | 'months' | 'amount' }

/** The values of a question's choices: figures, months, or the amount as it was read. */
function valuesOfChoices(question: Asked): FixFields[] {
  if (question.kind === 'amount') return [{ amount: sumFix(question.amount) }]
  if (question.kind === 'months') return question.choices.map((months) => ({ months: [...months] }))
  return question.choices.map((choice) => fieldsOf(choice, question.goal))
}

/** Call before a figure that lost its dash is rewritten, because it is what puts the plan's other figures in doubt. */
export function noteLostDash({ state }: Editor, question: Question): void {
  const isCause = question.kind === 'doubt' && ['glued', 'joined'].includes(question.goal.doubt?.reason ?? '')
  const hasOthers =
    isCause && typedPlanOf(state)?.plan.goals.some(({ doubt }) => doubt?.reason === 'lost-dash')
  const doc = bindingOf(state)?.doc
  if (hasOthers && doc) writeVerdicts(doc, { [lostDashKey(question.block)]: 'right' })
}

/**
 * Answers a doubt in one undo step. Another value is written into the text, as the form would. A value that the text
 * has already leaves nothing to write, so it is confirmed by a stored correction.
 */
export function writeChoice(editor: Editor, question: Asked, choice: number): void {
  const { block, kind } = question
  const ref: EntryRef =
    kind === 'doubt' ? { block, kind: 'goal', index: question.at } : { block, kind: 'monthlyItem', index: 0 }
  const read = () => {
    const typed = typedPlanOf(editor.state)
    const entry = typed && readingAt(typed.plan, ref)
    return entry && { typed, entry }
  }
  const choices = valuesOfChoices(question)
  const [chosen, before] = [choices[choice], read()?.entry]
  if (chosen === undefined || before === undefined) return
  const has = ({ amount, ...values }: FixFields): boolean =>
    amount ? amount.value === before.amount?.value : hasValues(before, values)
  // The text may have changed since a revisited question was answered.
  if (before.quote !== question.quote && !choices.some(has)) return
  noteLostDash(editor, question)
  asOneUndo(editor, () => {
    const { amount: _amount, ...values } = chosen
    const name = kind === 'doubt' ? 'target' : 'due'
    if (!has(chosen))
      saveEntries(editor, [ref], ({ sentence, typed }) => ({
        [name]: formatField(name, { ...before, time: null, ...values }, langFor(sentence, typed.plan)),
      }))
    const [now, fix] = [read(), currentFix(editor, block)]
    if (now?.entry.doubt && fix !== null)
      writeFix(editor, block, correct(fix, chosen, uncorrectedReadings(now.typed, block), ref.index))
  })
}
