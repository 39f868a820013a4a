import type { Editor } from '@tiptap/core'
import { type ReactNode, useState } from 'react'
import { matchRows } from '#shared/reading/reader/matchRows.ts'
import { budgetsIn, costAt } from '#shared/writing/costs/sums.ts'
import type { RowRef } from '#shared/writing/operations.ts'
import { readingAt } from '../../editor/readings/entryRefs.ts'
import { typedPlanOf, type TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { Button } from '../../ui/Button.tsx'
import { giveAnswer, type Unanswered } from '../answers/giveAnswer.ts'
import { answerWords } from '../answers/messages.ts'
import { type ShownSum, showSum, sumAnswersFor, sumOperation } from '../answers/sums.ts'
import { openEntry } from '../fieldEditor/openEntry.ts'
import { type CellContent, CellEditor, type CellExit } from '../table/CellEditor.tsx'
import { costCell } from '../table/costCell.tsx'
import { entryCell } from '../table/entryCell.tsx'
import { type ShownRow, taskTableOfState, withCosts } from '../table/rows.ts'
import type { ChipColumn } from './chip.ts'
import { chipWords } from './messages.ts'

type Props = {
  editor: Editor
  journal: Journal
  /** The text in which she chose the chip. */
  typed: TypedPlanState
  row: RowRef
  column: ChipColumn
  members: readonly string[]
  onClose: (move: CellExit) => void
}

const rowsIn = (typed: TypedPlanState): ShownRow[] =>
  withCosts(taskTableOfState(typed)).map((row) => ({ ...row, id: row.key }))

function sumOfRow(typed: TypedPlanState, row: RowRef): ShownSum | undefined {
  const reading = row.kind === 'cost' ? undefined : readingAt(typed.plan, row)
  const placed = row.kind === 'cost' ? costAt(typed, row) : reading && budgetsIn(typed).get(reading)
  return placed && showSum(typed, placed)
}

/** What else a row's sum may be, each in one click. */
function OtherAnswers({ editor, typed, shown, onClose }: Props & { shown: ShownSum }): ReactNode {
  const words = useMessages(answerWords)
  const [unanswered, setUnanswered] = useState<Unanswered | null>(null)
  const answers = sumAnswersFor(shown).filter((one) => one !== shown.state)
  return (
    <div className="row gap-1" role="group" aria-label={words.sumIs}>
      {answers.map((as) => (
        <Button
          key={as}
          small
          // Safari gives a pressed button no focus, which would close the cell.
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => {
            const refusal = giveAnswer(editor, typed, [shown.sum.block], [sumOperation(shown, as)])
            if (refusal === null) onClose('stay')
            else setUnanswered(refusal)
          }}
        >
          {words.sums[as]}
        </Button>
      ))}
      {unanswered && (
        <p className="hint text-bad" role="alert">
          {words[unanswered]}
        </p>
      )}
    </div>
  )
}

/** The table's cell editor, in the place of a chip. */
export function ChipEditor(props: Props): ReactNode {
  const { editor, journal, typed, row: ref, column, members, onClose } = props
  const heading = useMessages(chipWords).fields[column]
  const { noted } = useMessages(commonWords)
  const [rows] = useState(() => rowsIn(typed))
  const row = rows.find(
    ({ block, kind, index }) => block === ref.block && kind === ref.kind && index === ref.index,
  )
  const title = row?.cells.title ?? ''
  const cell = { editor, label: title ? noted(heading, title) : heading }
  const latest = (wanted: readonly ShownRow[]): (ShownRow | undefined)[] => {
    const matches = [...matchRows(rows, rowsIn(typedPlanOf(editor.state) ?? typed))]
    return wanted.map((one) => matches.find(([, before]) => before === one)?.[0])
  }
  const opened = ref.kind === 'cost' ? null : openEntry(typed, ref)
  const own = opened
    ? entryCell({ ...cell, opened, column, members, heading, title, preset: undefined })
    : row && costCell({ ...cell, row, latest, text: typed, block: ref.block, column: 'budget' })
  if (!own) return null
  const shown = column === 'budget' && !typed.isWordsOnly ? sumOfRow(typed, ref) : undefined
  const preview: CellContent['preview'] = (state) => (
    <>
      {own.preview(state)}
      {shown && state.typed.words === null && <OtherAnswers {...props} shown={shown} />}
    </>
  )
  return (
    <CellEditor
      journal={journal}
      content={{ ...own, preview }}
      isOpen
      onOpen={() => undefined}
      onClose={onClose}
    />
  )
}
