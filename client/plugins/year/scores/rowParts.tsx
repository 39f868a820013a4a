/** The parts of one row of the committee's own score sheet. */
import { Ellipsis } from 'lucide-react'
import type { reportLabeller } from '#shared/plugins/year/progress/scores/evidence.ts'
import { isCopied, SCORE_WORDS } from '#shared/plugins/year/progress/scores/words.ts'
import type { ScoreRow } from '#shared/plugins/year/progress/scoreSheet.ts'
import { PROGRESS_WORDS } from '#shared/plugins/year/progress/words.ts'
import type { ScoreColumn } from '#shared/record/progress/events.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { Button } from '../../../ui/Button.tsx'
import { Menu, MenuItem } from '../../../ui/Menu.tsx'
import { AttachmentList } from '../progress/report/Attachments.tsx'
import type { ViewProps } from '../progress/report/target.ts'
import { ReasonInput, ScoreInput } from './inputs.tsx'
import { scoreWords } from './messages.ts'
import type { EditableScoreColumn, Scoring } from './useScoring.ts'

type RowProps = { row: ScoreRow; scoring: Scoring }

export function ScoreCell({ row, column, scoring }: RowProps & { column: ScoreColumn }) {
  const terms = useMessages(PROGRESS_WORDS)
  const { copied } = useMessages(SCORE_WORDS)
  const label = terms.score[column] + terms.colon + row.text
  return (
    <>
      {column !== 'points' && scoring.mayEdit(column, row) ? (
        <ScoreInput
          label={label}
          value={scoring.scoreIn(row, column)}
          max={row.points}
          place={{ journal: scoring.journal, name: `score ${column} ${row.key}`, label }}
          onSave={(value) => scoring.score(row, column, value)}
        />
      ) : (
        (row[column] ?? '–')
      )}
      {column === 'review' && <small className="soft">{isCopied(row) ? copied : row.reviewer}</small>}
    </>
  )
}

/** Shows nothing unless points were deducted. */
export function DeductionReason({ row, column, scoring }: RowProps & { column: EditableScoreColumn }) {
  const terms = useMessages(PROGRESS_WORDS)
  const words = useMessages(scoreWords)
  const score = scoring.scoreIn(row, column)
  if (score === null || score >= row.points) return null
  return (
    <ReasonInput
      column={terms.score[column]}
      value={row.reasons[column]}
      place={{
        journal: scoring.journal,
        name: `reason ${column} ${row.key}`,
        label: words.reasonOf(terms.score[column]) + ' ' + row.text,
      }}
      isAwaited={scoring.awaitsReason(row, column)}
      onSave={scoring.mayEdit(column, row) ? (text) => scoring.explain(row, column, text) : undefined}
    />
  )
}

type EvidenceProps = ViewProps & { row: ScoreRow; labelOf: ReturnType<typeof reportLabeller> }

export function ScoreEvidence({ row, view, labelOf }: EvidenceProps) {
  const { colon } = useMessages(PROGRESS_WORDS)
  const { evidence } = useMessages(SCORE_WORDS)
  return (
    <>
      {row.reports.map((report) => (
        <p key={report.id} className="soft clamp">
          {evidence + colon + labelOf(report)}
        </p>
      ))}
      {row.files.length > 0 && (
        <AttachmentList files={view.files} attachments={row.files} audience="writers" />
      )}
    </>
  )
}

type MenuProps = RowProps & { onEvidence: () => void; onEdit: () => void }

export function ScoreRowMenu({ row, scoring, onEvidence, onEdit }: MenuProps) {
  const words = useMessages(scoreWords)
  const { evidence } = useMessages(SCORE_WORDS)
  const hasEvidence = row.files.length + row.reports.length > 0
  return (
    <Menu
      trigger={
        <Button variant="icon" aria-label={words.actions(row.text)}>
          <Ellipsis size={18} />
        </Button>
      }
    >
      <MenuItem onClick={onEvidence}>{hasEvidence ? evidence : words.addEvidence}</MenuItem>
      {scoring.mayEdit('points', row) && (
        <>
          <MenuItem onClick={onEdit}>{words.edit}</MenuItem>
          <MenuItem onClick={() => scoring.setRemoved(row, true)}>{words.remove}</MenuItem>
        </>
      )}
    </Menu>
  )
}
