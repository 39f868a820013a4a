import { useState } from 'react'
import { Attachment } from '#shared/plan/files/file.ts'
import { MAX_CITED_REPORTS } from '#shared/record/progress/scoreEvents.ts'
import { reportLabeller } from '#shared/plugins/year/progress/scores/evidence.ts'
import { SCORE_WORDS } from '#shared/plugins/year/progress/scores/words.ts'
import type { ScoreRow } from '#shared/plugins/year/progress/scoreSheet.ts'
import { commonWords } from '../../../i18n/common.ts'
import { useLanguage } from '../../../i18n/language.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { FormDialog } from '../../../ui/Dialog.tsx'
import { Checkbox, Field } from '../../../ui/Field.tsx'
import { usePaged } from '../../../ui/usePaged.tsx'
import { AttachmentField, type Picked } from '../progress/report/Attachments.tsx'
import type { ViewProps } from '../progress/report/target.ts'
import { scoreWords } from './messages.ts'

const SEARCH_FROM = 10

type Props = ViewProps & { row: ScoreRow; onClose: () => void }

export function EvidenceDialog({ view, row, onClose }: Props) {
  const words = useMessages(scoreWords)
  const common = useMessages(commonWords)
  const terms = useMessages(SCORE_WORDS)
  const labelOf = reportLabeller(view.progress, useLanguage())
  const [files, setFiles] = useState<Picked[]>(row.files)
  const [reports, setReports] = useState(row.reports.map(({ id }) => id))
  const [isReading, setReading] = useState(false)
  const [search, setSearch] = useState('')
  const all = view.progress.reports
  const { shown, moreButton } = usePaged(all.filter((report) => labelOf(report).includes(search.trim())))
  const run = async (): Promise<void> => {
    for (const { upload } of files) if (upload) await view.files.add(upload)
    view.journal.propose({
      kind: 'score-explained',
      row: row.key,
      files: Attachment.array().parse(files),
      reports,
    })
    onClose()
  }
  return (
    <FormDialog
      title={terms.evidence}
      action={{ label: common.save, run, disabled: isReading }}
      onClose={onClose}
    >
      <p className="soft clamp">{row.text}</p>
      <AttachmentField files={files} isBusy={isReading} onBusy={setReading} onChange={setFiles} />
      <h3>{words.reports}</h3>
      {all.length === 0 && <p className="soft">{words.noReports}</p>}
      {all.length >= SEARCH_FROM && (
        <Field label={words.search} type="search" value={search} onChange={setSearch} />
      )}
      {shown.map((report) => (
        <Checkbox
          key={report.id}
          label={<span className="clamp">{labelOf(report)}</span>}
          checked={reports.includes(report.id)}
          disabled={reports.length >= MAX_CITED_REPORTS && !reports.includes(report.id)}
          onChange={(isCited) =>
            setReports(isCited ? [...reports, report.id] : reports.filter((id) => id !== report.id))
          }
        />
      ))}
      {moreButton}
    </FormDialog>
  )
}
