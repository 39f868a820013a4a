import { isLate } from '#shared/plugins/year/progress/due.ts'
import { formatOwners, formatPostponement, formatSpan } from '#shared/plugins/year/progress/format.ts'
import type { Work } from '#shared/plugins/year/progress/rows.ts'
import { today } from '../../../lib/dates.ts'
import type { ReportTarget } from './report/target.ts'
import { dotted, useWords } from './useWords.ts'

type Props = { work: Work; onTick: (work: Work) => void; onOpen: (target: ReportTarget) => void }

/** Due work on Home. Its box reports it as done, and its name opens the full report. */
export function DueRow({ work, onTick, onOpen }: Props) {
  const { words, terms, lang } = useWords()
  const { key, title, span, status, statusReport } = work
  const unreported = isLate(work, today()) ? terms.status.unreported : words.tickHint
  return (
    <li className="due-row">
      <label>
        <input
          type="checkbox"
          aria-label={terms.status.done + terms.colon + title}
          checked={false}
          // The second click of a double click would tick the row that moves up.
          onChange={({ nativeEvent }) =>
            (nativeEvent instanceof UIEvent && nativeEvent.detail > 1) || onTick(work)
          }
        />
      </label>
      <button type="button" aria-haspopup="dialog" onClick={() => onOpen({ key })}>
        <span>{title}</span>{' '}
        <span className="hint">
          {dotted(
            span !== null && formatSpan(span, lang),
            formatOwners(work, lang),
            statusReport === null ? unreported : formatPostponement(work, lang) || terms.status[status],
          )}
        </span>
      </button>
    </li>
  )
}
