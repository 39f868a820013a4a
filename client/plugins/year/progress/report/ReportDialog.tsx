import { useState } from 'react'
import type { EventId } from '#shared/plan/ids.ts'
import { isShared } from '#shared/record/audience.ts'
import { mayReport } from '#shared/record/progress.ts'
import type { Audience, ReportContent } from '#shared/record/progress/events.ts'
import { formatChange, formatWhenAsWritten } from '#shared/plugins/year/progress/format.ts'
import { commonWords } from '../../../../i18n/common.ts'
import { useMessages } from '../../../../i18n/messages.ts'
import { today } from '../../../../lib/dates.ts'
import { Button } from '../../../../ui/Button.tsx'
import { FormDialog } from '../../../../ui/Dialog.tsx'
import { RestoredHint } from '../../../../ui/RestoredHint.tsx'
import { useDraft } from '../../../../ui/useDraft.ts'
import { useMe } from '../../../../ui/useMe.ts'
import { AudienceField } from './AudienceField.tsx'
import { dotted, useWords } from '../useWords.ts'
import { AttachmentField, type Picked } from './Attachments.tsx'
import {
  type ReportChanges,
  type ReportDraft,
  reportContentOf,
  reportDraftOf,
  sendReport,
  typedReportWords,
} from './draft.ts'
import { lacksAnswer } from './GoalFields.tsx'
import { firstKey, newReport, reportToReopen } from './newReport.ts'
import { OccurrenceField } from './OccurrenceField.tsx'
import { ExpenseFields, ReportFields } from './ReportFields.tsx'
import { ReportList } from './ReportList.tsx'
import { findRow, type ReportTarget, type ViewProps } from './target.ts'

type Props = ViewProps & {
  target: ReportTarget
  /** What the server refused, to be changed and sent again. */
  refused?: ReportContent
  onSent?: (report: EventId) => void
  onClose: () => void
}

/** A new report's first values, and the report that is changed instead. */
type Start = { fresh: ReportContent; corrects: string | undefined }

/** The changes, and the start that they were made to. */
type Typed = Start & { changes: ReportChanges }

const isExpense = ({ status, adds, goal, sentence, participants, honour, spent }: ReportContent): boolean =>
  spent !== undefined && (status ?? adds ?? goal ?? sentence ?? participants ?? honour) === undefined

