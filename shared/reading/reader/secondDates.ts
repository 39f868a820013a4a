/** 5月举办运动会，时间定在10月: a date that no reading of its block accounts for is a doubt. */
import { fieldsIn } from '#shared/plan/fields/fields.ts'
import type { Goal, MonthlyItem } from '#shared/plan/plan.ts'
import { overlap, quoteSpan } from './fields/spans.ts'
import { maskAsides } from './items/bracketTimes.ts'
import { MAX_TIMES } from './items/datedItems.ts'
import { maskOldDates } from './items/rescheduled.ts'
import { sentencesIn, type Span } from './text/clauses.ts'
import { toSimplified } from './text/toSimplified.ts'
import type { TimeConventions } from './values/time.ts'
import { timesIn } from './phrases/times.ts'

type Entry = Goal | MonthlyItem

function monthsOf(entry: Entry): readonly number[] {
  if ('months' in entry) return entry.months
  const { deadline } = entry
  return deadline === null ? [] : [deadline.month ?? (deadline.part === 'first-half' ? 6 : 12)]
}

/** A date says when only at the start of a clause or after a preposition. In 制定下半年计划 it names a thing. */
const SAYS_WHEN =
  /(?:^|[，,；;：:（(在于到至和及、]|时间[是为]?|\b(?:in|on|at|by|before|until|to|and|or|is))\s?$/iu

/** 比赛安排在11月, to take place in May: after another date, this may date the same work again. */
const SCHEDULES =
  /(?:(?:安排|[定放改]|推迟|延期|提前|调整)[在于为到至]|\b(?:(?:set|scheduled|planned) for|(?:moved|postponed) to|(?:takes? place|held) [io]n) )$/iu

const followsScheduling = (text: string, { start }: Span): boolean =>
  SCHEDULES.test(toSimplified(text.slice(Math.max(0, start - 16), start)))

/** Whether a time says when the work of its sentence is done. An aside, a former date or a name does not. */
function saysWhen(text: string, sentence: Span, { start, end }: Span): boolean {
  const masked = maskOldDates(maskAsides(toSimplified(text.slice(sentence.start, sentence.end))))
  const at = start - sentence.start
  return (
    masked.startsWith(toSimplified(text.slice(start, end)), at) &&
    (SAYS_WHEN.test(masked.slice(0, at)) || followsScheduling(text, { start, end })) &&
    text[end] !== '的'
  )
}

export function withSecondDates<T extends { goals: Goal[]; monthly: MonthlyItem[] }>(
  text: string,
  reading: T,
  conventions: TimeConventions,
): T {
  const read = new Set([...reading.goals, ...reading.monthly].flatMap(monthsOf))
  if (read.size === 0) return reading
  const times = timesIn(text, conventions).filter((found, at, all) => {
    const { months, dates } = found.time
    if (!months?.length || dates[0]?.isFestival) return false
    const earlier = all[at - 1]
    const redates =
      earlier !== undefined &&
      followsScheduling(text, found) &&
      !followsScheduling(text, earlier) &&
      earlier.time.months?.some((month) => read.has(month) && !months.includes(month)) &&
      !/[。；;.]/u.test(text.slice(earlier.end, found.start))
    return redates || !months.some((month) => read.has(month))
  })
  if (times.length === 0) return reading
  const [fields, sentences] = [fieldsIn(text), sentencesIn(text)]
  // A labelled time settles it.
  if (fields.some(({ name }) => name === 'due')) return reading
  const unread = times.slice(0, MAX_TIMES).flatMap(({ start, end }) => {
    const sentence = sentences.find((one) => start < one.end)
    if (sentence === undefined || fields.some(({ from, to }) => from <= start && start < to)) return []
    return saysWhen(text, sentence, { start, end }) ? { ...sentence, words: text.slice(start, end) } : []
  })
  const flag = <E extends Entry>(entry: E): E => {
    const isOpen =
      entry.doubt === null &&
      monthsOf(entry).length > 0 &&
      !entry.fixed.some((name) => name === 'months' || name === 'deadline')
    const at = isOpen ? unread.findIndex((one) => overlap(one, quoteSpan(entry))) : -1
    // Each date is asked about once.
    return at < 0
      ? entry
      : { ...entry, doubt: { reason: 'two-dates', readings: unread.splice(at, 1).map(({ words }) => words) } }
  }
  return { ...reading, monthly: reading.monthly.map(flag), goals: reading.goals.map(flag) }
}
