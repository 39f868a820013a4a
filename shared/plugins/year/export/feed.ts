import { ICalEventStatus } from 'ical-generator'
import { isoDate, nextDay } from '#shared/plan/calendar/days.ts'
import { parseDate } from '#shared/plan/calendar/spans.ts'
import type { UserId } from '#shared/plan/ids.ts'
import type { Baseline, DateSpan } from '#shared/record/progress/baseline.ts'
import { formatSpan } from '../progress/format.ts'
import { hull } from '../progress/occurrences.ts'
import type { Progress } from '../progress/rollUp.ts'
import { PROGRESS_WORDS } from '../progress/words.ts'
import { awaitsDate, yearEntriesOf, type YearEntry, filterEntries } from '../view/entries.ts'
import { printable } from '#shared/documents/export/characters.ts'
import { LABELS } from '#shared/documents/export/labels.ts'
import { allDayEvent, calendarText, createCalendar } from '#shared/documents/export/calendar/ics.ts'

export type FeedPlan = { progress: Progress; isDraft: boolean }
/** With a `person`, the feed has only their work. `url` is the server's public address. */
export type FeedOptions = { person: { id: UserId; calendarName: string } | null; url: string; now: Date }

const REFRESH_SECONDS = 3600

function summaryOf(entry: YearEntry, { lang }: Baseline): string {
  const { title, work, span } = entry
  const { status, colon, noted, undated } = PROGRESS_WORDS[lang]
  if (awaitsDate(entry)) return noted(status.postponed, undated) + colon + title
  // The event marks only the first of the days on which a recurring task may be done.
  const name =
    work?.item?.recurrence && span?.first !== span?.last ? noted(title, formatSpan(span, lang)) : title
  if (work?.status === 'not-started') return name
  return `${work ? status[work.status] : LABELS[lang].due}${colon}${name}`
}

/** Leaves out what reports say: calendar services keep a copy of the feed. */
function describe({ work, owners }: YearEntry, { lang, title }: Baseline, series: DateSpan | null): string {
  const { column, colon, separator } = PROGRESS_WORDS[lang]
  return [
    work?.item && `${column.when}${colon}${formatSpan(series ?? work.span, lang)}`,
    // The title may be shorter than the plan's words, and a new day overrides the time that they give.
    work?.item && work.item.task !== work.title && !work.retimed && work.item.task,
    !work?.retimed && work?.item?.time,
    owners.length > 0 && `${column.owners}${colon}${owners.map(({ name }) => name).join(separator)}`,
    title,
  ]
    .filter(Boolean)
    .join('\n')
}

function statusOf(entry: YearEntry, isDraft: boolean): ICalEventStatus {
  const { work } = entry
  if (work?.status === 'cancelled') return ICalEventStatus.CANCELLED
  const isPending = work?.item?.pending && work.status === 'not-started'
  return isDraft || isPending || awaitsDate(entry) ? ICalEventStatus.TENTATIVE : ICalEventStatus.CONFIRMED
}

/** The days of a daily arrangement share an event, unless they were reported on or moved. */
function eventKey({ key, work }: YearEntry): string {
  const isPlainDay = work?.item?.recurrence?.every === 'day' && work.reports.length === 0 && !work.retimed
  return isPlainDay && work.item ? `${work.item.key}.daily.${work.status}` : key
}

/** Written here because the library ends a rule at a time of day, which an all-day event must not have. */
function dailyRule(days: readonly YearEntry[], { first, last }: DateSpan): string {
  const included = new Set(days.map(({ span }) => span?.first))
  const exclude: string[] = []
  for (let day = parseDate(first); isoDate(day) <= last; day = nextDay(day))
    if (!included.has(isoDate(day))) exclude.push(isoDate(day))
  const lines = [`RRULE:FREQ=DAILY;UNTIL=${last}`, ...exclude.map((day) => `EXDATE;VALUE=DATE:${day}`)]
  return lines.join('\n').replaceAll('-', '')
}

/** Other recurring work has an event per occurrence, because each can be done, moved or cancelled on its own. */
export function writeFeed(plans: readonly FeedPlan[], { person, url, now }: FeedOptions): string {
  const calendar = createCalendar(person?.calendarName ?? plans[0]?.progress.baseline.title).ttl(
    REFRESH_SECONDS,
  )
  for (const { progress, isDraft } of plans) {
    const { baseline } = progress
    const entries = filterEntries(yearEntriesOf(progress), [], { owner: person?.id ?? '', section: '' })
      // The title of work that a report adds is that report's words.
      .filter(({ work }) => !work || !progress.state.reports.has(work.key))
    for (const [key, days] of Map.groupBy(entries, eventKey)) {
      const [entry] = days
      const whole = hull(days)
      if (!entry?.span || whole === null) continue
      const first = parseDate(entry.span.first)
      // Otherwise a monthly meeting without a stated day would fill every day of the year.
      const last = entry.work?.item?.recurrence ? first : parseDate(entry.span.last)
      calendar.createEvent({
        ...allDayEvent({ first, last }, now),
        id: `${baseline.root}.${key.replaceAll('@', '.')}@gongni`,
        repeating: days.length > 1 ? dailyRule(days, whole) : null,
        summary: printable(summaryOf(entry, baseline)),
        description: printable(describe(entry, baseline, days.length > 1 ? whole : null)),
        status: statusOf(entry, isDraft),
        url: `${url}/plan/${baseline.root}/year`,
      })
    }
  }
  return calendarText(calendar)
}
