import type { ReactNode } from 'react'
import type { TypedPlanState } from '../../../editor/readings/typedPlan.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { Button } from '../../../ui/Button.tsx'
import type { RowOperation, RunCommand } from '../commands/runCommand.ts'
import type { ShownRow } from '../rows.ts'
import { reviewWords } from './messages.ts'
import { questionNotes } from './rowQuestions.ts'

type Props = { rows: readonly ShownRow[]; typed: TypedPlanState; run: RunCommand }

/** Counts each sum whose only doubt is whether it is spent. A rate or a doubtful figure is answered in its row. */
function countingOf(rows: readonly ShownRow[], typed: TypedPlanState): RowOperation[] {
  const notes = questionNotes(typed)
  // By owner, a row can be ticked in several groups.
  const titles = new Map(rows.map(({ key, cells }) => [key, cells.title]))
  return [...titles].flatMap(([key, title]) =>
    (notes.get(key)?.questions ?? []).flatMap((one): RowOperation[] =>
      one.kind === 'budget' && one.entry.doubt?.reason === 'unclear-sum' && one.sum.amount.per === undefined
        ? [{ title, operation: { type: 'sum', sum: one.sum, as: 'cost' } }]
        : [],
    ),
  )
}

/** Counts the unclear sums of the ticked rows as their budgets, in one step. */
export function CountSumsButton({ rows, typed, run }: Props): ReactNode {
  const words = useMessages(reviewWords)
  const { length } = rows.length === 0 || typed.isWordsOnly ? [] : countingOf(rows, typed)
  const count = (): void =>
    run((command) => {
      const operations = countingOf(command.latest(rows), command.typed)
      const { selection } = command.commit(operations)
      selection.clear()
      if (selection.cursor) selection.moveTo(selection.cursor)
      return words.sumsCounted(operations.length)
    })
  return length > 0 && <Button onClick={count}>{words.countSums(length)}</Button>
}
