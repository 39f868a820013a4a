import type { Every } from '#shared/plan/plan.ts'
import { oneOf, pattern, withFlags, words } from '../text/patterns.ts'
import {
  COUNT,
  leadingFrequency,
  OCCASION,
  type Recurrence,
  wholeFrequency,
} from '../values/time/frequencyRules.ts'
import { NTH as ORDINAL } from '../values/time/rules.ts'
import { MAX_VALUE_LENGTH } from '../values/time/tokens.ts'
import { clausesOf, maskQuoted, type Span } from '../text/clauses.ts'
import { MORE_TIMES } from './clock.ts'
import { toSimplified } from '../text/toSimplified.ts'

export type { Recurrence }

/** 走访一次, but not the ordinal 第一次. */
const ONCE = pattern`
  [^，,。；;\d一二三四五六七八九十]{0,6}(?<!第)[一1]${words`次 期 场 回 节 遍 趟 轮 讲 报 支 首 本 篇 堂`}`
const WEEK = words`周 星期 礼拜 週`

/** 每两月一次, 逢双月, 两月一查. */
const BIMONTHLY = oneOf(
  pattern`(?:每(?:两|二|2)个?月|(?<!十)(?:两个?月|二个月)|(?<!\d)2个月)${ONCE}`,
  words`每隔?(?:两|二|2)个月 [逢每]?[单双]月(?![刊产销]) 隔月 (?:两|二)月一(?![次期月日号])`,
)
/** 双周, 半月一次. */
const FORTNIGHTLY = oneOf(
  words`双周 单周 隔周`,
  pattern`每(?:两|二|2)(?:个|個)?${WEEK}|半个?月(?:${ONCE}|谈|一(?![月日号]))|每半个?月|每隔一?${WEEK}`,
)
/** 每季度, 一季一评. 每三月初 is March. */
const QUARTERLY = oneOf(
  words`每(?:个|一|逢)?季度? 每隔?[三3]个?月(?![初中底末上下])`,
  pattern`(?:一|1)?(?:个|個)?季度?${ONCE}`,
  words`[一1]季一(?!度) 按季 逐季 季度(?=全面|定期|检|例|巡|走访|总结)`,
)
/** 每半年, 每学期. */
const HALF_YEARLY = pattern`每半年|每隔?[六6]个月|(?<![上下])半年${ONCE}|每(?:个|一)?学期|(?<!本)学期${ONCE}`
/** 每月, 一月一次. 月月有亮点 is a slogan. */
const MONTHLY = oneOf(
  /每(?:个|一|逢)?月/u,
  pattern`(?<![十\d])(?:一|1)(?:个|個)?月(?!份)${ONCE}|(?<![一二三四五六七八九十\d])月${ONCE}`,
  words`(?<![十\d])一月一(?![月日号、，,]) 按月 逐月 月月(?!都?[有见]) 月例会 月度(?=例|检|总结|会)`,
)
/** 每周, 逢周五. */
const WEEKLY = oneOf(
  pattern`每(?:个|一|逢)?${WEEK}|(?<!双|单|隔)周${ONCE}`,
  words`[一1](?:周|星期)一(?![日天]) 逐周 周例会 逢(?:周|星期|週)[一二三四五六日天末]`,
)
/** The first match wins, so an interval comes before any whose wording it contains (每两月一次 before 月一次). */
const FREQUENCIES: readonly [Every, RegExp][] = [
  ['2months', BIMONTHLY],
  ['2weeks', FORTNIGHTLY],
  ['quarter', QUARTERLY],
  ['half-year', HALF_YEARLY],
  ['month', MONTHLY],
  ['week', WEEKLY],
  ['day', /每(?:天|日|晚|早)|逐日|[一1][天日]一(?![天日])/u],
  ['year', /每年|一年(?=[一二三四五六七八九十两\d]+次)/u],
]
/** A fast test: every frequency has one of these, and most clauses have none. */
const INTERVAL_CHARACTER = /[每隔月周星礼週季期半天日年]/u
const NTH = /的?(?:第[一二三四]个?|最后一个?)(?:[、和及](?:第?[一二三四]个?|最后一个?))*(?:工作日)?/u
const WEEKDAYS = pattern`${WEEK}?[一二三四五六日末天、和]{1,5}(?![次期场回个节])`
const DAY_PART = /的?(?:上午|下午|晚上?|中午|全天)/u
const TIMES = pattern`\d{1,2}[:：]\d{2}(?:\s?[-—–~～至]\s?\d{1,2}[:：]\d{2})?${MORE_TIMES}`
const DAYS_OFF = /[、及和](?:双休日|周末|节假日)/u
/** Details after a frequency: 双周五下午4:20-5:00, 每月最后一个周五, 每天7:00-7:30及双休日. */
const DETAILS = pattern`^${NTH}?${WEEKDAYS}?${DAY_PART}?${TIMES}?${DAYS_OFF}?`

/** What belongs to the interval after it: twice a month, the first Friday of each month, 除8月外每月. */
const BEFORE_INTERVAL = withFlags(
  'i',
  pattern`(?:\b(?:(?:once or )?twice|once|${COUNT} times)[- ]|\b(?:every )?${ORDINAL}(?: and ${ORDINAL})? [a-z]+day (?:of|in) |除[^，,]{1,12}外，?)$`,
)

