import { expectedCount, monthsOfPeriod } from '../../plan/occurrences.ts'
import type { MonthlyItem, Plan } from '../../plan/plan.ts'
import { toSimplified } from '../phrases/toSimplified.ts'
import { inLunarMonths } from './lunarItems.ts'

const knownCounts = new WeakMap<MonthlyItem, MonthlyItem>()

/** A recurring item with how often it is due; the same object as long as item and number are the same. */
function counted(item: MonthlyItem, period: number | null): MonthlyItem {
  const expected = expectedCount(item, period)
  const before = knownCounts.get(item)
  if (before?.expected === expected) return before
  const now = { ...item, expected }
  knownCounts.set(item, now)
  return now
}

type Period = Plan['period']

/** 下半年，工会将继续…, in a plan of that half-year: no time of its own. */
const SPAN = /^(?:今年|\d{4}年)?(?:[上下]半年|第?[一二三四]季度)(?:[，,][^，,。]{0,8})?(?:将|要|继续)/u
const hasNoOwnTime = (
  { source, fixed, months, recurrence, quote }: MonthlyItem,
  all: number | null,
): boolean =>
  source === 'prose' &&
  recurrence === null &&
  months.length === all &&
  SPAN.test(toSimplified(quote)) &&
  !fixed.includes('months')

/** 上半年，工会新建驿站3个, in a plan of the second half-year: what was done before it. */
const EARLIER = /^(?:今年|\d{4}年)?(?:上半年|第?[一二三]季度)/u
const isBefore = ({ source, fixed, months, quote }: MonthlyItem, all: readonly number[]): boolean =>
  source === 'prose' &&
  all.length > 0 &&
  !months.some((month) => all.includes(month)) &&
  EARLIER.test(toSimplified(quote)) &&
  !fixed.includes('months')

const known = new WeakMap<
  readonly MonthlyItem[],
  Pick<Period, 'from' | 'to'> & { dated: readonly MonthlyItem[] }
>()

/** Items with what only the plan's period tells of them; the same array as long as they and the period are the same. */
export function applyPeriod(
  items: readonly MonthlyItem[],
  period: Period,
  isInTable: (item: MonthlyItem) => boolean,
): readonly MonthlyItem[] {
  const { from, to } = period
  const before = known.get(items)
  if (before?.from === from && before.to === to) return before.dated
  const months = monthsOfPeriod(period)
  const span = months?.length ?? null
  const dated = inLunarMonths(items, period, isInTable)
    .filter((item) => !hasNoOwnTime(item, span) && !isBefore(item, months ?? []))
    .map((item) => (item.recurrence === null ? item : counted(item, span)))
  known.set(items, { from, to, dated })
  return dated
}
