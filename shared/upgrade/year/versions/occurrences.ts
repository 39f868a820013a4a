/** The days and keys that releases up to 0.9 gave an item. Stored reports refer to these keys. */
import { MONTH_INTERVALS } from '#shared/plan/calendar/namedDays.ts'
import { repeatsOf } from '#shared/plan/calendar/repeats.ts'
import { type MonthRange, parseMonth } from '#shared/plan/calendar/spans.ts'
import type { MonthlyItem } from '#shared/plan/plan.ts'
import { carryKeys } from '#shared/plugins/year/progress/baseline/carryKeys.ts'
import type { BaselineLine } from '#shared/plugins/year/progress/baseline/lines.ts'
import { keyed } from '#shared/plugins/year/progress/baseline/occurrences.ts'
import { normalizeTime, rawDatesIn } from '#shared/reading/reader/values.ts'
import type { Occurrence } from '#shared/record/progress/baseline.ts'
import { WHOLE_NAMES } from '../../readings.ts'

/** 03/04/2026 is March or April, depending on who wrote it. */
const AMBIGUOUS = /^0?(1[0-2]|[1-9])[-./](?!0?\1\D)0?(?:1[0-2]|[1-9])[-./](?:20)?\d\d$/u
/** 9.10, 9/1-9/5 and 9/1-5. */
const NUMERIC_DAYS =
  /(?<![\d.])0?(1[0-2]|[1-9])[./]0?([12]\d|3[01]|[1-9])(?:\s?[-—–~～至]{1,2}\s?(?:0?(1[0-2]|[1-9])[./])?0?([12]\d|3[01]|[1-9]))?(?![\d./])/u

/** The days of a time cell as released versions found them. Adopted rows must not follow the reader's grammar. */
function releasedDays(cell: string): string | null {
  const time = normalizeTime(cell)
  if (AMBIGUOUS.test(time)) return null
  const stated = rawDatesIn(time).find((phrase) => phrase.time !== null)?.time ?? null
  const [, month, day, endMonth = month, endDay] = (stated === null && NUMERIC_DAYS.exec(time)) || []
  if (month === undefined) return stated
  return `${month}月${day}日${endDay === undefined ? '' : `—${endMonth}月${endDay}日`}`
}

/** Gives an item the day in its table row, which plans that older versions adopted do not record. */
export function rowDater(lines: readonly BaselineLine[]): (item: MonthlyItem) => MonthlyItem {
  const times = new Map(
    lines.flatMap((line) => {
      const cells = line.type === 'row' ? line.cells : []
      const time = cells.findLast(({ heading }) => /[时時][间間]|日期|\bdate/iu.test(heading))?.text
      return cells.map(({ id }) => [id, time] as const)
    }),
  )
  return (item) => {
    const isOpen =
      item.from === undefined && item.time === null && item.recurrence === null && item.fixed.length === 0
    const time = isOpen ? times.get(item.block) : undefined
    return time ? { ...item, time: releasedDays(time) } : item
  }
}

export function releasedOccurrences(
  item: MonthlyItem,
  key: string,
  range: MonthRange,
  reading: number,
): Occurrence[] {
  const released = keyed(
    item,
    key,
    repeatsOf(item, range, () => null),
  )
  const interval = item.recurrence && MONTH_INTERVALS[item.recurrence.every]
  if (reading < WHOLE_NAMES || !interval) return released
  const spans = repeatsOf(item, range)
  // Releases up to 0.5 had no `times`, so there are no earlier keys to keep.
  if (item.recurrence?.times) return keyed(item, key, spans)
  // Reports from an earlier reading stay with their month, or else their quarter or half-year.
  return carryKeys(released, keyed(item, key, spans), [
    ({ slot }) => slot,
    ({ slot }) => String(Math.floor(parseMonth(slot.slice(0, 7)) / interval)),
  ])
}
