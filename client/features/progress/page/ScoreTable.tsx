import { useState } from 'react'
import { MAX_POINTS, ScoreColumn } from '../../../../shared/progress/events.ts'
import type { ScoreSheet } from '../../../../shared/progress/scoreSheet.ts'
import { mayReport, mayScore } from '../../../../shared/record/progress.ts'
import { usePaged } from '../../../ui/usePaged.tsx'
import type { ViewProps } from '../report/target.ts'
import { useWords } from '../useWords.ts'
import { useMe } from '../../../ui/useMe.ts'

type InputProps = { label: string; value: number | null; max: number; onSave: (value: number | null) => void }

/** Saves on leaving or Enter. An invalid entry stays in the field with a message. */
function ScoreInput({ label, value, max, onSave }: InputProps) {
  const { words } = useWords()
  const [typed, setTyped] = useState<string | null>(null)
  const score = typed?.trim() ? Number(typed.normalize('NFKC')) : null
  const isValid = score === null || (score >= 0 && score <= max)
  const save = (): void => {
    if (typed === null || !isValid) return
    if (score !== value) onSave(score)
    setTyped(null)
  }
  return (
    <>
      <input
        inputMode="decimal"
        aria-label={label}
        aria-invalid={!isValid}
        value={typed ?? value ?? ''}
        onChange={(event) => setTyped(event.target.value)}
        onBlur={save}
        onKeyDown={({ key }) => key === 'Enter' && save()}
      />
      {!isValid && (
        <small role="alert" data-progress="not-met">
          {words.scoreRange(max)}
        </small>
      )}
    </>
  )
}

export function ScoreTable({ view, sheet }: ViewProps & { sheet: ScoreSheet }) {
  const me = useMe()
  const { words, terms } = useWords()
  const { shown, moreButton } = usePaged(sheet.rows)
  const canReport = mayReport(me.role, view.stage)
  const lacksPoints = view.progress.baseline.criteria.some(
    ({ points, removed }) => points === null && !removed,
  )
  return (
    <>
      {canReport && (
        <p className="soft">
          {words.scoreHint} {lacksPoints && words.evenPoints}
        </p>
      )}
      <table className="score-table">
        <thead>
          <tr>
            <th scope="col">{terms.column.criterion}</th>
            {ScoreColumn.options.map((column) => (
              <th key={column} scope="col">
                {terms.score[column]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {shown.map((row) => (
            <tr key={row.key}>
              <th scope="row">{row.text}</th>
              {ScoreColumn.options.map((column) => (
                <td key={column}>
                  {canReport && mayScore(me.role, column, row) ? (
                    <ScoreInput
                      label={terms.score[column] + terms.colon + row.text}
                      value={row[column]}
                      max={column === 'points' ? MAX_POINTS : row.points}
                      onSave={(value) =>
                        view.journal.propose({ kind: 'score-entered', row: row.key, column, value })
                      }
                    />
                  ) : (
                    row[column]
                  )}
                  {column === 'review' && <small className="soft">{row.reviewer}</small>}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
        <tfoot>
          <tr>
            <th scope="row">{terms.column.total}</th>
            {ScoreColumn.options.map((column) => (
              <td key={column}>{sheet.total[column]}</td>
            ))}
          </tr>
        </tfoot>
      </table>
      {moreButton}
    </>
  )
}
