import type { ReportContent } from '../../../../shared/progress/events.ts'
import { formatDay, formatFigure } from '../../../../shared/progress/format.ts'
import { dotted, useWords } from '../useWords.ts'
import type { ProgressView } from '../watchProgress.ts'
import { AttachmentList } from './Attachments.tsx'

type Props = { view: ProgressView; content: ReportContent; namesWork: boolean }

export function ReportBody({ view: { progress, files }, content, namesWork }: Props) {
  const { terms, lang } = useWords()
  const { status, until, value, rating, spent, note, files: attachments = [] } = content
  const goal = progress.goals.find(({ key }) => key === content.goal)
  const result =
    value === undefined ? rating && terms.verdict[rating] : formatFigure(value, goal?.unit ?? null, lang)
  return (
    <div className="prewrap report-body">
      <p>
        {dotted(
          formatDay(content.date, lang),
          namesWork && (content.adds ?? progress.work.find(({ key }) => key === content.work))?.title,
          status && terms.status[status],
          until && terms.until(formatDay(until, lang)),
          goal && result && goal.metric + terms.colon + result,
          spent !== undefined && terms.spent(formatFigure(spent, progress.baseline.currency, lang)),
        )}
      </p>
      {note && <p>{note}</p>}
      {attachments.length > 0 && <AttachmentList files={files} attachments={attachments} />}
    </div>
  )
}
