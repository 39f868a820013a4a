import { useEffect, useRef } from 'react'
import { codeOf } from '../../../shared/adoption/code.ts'
import { ballotWords } from './messages/ballot.ts'
import { commonWords } from '../../i18n/common.ts'
import { exportWords } from '../export/messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ExportResult } from '../export/ExportResult.tsx'
import { lastOptions, useExport } from '../export/useExport.ts'
import { StepDialog } from '../../ui/StepDialog.tsx'
import type { RoundDialogProps } from './steps.ts'
import '../export/export.css'

/** Hands over the adopted Word file as it opens. */
export default function DownloadDialog({ session, round, onClose }: RoundDialogProps) {
  const words = useMessages(ballotWords)
  const common = useMessages(commonWords)
  const { working, failed } = useMessages(exportWords)
  const { state, start, requestLink } = useExport(session, session.journal)
  const started = useRef(false)
  useEffect(() => {
    if (started.current) return
    started.current = true
    void start({ ...lastOptions.get(session.plan), format: 'docx', comments: false })
  })
  return (
    <StepDialog title={words.status.adopted} onClose={onClose}>
      <p>
        {words.code} <code className="plan-code">{codeOf(round.fingerprint)}</code>
      </p>
      <p className="soft">{words.codeHint}</p>
      {round.end?.at === null && <p className="warning-note">{words.unsentHint}</p>}
      <div role="status">
        {state.kind === 'working' && <p>{working}</p>}
        {state.kind === 'offline' && <p className="error-note">{common.needsNetwork}</p>}
        {state.kind === 'failed' && <p className="error-note">{failed}</p>}
        {state.kind === 'finished' && (
          <ExportResult result={state} session={session} onLink={() => void requestLink(state)} />
        )}
      </div>
    </StepDialog>
  )
}
