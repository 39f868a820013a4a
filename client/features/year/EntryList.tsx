import { type ReactNode, useState } from 'react'
import { isLate } from '../../../shared/progress/due.ts'
import { formatOwners, formatSpan } from '../../../shared/progress/format.ts'
import type { GoalProgress, Work } from '../../../shared/progress/rollUp.ts'
import type { Entry } from '../../../shared/year/entries.ts'
import { monthWords } from '../months/messages.ts'
import { dotted, useWords } from '../progress/useWords.ts'

export type Display = {
  /** Whether progress is shown. A draft's work is never late. */
  isTracked: boolean
  today: string
  /** The length at which a list is cut off. */
  limit: number
  onOpen: (target: { work?: Work; goal?: GoalProgress }) => void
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
const hasOwnDates = ({ span, work }: Entry): boolean =>
  span !== null &&
  (span.first === span.last || span.first.slice(0, 7) !== span.last.slice(0, 7) || Boolean(work?.item?.time))

export function EntryList({ entries, display }: { entries: readonly Entry[]; display: Display }) {
  const { terms, lang } = useWords()
  const { isTracked, today, limit, onOpen } = display
  const badge = ({ work, goal }: Entry): ReactNode => {
    if (goal)
      return (
        goal.verdict !== 'unreported' && (
          <small data-progress={goal.verdict}>{terms.verdict[goal.verdict]}</small>
        )
      )
    if (isLate(work, today)) return <small data-progress="late">{terms.late}</small>
    return (
      work.status !== 'not-started' && <small data-progress={work.status}>{terms.status[work.status]}</small>
    )
  }
  const render = (entry: Entry): ReactNode => (
    <li key={entry.key}>
      <button type="button" className="year-entry" onClick={() => onOpen(entry)}>
        {entry.goal && <small data-progress="goal">{terms.column.goal}</small>}
        {isTracked && badge(entry)}
        {entry.title}{' '}
        <small className="soft">
          {dotted(
            hasOwnDates(entry) && formatSpan(entry.span, lang),
            formatOwners(entry, lang),
            entry.work && terms.origin[entry.work.origin],
          )}
        </small>
      </button>
    </li>
  )
  return <LimitedList items={entries} limit={limit} render={render} />
}
