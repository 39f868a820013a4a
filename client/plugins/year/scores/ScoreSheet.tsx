import { Plus } from 'lucide-react'
import { useState } from 'react'
import { isCurrentCriterion } from '#shared/plugins/year/progress/scores/criteria.ts'
import { reportLabeller } from '#shared/plugins/year/progress/scores/evidence.ts'
import { SCORE_WORDS } from '#shared/plugins/year/progress/scores/words.ts'
import type { ScoreRow } from '#shared/plugins/year/progress/scoreSheet.ts'
import { PROGRESS_WORDS } from '#shared/plugins/year/progress/words.ts'
import type { ScoreColumn } from '#shared/record/progress/events.ts'
import { useLanguage } from '../../../i18n/language.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { navigate } from '../../../lib/router.ts'
import { Button } from '../../../ui/Button.tsx'
import { ConfirmButton } from '../../../ui/ConfirmDialog.tsx'
import type { ViewProps } from '../progress/report/target.ts'
import { CriterionDialog, type CriterionDraft } from './CriterionDialog.tsx'
import { EvidenceDialog } from './EvidenceDialog.tsx'
import { scoreWords } from './messages.ts'
import { DeductionReason, ScoreEvidence, ScoreRowMenu, ScoreCell } from './rowParts.tsx'
import { ScoreTable } from './ScoreTable.tsx'
import { useScoring } from './useScoring.ts'

const NEW_POINTS = 5

/** 评分表: the committee's own scores, with reasons and evidence. Renders nothing for a plan without a sheet. */
export default function ScoreSheet({ view }: ViewProps) {
  const words = useMessages(scoreWords)
  const terms = useMessages(PROGRESS_WORDS)
  const sheetTerms = useMessages(SCORE_WORDS)
  const labelOf = reportLabeller(view.progress, useLanguage())
  const [edited, setEdited] = useState<CriterionDraft | null>(null)
  const [evidenced, setEvidenced] = useState<ScoreRow | null>(null)
  const { journal, progress } = view
  const scoring = useScoring(view)
  const { mayEdit, scoreIn, score, setRemoved } = scoring
  const sheet = progress.scores
  if (sheet === null) return null

  const add = (group: string): void => setEdited({ text: '', group, points: NEW_POINTS })
  const criteria = progress.baseline.criteria.filter(isCurrentCriterion)
  const unscored = sheet.rows.filter((row) => scoreIn(row, 'self') === null)
  const superseded = sheet.rows.filter(({ key }) => sheet.superseded.includes(key))

  const cell = (row: ScoreRow, column: ScoreColumn) => (
    <ScoreCell row={row} column={column} scoring={scoring} />
  )
  const below = (row: ScoreRow) => (
    <>
      <DeductionReason row={row} column="self" scoring={scoring} />
      <DeductionReason row={row} column="review" scoring={scoring} />
      <ScoreEvidence row={row} view={view} labelOf={labelOf} />
    </>
  )
  const menu = (row: ScoreRow) =>
    mayEdit('self') && (
      <ScoreRowMenu
        row={row}
        scoring={scoring}
        onEvidence={() => setEvidenced(row)}
        onEdit={() => setEdited(row)}
      />
    )
  const groupAction = (group: string) =>
    mayEdit('points') && (
      <Button variant="icon" aria-label={words.addTo(group)} onClick={() => add(group)}>
        <Plus size={18} />
      </Button>
    )

  return (
    <div className="stack spaced">
      {mayEdit('self') && (
        <div className="row">
          <p className="hint score-hint">
            {criteria.some(({ points }) => points === null) && words.evenPoints} {words.hint}
          </p>
          {unscored.length > 0 && (
            <Button onClick={() => unscored.forEach((row) => score(row, 'self', row.points))}>
              {words.fullMarks}
            </Button>
          )}
          {mayEdit('points') && (
            <Button variant="quiet" onClick={() => add('')}>
              <Plus size={16} />
              {words.add}
            </Button>
          )}
        </div>
      )}
      {superseded.length > 0 && superseded.every((row) => mayEdit('points', row)) && (
        <div className="row warning-note">
          <span className="score-hint">{words.superseded(criteria.length)}</span>
          <ConfirmButton
            action={words.replace}
            title={words.replace}
            body={words.replaceBody}
            onConfirm={() => superseded.forEach((row) => setRemoved(row, true))}
          />
        </div>
      )}
      {sheet.rows.length === 0 ? (
        <p className="empty">{words.empty}</p>
      ) : (
        <ScoreTable rows={sheet.rows} cell={cell} below={below} menu={menu} groupAction={groupAction} />
      )}
      {sheet.rows.length > 0 && (
        <div className="row end">
          <Button
            onClick={() => navigate(`/plan/${progress.baseline.current}/materials`, { state: 'file scores' })}
          >
            {words.download}
          </Button>
        </div>
      )}
      {sheet.removed.length > 0 && (
        <details>
          <summary>{terms.noted(sheetTerms.removed, String(sheet.removed.length))}</summary>
          <ul className="list rows">
            {sheet.removed.map((row) => (
              <li key={row.key}>
                <span className="grow clamp">{row.text}</span>
                {mayEdit('points', row) && (
                  <Button variant="quiet" onClick={() => setRemoved(row, false)}>
                    {words.restore}
                  </Button>
                )}
              </li>
            ))}
          </ul>
        </details>
      )}
      {edited && <CriterionDialog journal={journal} row={edited} onClose={() => setEdited(null)} />}
      {evidenced && <EvidenceDialog view={view} row={evidenced} onClose={() => setEvidenced(null)} />}
    </div>
  )
}
