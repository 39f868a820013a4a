import { memo } from 'react'
import { isLate, isOpen } from '../../../shared/progress/due.ts'
import { formatOwners, formatPostponement, formatSpan } from '../../../shared/progress/format.ts'
import type { Work } from '../../../shared/progress/rollUp.ts'
import { today } from '../../lib/dates.ts'
import { dotted, useWords } from './useWords.ts'

type Props = { work: Work; canReport: boolean; onOpen: (target: { work: string }) => void }

export const WorkRow = memo(function WorkRow({ work, canReport, onOpen }: Props) {
  const { words, terms, lang } = useWords()
  const { status, statusReport } = work
  const late = isLate(work, today())
  return (
    <li>
      <button
        type="button"
        className="box padded progress-row"
        aria-haspopup="dialog"
        onClick={() => onOpen({ work: work.key })}
      >
        <span className="progress-main">
          <span>{work.title}</span>
          <small className="soft">
            {late && <span data-progress="late">{terms.late}</span>}
            {!(late && status === 'not-started') && (
              <span data-progress={status}>{terms.status[status]}</span>
            )}
            {dotted(
              formatSpan(work.span, lang),
              formatPostponement(work, lang),
              formatOwners(work, lang),
              terms.origin[work.origin],
              statusReport?.at === null && words.unsent,
            )}
          </small>
          {statusReport?.note && <small className="soft truncate">{statusReport.note}</small>}
        </span>
        <span className="progress-action">{canReport && isOpen(work) ? words.report : words.view}</span>
      </button>
    </li>
  )
})
