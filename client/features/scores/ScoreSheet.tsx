import { Ellipsis, Plus } from 'lucide-react'
import { useState } from 'react'
import { mayReport, mayScore } from '#shared/record/progress.ts'
import type { ScoreColumn } from '#shared/record/progress/events.ts'
import type { Progress } from '#shared/record/progress/rollUp.ts'
import { isCurrent } from '#shared/record/progress/scores/criteria.ts'
import { reportLabeller } from '#shared/record/progress/scores/evidence.ts'
import { isCopied, SCORE_WORDS } from '#shared/record/progress/scores/words.ts'
import type { ScoreRow } from '#shared/record/progress/scoreSheet.ts'
import { PROGRESS_WORDS } from '#shared/record/progress/words.ts'
import { exportApi } from '#shared/wire/routes/exports.ts'
import { call } from '../../api/call.ts'
import { NetworkError } from '../../api/errors.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { isOnline } from '../../lib/online.ts'
import { loadNow } from '../../lib/prefetch.ts'
import { isInAppBrowser, openDownload, saveAsFile } from '../../lib/saveAsFile.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { Button } from '../../ui/Button.tsx'
import { ConfirmButton } from '../../ui/ConfirmDialog.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { Menu, MenuItem } from '../../ui/Menu.tsx'
import { useMe } from '../../ui/useMe.ts'
import { useTask } from '../../ui/useTask.ts'
import { AttachmentList } from '../progress/report/Attachments.tsx'
import type { ViewProps } from '../progress/report/target.ts'
import { CriterionDialog, type CriterionDraft } from './CriterionDialog.tsx'
import { EvidenceDialog } from './EvidenceDialog.tsx'
import { Reason, ScoreInput } from './inputs.tsx'
import { scoreWords } from './messages.ts'
import { ScoreList } from './ScoreList.tsx'

type Column = 'self' | 'review'
type Scoring = {
  /** A deduction that is not saved yet. */
  waiting: (row: ScoreRow, column: Column) => number | undefined
  score: (row: ScoreRow, column: Column, value: number | null) => void
  explain: (row: ScoreRow, column: Column, reason: string) => void
}

/** Holds a deduction back until it has a reason. The record accepts one without, as released programs send it. */
function useScoring(journal: Pick<Journal, 'propose'>): Scoring {
  const [held, setHeld] = useState<Record<string, number | undefined>>({})
  const waiting: Scoring['waiting'] = ({ key }, column) => held[`${column} ${key}`]
  const hold = ({ key }: ScoreRow, column: Column, value?: number): void =>
    setHeld((now) => ({ ...now, [`${column} ${key}`]: value }))
  const save = (row: ScoreRow, column: Column, value: number | null): void => {
    hold(row, column)
    void journal.propose({ kind: 'score-entered', row: row.key, column, value })
  }
  return {
    waiting,
    score: (row, column, value) =>
      value !== null && value < row.points && row.reasons[column] === ''
        ? hold(row, column, value)
        : save(row, column, value),
    explain(row, column, reason) {
      const field = column === 'self' ? 'reason' : 'reviewReason'
      void journal.propose({ kind: 'score-explained', row: row.key, [field]: reason })
      const value = waiting(row, column)
      if (value !== undefined) save(row, column, value)
    },
  }
}

async function downloadSheet(progress: Progress): Promise<void> {
  if (isInAppBrowser() && isOnline()) {
    const body = { format: 'docx', report: 'scores' } as const
    const { path } = await call(exportApi.createLink, { params: { plan: progress.baseline.current }, body })
    return openDownload(path)
  }
  const writer = await loadNow(() => import('#shared/documents/papers/scoreSheet.ts'))
  if (writer === null) throw new NetworkError()
  const file = await writer.writeScoreSheet(progress)
  if (file) saveAsFile(file.name, file.bytes, file.mediaType)
}

const NEW_POINTS = 5

