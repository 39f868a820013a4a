import { useMemo } from 'react'
import { buildReport } from '../../../shared/consultation/report.ts'
import { ReportFormat } from '../../../shared/export/formats.ts'
import { renderDocument } from '../../../shared/render/render.ts'
import { StepDialog } from '../../ui/StepDialog.tsx'
import type { PlanProps } from '../adoption/steps.ts'
import { commonWords } from '../../i18n/common.ts'
import { consultationWords } from './messages.ts'
import { exportWords } from '../export/messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ExportResult } from '../export/ExportResult.tsx'
import { useDiscussion } from '../export/useDiscussion.ts'
import { useExport } from '../export/useExport.ts'
import { usePaged } from '../../ui/usePaged.tsx'
import '../export/export.css'
import './consultation.css'

function Downloads({ session }: PlanProps) {
  const { formats } = useMessages(consultationWords)
  const { needsNetwork } = useMessages(commonWords)
  const { working, failed } = useMessages(exportWords)
  const { state, start, requestLink } = useExport(session, session.journal)
  return (
    <>
      <p className="step-line">
        {ReportFormat.options.map((format) => (
          <button
            key={format}
            type="button"
            className="plain"
            onClick={() => void start({ format, report: 'consultation' })}
          >
            {formats[format]}
          </button>
        ))}
      </p>
      <div role="status">
        {state.kind === 'working' && <p>{working}</p>}
        {state.kind === 'offline' && <p className="error-note">{needsNetwork}</p>}
        {state.kind === 'failed' && <p className="error-note">{failed}</p>}
        {state.kind === 'finished' && (
          <ExportResult result={state} session={session} onLink={() => void requestLink(state)} />
        )}
      </div>
    </>
  )
}

/** 征求意见采纳情况表 on screen, with its downloads. */
export default function ReportDialog({ session, onClose }: PlanProps & { onClose: () => void }) {
  const { doc, journal } = session
  const words = useMessages(consultationWords)
  const discussion = useDiscussion(journal)
  const document = useMemo(() => renderDocument(doc), [doc])
  const { summary, columns, rows } = useMemo(
    () => buildReport(doc, document, discussion),
    [doc, document, discussion],
  )
  const { shown, moreButton } = usePaged(rows)
  return (
    <StepDialog title={words.report} wide onClose={onClose}>
      <Downloads session={session} />
      <div className="consultation-report" lang={document.lang}>
        {summary.map((line) => (
          <p key={line}>{line}</p>
        ))}
        {rows.length > 0 && (
          <table>
            <thead>
              <tr>
                {columns.map((column) => (
                  <th key={column} scope="col">
                    {column}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {shown.map((row) => (
                <tr key={row[0]}>
                  {columns.map((column, index) => (
                    <td key={column} data-label={column}>
                      {row[index]}
                    </td>
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
        )}
      </div>
      {moreButton}
    </StepDialog>
  )
}
