import type { ReactNode } from 'react'
import type { Sum } from '#shared/plan/plan.ts'
import { quoteSpan } from '#shared/reading/reader/entries.ts'
import { budgetsIn, type PlacedSum, sumsAt, sumsOfBlock } from '#shared/writing/costs/sums.ts'
import type { TypedPlanState } from '../../../editor/readings/typedPlan.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { MenuItem } from '../../../ui/Menu.tsx'
import { blocksOfLine } from '../../answers/giveAnswer.ts'
import { LineItems, SumItems } from '../../answers/LineItems.tsx'
import { type LineAnswer, mayBeCost } from '../../answers/lines.ts'
import { answerWords } from '../../answers/messages.ts'
import { showSum } from '../../answers/sums.ts'
import { rowsByBlock, type ShownRow } from '../rows.ts'
import { rowRefOf, type RunCommand } from './runCommand.ts'

type Props = {
  rows: readonly ShownRow[]
  typed: TypedPlanState
  run: RunCommand
  dropRows: (rows: readonly ShownRow[]) => void
  /** Opens the sum menu. Without it, the rows' sums are not listed. */
  onSum?: (sum: Sum) => void
}

/** The only row of a line has all its sums. Any other has those of its own words, and its budget. */
function sumsOfRow(typed: TypedPlanState, { block, entry, sum }: ShownRow): PlacedSum[] {
  if (entry === undefined) return sumsOfBlock(typed, block).filter((one) => one.sum.start === sum?.start)
  const inLine =
    rowsByBlock(typed)(block).length === 1
      ? blocksOfLine(typed, block).flatMap(({ id }) => sumsOfBlock(typed, id))
      : sumsAt(typed, { block, ...quoteSpan(entry) })
  const budget = budgetsIn(typed).get(entry)
  return budget && !inLine.includes(budget) ? [...inLine, budget] : inLine
}

/** The line menu's items for rows of the table. */
export function RowAnswers({ rows, typed, run, dropRows, onSum }: Props): ReactNode {
  const words = useMessages(answerWords)
  if (typed.isWordsOnly) return <MenuItem disabled>{words.notSuggestible}</MenuItem>
  const answer = (kind: LineAnswer): void => {
    if (kind === 'plain') return dropRows(rows)
    run(({ latest, commit }) => {
      const others = latest(rows).filter((row) => row.kind !== kind)
      const { selection } = commit(
        others.map((row) => ({
          operation: { type: 'kind', of: rowRefOf(row), kind },
          title: row.cells.title,
        })),
      )
      selection.clear()
      if (selection.cursor) selection.moveTo(selection.cursor)
      return others.length > 0 ? words.rowsChanged(others.length) : ''
    })
  }
  const [state = null, other] = new Set(rows.map(({ kind }) => kind))
  const sums = rows.map((row) => sumsOfRow(typed, row))
  return (
    <>
      <LineItems
        label={rows.length === 1 ? words.scopes.row : words.theseRows(rows.length)}
        state={other === undefined ? state : null}
        offersCost={sums.every((own) => mayBeCost(typed, own))}
        onAnswer={answer}
      />
      {onSum && <SumItems sums={sums.flat().map((one) => showSum(typed, one))} onOpen={onSum} />}
    </>
  )
}