/** A new report, expense or correction, with the earlier reports on the same row. Finished work reopens its report. */
export function ReportDialog({ view, target, refused, onSent, onClose }: Props) {
  const me = useMe()
  const { words, terms, lang } = useWords()
  const common = useMessages(commonWords)
  const { progress } = view
  const row = findRow(progress, target.key)
  const start = (key: string | undefined, mayReopen: boolean): Start => {
    if (row === undefined || key === undefined) return { fresh: { date: today() }, corrects: target.corrects }
    // An arrangement as a whole takes any number of reports.
    const once = row.occurrences.length > 1 ? row.occurrences.find((one) => one.key === key) : row
    const reopened = mayReopen && once && !row.goal ? reportToReopen(once, me) : undefined
    return { fresh: newReport(progress, row, key), corrects: target.corrects ?? reopened?.id }
  }
  // These are fixed on opening: a colleague's action must not take away what is being typed.
  const [first] = useState(() =>
    start(row && row.key === target.key ? firstKey(row) : (target.key ?? row?.key), !refused),
  )
  const [canReport] = useState(!view.isVoid && mayReport(me.role, view.stage))
  const kept = useDraft<Typed>(view.journal, {
    name: ['report', target.key, target.corrects, refused?.date].join(),
    label: row?.title ?? (target.corrects ? words.correcting : words.addSpending),
    initial: { ...first, changes: {} },
    words: (typed) => typedReportWords(typed.changes),
    basis: (typed) =>
      [progress.state.reports.get(typed.corrects ?? '') ?? [], row?.reports ?? []]
        .flat()
        .map(reportContentOf),
    source: progress.state.reports.get(first.corrects ?? '')?.id,
    isOpen: canReport,
  })
  const { fresh, corrects, changes } = kept.value
  const [picked, setPicked] = useState<Picked[] | null>(null)
  const [chosenAudience, setAudience] = useState<Audience | null>(null)
  const [isReading, setReading] = useState(false)
  const [correction, setCorrection] = useState<ReportTarget | null>(null)
  if (correction) return <ReportDialog view={view} target={correction} onClose={() => setCorrection(null)} />

  // As it stands now, so that saving does not bring back what was erased or withdrawn below.
  const stored = progress.state.reports.get(corrects ?? '')
  const original = stored?.withdrawn && !target.corrects ? undefined : stored
  const isReopened = original !== undefined && !target.corrects
  const earlier = refused ?? original
  const hasSentence = !(earlier ? isExpense(earlier) : target.key === undefined)
  const named = hasSentence ? row : undefined
  const base = earlier ? reportDraftOf(named, earlier, progress.baseline.lang) : fresh
  // The sentence of work that was done must not outlast its cancellation.
  const isSameStatus = (changes.status ?? base.status) === base.status
  const draft: ReportDraft = { ...base, ...(!isSameStatus && { sentence: undefined }), ...changes }
  const files: Picked[] = picked ?? earlier?.files ?? []
  const audience = chosenAudience ?? (earlier?.files?.length && isShared(earlier) ? 'everyone' : 'writers')

  const close = kept.closing(onClose)
  const run = async (): Promise<void> => {
    const attached = files.length > 0 ? { files, audience } : { files: undefined, audience: undefined }
    for (const { upload } of files) if (upload) await view.files.add(upload)
    const id = sendReport(view, named, { ...draft, ...attached }, original?.id)
    onSent?.(id)
    close()
  }
  const change = (fields: ReportChanges): void =>
    kept.set({ fresh, corrects, changes: { ...changes, ...fields } })
  /** Turns to another time of the row, or to a report of its own. What was typed stays. */
  const restart = (key: string, mayReopen: boolean): void => {
    if (row && (refused || target.corrects))
      return change({ ...newReport(progress, row, key), until: undefined })
    const { status: _status, date: _date, asPlanned: _asPlanned, until: _until, ...typed } = changes
    kept.set({ ...start(key, mayReopen && picked === null), changes: typed })
    setPicked(picked?.filter(({ upload }) => upload) ?? null)
  }
  const { status, note, sentence, participants, honour, spent } = draft
  const isEmpty =
    (status ?? note ?? sentence ?? participants ?? honour ?? draft.goal ?? spent ?? files[0]) === undefined
  const goal = findRow(progress, draft.goal)?.goal
  const action = {
    label: original ? common.save : words.submit,
    run,
    disabled: isReading || isEmpty || Boolean(goal && lacksAnswer(progress, goal, draft)),
  }
  const reports = row?.reports ?? []
  const history = (reports.length > 0 || !canReport) && (
    <ReportList
      view={view}
      reports={reports}
      namesWork={row?.kind === 'goal'}
      editing={original?.id}
      onOpen={setCorrection}
    />
  )
  const isHistoryFirst = !isReopened && !row?.goal && (row?.status === 'done' || row?.status === 'cancelled')
  const subject = row?.occurrences.find(({ key }) => key === draft.work) ?? row
  const Fields = hasSentence ? ReportFields : ExpenseFields
  return (
    <FormDialog
      help="progress"
      title={row?.title ?? (original ? words.correcting : words.addSpending)}
      {...(canReport && { action })}
      onClose={close}
    >
      {row && (
        <div className="soft report-about">
          {dotted(
            formatWhenAsWritten(row, lang),
            row.goal ? terms.verdict[row.goal.verdict] : terms.status[row.status],
            formatChange(row, lang),
          )}
          {[row, ...row.merged].map(
            ({ key, quote }) => !row.title.includes(quote.replace(/[。.]$/u, '')) && <p key={key}>{quote}</p>,
          )}
        </div>
      )}
      {isHistoryFirst && history}
      {canReport && (
        <>
          <RestoredHint isRestored={kept.isRestored} />
          {row && (
            <OccurrenceField row={row} value={draft.work ?? row.key} onChange={(key) => restart(key, true)} />
          )}
          {isReopened && (
            <p className="note tone-neutral row between nowrap progress-sent">
              {words.reopened}{' '}
              <Button onClick={() => restart(fresh.work ?? '', false)}>{words.another}</Button>
            </p>
          )}
          <Fields
            key={original?.id}
            progress={progress}
            row={row}
            draft={draft}
            stored={original}
            onChange={change}
          />
          {status && draft.date < (subject?.statusReport?.date ?? '') && (
            <p className="warning-note">{words.superseded}</p>
          )}
          <AttachmentField files={files} isBusy={isReading} onBusy={setReading} onChange={setPicked} />
          {files.length > 0 && (
            <AudienceField
              value={audience}
              mayShare={(original?.author ?? me.user.id) === me.user.id}
              onChange={setAudience}
            />
          )}
        </>
      )}
      {!isHistoryFirst && history}
    </FormDialog>
  )
}
