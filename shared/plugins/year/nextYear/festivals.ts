/** Work for 春节, 元宵, 端午, 中秋 and 重阳 follows its festival into next year, by the Chinese name only. */
import { dayNumber, findDay, monthIndex, monthOf } from '#shared/plan/calendar/days.ts'
import { daySpan } from '#shared/plan/calendar/spans.ts'
import { type LunarDate, lunarDates, lunarFestivalsIn } from '#shared/plan/calendar/lunar.ts'
import { numeralValue } from '#shared/plan/numbering/numerals.ts'
import type { Month, Period } from '#shared/plan/plan.ts'
import type { NodeTextEdit } from './editNodes.ts'
import { printLike, SMALL_NUMBER } from './ordinals.ts'
import type { Shift } from './years.ts'

/** `isAlone` is false beside another occasion (元旦、春节), which does not move with it. */
export type FestivalMove = { name: string; from: LunarDate; to: LunarDate; isAlone: boolean }

/** A date further than this from the festival does not depend on it. */
const NEAR_DAYS = 21
const SOLAR = /元旦|[国國][庆慶]|教[师師][节節]|三八|五一|六一|七一|[开開][学學]|期末/u
const DASH = '[-—–~～至到]'
/** 9月, 9月25日 or 9月25日至27日. */
const DATE = new RegExp(
  `(${SMALL_NUMBER})月(?:(${SMALL_NUMBER})(?:([日号號]?${DASH})(${SMALL_NUMBER}))?(?=[日号號]))?`,
  'gu',
)
/** A month that is part of a lunar date, a range or a finer time. */
const QUALIFIED_MONTH = new RegExp(
  `月份?(?:[初底末\\d一二三十]|[上中下]旬|${DASH})|(?:${DASH}|、)${SMALL_NUMBER}月`,
  'u',
)

export function festivalMove(text: string, period: Period, { first, by }: Shift): FestivalMove | null {
  const [named, other] = lunarFestivalsIn(text)
  if (named === undefined) return null
  const dateIn = (year: number) => lunarDates(year).find(({ festival }) => festival === named.festival)
  // A plan that starts in autumn means the following spring's festivals.
  const startMonth = Number(period.from?.slice(5) ?? (/[学學]年/u.test(period.text ?? '') ? 9 : 1))
  const year = first + Number((dateIn(first)?.month ?? 0) < startMonth - 2)
  const [from, to] = [dateIn(year), dateIn(year + by)]
  return from && to ? { name: named.name, from, to, isAlone: !other && !SOLAR.test(text) } : null
}

/** Work in the festival's month follows it. Work in a month next to it stays within a month of it. */
export function followFestival(month: Month, { from, to }: FestivalMove): Month {
  if (month === from.month) return to.month
  return Math.abs(month - from.month) === 1 && Math.abs(month - to.month) > 1 ? from.month : month
}

const dayOf = ({ year, month, day }: LunarDate): number => dayNumber({ month: monthIndex(year, month), day })

/** The day at the same distance from the festival; null if it is too far away or falls into another year. */
function followDay(
  month: number,
  day: number,
  { from, to }: FestivalMove,
): { month: Month; day: number } | null {
  const days = dayOf({ ...from, month, day }) - dayOf(from)
  if (Math.abs(days) > NEAR_DAYS) return null
  const year = daySpan({ from: monthIndex(to.year, 1), to: monthIndex(to.year, 12) })
  const date = findDay(year, (one) => dayNumber(one) === dayOf(to) + days)
  return date && { month: monthOf(date.month), day: date.day }
}

function redate(match: RegExpExecArray, move: FestivalMove): { text: string; month: Month } | null {
  const [, written = '', firstDay, dash = '', lastDay] = match
  const month = numeralValue(written) ?? 0
  const print = (value: Month): string => `${printLike(written, value)}月`
  if (firstDay === undefined) {
    const target = followFestival(month, move)
    return QUALIFIED_MONTH.test(match.input) ? null : { text: print(target), month: target }
  }
  const [first, last] = [firstDay, lastDay ?? firstDay].map((day) =>
    followDay(month, numeralValue(day) ?? 0, move),
  )
  if (!first || !last) return null
  const joint = last.month === first.month ? dash : `日${dash.slice(-1)}${print(last.month)}`
  const until = lastDay === undefined ? '' : joint + printLike(lastDay, last.day)
  return { text: print(first.month) + printLike(firstDay, first.day) + until, month: first.month }
}

/** Rewrites the dates in a sentence about one festival. Null if any of them needs a person's decision. */
export function redateSentence(
  sentence: string,
  offset: number,
  move: FestivalMove,
): (NodeTextEdit & { month: Month })[] | null {
  const datedClauses = sentence.split(/[，,]/u).filter((clause) => clause.search(DATE) >= 0)
  const hasOtherDays = /[农農阴陰][历曆]|\d[日号號]|\d[./]\d|旬/u.test(sentence.replace(DATE, ' '))
  if (!move.isAlone || datedClauses.length > 1 || hasOtherDays) return null
  const edits = [...sentence.matchAll(DATE)].map((match) => {
    const date = redate(match, move)
    const start = offset + match.index
    return date && { ...date, start, end: start + match[0].length }
  })
  return edits.every((edit) => edit !== null) ? edits : null
}
