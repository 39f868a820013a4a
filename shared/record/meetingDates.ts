/** The order of the dates that a meeting's papers print (RULES V11). Stored events are never checked. */
import { dayAt, isoDate } from '#shared/plan/calendar/days.ts'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import { currentRound, type Round } from './adoption/rounds.ts'
import { heldMeetingDates, isWithin } from './dates.ts'
import type { SubjectEventBody, PlanState } from './subject.ts'

type State = Pick<PlanState, 'consultation' | 'meeting' | 'publicity' | 'rounds'>

/** The time zone in which a day begins first, in milliseconds ahead of UTC. */
const EARLIEST_ZONE_MS = 14 * 3_600_000

const dateAt = (time: number): string => isoDate(dayAt(time))

/** `round` is the meeting's own, unless it is still to be opened. */
function orderFault(state: State, date: string, round: Round | null, now: number): RefusalCode | null {
  const { consultation, publicity, rounds } = state
  const { possible } = heldMeetingDates(dateAt(now + EARLIEST_ZONE_MS))
  // A date that is itself wrong must not block a right one.
  const isSound = (day: string | null | undefined): day is string => !!day && isWithin(day, possible)
  const index = round === null ? rounds.length : rounds.findIndex(({ id }) => id === round.id)
  const { began } = consultation
  if (began !== null && began.rounds <= index && isSound(began.day) && date < began.day)
    return 'date-before-consultation'
  const days = rounds.map(({ end }) => end?.date)
  const { page } = publicity
  const later = [...days.slice(index + 1), page && dateAt(page.at + page.utcOffset * 60_000)]
  const isOutOfOrder =
    days.slice(0, index).some((day) => isSound(day) && date < day) ||
    later.some((day) => isSound(day) && date > day)
  return isOutOfOrder ? 'date-out-of-order' : null
}

const noticeFault = (
  date: string | null | undefined,
  notice: string | null | undefined,
): RefusalCode | null => (date && notice && date < notice ? 'date-before-notice' : null)

/** Why the event would put the meeting's dates in an impossible order, or null. */
export function meetingDateFault(state: State, body: SubjectEventBody, now: number): RefusalCode | null {
  const current = currentRound(state.rounds)
  const { noticeDate } = state.meeting
  if (body.kind === 'meeting-recorded' || body.kind === 'tally-entered')
    return orderFault(state, body.tally.date, current, now) ?? noticeFault(body.tally.date, noticeDate)
  if (body.kind === 'meeting-corrected') {
    const round = state.rounds.find(({ id }) => id === body.round)
    const { date } = body.changes
    if (round === undefined || date === undefined || date === round.end?.date) return null
    // The notice's date is that of the latest meeting.
    return orderFault(state, date, round, now) ?? noticeFault(date, round === current ? noticeDate : null)
  }
  if (body.kind !== 'meeting-planned') return null
  const { date, noticeDate: notice } = body.details
  if (!date && !notice) return null
  const heldOn = current?.end?.date ?? current?.tally?.date
  return (
    (date && !heldOn ? orderFault(state, date, current, now) : null) ??
    noticeFault(
      heldOn ?? (date === undefined ? state.meeting.date : date),
      notice === undefined ? noticeDate : notice,
    )
  )
}
