import { ICalCalendar, type ICalEventData, ICalEventStatus, ICalEventTransparency } from 'ical-generator'
import { type DaySpan, isoDate, nextDay } from '#shared/plan/calendar/days.ts'
import { expandRecurrence, namedRepeats, recurrenceOf } from '#shared/plan/calendar/recurrence.ts'
import { activeSpans, repeatsIn } from '#shared/plan/calendar/repeats.ts'
import { dueDay, itemRanges, type MonthRange, planRange } from '#shared/plan/calendar/spans.ts'
import { withoutLabelled } from '#shared/plan/fields/fields.ts'
import type { Goal, MonthlyItem, Plan } from '#shared/plan/plan.ts'
import { unsaidFields } from '#shared/reading/budget/kept.ts'
import type { Costs, BudgetEntry } from '#shared/reading/budget/total.ts'
import { type Adoption, adoptionLines } from '../adoption.ts'
import { printable } from '../characters.ts'
import { LABELS } from '../labels.ts'
import type { ExportLoss } from '../losses.ts'
import { asidesOf, goalRow, itemRow, type SheetRow } from '../rows.ts'

/** Nothing is added up in a calendar, so every budget is given in words. */
const NO_COSTS: Costs = new Map()

function describe(
  entry: BudgetEntry,
  row: SheetRow,
  { lang, title }: Plan,
  adopted: readonly string[],
): string {
  const { columns, colon } = LABELS[lang]
  const lines = (['target', 'deadline', 'time', 'owners', 'amount', 'notes'] as const)
    .filter((column) => row[column])
    .map((column) => `${columns[column]}${colon}${row[column]}`)
  lines.push(...unsaidFields(entry, lines.join('\n')))
  return [...lines, title ?? '', ...adopted].join('\n').trim()
}

export const createCalendar = (name: string | null | undefined): ICalCalendar =>
  new ICalCalendar({
    prodId: { company: 'Gongni', product: 'Gongni', language: 'ZH' },
    // The library does not escape the name.
    name: printable(name ?? '').replace(/[\s\\;,]+/gu, ' ') || null,
  })

const UTC_ZONE = [
  'BEGIN:VTIMEZONE',
  'TZID:UTC',
  'BEGIN:STANDARD',
  'DTSTART:19700101T000000',
  'TZOFFSETFROM:+0000',
  'TZOFFSETTO:+0000',
  'END:STANDARD',
  'END:VTIMEZONE',
].join('\r\n')

/** RFC 5545 requires at least one component, so a calendar without events gets a time zone. */
export function calendarText(calendar: ICalCalendar): string {
  const text = `${calendar.toString()}\r\n`
  return calendar.length() > 0 ? text : text.replace(/END:VCALENDAR\r\n$/u, `${UTC_ZONE}\r\n$&`)
}

export const allDayEvent = ({ first, last }: DaySpan, stamp: Date): ICalEventData => ({
  stamp,
  allDay: true,
  start: isoDate(first),
  end: isoDate(nextDay(last)),
  transparency: ICalEventTransparency.TRANSPARENT,
})

const firstDays = (spans: readonly DaySpan[] | null): string =>
  (spans ?? []).map(({ first }) => isoDate(first)).join()

/** Monthly items and goal deadlines as all-day events. */
export function writeIcs(
  plan: Plan,
  range: MonthRange,
  planId: string,
  now: Date,
  adoption?: Adoption,
  locale?: string,
): { text: string; losses: ExportLoss[] } {
  const { lang } = plan
  const adopted = adoption ? adoptionLines(adoption, lang, locale) : []
  const calendar = createCalendar(plan.title)
  const losses = new Set<ExportLoss>()
  const counts = new Map<string, number>()
  const addEvent = (
    source: Goal | MonthlyItem,
    summary: string,
    row: SheetRow,
    span: DaySpan,
    rule?: string,
  ): void => {
    // The UID ignores wording and dates, so a second import updates the event.
    const key = `${planId}.${source.block}.${'task' in source ? 'item' : 'goal'}`
    const count = counts.get(key) ?? 0
    counts.set(key, count + 1)
    calendar.createEvent({
      id: `${key}${count}@gongni`,
      ...allDayEvent(span, now),
      repeating: rule ?? null,
      summary: printable(summary),
      description: printable(describe(source, row, plan, adopted)),
      status: 'pending' in source && source.pending ? ICalEventStatus.TENTATIVE : ICalEventStatus.CONFIRMED,
    })
  }

  const rangeOf = itemRanges(plan.monthly, range)
  // In another year than the plan's, the months are placed anew.
  const isMoved = (planRange(plan) ?? range).from !== range.from
  const placed = <T extends Goal | MonthlyItem>(entry: T): T =>
    isMoved ? { ...entry, from: undefined, to: undefined } : entry
  for (const read of plan.monthly) {
    const item = placed(read)
    const spans = activeSpans(item, rangeOf(read))
    if (spans.length === 0) losses.add('undated')
    const notes = [...asidesOf(item), ...(item.doubt ? [LABELS[lang].doubtful] : [])]
    const row = { ...itemRow(item, plan, NO_COSTS), notes: notes.join('\n') }
    const title = item.title || String(row.title)
    for (const span of spans) {
      const named = namedRepeats(item, span)
      // An item with neither `times` nor `from` has one event where no rule fits. So does 每学期, which has no dates.
      const { times, text = '' } = item.recurrence ?? {}
      const isDivided = item.recurrence && (times ?? (item.from && !/[学學]期/u.test(text)))
      const repeats = isDivided ? repeatsIn(item, span) : named
      // Phones misread the rules that would give these days, so each has its own event.
      if (repeats !== null && firstDays(repeats) !== firstDays(expandRecurrence(item, span))) {
        if (named === null && repeats.length > 1) losses.add('exact-days')
        for (const days of repeats) addEvent(item, title, row, days)
        continue
      }
      const repeat = recurrenceOf(item, span)
      if (repeat?.isExact === false) losses.add('exact-days')
      addEvent(
        item,
        title,
        row,
        repeat === null ? span : { first: repeat.first, last: repeat.first },
        repeat?.rule,
      )
    }
  }
  for (const goal of plan.goals) {
    const day = dueDay(placed(goal), range)
    const summary = `${LABELS[lang].due}${LABELS[lang].colon}${withoutLabelled(goal.quote) || goal.quote}`
    const { target = '' } = goal.words ?? {}
    const row = {
      ...goalRow(goal, plan, NO_COSTS),
      target: summary.includes(target) ? '' : target,
      notes: '',
    }
    if (day === null) losses.add('undated')
    else addEvent(goal, summary, row, { first: day, last: day })
  }
  if (calendar.length() === 0) losses.add('no-entries')
  return { text: calendarText(calendar), losses: [...losses] }
}
