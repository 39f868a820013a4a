/** Gives goals and items their `from` and `to`: in the year that the text states, or else in the plan's period. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { type DaySpan, isoDate, monthOf, yearOf } from '#shared/plan/calendar/days.ts'
import { recurrenceOf } from '#shared/plan/calendar/recurrence.ts'
import { activeSpans, repeatsOf } from '#shared/plan/calendar/repeats.ts'
import {
  daySpan,
  dueDay,
  itemRanges,
  itemSpans,
  type MonthRange,
  planRange,
} from '#shared/plan/calendar/spans.ts'
import { fieldsIn } from '#shared/plan/fields/fields.ts'
import { cacheByInputs, memoizeWeak } from '#shared/plan/lib/memoize.ts'
import type { Goal, MonthlyItem, Plan } from '#shared/plan/plan.ts'
import type { PlanText } from './blockRun.ts'
import { eventTime } from './items/eventTime.ts'
import { timeInCell } from './phrases/when.ts'
import { isEqualByValue } from './items/readerState.ts'
import { parseTime, type TimeValue, type TimeConventions } from './values/time.ts'
import { timesIn } from './phrases/times.ts'
import { monthsOfSpans, placeDates, yearFrom } from './values/time/placeDates.ts'

type Entry = Goal | MonthlyItem
/** What an entry's dates depend on. `heading` is its month heading, or else the heading above it. */
type Setting = {
  block: Block
  heading: string
  period: MonthRange | null
  /** Where a month without a year lies. */
  range: MonthRange | null
  signedIn: number | null
  conventions: TimeConventions
}

const statesYear = ({ dates }: TimeValue): boolean => dates.some(({ year = 'any' }) => year !== 'any')
/** Whether a time says more than one month and its part do. */
const isExact = ({ dates }: TimeValue): boolean =>
  dates.length > 1 || dates.some(({ months, day, nth }) => months === undefined || (day ?? nth) !== undefined)

/** Null if the year is unknown. */
function place(time: TimeValue, { period, range, signedIn }: Setting): DaySpan[] | null {
  if (range === null) {
    const [first] = time.dates
    const isStated = time.dates.some(
      (date) => typeof date.year === 'number' && (date === first || date.sharesYear),
    )
    return isStated ? placeDates(time.dates, yearFrom(0)) : null
  }
  // A plan that was signed before its year calls that year 明年.
  const base = (statesYear(time) && period) || range
  const year = yearOf(base.from)
  return placeDates(time.dates, base, signedIn !== null && signedIn < year ? year : year + 1)
}

const MAY_HAVE_YEAR = /年|\d{3}/u

/** Under 2028年1月, an entry of January is in that year. */
function underHeading(month: number | null | undefined, setting: Setting): Setting {
  const { heading, conventions } = setting
  const time = MAY_HAVE_YEAR.test(heading)
    ? (timeInCell(heading) ?? timesIn(heading, conventions)[0]?.time)
    : null
  const [span] = (time?.months?.includes(month ?? 0) && statesYear(time) && place(time, setting)) || []
  return span ? { ...setting, range: yearFrom(span.first.month) } : setting
}

/** 时间：8日, under a month. */
const inMonths = (time: TimeValue, months: number[]): TimeValue =>
  time.months === null && months.length === 1 && time.dates.every(({ day }) => day)
    ? { ...time, months, dates: time.dates.map((date) => ({ ...date, months })) }
    : time

/** A schedule may run this many months past its period. */
const OVERHANG = 2

/** An entry's time and its days, which are null if they are unknown; undefined if its words give no time that `fits`. */
function ownTime(
  entry: Entry,
  setting: Setting,
  fits: (time: TimeValue, isField: boolean) => boolean,
): { time: TimeValue; spans: DaySpan[] | null } | undefined {
  const { block, conventions, range, signedIn } = setting
  const words = entry.words?.due ?? ''
  const parsed = parseTime(words, conventions) ?? (block.kind === 'cell' ? timeInCell(words) : null)
  // No part of a value that was kept as words is read.
  if (words !== '' && parsed === null && entry.quote.includes(words)) return undefined
  const field = parsed && 'months' in entry ? inMonths(parsed, entry.months) : parsed
  const isField = field !== null && fits(field, true)
  const inQuote = (text: string): TimeValue | undefined =>
    timesIn(text, conventions).findLast(({ time }) => fits(time, false))?.time
  const time = isField
    ? field
    : (inQuote(entry.quote) ?? ('metric' in entry ? inQuote(sentenceBefore(entry, block)) : undefined))
  if (time === undefined) return undefined
  const spans = place(time, setting)
  // In a sentence of an undated plan, 明年6月 may be in the plan's year or after it.
  const isUnsure =
    time.dates[0]?.year === 'next' &&
    signedIn === null &&
    (spans?.[0]?.first.month ?? 0) > (range?.to ?? 0) + OVERHANG &&
    block.text.includes(words) &&
    !fieldsIn(block.text).some(({ name }) => name === 'due')
  return { time, spans: isUnsure ? null : spans }
}

/** 到2028年底，…: a goal's deadline may stand this far before it. */
const MAX_LEAD = 120
const sentenceBefore = ({ start }: Goal, { text }: Block): string =>
  text
    .slice(Math.max(0, start - MAX_LEAD), start)
    .split('。')
    .at(-1) ?? ''

const isLunar = ({ dates }: TimeValue): boolean => dates.some(({ lunar }) => lunar)

