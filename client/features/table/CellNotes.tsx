/** What a row shows in its cells besides their words. The data is in `RowNotes`, and the answers in `useRowActions`. */
import type { ComponentProps, ComponentType } from 'react'
import { isCorrected } from '#shared/plan/decisions/correction.ts'
import { FIELD_NAMES } from '#shared/plan/fields/fields.ts'
import { hasOpenDoubt } from '#shared/questions/doubt.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { fieldFormWords } from '../fieldEditor/messages.ts'
import type { DataColumn } from './cursor.ts'
import { tableWords } from './messages.ts'
import { OfferedOwner } from './ownerOffers/OfferedOwner.tsx'
import { buttonsOf } from './review/answers.ts'
import { tableQuestionWords } from '../answers/questionMessages.ts'
import { questionPrompt } from '../answers/questionPrompt.ts'
import type { RowNotes } from './rowNotes.ts'
import type { ShownRow } from './rows.ts'

export type CellNotesProps = {
  row: ShownRow
  notes: RowNotes
  editable: boolean
  /** False in a private copy, whose decisions would reach nobody. */
  canJudge: boolean
}

/** A button inside a cell. It is no tab stop: Enter on the cell leads to it. */
export function CellButton({ action, ...props }: { action: string } & ComponentProps<'button'>) {
  return <button type="button" className="panel-chip" tabIndex={-1} data-action={action} {...props} />
}

/** The row's open questions, each with its answers for those who can edit. */
function Questions({ notes: { questions = [] }, editable, canJudge }: CellNotesProps) {
  const words = useMessages(tableQuestionWords)
  return questions.map((question) => {
    const { key } = question
    const all = editable ? buttonsOf(question) : []
    const offered = all.filter(({ isDecision }) => canJudge || !isDecision)
    const asksSum = question.kind === 'sum' && words.decide(question.sum.quote)
    const text = questionPrompt(question)
    return (
      <small key={key} className="text-warn task-doubt task-question">
        {asksSum && editable && canJudge ? (
          <CellButton action="sum" aria-haspopup="menu" data-question={key}>
            {asksSum}
          </CellButton>
        ) : (
          asksSum && <span>{asksSum}</span>
        )}
        {text !== '' && <span>{text}</span>}
        {offered.map(({ label }) => (
          <CellButton key={label} action="answer" data-question={key} data-label={label}>
            {label}
          </CellButton>
        ))}
        {editable && !canJudge && (asksSum || offered.length < all.length) && (
          <span className="soft">{words.rowNotSuggestible}</span>
        )}
      </small>
    )
  })
}

function TitleNotes(props: CellNotesProps) {
  const words = useMessages(tableWords)
  const reading = useMessages(readingWords)
  const fix = useMessages(fieldFormWords)
  const { entry } = props.row
  const { threads, hasConflict, questions } = props.notes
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
      {entry?.doubt && hasOpenDoubt(entry) && !questions && (
        <small className="text-warn task-doubt">
          <span className="panel-chip tone-warn">{reading.doubt}</span>{' '}
          {reading.why(entry.doubt.reason, entry.doubt.readings)}
        </small>
      )}
    </>
  )
}

/** Drawn after the words of the column's cell. */
export const CELL_NOTES: Partial<Record<DataColumn, ComponentType<CellNotesProps>>> = {
  title: TitleNotes,
  owners: OfferedOwner,
}
