import { type ReactNode, useRef } from 'react'
import type { UserId } from '#shared/plan/ids.ts'
import { mayCorrect, mayReport } from '#shared/record/progress.ts'
import type { Report } from '#shared/record/progress/state.ts'
import { usePaged } from '../../../../ui/usePaged.tsx'
import { dotted, useWords } from '../useWords.ts'
import { useMe } from '../../../../ui/useMe.ts'
import { useUserNames } from '../../../../ui/useNames.ts'
import { Button } from '../../../../ui/Button.tsx'
import { ConfirmButton } from '../../../../ui/ConfirmDialog.tsx'
import { EraseButton } from '../../../../features/erasure/EraseButton.tsx'
import { OverlapButtons, RepeatNote } from './RepeatNote.tsx'
import { ReportBody } from './ReportBody.tsx'
import type { ListProps } from './target.ts'

const PAGE_SIZE = 30

type Props = ListProps & {
  reports: readonly Report[]
  namesWork?: boolean
  /** The report whose fields are open. */
  editing?: string | undefined
}

const isErasable = ({ at, note, sentence, honour, files, correctedBy }: Report): boolean =>
  at !== null && Boolean(note || sentence || honour || files?.length || correctedBy)

/** Newest first. */
export function ReportList({ view, reports, namesWork = true, editing, onOpen }: Props) {
  const me = useMe()
  const { words } = useWords()
  const container = useRef<HTMLDivElement>(null)
  const repeats = new Map(view.progress.repeats.map((one) => [one.report.id, one]))
  const noteOn = (report: Report): ReactNode => {
    const repeat = repeats.get(report.id)
    if (repeat) return <RepeatNote view={view} repeat={repeat} />
    return report.overlap === 'more' && <OverlapButtons view={view} report={report} />
  }
  const { shown, moreButton } = usePaged(
    reports.toReversed().map((one) => repeats.get(one.id)?.report ?? one),
    PAGE_SIZE,
  )
  // A program is on no roster.
  const names = useUserNames(
    view.journal,
    reports.map(({ author }) => author),
  )
  const nameOf = (user?: UserId) =>
    view.roster.find(({ id }) => id === user)?.name ?? (user && names.get(user)) ?? ''
  return (
    <div ref={container} tabIndex={-1}>
      {reports.length === 0 && <p className="soft">{words.noReports}</p>}
      <ul className="list stack gap-2 spaced">
        {shown.map((report) => (
          <li key={report.id} className="box padded">
            <ReportBody view={view} content={report} namesWork={namesWork} />
            {noteOn(report)}
            <div className="row">
              <small className="soft grow">
                {dotted(
                  nameOf(report.author),
                  report.correctedBy && words.corrected,
                  report.correctedBy !== report.author && nameOf(report.correctedBy),
                  report.at === null && words.unsent,
                )}
              </small>
              {isErasable(report) && mayCorrect(me.user.id, me.role, report) && (
                <EraseButton journal={view.journal} item={report.id} focusAfter={container} />
              )}
              {!view.isVoid && mayReport(me.role, view.stage) && mayCorrect(me.user.id, me.role, report) && (
                <>
                  {report.id !== editing && (
                    <Button onClick={() => onOpen({ corrects: report.id })}>{words.correct}</Button>
                  )}
                  <ConfirmButton
                    action={words.withdraw}
                    title={words.withdrawAsk}
                    body={words.withdrawBody}
                    focusAfter={container}
                    onConfirm={() =>
                      void view.journal.propose({ kind: 'report-withdrawn', report: report.id })
                    }
                  />
                </>
              )}
            </div>
          </li>
        ))}
      </ul>
      {moreButton}
    </div>
  )
}
