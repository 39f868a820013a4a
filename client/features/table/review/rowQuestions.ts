import { memoizeWeak } from '#shared/plan/memoize.ts'
import { kindOf } from '#shared/reading/reader/fields/spans.ts'
import { rowQuestionsOf } from '#shared/reading/table/decisions.ts'
import type { TypedPlanState } from '../../../editor/readings/typedPlan.ts'
import { messagesNow } from '../../../i18n/messages.ts'
import { undecidedTime } from '../cellFields.ts'
import { runCommand, Refused } from '../commands/runCommand.ts'
import { type Cursor, elementAt } from '../cursor.ts'
import type { GridContext } from '../gridContext.ts'
import type { NotesByRow } from '../rowNotes.ts'
import { type ShownRow, tableOf } from '../rows.ts'
import { reviewWords } from './messages.ts'
import { answersTo, type AskedInRow } from './rowAnswers.ts'

const known = new WeakMap<object, { signature: string; questions: AskedInRow[] }>()

/** Questions that an edit left alone stay the same objects, so that their row is not drawn again. */
function reused(questions: AskedInRow[]): AskedInRow[] {
  const entry = questions[0]?.entry
  if (entry === undefined) return questions
  const signature = JSON.stringify(questions, (name, value: unknown) => (name === 'entry' ? null : value))
  const before = known.get(entry)
  if (before?.signature === signature) return before.questions
  known.set(entry, { signature, questions })
  return questions
}

/** The open questions of each row. */
export const questionNotes = memoizeWeak((typed: TypedPlanState): NotesByRow => {
  const table = tableOf(typed)
  const indexes = new Map(table.rows.map(({ key, index }) => [key, index]))
  const term = table.term.map(({ month }) => month)
  const undecided = undecidedTime(typed.plan.lang)
  const asked = rowQuestionsOf(typed, table).map((question): AskedInRow => {
    const { block, entry, row } = question
    return { ...question, term, undecided, ref: { block, kind: kindOf(entry), index: indexes.get(row) ?? 0 } }
  })
  const byRow = Map.groupBy(asked, ({ row }) => row)
  return new Map(Array.from(byRow, ([key, questions]) => [key, { questions: reused(questions) }]))
})

/** Gives the answer of a pressed button, unless a colleague's edit has changed the row's question since it was drawn. */
export function answerInRow(
  grid: GridContext,
  row: ShownRow,
  { question: kind, label }: DOMStringMap,
  at: Cursor,
): void {
  const { editor, selection } = grid
  runCommand(
    () => grid,
    ({ typed, latest, commit }) => {
      const [now] = latest([row])
      const question = questionNotes(typed)
        .get(now?.key ?? '')
        ?.questions?.find((one) => one.kind === kind)
      const answer = question && answersTo(question).find((one) => one.label === label)
      const cell = elementAt(selection.grid.current, at)
      if (!answer || !editor || !cell) throw new Refused(messagesNow(reviewWords).changed(row.cells.title))
      // The pressed button goes away, so its cell takes the focus and anchors a form.
      cell.focus({ preventScroll: true })
      if ('operation' in answer)
        commit([answer.operation].flat().map((operation) => ({ operation, title: row.cells.title })))
      else answer.run(editor, cell)
      return ''
    },
  )
}
