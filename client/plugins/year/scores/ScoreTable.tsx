import type { ReactNode } from 'react'
import { ScoreColumn } from '#shared/record/progress/events.ts'
import { partialNote, SCORE_WORDS } from '#shared/plugins/year/progress/scores/words.ts'
import { countScored, type ScoreRow, scoreColumnTotals } from '#shared/plugins/year/progress/scoreSheet.ts'
import { PROGRESS_WORDS } from '#shared/plugins/year/progress/words.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { usePaged } from '../../../ui/usePaged.tsx'
import './scores.css'

type Row = Pick<ScoreRow, 'key' | 'text' | 'group' | ScoreColumn>

type Props<R> = {
  rows: readonly R[]
  cell: (row: R, column: ScoreColumn) => ReactNode
  /** Reasons and evidence. */
  below: (row: R) => ReactNode
  menu?: (row: R) => ReactNode
  groupAction?: (group: string) => ReactNode
}

/** The columns' names are above them on a desktop, and beside each figure on a phone. */
function Cells({ of }: { of: (column: ScoreColumn) => ReactNode }) {
  const { score } = useMessages(PROGRESS_WORDS)
  return ScoreColumn.options.map((column) => (
    <div key={column} className="score-cell">
      <span className="score-label">{score[column]}</span>
      {of(column) ?? '–'}
    </div>
  ))
}

/** A score sheet's groups, rows and totals, for the committee and for its federation. */
export function ScoreTable<R extends Row>({ rows, cell, below, menu, groupAction }: Props<R>) {
  const terms = useMessages(PROGRESS_WORDS)
  const words = useMessages(SCORE_WORDS)
  const { shown, moreButton } = usePaged(rows)
  const groups = Map.groupBy(rows, ({ group }) => group)
  const totalOf = (column: ScoreColumn): ReactNode => (
    <>
      {scoreColumnTotals(rows)[column] ?? '–'}
      <small className="soft">{partialNote(words, countScored(rows, column), rows.length)}</small>
    </>
  )
  return (
    <div className="box score-list">
      <div className="score-row score-head" aria-hidden>
        <span>{terms.column.criterion}</span>
        {ScoreColumn.options.map((column) => (
          <span key={column}>{terms.score[column]}</span>
        ))}
      </div>
      {[...Map.groupBy(shown, ({ group }) => group)].map(([name, own]) => {
        const subtotal = scoreColumnTotals(groups.get(name) ?? [])
        return (
          <div key={name}>
            {(name !== '' || groups.size > 1) && (
              <div className="score-row score-group">
                <h2>{name || '–'}</h2>
                <Cells of={(column) => subtotal[column]} />
                {groupAction?.(name)}
              </div>
            )}
            <ul className="list">
              {own.map((row) => (
                <li key={row.key} className="score-row">
                  <p className="prewrap">{row.text}</p>
                  <Cells of={(column) => cell(row, column)} />
                  {menu?.(row)}
                  <div className="score-below">{below(row)}</div>
                </li>
              ))}
            </ul>
          </div>
        )
      })}
      {moreButton}
      <div className="score-row score-total strong">
        <p>{terms.column.total}</p>
        <Cells of={totalOf} />
      </div>
    </div>
  )
}
