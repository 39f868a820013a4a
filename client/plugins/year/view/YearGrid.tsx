import { memo } from 'react'
import { type MonthIndex, monthOf, yearOf } from '#shared/plan/calendar/days.ts'
import { parseDate } from '#shared/plan/calendar/spans.ts'
import type { Lane, YearLayout } from '#shared/plugins/year/view/layout.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { monthWords } from '../../../features/months/messages.ts'
import { yearWords } from './messages.ts'
import { festivalDays } from '../../../features/months/festivalDays.ts'
import { useWords } from '../progress/useWords.ts'
import { type Display, EntryList, LimitedList } from './EntryList.tsx'
import { SeriesRow } from './SeriesRow.tsx'

const MonthHeader = memo(function MonthHeader({
  index,
  hasFestivals,
}: {
  index: MonthIndex
  hasFestivals: boolean
}) {
  const words = useMessages(monthWords)
  const [year, month] = [yearOf(index), monthOf(index)]
  return (
    <th scope="row">
      {words.yearMonth(year, month)}
      {hasFestivals &&
        festivalDays({ year, month }).map(({ festival, day }) => (
          <small key={festival}>{words.festival(festival, day, month)}</small>
        ))}
    </th>
  )
})

/** Percent of the table's width that the lanes share. */
const LANES_WIDTH = 83

/** Fuller lanes get more room. */
function laneWidths({ months, lanes: used }: YearLayout): string[] {
  const count = (lane: Lane): number => months.reduce((total, { lanes }) => total + lanes[lane].length, 0)
  const weights = used.map((lane) => Math.min(4, Math.sqrt(count(lane)) || 1))
  const sum = weights.reduce((total, weight) => total + weight)
  return weights.map((weight) => `${(LANES_WIDTH * weight) / sum}%`)
}

export function YearGrid({ layout, display }: { layout: YearLayout; display: Display }) {
  const { months, lanes: used, recurring, undated } = layout
  const { words } = useWords()
  const { lane: laneNames } = useMessages(yearWords)
  const headings = useMessages(monthWords)
  const widths = laneWidths(layout)
  const now = parseDate(display.today).month
  return (
    <>
      <table className="year-grid">
        <thead>
          <tr>
            <th scope="col">{words.month}</th>
            {used.map((lane, index) => (
              <th key={lane} scope="col" style={{ width: widths[index] }}>
                {laneNames[lane]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {months.map(({ month, lanes }) => (
            <tr key={month} aria-current={month === now ? 'date' : undefined}>
              <MonthHeader index={month} hasFestivals={display.hasFestivals} />
              {used.map((lane) => (
                <td key={lane} data-lane={used.length > 1 || lane !== 'whole' ? laneNames[lane] : undefined}>
                  {lanes[lane].length > 0 && <EntryList entries={lanes[lane]} display={display} />}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {recurring.length > 0 && (
        <section className="year-group">
          <h2>{headings.recurring}</h2>
          <LimitedList
            items={recurring}
            limit={display.limit}
            render={(series) => (
              <SeriesRow key={series.row.key} series={series} months={months} display={display} />
            )}
          />
        </section>
      )}
      {undated.length > 0 && (
        <section className="year-group">
          <h2>{headings.undated}</h2>
          <EntryList entries={undated} display={display} />
        </section>
      )}
    </>
  )
}
