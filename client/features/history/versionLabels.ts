import { isProgramName } from '#shared/record/programs.ts'
import type { VersionRow } from '#shared/wire/history.ts'
import { historyWords } from './messages.ts'
import { localeOf } from '../../i18n/language.ts'
import { messagesNow } from '../../i18n/messages.ts'

/** Further people are only counted. A program is always named, so that its edits never pass for theirs. */
const MAX_NAMES = 3

const day = (time: number): string => new Date(time).toDateString()

/** The day of a version as a heading: today, yesterday, or the date. */
export function formatVersionDay(at: number, now: number): string {
  const words = messagesNow(historyWords)
  if (day(at) === day(now)) return words.today
  const yesterday = new Date(now)
  yesterday.setDate(yesterday.getDate() - 1)
  if (day(at) === yesterday.toDateString()) return words.yesterday
  const isThisYear = new Date(at).getFullYear() === new Date(now).getFullYear()
  return new Date(at).toLocaleDateString(localeOf(), {
    ...(isThisYear ? {} : { year: 'numeric' }),
    month: 'long',
    day: 'numeric',
  })
}

/** For example 14:05. */
export const formatClockTime = (at: number): string =>
  new Date(at).toLocaleTimeString(localeOf(), { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' })

/** For example 今天 14:05. */
export const formatDateTime = (at: number, now: number): string =>
  `${formatVersionDay(at, now)} ${formatClockTime(at)}`

/** Why a version was saved, and by whom. */
export function formatReason({ kind, author }: VersionRow): string {
  const words = messagesNow(historyWords)
  return words.kinds[kind](author === null || author === '' ? words.someone : author)
}

/** The authors of a version's changes, or ''. */
export function formatWriters({ writers }: VersionRow): string {
  const words = messagesNow(historyWords)
  if (writers.length === 0) return ''
  const people = writers.filter((name) => !isProgramName(name))
  const names = [...writers.filter(isProgramName), ...people.slice(0, MAX_NAMES)].join(words.comma)
  return words.writers(people.length > MAX_NAMES ? words.more(names, people.length) : names)
}