/** The whole frequency whose interval starts at an offset of running text. */
export function frequencyAround(text: string, at: number): (Span & { recurrence: Recurrence }) | null {
  const start = at - (BEFORE_INTERVAL.exec(text.slice(Math.max(0, at - 40), at))?.[0].length ?? 0)
  const recurrence = leadingFrequency(text.slice(start, start + MAX_VALUE_LENGTH))
  return recurrence && { start, end: start + recurrence.text.length, recurrence }
}

/** Where an English interval may start. In "hold 3 monthly meetings" the number is a count. */
const ENGLISH_INTERVAL = withFlags(
  'gi',
  /\b(?:every|each|per(?! day| annum)|alternate|a(?= fortnight)|(?<=(?:once|twice|times) )a|(?<=day of )the(?= month))\b/u,
  pattern`\b(?:(?<!(?:hold|run|host|issue|publish|send|least) )${COUNT}[- ]|(?:bi|semi|half)[- ]?)?${words`dai week fortnight month quarter term year annual`}ly\b`,
  /\b(?:bi|semi)-?annual\b/u,
)
const DOES_EACH_TIME = words`hold run host attend chair lead organi[sz]e publish issue send produce write prepare submit continue keep maintain out at in`
/** Redesign the monthly newsletter: the frequency is the thing's, and the work on it is done once. */
const NAMES_A_THING = withFlags('i', pattern`\b(?!${DOES_EACH_TIME} )[a-z]+ (?:the|our|its|their) $`)

/** The first recurrence in an English text. A yearly one counts only if there is no other. */
export function englishRecurrence(text: string): Recurrence | null {
  if (!/[a-z]{3}/iu.test(text)) return null
  let yearly: Recurrence | null = null
  for (const { index } of text.matchAll(ENGLISH_INTERVAL)) {
    if (NAMES_A_THING.test(text.slice(Math.max(0, index - 24), index))) continue
    const found = frequencyAround(text, index)?.recurrence ?? null
    if (found !== null && found.every !== 'year') return found
    yearly ??= found
  }
  return yearly
}

/** The recurrence in a Chinese or English text. */
export const frequencyIn = (text: string): Recurrence | null => recurrenceIn(text) ?? englishRecurrence(text)

/** 每月召开例会两次（8月除外）: a count or an exception that the task's words separate from the interval. */
const LATER_COUNT = pattern`^[^，,。；;、每第共全和并\d一二两三四五六七八九十]{0,10}([\d一二两三四五六七八九十][-—–~～至到\d一二两三四五六七八九十]{0,6}${OCCASION})`
const LATER_EXCEPTION =
  /^[^。；;每]{0,24}?[，,（(]([^，,。；;（()）]{1,16}除外|(?:除|不含)[^，,。；;（()）]{1,16})/u

/** How often, and with what exceptions, the frequency at an offset is due. */
function countAt(text: string, at: number): Partial<Recurrence> {
  const found = frequencyAround(text, at)
  if (found === null) return {}
  const rest = text.slice(found.end, found.end + MAX_VALUE_LENGTH)
  const { every, times, except } = [LATER_COUNT, LATER_EXCEPTION].reduce((known, later) => {
    const more = later.exec(rest)?.[1]
    return (more && wholeFrequency(`${known.text}，${more}`)) || known
  }, found.recurrence)
  return { ...(times !== undefined && { every, times }), ...(except && { except }) }
}

/** Here the interval is part of a rate, not a recurrence. */
const RATE = oneOf(
  // 平均每周42小时, 由每月2天增至3天
  /平均每|[由从]每[月天日晚周][^，,]*[到至]/u,
  // 每人每天补贴15元, 每月1800元以上
  /每人每[天日晚月][^，,]{0,10}\d(?:元|小时|分钟)|每[月天日晚]\d+(?:\.\d+)?[万千]?元(?:以[上下])?$/u,
  // 每月加班降至40小时以下
  /每个?[月周天日][^，,]{2,10}(?:达到?|降[至到]|控制在|不超过|不低于|超过)\d+(?:\.\d+)?(?:个?小时|分钟|元|%)/u,
)

/** The recurrence in a Chinese text, with its wording. Vague words such as 定期 give null. */
export function recurrenceIn(text: string): Recurrence | null {
  const masked = maskQuoted(toSimplified(text))
  if (!INTERVAL_CHARACTER.test(masked) || RATE.test(masked)) return null
  for (const [every, wording] of FREQUENCIES) {
    const match = wording.exec(masked)
    if (match === null) continue
    const end = match.index + match[0].length
    const details = DETAILS.exec(text.slice(end))?.[0].length ?? 0
    return {
      every,
      text: text.slice(match.index, end + details).replace(/[、和]$/u, ''),
      ...countAt(masked, match.index),
    }
  }
  return null
}

/** The frequencies in running text, at most one for each clause. Parsing a span gives its recurrence. */
export function frequenciesIn(text: string): (Span & { recurrence: Recurrence })[] {
  return clausesOf(text, 'comma').flatMap(({ start, end }) => {
    const clause = text.slice(start, end)
    const read = frequencyIn(clause)
    const found = read && frequencyAround(text, start + clause.indexOf(read.text))
    // In 每月召开三次例会 no one span holds the frequency.
    return found && (read.times === undefined || found.recurrence.times === read.times) ? found : []
  })
}
