import { type ReactNode, useState } from 'react'
import { isLate } from '#shared/plugins/year/progress/due.ts'
import { formatOwners, formatSpan } from '#shared/plugins/year/progress/format.ts'
import { awaitsDate, type YearEntry, statusOf } from '#shared/plugins/year/view/entries.ts'
import { monthWords } from '../../../features/months/messages.ts'
import { dotted, useWords } from '../progress/useWords.ts'
import { yearWords } from './messages.ts'

export type Display = {
  /** Whether progress is shown. A draft's work lacks no report. */
  isTracked: boolean
  today: string
  /** Chinese festivals say nothing about an English plan. */
  hasFestivals: boolean
  /** The length at which a list is cut off. */
  limit: number
  /** Takes the key of a row or an occurrence. */
  onOpen: (key: string) => void
}

/** Rows that one click on 还有 N 项 adds. */
const PAGE_SIZE = 100

export function LimitedList<T>({
  items,
  limit,
  render,
}: {
  items: readonly T[]
  limit: number
  render: (item: T) => ReactNode
}) {
  const { lang } = useWords()
  const [extra, setExtra] = useState(0)
  const count = limit + extra
  return (
    <ul className="list year-list" data-long={items.length > limit || undefined}>
      {items.slice(0, count).map(render)}
      {items.length > count && (
        <li className="year-more">
          <button type="button" onClick={() => setExtra(extra + PAGE_SIZE)}>
            {monthWords[lang].rest(items.length - count)}
          </button>
        </li>
      )}
    </ul>
  )
}

/** Most entries cover exactly their lane, so their dates would add nothing. */
const hasOwnDates = ({ span, work }: YearEntry): boolean =>
  span !== null &&
  (span.first === span.last || span.first.slice(0, 7) !== span.last.slice(0, 7) || Boolean(work?.item?.time))

export function EntryList({ entries, display }: { entries: readonly YearEntry[]; display: Display }) {
  const { terms, lang } = useWords()
  const { isTracked, today, limit, onOpen } = display
  const badge = ({ work, goal }: YearEntry): ReactNode => {
    if (goal)
      return (
        goal.verdict !== 'unreported' && (
          <small data-progress={goal.verdict}>{terms.verdict[goal.verdict]}</small>
        )
      )
    const status = statusOf(work)
    return (
      (status !== 'unreported' || isLate(work, today)) && (
        <small data-progress={status}>{terms.status[status]}</small>
      )
    )
  }
  const formatMove = ({ key, row }: YearEntry): string | undefined => {
    const from = row.moves.find((move) => move.key === key || move.key === row.key)?.from
    return from ? yearWords[lang].plannedFor(formatSpan(from, lang)) : undefined
  }
  const render = (entry: YearEntry): ReactNode => (
    <li key={entry.key}>
      <button type="button" className="year-entry" onClick={() => onOpen(entry.key)}>
        {entry.goal && <small data-progress="goal">{terms.column.goal}</small>}
        {isTracked && badge(entry)}
        {entry.title}{' '}
        <small className="soft">
          {dotted(
            awaitsDate(entry) ? terms.undated : hasOwnDates(entry) && formatSpan(entry.span, lang),
            formatOwners(entry, lang),
            formatMove(entry),
            entry.work?.origin === 'unplanned' && terms.origin.unplanned,
          )}
        </small>
      </button>
    </li>
  )
  return <LimitedList items={entries} limit={limit} render={render} />
}
