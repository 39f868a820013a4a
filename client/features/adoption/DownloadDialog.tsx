import { useEffect, useRef } from 'react'
import { codeOf } from '#shared/record/adoption/code.ts'
import { ballotWords } from './messages/ballot.ts'
import { useMessages } from '../../i18n/messages.ts'
import { lastOptions } from '../export/planFile.ts'
import { useExport } from '../export/useExport.ts'
import type { RoundDialogProps } from './steps.ts'
import { FormDialog } from '../../ui/Dialog.tsx'
import { ExportStatus } from '../export/ExportStatus.tsx'

/** Hands over the adopted Word file as it opens. */
export default function DownloadDialog({ session, round, onClose }: RoundDialogProps) {
  const words = useMessages(ballotWords)

  const exporter = useExport(session, session.journal)
  const started = useRef(false)
  useEffect(() => {
    if (started.current) return
    started.current = true
    void exporter.start({ ...lastOptions.get(session.plan), format: 'docx', comments: false })
  })
  return (
    <FormDialog title={words.status.adopted} onClose={onClose}>
      <p>
        {words.code} <code className="plan-code">{codeOf(round.fingerprint)}</code>
      </p>
      <p className="soft">{words.codeHint}</p>
      {round.end?.at === null && <p className="warning-note">{words.unsentHint}</p>}
      <div role="status">
        <ExportStatus exporter={exporter} session={session} />
      </div>
    </FormDialog>
  )
}
