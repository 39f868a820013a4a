import { useState } from 'react'
import type { EventId } from '../../../../shared/plan/ids.ts'
import { isOpen } from '../../../../shared/progress/due.ts'
import { ReportContent } from '../../../../shared/progress/events.ts'
import { formatSpan } from '../../../../shared/progress/format.ts'
import type { Work } from '../../../../shared/progress/rollUp.ts'
import { mayReport } from '../../../../shared/record/progress.ts'
import { today } from '../../../lib/dates.ts'
import { dotted, useWords } from '../useWords.ts'
import { useMe } from '../../../ui/useMe.ts'
import { FormDialog } from '../../../ui/Dialog.tsx'
import { AttachmentField, type Picked } from './Attachments.tsx'
import { ReportFields } from './ReportFields.tsx'
import { ReportList } from './ReportList.tsx'
import type { Target, ViewProps } from './target.ts'

type Props = ViewProps & { target: Target; onSent?: (report: EventId) => void; onClose: () => void }

/** Open work starts as done, so that the usual report takes one more tap. A note on finished work sets no status. */
function newDraft({ adds, goal }: Target, work: Work | undefined): ReportContent {
  const date = today()
  if (adds) return { date, status: 'done', adds: { title: '', section: null, unplanned: true } }
  return { date, goal, work: work?.key, status: work && isOpen(work) ? 'done' : undefined }
}

/** A new report or a correction, with the earlier reports on the same work or goal. */
export function ReportDialog({ view, target, onSent, onClose }: Props) {
  const me = useMe()
  const { words, terms, lang } = useWords()
  const { progress, journal } = view
  const work = progress.work.find(({ key }) => key === target.work)
  const goal = progress.goals.find(({ key }) => key === target.goal)
  // Both are fixed on opening: a colleague's action must not take away what is being typed.
  const [original] = useState(() => progress.reports.find(({ id }) => id === target.corrects))
  const [canReport] = useState(mayReport(me.role, view.stage))
  const [draft, setDraft] = useState<ReportContent>(original ?? newDraft(target, work))
  const [files, setFiles] = useState<Picked[]>(original?.files ?? [])
  const [isReading, setReading] = useState(false)
  const [correction, setCorrection] = useState<Target | null>(null)
  if (correction) return <ReportDialog view={view} target={correction} onClose={() => setCorrection(null)} />

  const run = async (): Promise<void> => {
    const content = ReportContent.parse({ ...draft, files: files.length > 0 ? files : undefined })
    for (const { upload } of files) if (upload) await view.files.add(upload)
    const id = journal.propose(
      original
        ? { kind: 'report-corrected', report: original.id, content }
        : { kind: 'progress-reported', content },
    )
    onSent?.(id)
    onClose()
  }
  const isEmpty = (draft.status ?? draft.note ?? draft.goal ?? draft.spent ?? files[0]) === undefined
  const lacksRating =
    !draft.rating && progress.goals.some(({ key, measure }) => key === draft.goal && measure === 'rating')
  const action = {
    label: original ? words.save : words.submit,
    run,
    disabled: isReading || isEmpty || lacksRating,
  }
  const reports = (work ?? goal)?.reports ?? []
  const history = (reports.length > 0 || !canReport) && (
    <ReportList view={view} reports={reports} namesWork={!work} onOpen={setCorrection} />
  )
  const isFinished = work !== undefined && !isOpen(work)
  const title = original
    ? words.correcting
    : target.adds
      ? words.addWork
      : draft.work
        ? words.report
        : words.addSpending
  return (
    <FormDialog title={work?.title ?? goal?.quote ?? title} {...(canReport && { action })} onClose={onClose}>
      {work && <p className="soft">{dotted(formatSpan(work.span, lang), terms.status[work.status])}</p>}
      {isFinished && history}
      {canReport && (
        <>
          <ReportFields
            progress={progress}
            draft={draft}
            onChange={(change) => setDraft({ ...draft, ...change })}
          />
          {draft.status && draft.date < (work?.statusReport?.date ?? '') && (
            <p className="warning-note">{words.superseded}</p>
          )}
          <AttachmentField files={files} isBusy={isReading} onBusy={setReading} onChange={setFiles} />
        </>
      )}
      {!isFinished && history}
    </FormDialog>
  )
}
