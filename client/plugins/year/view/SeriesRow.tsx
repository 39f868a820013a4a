import { type MonthIndex, monthOf } from '#shared/plan/calendar/days.ts'
import { parseDate } from '#shared/plan/calendar/spans.ts'
import { isOpenWork } from '#shared/plugins/year/progress/due.ts'
import { formatOwners, formatSpan } from '#shared/plugins/year/progress/format.ts'
import { countWork } from '#shared/plugins/year/progress/rollUp.ts'
import type { Work } from '#shared/plugins/year/progress/rows.ts'
import { statusOf } from '#shared/plugins/year/view/entries.ts'
import type { MonthRow, Series } from '#shared/plugins/year/view/layout.ts'
import { dotted, useWords } from '../progress/useWords.ts'
import type { Display } from './EntryList.tsx'

type Props = { series: Series; months: readonly MonthRow[]; display: Display }

/** The occurrence that stands for a month: the first that is open, or else one that was done. */
const representative = (work: readonly Work[]): Work | undefined =>
  work.find(isOpenWork) ?? work.findLast(({ status }) => status === 'done') ?? work[0]

/** Months per line, as in year.css. */
const COLUMNS = 12

/** Work that is due once a quarter or term may be done in any of its months. */
const lastMonth = ({ span, due }: Work, month: MonthIndex): MonthIndex =>
  span?.first.endsWith('-01') && due === span.last ? parseDate(due).month : month

/** A standing arrangement: a count for each month or, if it is daily or weekly, one bar. */
export function SeriesRow({ series, months, display: { isTracked, onOpen } }: Props) {
  const { terms, lang } = useWords()
  const { row } = series
  const { title, item } = row
  const isContinuous = item?.recurrence?.every === 'day' || item?.recurrence?.every === 'week'
  const frequency = item?.recurrence?.text ?? ''
  return (
    <li className="year-series">
      <span className="year-entry">
        {title}{' '}
        <small className="soft">
          {dotted(!title.includes(frequency) && frequency, formatOwners(row, lang))}
        </small>
      </span>
      <div className="year-counts">
        {isContinuous && (
          <button
            type="button"
            className="year-bar"
            data-progress={row.status}
            title={title}
            onClick={() => onOpen(row.key)}
          >
            {dotted(formatSpan(row.span, lang), isTracked && terms.status[row.status])}
          </button>
        )}
        {!isContinuous &&
          months.map(({ month }, index) => {
            const occurrences = series.months.get(month) ?? []
            const work = representative(occurrences)
            if (work === undefined) return null
            const { done, total } = countWork(occurrences)
            const last = lastMonth(work, month)
            const column = index % COLUMNS
            const names = [...new Set([month, last])].map((one) => terms.month(monthOf(one)).slice(0, 3))
            const status = statusOf(work)
            return (
              <button
                key={month}
                type="button"
                style={{ gridColumn: `${column + 1} / span ${Math.min(last - month + 1, COLUMNS - column)}` }}
                data-progress={status}
                title={dotted(title, isTracked && terms.status[status])}
                onClick={() => onOpen(work.key)}
              >
                {names.join('–')} <b>{isTracked ? `${done}/${total}` : `×${total}`}</b>
              </button>
            )
          })}
      </div>
    </li>
  )
}
