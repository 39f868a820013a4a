/** What a row shows in its cells besides their words. The data is in `RowNotes`, and the answers in `useRowActions`. */
import type { ComponentProps, ComponentType } from 'react'
import { FIELD_NAMES } from '#shared/plan/fields.ts'
import { isDoubtful } from '#shared/reading/reader/fields/doubts.ts'
import { isCorrected } from '../../editor/readings/targetWords.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { contradictionText } from '../check/contradictions.ts'
import { decisionWords } from '../check/decisionMessages.ts'
import { findingWords } from '../check/messages.ts'
import { fieldFormWords } from '../fieldEditor/messages.ts'
import type { DataColumn } from './cursor.ts'
import { tableWords } from './messages.ts'
import { OfferedOwner } from './ownerOffers/OfferedOwner.tsx'
import { reviewWords } from './review/messages.ts'
import { monthQuestionText } from './review/monthAnswers.ts'
import { answersTo } from './review/rowAnswers.ts'
import type { RowNotes } from './rowNotes.ts'
import type { ShownRow } from './rows.ts'

export type CellNotesProps = {
  row: ShownRow
  notes: RowNotes
  editable: boolean
  /** False in a private copy, whose verdicts would reach nobody. */
  canJudge: boolean
}

/** A button inside a cell. It is no tab stop: Enter on the cell leads to it. */
export function CellButton({ action, ...props }: { action: string } & ComponentProps<'button'>) {
  return <button type="button" className="panel-chip" tabIndex={-1} data-action={action} {...props} />
}

/** What the row's sentence states instead of its values, with the two answers. */
function Contradictions({ notes: { contradictions = [] }, canJudge }: CellNotesProps) {
  const words = useMessages(findingWords)
  return contradictions.map((one) => (
    <small key={one.field} className="text-warn task-doubt">
      {contradictionText(one)} <CellButton action="reword">{words.reword}</CellButton>{' '}
      {canJudge && (
        <CellButton action="keep" data-field={one.field}>
          {words.bothRight}
        </CellButton>
      )}
    </small>
  ))
}

/** The row's open questions, each with its answers. */
function Questions({ notes: { questions = [] }, canJudge }: CellNotesProps) {
  const { asks } = useMessages(decisionWords)
  const { rowNotSuggestible } = useMessages(reviewWords)
  const reading = useMessages(readingWords)
  return questions.map((question) => {
    const { kind, entry } = question
    const doubt =
      ['undated', 'remark', 'duplicate'].includes(kind) || (kind === 'budget' && !isDoubtful(entry))
        ? null
        : entry.doubt
    const why = doubt ? reading.why(doubt.reason, doubt.readings) : asks[kind]
    const all = answersTo(question)
    const offered = all.filter(({ isVerdict }) => canJudge || !isVerdict)
    return (
      <small key={kind} className="text-warn task-doubt task-question">
        <span>{'keeps' in question ? monthQuestionText(question) : why}</span>
        {offered.map(({ label }) => (
          <CellButton key={label} action="answer" data-question={kind} data-label={label}>
            {label}
          </CellButton>
        ))}
        {offered.length < all.length && <span className="soft">{rowNotSuggestible}</span>}
      </small>
    )
  })
}

function TitleNotes(props: CellNotesProps) {
  const words = useMessages(tableWords)
  const reading = useMessages(readingWords)
  const fix = useMessages(fieldFormWords)
  const { entry } = props.row
  const { threads, hasConflict, contradictions, questions } = props.notes
  return (
    <>
      {entry && 'task' in entry && entry.pending && (
        <span className="panel-chip tone-warn">{fix.pending}</span>
      )}
      {entry && FIELD_NAMES.some((name) => isCorrected(entry, name)) && (
        <span className="panel-chip outlined">{fix.fixed}</span>
      )}
      {threads && <CellButton action="comments">{words.comments(threads.length)}</CellButton>}
      {hasConflict && (
        <CellButton action="conflict" className="panel-chip tone-warn">
          {words.conflict}
        </CellButton>
      )}
      {questions && <Questions {...props} />}
      {entry?.doubt && !questions && (
        <small className="text-warn task-doubt">
          <span className="panel-chip tone-warn">{reading.doubt}</span>{' '}
          {reading.why(entry.doubt.reason, entry.doubt.readings)}
        </small>
      )}
      {contradictions && <Contradictions {...props} />}
    </>
  )
}

/** Drawn after the words of the column's cell. */
export const CELL_NOTES: Partial<Record<DataColumn, ComponentType<CellNotesProps>>> = {
  title: TitleNotes,
  owners: OfferedOwner,
}
