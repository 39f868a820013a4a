import { Locale } from '#shared/record/reminders/robot.ts'
import type { Language } from '../../i18n/language.ts'
import type { Option } from '../../ui/Field.tsx'

const BEIJING = 'Asia/Shanghai'
const COMMON = [BEIJING, 'Asia/Urumqi', 'Asia/Hong_Kong', 'Asia/Taipei', 'Asia/Singapore']

/** Some systems report none, or Etc/Unknown. */
export const deviceTimeZone = (): string =>
  Locale.shape.timeZone.safeParse(Intl.DateTimeFormat().resolvedOptions().timeZone).data ?? BEIJING

/** A device on UTC has probably never been given its zone. */
export const defaultTimeZone = (): string => (/UTC|GMT$/.test(deviceTimeZone()) ? BEIJING : deviceTimeZone())

const nameOf = (timeZone: string, language: Language): string =>
  new Intl.DateTimeFormat(language, { timeZone, timeZoneName: 'long' })
    .formatToParts()
    .find(({ type }) => type === 'timeZoneName')?.value ?? timeZone

/** One option per name, always including `current`. */
export const timeZoneOptions = (current: string, language: Language): Option<string>[] =>
  Array.from(
    new Map([...COMMON, deviceTimeZone(), current].map((zone) => [nameOf(zone, language), zone])),
    ([label, value]) => ({ label, value }),
  )
