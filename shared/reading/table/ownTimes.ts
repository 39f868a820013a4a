/** The times that a task's own words give it, including those from which the reader takes no month. */
import { fieldsIn } from '#shared/plan/fields.ts'
import { lunarMonths } from '#shared/plan/lunar.ts'
import type { Period } from '#shared/plan/plan.ts'
import { matchesOf, overlap } from '../reader/fields/spans.ts'
import { MAX_TIMES } from '../reader/items/datedItems.ts'
import { maskOldDates } from '../reader/items/rescheduled.ts'
import { namedPeriodAt } from '../reader/phrases/quarters.ts'
import { SEASONS } from '../reader/phrases/seasons.ts'
import { timesIn } from '../reader/phrases/times.ts'
import { saysWhen } from '../reader/secondDates.ts'
import { sentencesIn, type Span } from '../reader/text/clauses.ts'
import { parseTime, type TimeConventions } from '../reader/values/time.ts'

type Months = readonly number[]
/** Work at this time can be in any of the months that it `allows`. `choices` are the likely ones. */
export type OwnTime = Span & { allows: Months; choices: readonly Months[] }

/** "Over the summer" is a time, and "Summer fair" a name. */
const BEFORE_SEASON = /\b(?:(?:in|over|during|by|end of)(?: the)?(?: early| late)?|this) $/iu

/** 国庆节前 may be in September, and 暑假后 too. */
function withNeighbours(months: Months, words: string): Months {
  const steps = [0, ...(/前|before/iu.test(words) ? [-1] : []), ...(/[后後]/u.test(words) ? [1] : [])]
  return months.flatMap((month) => steps.map((step) => ((month + step + 11) % 12) + 1))
}

/** In a longer text, a date without a preposition is more often that of something else. */
export const MAX_NOTE = 100

/** 体检还是6月，…, "Elections 16 November": no noun follows the time, so it is no part of a name. */
const isSetOff = (text: string, { end }: Span): boolean =>
  !/^(?:(?![了吧])\p{Script=Han}|['’]s| (?!at |in |with |for |this )[a-z])/u.test(text.slice(end, end + 6)) &&
  maskOldDates(text).charAt(end - 1) === text.charAt(end - 1)

/** "Moves from June to July" is no range. */
const MOVED_FROM = /\b(?:mov(?:es?|ed|ing)|postponed) from .{0,5}$/iu
/** 5·12护士节, 暂定8/15: too unsure to be read, because 2/3 is a fraction. */
const SHORT_DATE = /(?<![\d./])(?:1[0-2]|[1-9])(?:·\d\d?|\/[1-3]\d)(?![\d/])/gu

/** At Christmas. */
const OCCASION = /(?<=\b(?:at|on) )[A-Z][a-z]+(?: Day)?\b(?! [A-Za-z])/gu

function unsureTimes(text: string): OwnTime[] {
  const isChinese = /\p{Script=Han}/u.test(text)
  return matchesOf(text, isChinese ? SHORT_DATE : OCCASION).map((span) => {
    const words = text.slice(span.start, span.end)
    const months = isChinese ? [parseInt(words, 10)] : (parseTime(words)?.months ?? [])
    return { ...span, allows: months, choices: [months] }
  })
}

export function ownTimesIn(text: string, period: Period, conventions: TimeConventions): OwnTime[] {
  const isTime = (span: Span): boolean => {
    const sentence = sentencesIn(text).find(({ end }) => span.start < end)
    return sentence !== undefined && saysWhen(text, sentence, span)
  }
  const read = timesIn(text, conventions).slice(0, MAX_TIMES)
  const isDay = ({ end }: Span): boolean =>
    /^\d[日号號](?!的)/u.test(text.slice(end - 2)) && maskOldDates(text) === text
  const dates = read
    .filter((one) => isTime(one) || (text.length <= MAX_NOTE && (isSetOff(text, one) || isDay(one))))
    .map(({ start, end, time }): OwnTime => {
      const months = time.months?.length ? time.months : lunarMonths(text.slice(start, end), period)
      if (MOVED_FROM.test(text.slice(0, start + 'from '.length)))
        return { start, end, allows: months.slice(-1), choices: [months.slice(-1)] }
      if (!time.dates[0]?.isFestival) return { start, end, allows: months, choices: [months] }
      const allows = withNeighbours(months, text.slice(start, end + 1))
      return { start, end, allows, choices: [...new Set(allows)].map((month) => [month]) }
    })
  const seasons = SEASONS.flatMap(([name, range]) =>
    matchesOf(text, name).map((span) => ({ ...span, range })),
  )
    .slice(0, MAX_TIMES)
    .flatMap((season): OwnTime[] => {
      const { start, end, range } = season
      const words = text.slice(start, end)
      // The single character of 春游 is a part of a name.
      const isWhen = /^[a-z]/iu.test(words)
        ? BEFORE_SEASON.test(text.slice(0, start))
        : words.length > 1 && isTime(season)
      if (!isWhen || read.some((time) => overlap(time, season))) return []
      const holiday = namedPeriodAt(words)?.months
      const months = holiday ?? parseTime(range)?.months ?? []
      const choices = [...(holiday ? [holiday] : []), ...months.map((month) => [month])]
      return [{ start, end, allows: withNeighbours(months, text.charAt(end)), choices }]
    })
  return [...dates, ...seasons, ...(read.length === 0 ? unsureTimes(text) : [])].filter(
    (time) =>
      time.allows.length > 0 &&
      !fieldsIn(text).some(({ from, to }) => overlap(time, { start: from, end: to })),
  )
}
