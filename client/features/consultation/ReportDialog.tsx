import { useMemo } from 'react'
import { buildReport } from '../../../shared/consultation/report.ts'
import { ReportFormat } from '../../../shared/export/formats.ts'
import { renderDocument } from '../../../shared/render/render.ts'
import type { PlanProps } from '../adoption/steps.ts'
import { consultationWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { useDiscussion } from '../export/useDiscussion.ts'
import { useExport } from '../export/useExport.ts'
import { usePaged } from '../../ui/usePaged.tsx'
import { Button } from '../../ui/Button.tsx'
import { FormDialog } from '../../ui/Dialog.tsx'
import { ExportStatus } from '../export/ExportStatus.tsx'

import './consultation.css'

function Downloads({ session }: PlanProps) {
  const { formats } = useMessages(consultationWords)

  const exporter = useExport(session, session.journal)
  return (
    <>
      <p className="row">
        {ReportFormat.options.map((format) => (
          <Button key={format} onClick={() => void exporter.start({ format, report: 'consultation' })}>
            {formats[format]}
          </Button>
        ))}
      </p>
      <div role="status">
        <ExportStatus exporter={exporter} session={session} />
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
    <FormDialog title={words.report} wide onClose={onClose}>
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
    </FormDialog>
  )
}
