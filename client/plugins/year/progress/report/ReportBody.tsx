import { monthOf } from '#shared/plan/calendar/days.ts'
import { parseDate } from '#shared/plan/calendar/spans.ts'
import type { ReportContent } from '#shared/record/progress/events.ts'
import { formatReportDay } from '#shared/plugins/year/progress/format.ts'
import { PROGRESS_WORDS } from '#shared/plugins/year/progress/words.ts'
import { exactFigure } from '../../../../i18n/readings.ts'
import type { Language } from '../../../../i18n/language.ts'
import { dotted, useWords } from '../useWords.ts'
import type { ProgressView } from '../watchProgress.ts'
import { AttachmentList } from './Attachments.tsx'
import { findRow } from './target.ts'

type Props = { view: ProgressView; content: ReportContent; namesWork: boolean }

/** Only the month, if nobody entered the day. */
export const formatReportDate = ({ date, asPlanned }: ReportContent, lang: Language): string =>
  asPlanned ? PROGRESS_WORDS[lang].month(monthOf(parseDate(date).month)) : formatReportDay(date, lang)

export function ReportBody({ view: { progress, files }, content, namesWork }: Props) {
  const { words, terms, lang } = useWords()
  const {
    status,
    until,
    value,
    outOf,
    rating,
    participants,
    honour,
    spent,
    note,
    sentence,
    files: attachments = [],
  } = content
  const goal = findRow(progress, content.goal)?.goal
  const result =
    value === undefined
      ? rating && terms.verdict[rating]
      : outOf === undefined
        ? exactFigure(value, goal?.unit ?? null)
        : terms.complied(value, outOf)
  return (
    <div className="prewrap report-body">
      <p>
        {dotted(
          formatReportDate(content, lang),
          namesWork && (findRow(progress, content.work) ?? content.adds)?.title,
          status && terms.status[status],
          until && terms.until(formatReportDay(until, lang)),
          participants !== undefined && words.people(participants),
          honour,
          goal && result && goal.title + terms.colon + result,
          spent !== undefined && terms.spent(exactFigure(spent, progress.baseline.currency)),
        )}
      </p>
      {note && !sentence?.includes(note) && <p>{note}</p>}
      {sentence && <p>{sentence}</p>}
      {attachments.length > 0 && (
        <AttachmentList files={files} attachments={attachments} audience={content.audience} />
      )}
    </div>
  )
}