/** 评分表: the committee's own scores, with reasons and evidence. Renders nothing for a plan without a sheet. */
export default function ScoreSheet({ view }: ViewProps) {
  const { role } = useMe()
  const words = useMessages(scoreWords)
  const terms = useMessages(PROGRESS_WORDS)
  const sheetTerms = useMessages(SCORE_WORDS)
  const labelOf = reportLabeller(view.progress, useLanguage())
  const [edited, setEdited] = useState<CriterionDraft | null>(null)
  const [evidenced, setEvidenced] = useState<ScoreRow | null>(null)
  const { journal, progress } = view
  const { waiting, score, explain } = useScoring(journal)
  const download = useTask()
  const sheet = progress.scores
  if (sheet === null) return null

  const may = (column: ScoreColumn, row?: ScoreRow) =>
    !view.isVoid && mayReport(role, view.stage) && mayScore(role, column, row)
  const setRemoved = (row: string, removed: boolean): void =>
    void journal.propose({ kind: 'criterion-changed', row, removed })
  const add = (group: string): void => setEdited({ text: '', group, points: NEW_POINTS })
  const criteria = progress.baseline.criteria.filter(isCurrent)
  const unscored = sheet.rows.filter((row) => (waiting(row, 'self') ?? row.self) === null)
  const superseded = sheet.rows.filter(({ key }) => sheet.superseded.includes(key))

  const cell = (row: ScoreRow, column: ScoreColumn) => (
    <>
      {column !== 'points' && may(column, row) ? (
        <ScoreInput
          label={terms.score[column] + terms.colon + row.text}
          value={waiting(row, column) ?? row[column]}
          max={row.points}
          onSave={(value) => score(row, column, value)}
        />
      ) : (
        (row[column] ?? '–')
      )}
      {column === 'review' && (
        <small className="soft">{isCopied(row) ? sheetTerms.copied : row.reviewer}</small>
      )}
    </>
  )
  const reason = (row: ScoreRow, column: 'self' | 'review') =>
    (waiting(row, column) ?? row[column] ?? row.points) < row.points && (
      <Reason
        column={terms.score[column]}
        value={row.reasons[column]}
        isAwaited={waiting(row, column) !== undefined}
        onSave={may(column, row) ? (text) => explain(row, column, text) : undefined}
      />
    )
  const below = (row: ScoreRow) => (
    <>
      {reason(row, 'self')}
      {reason(row, 'review')}
      {row.reports.map((report) => (
        <p key={report.id} className="soft clamp">
          {sheetTerms.evidence + terms.colon + labelOf(report)}
        </p>
      ))}
      {row.files.length > 0 && (
        <AttachmentList files={view.files} attachments={row.files} audience="writers" />
      )}
    </>
  )
  const menu = (row: ScoreRow) =>
    may('self') && (
      <Menu
        trigger={
          <Button variant="icon" aria-label={words.actions(row.text)}>
            <Ellipsis size={18} />
          </Button>
        }
      >
        <MenuItem onClick={() => setEvidenced(row)}>
          {row.files.length + row.reports.length > 0 ? sheetTerms.evidence : words.addEvidence}
        </MenuItem>
        {may('points', row) && <MenuItem onClick={() => setEdited(row)}>{words.edit}</MenuItem>}
        {may('points', row) && <MenuItem onClick={() => setRemoved(row.key, true)}>{words.remove}</MenuItem>}
      </Menu>
    )
  const groupAction = (group: string) =>
    may('points') && (
      <Button variant="icon" aria-label={words.addTo(group)} onClick={() => add(group)}>
        <Plus size={18} />
      </Button>
    )

  return (
    <div className="stack spaced">
      {may('self') && (
        <div className="row">
          <p className="hint score-hint">
            {criteria.some(({ points }) => points === null) && words.evenPoints} {words.hint}
          </p>
          {unscored.length > 0 && (
            <Button onClick={() => unscored.forEach((row) => score(row, 'self', row.points))}>
              {words.fullMarks}
            </Button>
          )}
          {may('points') && (
            <Button variant="quiet" onClick={() => add('')}>
              <Plus size={16} />
              {words.add}
            </Button>
          )}
        </div>
      )}
      {superseded.length > 0 && superseded.every((row) => may('points', row)) && (
        <div className="row warning-note">
          <span className="score-hint">{words.superseded(criteria.length)}</span>
          <ConfirmButton
            action={words.replace}
            title={words.replace}
            body={words.replaceBody}
            onConfirm={() => superseded.forEach(({ key }) => setRemoved(key, true))}
          />
        </div>
      )}
      {sheet.rows.length === 0 ? (
        <p className="empty">{words.empty}</p>
      ) : (
        <ScoreList rows={sheet.rows} cell={cell} below={below} menu={menu} groupAction={groupAction} />
      )}
      {sheet.rows.length > 0 && (
        <div className="row end">
          <ErrorNote error={download.error} />
          <Button aria-busy={download.isRunning} onClick={() => download.run(() => downloadSheet(progress))}>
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
                {may('points', row) && (
                  <Button variant="quiet" onClick={() => setRemoved(row.key, false)}>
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
