import { dayNumber, type DaySpan, isoDate, weekdayOf } from '#shared/plan/calendar/days.ts'
import { repeatsOf } from '#shared/plan/calendar/repeats.ts'
import type { MonthRange } from '#shared/plan/calendar/spans.ts'
import type { MonthlyItem } from '#shared/plan/plan.ts'
import type { Occurrence, DateSpan } from '#shared/record/progress/baseline.ts'
import { carryKeys, numberer } from './carryKeys.ts'

export const isoSpan = ({ first, last }: DaySpan): DateSpan => ({
  first: isoDate(first),
  last: isoDate(last),
})

export function keyed(item: MonthlyItem, key: string, spans: readonly DaySpan[]): Occurrence[] {
  if (spans.length === 0) return [{ key, slot: '', span: null, removed: false }]
  const isWeekly = ['day', 'week', '2weeks'].includes(item.recurrence?.every ?? '')
  const number = numberer()
  return spans.map((span) => {
    const { first } = span
    const slot = isWeekly
      ? number(`w${dayNumber(first) - weekdayOf(first)}`)
      : number(isoDate(first).slice(0, 7)).replace(/\.0$/u, '')
    return { key: spans.length === 1 ? key : `${key}@${slot}`, slot, span: isoSpan(span), removed: false }
  })
}

/** Every time an item is due, in order; at least once. */
export const scheduledOccurrences = (item: MonthlyItem, key: string, range: MonthRange): Occurrence[] =>
  keyed(item, key, repeatsOf(item, range))

/** Gives the occurrences the keys that they have in another year: by their month, with or without its year. */
export const withKeysOf = (keyedFirst: readonly Occurrence[], current: readonly Occurrence[]): Occurrence[] =>
  carryKeys(keyedFirst, current, [({ slot }) => slot, ({ slot }) => slot.slice(4)])