function datedGoal(goal: Goal, outer: Setting): Goal {
  if (goal.fixed.includes('deadline') || (goal.deadline === null && !goal.words?.due)) return goal
  const setting = underHeading(goal.deadline?.month, outer)
  const own = ownTime(goal, setting, (time, isField) =>
    goal.deadline === null
      ? isField && isLunar(time)
      : isEqualByValue(time.deadline, goal.deadline) ||
        (isField && time.months?.at(-1) === goal.deadline.month),
  )
  const day =
    own && (statesYear(own.time) || isExact(own.time))
      ? own.spans?.at(-1)?.last
      : setting.range && dueDay(goal, setting.range)
  if (!day) return goal
  return { ...goal, deadline: goal.deadline ?? { month: monthOf(day.month), part: null }, to: isoDate(day) }
}

/** `expected` is an estimate for daily work, and for weekly work on no named day. Any other is counted. */
function withCount(item: MonthlyItem, range: MonthRange): MonthlyItem {
  const { recurrence, expected } = item
  if (recurrence === null || expected === null || recurrence.every === 'day') return item
  const isEstimate =
    recurrence.every.includes('week') &&
    (recurrence.times ?? recurrence.except) === undefined &&
    !activeSpans(item, range).every((span) => recurrenceOf(item, span)?.isExact)
  return isEstimate ? item : { ...item, expected: repeatsOf(item, range).length || null }
}

function datedItem(item: MonthlyItem, outer: Setting): MonthlyItem {
  const { months, fixed, recurrence } = item
  if (fixed.includes('months') || fixed.includes('part')) return item
  const setting = underHeading(months[0], outer)
  const own = ownTime(item, setting, (time, isField) => {
    if (months.length === 0) return isField && time.months?.length === 0
    return isEqualByValue(isLunar(time) ? monthsOfSpans(place(time, setting) ?? []) : time.months, months)
  })
  const start = own?.spans?.[0]?.first.month
  const range = own === undefined ? setting.range : start === undefined ? null : yearFrom(start)
  if (range === null) return item
  // A festival in the task does not replace the day of its row.
  const isOwn = own && isExact(own.time) && (own.time.time !== null || !/月|[a-z]{3}/u.test(item.time ?? ''))
  const spans =
    (isOwn ? own.spans : null) ??
    (months.length === 0 && recurrence ? [daySpan(range)] : itemSpans(item, range))
  const days = spans.flatMap(({ first, last }) => [isoDate(first), isoDate(last)]).toSorted()
  const [from, to] = [days[0], days.at(-1)]
  if (from === undefined || to === undefined) return item
  return withCount(
    { ...item, ...(own && isLunar(own.time) && { months: monthsOfSpans(spans) }), from, to },
    range,
  )
}

/** The index of each block, and of the block with its heading. The same labels mean the same order of blocks. */
type Places = Map<string, { index: number; headed: number }>
const cachedPlaces = cacheByInputs<Places>()

function placesOf({ blocks, labels }: PlanText): Places {
  const places: Places = new Map()
  let [section, month] = [-1, -1]
  for (const [index, { id, kind, level, months }] of blocks.entries()) {
    if (kind === 'heading' && level !== 0) section = index
    if (labels[index]?.monthHeading) month = index
    if (!places.has(id)) places.set(id, { index, headed: months?.length ? month : section })
  }
  return places
}

/** Memoized, so that a keystroke does not read every heading again. */
const headingWithYear = memoizeWeak(({ text }: Block): string => (MAY_HAVE_YEAR.test(text) ? text : ''))

type Cache<T extends Entry> = WeakMap<T, { key: string; heading: string; from: number | undefined; dated: T }>
const goalCache: Cache<Goal> = new WeakMap()
const itemCache: Cache<MonthlyItem> = new WeakMap()

/** An unchanged entry in an unchanged setting gives the same object. */
export function withDates(plan: Plan, text: PlanText): Plan {
  const { blocks, labels, conventions } = text
  const period = planRange(plan)
  const signedIn = plan.signedOn === null ? null : Number(plan.signedOn.slice(0, 4))
  const key = JSON.stringify([period, signedIn, conventions])
  const places = cachedPlaces(labels, [], () => placesOf(text))
  const dateOnce = <T extends Entry>(
    entry: T,
    range: MonthRange | null,
    cache: Cache<T>,
    date: (entry: T, setting: Setting) => T,
  ): T => {
    const { index = -1, headed = -1 } = places.get(entry.block) ?? {}
    const block = blocks[index]
    if (block === undefined) return entry
    const heading =
      (block.kind === 'heading' && eventTime(blocks, index)?.line) ||
      labels[headed]?.monthHeading ||
      (blocks[headed] ? headingWithYear(blocks[headed]) : '')
    const cached = cache.get(entry)
    if (cached?.key === key && cached.heading === heading && cached.from === range?.from) return cached.dated
    const dated = date(entry, { block, heading, period, range, signedIn, conventions })
    cache.set(entry, { key, heading, from: range?.from, dated })
    return dated
  }
  const rangeOf = period && itemRanges(plan.monthly, period)
  return {
    ...plan,
    goals: plan.goals.map((goal) => dateOnce(goal, period, goalCache, datedGoal)),
    monthly: plan.monthly.map((item) => dateOnce(item, rangeOf?.(item) ?? null, itemCache, datedItem)),
  }
}
