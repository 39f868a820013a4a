import { dayNumber, monthIndex } from './days.ts'
import { DAY_MS } from './durations.ts'
import { DEFAULT_LOCALE } from './locale.ts'
import type { Plan } from '../plan.ts'

const EPOCH = dayNumber({ month: monthIndex(1970, 1), day: 1 })

/** `locale` applies to English only. */
export function formatDate(isoDate: string, lang: Plan['lang'], locale: string = DEFAULT_LOCALE): string {
  const [year = 0, month = 1, day = 1] = isoDate.split('-').map(Number)
  if (lang !== 'en') return `${year}年${month}月${day}日`
  const time = (dayNumber({ month: monthIndex(year, month), day }) - EPOCH) * DAY_MS
  const options = { day: 'numeric', month: 'long', year: 'numeric', timeZone: 'UTC' } as const
  return new Intl.DateTimeFormat(locale, options).format(time)
}
