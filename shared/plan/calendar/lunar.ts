// By its default: Node reads the package as CommonJS, which has no named imports here.
import { default as chineseDays } from 'chinese-days'
import type { Month, Plan } from '../plan.ts'

/**
 * Dates of the lunar festivals that committees plan around. They come from a table (chinese-days), not from the
 * platform's Chinese calendar: that one was off by a day in 2027 and 2030 when measured. Public holidays and 调休
 * are announced year by year and are left out.
 */
export const LUNAR_FESTIVALS = {
  spring: { date: [1, 1], names: /春节|春節/u },
  lantern: { date: [1, 15], names: /元宵/u },
  dragonBoat: { date: [5, 5], names: /端午/u },
  midAutumn: { date: [8, 15], names: /中秋/u },
  doubleNinth: { date: [9, 9], names: /重阳|重陽/u },
} as const
export type LunarFestival = keyof typeof LUNAR_FESTIVALS

const ALL = Object.keys(LUNAR_FESTIVALS) as LunarFestival[]

/** The table ends here. */
const YEARS = { first: 1900, last: 2099 } as const

export type LunarDate = { festival: LunarFestival; year: number; month: Month; day: number }

/** The ISO date of a lunar month and day; null for a year that the table does not hold. */
export function solarDate(year: number, lunar: readonly [number, number]): string | null {
  if (year < YEARS.first || year > YEARS.last) return null
  const date = lunar.map((part) => String(part).padStart(2, '0')).join('-')
  // The library reads a bare date as UTC midnight and then takes its local fields. With a time it is local.
  return chineseDays.getSolarDateFromLunar(`${year}-${date}T12:00:00`).date
}

function dateOf(festival: LunarFestival, year: number): LunarDate | null {
  const [, month, day] = solarDate(year, LUNAR_FESTIVALS[festival].date)?.split('-').map(Number) ?? []
  return month === undefined || day === undefined ? null : { festival, year, month, day }
}

/** The lunar festivals that fall in one solar year, in no order; none for a year that the table does not hold. */
export const lunarDates = (year: number): LunarDate[] =>
  ALL.map((festival) => dateOf(festival, year)).filter((found) => found !== null)

export const lunarFestivalsIn = (text: string): { festival: LunarFestival; name: string }[] =>
  ALL.flatMap((festival) => {
    const name = LUNAR_FESTIVALS[festival].names.exec(text)?.[0]
    return name === undefined ? [] : { festival, name }
  })

/** The months in which the lunar festivals that these words name fall in a plan's period, as far as that is known. */
export function lunarMonths(words: string, { from, to }: Plan['period']): Month[] {
  const named = ALL.filter((festival) => LUNAR_FESTIVALS[festival].names.test(words))
  if (from === null || to === null) return []
  const months = named.flatMap((festival): Month[] => {
    for (let year = Number(from.slice(0, 4)); year <= Number(to.slice(0, 4)); year++) {
      const found = dateOf(festival, year)
      const at = found === null ? '' : `${year}-${String(found.month).padStart(2, '0')}`
      if (found !== null && at >= from && at <= to) return [found.month]
    }
    return []
  })
  return [...new Set(months)]
}
