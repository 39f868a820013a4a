import { type LunarFestival, lunarDates } from '#shared/plan/calendar/lunar.ts'
import type { TermMonth } from '#shared/plan/calendar/term.ts'

/** Festivals with a fixed solar date, as month and day. */
const SOLAR_FESTIVALS = {
  newYear: [1, 1],
  women: [3, 8],
  labour: [5, 1],
  youth: [5, 4],
  children: [6, 1],
  party: [7, 1],
  army: [8, 1],
  teachers: [9, 10],
  national: [10, 1],
} as const satisfies Record<string, readonly [number, number]>

type SolarFestival = keyof typeof SOLAR_FESTIVALS
export type Festival = SolarFestival | LunarFestival
export type FestivalDay = { festival: Festival; day: number }

/** The festivals of a month by day; the lunar ones only where its year is known. */
export function festivalDays(termMonth: TermMonth): FestivalDay[] {
  const lunar = termMonth.year === null ? [] : lunarDates(termMonth.year)
  const solar = (Object.keys(SOLAR_FESTIVALS) as SolarFestival[])
    .map((festival) => ({ festival, month: SOLAR_FESTIVALS[festival][0], day: SOLAR_FESTIVALS[festival][1] }))
    .filter(({ month }) => month === termMonth.month)
  return [...solar, ...lunar.filter(({ month }) => month === termMonth.month)]
    .map(({ festival, day }) => ({ festival, day }))
    .sort((a, b) => a.day - b.day)
}
