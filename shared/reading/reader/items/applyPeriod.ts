/** The steps of reading items that need the plan's period. Unchanged input gives the same objects. */
import { timesPerInterval } from '#shared/plan/calendar/namedDays.ts'
import { lunarMonths } from '#shared/plan/calendar/lunar.ts'
import { expectedCount, monthsOfPeriod } from '#shared/plan/calendar/occurrences.ts'
import { cacheByInputs } from '#shared/plan/lib/memoize.ts'
import type { Month, MonthlyItem, Plan } from '#shared/plan/plan.ts'
import { isMarked } from '#shared/plan/blocks/readAs.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { parseTime } from '../values/time.ts'

type Period = Plan['period']
type ItemTest = (item: MonthlyItem) => boolean

const cachedWithMonths = cacheByInputs<MonthlyItem>()

/**
 * 中秋前走访: gives an undated item the month of its lunar festival in the period (RULES R10). If there is none,
 * an item found in prose is dropped.
 */
function resolveLunarDate(item: MonthlyItem, period: Period, isKept: ItemTest): MonthlyItem[] {
  const { months, recurrence, festival, fixed, source, quote } = item
  if (months.length > 0 || recurrence !== null || fixed.includes('months')) return [item]
  const due = item.words?.due
  // A time that the author cleared, or that is kept as words, is not the festival's.
  if (due !== undefined && !due.includes(festival ?? due)) return [item]
  // Its own time (中秋节前, 全年) counts before a festival in its task, and gives its dates later.
  if (source === 'block' && parseTime(due ?? '')?.months) return [item]
  const resolved = festival === null ? [] : lunarMonths(quote, period)
  if (resolved.length > 0) return [cachedWithMonths(item, resolved, () => ({ ...item, months: resolved }))]
  // A field makes an item, even one that gives no month.
  const hasWords = festival === null && item.words !== undefined
  return source === 'prose' && !hasWords && !isMarked(item) && !isKept(item) ? [] : [item]
}

const cachedWithCount = cacheByInputs<MonthlyItem>()

/** Adds how many times a recurring item is due in the period. */
function withExpectedCount(item: MonthlyItem, period: readonly Month[] | null): MonthlyItem {
  const { recurrence } = item
  const isKept = (month: Month): boolean => !recurrence?.except?.includes(month)
  const months = item.months.filter(isKept)
  const length = item.months.length > 0 ? null : (period?.filter(isKept).length ?? null)
  const expected = expectedCount({ months, recurrence }, length, timesPerInterval(item))
  return cachedWithCount(item, [expected], () => ({ ...item, expected }))
}

const GENERAL_INTENT =
  /^(?:今年|\d{4}年)?(?:[上下]半年|第?[一二三四]季度)(?:[，,][^，,。]{0,8})?(?:将|要|继续)/u

/** 下半年，工会将继续…, in a plan for that half-year: an opening statement, not a dated task. */
const restatesPeriod = (
  { source, fixed, months, recurrence, quote }: MonthlyItem,
  periodLength: number | null,
): boolean =>
  source === 'prose' &&
  recurrence === null &&
  months.length === periodLength &&
  GENERAL_INTENT.test(toSimplified(quote)) &&
  !fixed.includes('months')

const EARLY_YEAR_PART = /^(?:今年|\d{4}年)?(?:上半年|第?[一二三]季度)/u

/** 上半年，工会新建驿站3个, in a plan for the second half-year: past work. */
const precedesPeriod = ({ source, fixed, months, quote }: MonthlyItem, period: readonly number[]): boolean =>
  source === 'prose' &&
  period.length > 0 &&
  !months.some((month) => period.includes(month)) &&
  EARLY_YEAR_PART.test(toSimplified(quote)) &&
  !fixed.includes('months')

const cachedResult = cacheByInputs<readonly MonthlyItem[]>()

export function applyPeriod(
  items: readonly MonthlyItem[],
  period: Period,
  isInTable: ItemTest,
  hasOwnField: ItemTest,
): readonly MonthlyItem[] {
  return cachedResult(items, [period.from, period.to], () => {
    const months = monthsOfPeriod(period)
    const length = months?.length ?? null
    return items
      .flatMap((item) => resolveLunarDate(item, period, (one) => isInTable(one) || hasOwnField(one)))
      .filter(
        (item) =>
          isMarked(item) ||
          (!restatesPeriod(item, length) && !precedesPeriod(item, months ?? [])) ||
          hasOwnField(item),
      )
      .map((item) => (item.recurrence === null ? item : withExpectedCount(item, months)))
  })
}
