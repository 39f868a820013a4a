/** Whether what a text states can be true beside an entry's value: the two are equal, or one includes the other. */
import { type DaySpan, includesDays } from '#shared/plan/calendar/days.ts'
import type { MonthRange } from '#shared/plan/calendar/spans.ts'
import type { FieldName } from '#shared/plan/fields/fields.ts'
import { times } from '#shared/plan/numbering/numerals.ts'
import type { Amount, Goal } from '#shared/plan/plan.ts'
import { sum } from '#shared/plan/lib/sum.ts'
import { timesPaid } from '../../reader/sums.ts'
import type { Reading } from '../../reader/entries.ts'
import {
  currencyKey,
  HAS_CURRENCY,
  isWholeYear,
  parseTime,
  placeDates,
  type Quantity,
  type TimeValue,
  type TimeConventions,
} from '../../reader/values.ts'
import type { Statement } from './statements.ts'

/** An entry, with the words of its values. */
export type Valued = { entry: Reading; shown: Record<FieldName, string>; isTimeEntered: boolean }
/** `range` is where a date without a year lies. */
export type Setting = { range: MonthRange; conventions: TimeConventions }

function bounds({ comparator, value, valueMax }: Amount): [low: number, high: number] {
  if (comparator === '<=') return [Number.MIN_VALUE, value]
  return [value, comparator === '>=' ? Infinity : (valueMax ?? value)]
}

function isSameSum(stated: Amount, own: Amount): boolean {
  if (stated.unit !== '' && own.unit !== '' && currencyKey(stated.unit) !== currencyKey(own.unit))
    return false
  const [[low, high], [ownLow, ownHigh]] = [bounds(stated), bounds(own)]
  // Two limits that differ are two budgets.
  if (stated.comparator === own.comparator) return low === ownLow && high === ownHigh
  return low <= ownHigh && ownLow <= high
}

/** A rate agrees with a total that it comes to. If nothing says how often it is paid, any whole number of times will do. */
function isRateOf(
  rate: Amount,
  total: Amount,
  entry: Reading,
  all: readonly Statement[],
  { range }: Setting,
): boolean {
  const per = rate.per ?? ''
  const paid = 'task' in entry ? timesPaid(entry, per, range) : null
  const figures = all.flatMap((one) => (one.field === 'target' && !one.isGoal ? one.quantity : []))
  const ofUnit = figures.filter(({ unit }) => unit?.startsWith(per))
  // "Six members at $150 a head" counts in another word than its rate.
  const others = figures.filter(({ unit }) => unit !== null && !HAS_CURRENCY.test(unit))
  const stated = (ofUnit.length > 0 ? ofUnit : others).flatMap(({ value }) => value ?? [])
  const counts = paid === null ? stated : [paid]
  return (counts.length > 0 ? counts : [Math.max(1, Math.round(total.value / rate.value))]).some((count) =>
    isSameSum(
      { ...rate, value: times(rate.value, count), valueMax: rate.valueMax && times(rate.valueMax, count) },
      total,
    ),
  )
}

function agreesWithBudget(
  stated: Amount,
  entry: Reading,
  all: readonly Statement[],
  setting: Setting,
): boolean {
  const own = entry.amount
  if (!own) return stated.value === 0
  if (stated.per !== undefined && own.per === undefined) return isRateOf(stated, own, entry, all, setting)
  if (stated.per === undefined && own.per !== undefined) return isRateOf(own, stated, entry, all, setting)
  const parts = all.flatMap((one) => (one.field === 'budget' && one.role === 'sum' ? one.amount : []))
  const addsUp =
    parts.length > 1 && parts.includes(stated) && sum(parts.map(({ value }) => value)) === own.value
  return addsUp || isSameSum(stated, own)
}

/** A figure in another unit counts something else, unless it would be the target but for the field. */
function agreesWithTarget(
  stated: Statement & { field: 'target' },
  goal: Goal,
  all: readonly Statement[],
): boolean {
  const isEqual = ({ value, valueMax }: Quantity): boolean =>
    value === goal.value && valueMax === goal.valueMax
  const figures = all.filter((one) => one.field === 'target')
  // In 从80%提高到90% the other figure is the starting point.
  if (
    figures.some(
      ({ quantity }) => isEqual(quantity) && (goal.value !== null || quantity.comparator === goal.comparator),
    )
  )
    return true
  const isInUnit = ({ quantity, isGoal }: typeof stated): boolean =>
    !isGoal && (goal.unit === null || quantity.unit === goal.unit)
  return stated.isGoal ? figures.some(isInUnit) : !isInUnit(stated)
}

const monthsOf = (entry: Reading): readonly number[] =>
  'task' in entry ? entry.months : entry.deadline?.month ? [entry.deadline.month] : []

/** 8日 and 下旬 lie in the entry's months. Null if the time has no days in the calendar. */
function daysOf({ months, dates }: TimeValue, entry: Reading, { range }: Setting): DaySpan[] | null {
  const own = [...monthsOf(entry)]
  if (months !== null) return placeDates(dates, range)
  return own.length === 0
    ? null
    : placeDates(
        dates.map((date) => ({ ...date, months: own })),
        range,
      )
}

const isWithin = (inner: readonly number[], outer: readonly number[]): boolean =>
  inner.every((month) => outer.includes(month))

function agreesWithTime(
  stated: TimeValue,
  { entry, shown, isTimeEntered }: Valued,
  setting: Setting,
): boolean {
  // A year dates no work within the plan.
  if (stated.dates.every(isWholeYear)) return true
  const own = parseTime(shown.due, setting.conventions)
  // Nobody can tell whether a date is 学期末.
  if (own === null && isTimeEntered) return false
  // Work that was moved to 全年 has lost its date.
  if (own?.dates.every(isWholeYear)) return !isTimeEntered
  // 年底 and 上半年 are deadlines without a month.
  const span = 'metric' in entry && entry.deadline?.month === null ? entry.deadline.part : undefined
  if (span && span === stated.deadline?.part) return true
  const [months, ownMonths] = [stated.months ?? [], own?.months ?? monthsOf(entry)]
  if (ownMonths.length === 0) return false
  // Nobody can tell whether a day is 五一前夕.
  if (own?.time && stated.dates.some(({ isFestival, qualifier }) => isFestival && qualifier)) return false
  const [days, ownDays] = [daysOf(stated, entry, setting), own && daysOf(own, entry, setting)]
  if (days && ownDays && (includesDays(days, ownDays) || includesDays(ownDays, days))) return true
  // Adjacent months of a list are separate spans, so lists are compared by their months.
  const isComparable = days?.length === 1 && ownDays?.length === 1
  return !isComparable && (isWithin(months, ownMonths) || isWithin(ownMonths, months))
}

const spaced = (name: string): string => (/\p{Script=Han}/u.test(name) ? name : ` ${name.toLowerCase()} `)

/** Dev agrees with Dev Patel, and 女工委 with 女工委员会, but Jo not with John. */
function isSameName(one: string, other: string): boolean {
  return spaced(one).includes(spaced(other)) || spaced(other).includes(spaced(one))
}

/** `all` are the statements about the entry, for a rate's count and a sum's parts. */
export function statementAgrees(
  statement: Statement,
  valued: Valued,
  all: readonly Statement[],
  setting: Setting,
): boolean {
  const { entry, shown } = valued
  if (statement.words === shown[statement.field]) return true
  switch (statement.field) {
    case 'target':
      return 'metric' in entry && agreesWithTarget(statement, entry, all)
    case 'due':
      return statement.readings.some((time) => agreesWithTime(time, valued, setting))
    case 'frequency': {
      const [stated, own] = [statement.recurrence, 'task' in entry ? entry.recurrence : null]
      if (statement.count !== undefined) return 'task' in entry && entry.expected === statement.count
      // 每三周一次 has no typed value, so only its words can agree.
      if (stated === null) return shown.frequency.includes(statement.words)
      return stated.every === own?.every && (stated.times ?? own.times ?? 1) === (own.times ?? 1)
    }
    case 'owners':
      return entry.owners.some((name) => isSameName(name, statement.words))
    case 'budget':
      return agreesWithBudget(statement.amount, entry, all, setting)
  }
}
