/** Locates the frequencies in running text. What each one means is decided by values/time/frequencyRules.ts. */
import { clausesOf, maskQuoted, type Span } from '../text/clauses.ts'
import { oneOf, pattern, withFlags, words } from '../text/patterns.ts'
import { toSimplified } from '../text/toSimplified.ts'
import {
  COUNT,
  leadingFrequency,
  OCCASION,
  type Recurrence,
  wholeFrequency,
} from '../values/time/frequencyRules.ts'
import { NTH as ORDINAL } from '../values/time/rules.ts'
import { MAX_TIME_LENGTH } from '../values/time/tokens.ts'

export type { Recurrence }

/** A frequency in running text. Without a `recurrence` it is kept as words, as in a field: 每三周一次. */
export type Frequency = Span & { text: string; recurrence: Recurrence | null }

const DIGITS = '\\d一二两三四五六七八九十'
/** The length of an interval: 两, 1—2, 两三, 一个半. */
const LENGTH = pattern`(?:[${DIGITS}几]{1,3}(?:[-—–~～至到或][${DIGITS}]{1,3})?个?半?|半)个?`
const UNIT = words`周 星期 礼拜 月 季度? 学期`
const TIMES = pattern`[${DIGITS}]{1,2}(?:[-—–~～至到][${DIGITS}]{1,2})?${OCCASION}`
/** 走访一次, but not the ordinal 第一次. */
const ONCE = pattern`[^，,。；;${DIGITS}]{0,6}(?<!第)[一1]${[OCCASION, '[节趟轮讲报支首本篇堂]']}`
const VERB_AND_TIMES = pattern`[^，,。；;第${DIGITS}]{0,2}${TIMES}`

/** An interval that says by itself that the work repeats. 每三月初 is March, and 每月双周五 is not monthly. */
const MARKED = pattern`${[
  pattern`每[隔逢]?(?![三3]月[初中底末上下])(?:${LENGTH}|个)?${[UNIT, '[天日]|学?年']}`,
  pattern`${TIMES}/${UNIT}`,
  words`每[晚早] 每个?工作日 [逢每]?[单双]月(?![刊产销]) [逢每]?[单双]周 隔[周月] 按[月季] 逐[日周月季]`,
  /逢(?:周|星期)[一二三四五六日天末]/u,
]}(?![每双单隔][^人]?[周月])`

/** Not the end of a date or a duration: 第二周, 本月, 为期两周. */
const STARTS_INTERVAL = pattern`(?<![第上下本当前后近用期个半${DIGITS}])`
/** An interval without 每. 三月 and 二季度 are dates, and 两周内 is a deadline. */
const BARE = pattern`${STARTS_INTERVAL}(?:半年|
  (?![二三四2-4]季|(?![一1两]月)[-—–~～至到${DIGITS}]{1,5}月)${LENGTH}${UNIT}(?![份内后前之以]|的?时间))`
/**
 * A unit that is a word of its own, unlike the end of 秋季 or 安全月. After other words, its count must follow
 * at once (办好学期一次的大会), or end the clause (坚持周检查一次).
 */
const LONE_UNIT = pattern`${STARTS_INTERVAL}${[
  pattern`(?:(?<!\p{Script=Han})|(?<=坚持|做到))${UNIT}|季度|${UNIT}(?=${TIMES})(?<!季)`,
  pattern`[周月](?=${ONCE}(?!\p{Script=Han}))`,
]}`
/** Only the words after a bare interval make it a frequency: 两周一次, 一月组织一次, 一季一评, 月例会. */
const COUNTED = oneOf(
  pattern`${[BARE, LONE_UNIT]}(?=${ONCE})`,
  // 一月组织两次 is twice in January.
  pattern`${BARE}(?=${TIMES})|(?![一1][月季])${BARE}(?=${VERB_AND_TIMES})`,
  pattern`(?<![第月上下${DIGITS}])${LENGTH}[天日年](?=${TIMES})`,
  pattern`(?<![第上下${DIGITS}])(?:[一1两半]个?${[UNIT, '[天日]']})(?=一(?![月日号天、，,]))|半个?月(?=谈)`,
  // 月月有亮点 is a slogan.
  words`月(?=月(?!都?[有见])|度(?:例|检|总结|会)) [周月](?=例会) 季度(?=全面|定期|检|例|巡|走访|总结)`,
)
const CHINESE_INTERVAL = withFlags('g', pattern`${MARKED}|(${COUNTED})`)
/** Most clauses have none of these characters, and skip the search. */
const INTERVAL_CHARACTER = /[每月周星礼季期半天日年]/u

/** Here the interval is part of a rate, not a recurrence. */
const RATE = oneOf(
  // 平均每周42小时, 由每月2天增至3天
  /平均每|[由从]每[月天日晚周][^，,]*[到至]/u,
  // 每人每天补贴15元, 每月1800元以上
  /每人每[天日晚月][^，,]{0,10}\d(?:元|小时|分钟)|每[月天日晚]\d+(?:\.\d+)?[万千]?元(?:以[上下])?$/u,
  // 每月加班降至40小时以下
  /每个?[月周天日][^，,]{2,10}(?:达到?|降[至到]|控制在|不超过|不低于|超过)\d+(?:\.\d+)?(?:个?小时|分钟|元|%)/u,
)

/** Where an English interval may start. In "hold 3 monthly meetings" the number is a count. */
const ENGLISH_INTERVAL = withFlags(
  'gi',
  /\b(?:every|each|per(?! day| annum)|alternate|a(?= fortnight)|(?<=(?:once|twice|times) )a|(?<=day of )the(?= month))\b/u,
  pattern`\b(?:(?<!(?:hold|run|host|issue|publish|send|least) )${COUNT}[- ]|(?:bi|tri|semi|half)[- ]?)?${words`dai week fortnight month quarter term year annual`}ly\b`,
  /\b(?:bi|semi)-?annual\b/u,
)
const DOES_EACH_TIME = words`hold run host attend chair lead organi[sz]e publish issue send produce write prepare submit continue keep maintain out at in`
/** Redesign the monthly newsletter: the frequency is the thing's, and the work on it is done once. */
const NAMES_A_THING = withFlags('i', pattern`\b(?!${DOES_EACH_TIME} )[a-z]+ (?:the|our|its|their) $`)

/** An English interval of several units, whether or not the grammar reads it: every three weeks, six-weekly. */
const SEVERAL_UNITS = withFlags(
  'i',
  pattern`^(?:(?:every|each) ${[COUNT, words`few other second third fourth \d(?:rd|th)`, 'couple of']}(?:(?: or | to |[-–])${COUNT})? |${[COUNT, 'tri']}[- ]?)${words`day week month year`}(?:s|ly)?\b`,
)

/** What belongs to the interval after it: twice a month, the first Friday of each month, 除8月外每月. */
const BEFORE_INTERVAL = withFlags(
  'i',
  pattern`(?:\b(?:(?:once or )?twice|once|${COUNT} times)[- ]|\b(?:every )?${ORDINAL}(?: and ${ORDINAL})? [a-z]+day (?:of|in) |除[^，,]{1,12}外，?)$`,
)

/** 每月召开例会两次（8月除外）: a count or an exception that the task's words separate from the interval. */
const LATER_COUNT = pattern`^[^，,。；;、每第共全和并\d一二两三四五六七八九十]{0,10}([\d一二两三四五六七八九十][-—–~～至到\d一二两三四五六七八九十]{0,6}${OCCASION})`
const LATER_EXCEPTION =
  /^[^。；;每]{0,24}?[，,（(]([^，,。；;（()）]{1,16}除外|(?:除|不含)[^，,。；;（()）]{1,16})/u

/** The frequency whose interval starts at an offset, with the words before it that belong to it. */
function frequencyAround(text: string, at: number): Frequency | null {
  const start = at - (BEFORE_INTERVAL.exec(text.slice(Math.max(0, at - 40), at))?.[0].length ?? 0)
  const recurrence = leadingFrequency(text.slice(start, start + MAX_TIME_LENGTH))
  return recurrence && { start, end: start + recurrence.text.length, text: recurrence.text, recurrence }
}

/** Adds a count or an exception that stands later in the sentence. */
function withLaterParts(recurrence: Recurrence, rest: string): Recurrence {
  return [LATER_COUNT, LATER_EXCEPTION].reduce((known, later) => {
    const more = later.exec(rest)?.[1]
    return (more && wholeFrequency(`${known.text}，${more}`)) || known
  }, recurrence)
}

const NEXT_COUNT = pattern`^${TIMES}`
/** What made a bare interval a frequency is part of its words. */
const OWN_COUNT = pattern`^(?:${ONCE}|${VERB_AND_TIMES}|月|度|一)`

function chineseFrequency(written: string, masked: string, match: RegExpExecArray): Frequency {
  const { 0: interval, 1: bare, index } = match
  const intervalEnd = index + interval.length
  const after = (end: number): string => masked.slice(end, end + MAX_TIME_LENGTH)
  // The grammar reads a bare interval as it would with 每.
  const found = bare === undefined ? frequencyAround(masked, index) : null
  const read = bare === undefined ? (found?.recurrence ?? null) : wholeFrequency(`每${bare}`)
  const count = (bare === undefined ? NEXT_COUNT : OWN_COUNT).exec(after(intervalEnd))?.[0] ?? ''
  const { start, end } = found ?? { start: index, end: intervalEnd + count.length }
  const text = written.slice(start, end)
  const recurrence = read && { ...withLaterParts(read, after(found?.end ?? intervalEnd)), text }
  return { start, end, text, recurrence }
}

function* chineseFrequencies(text: string): Generator<Frequency> {
  const masked = maskQuoted(toSimplified(text))
  if (!INTERVAL_CHARACTER.test(masked) || RATE.test(masked)) return
  for (const match of masked.matchAll(CHINESE_INTERVAL)) yield chineseFrequency(text, masked, match)
}

function* englishFrequencies(text: string): Generator<Frequency> {
  if (!/[a-z]{3}/iu.test(text)) return
  for (const { index } of text.matchAll(ENGLISH_INTERVAL)) {
    if (NAMES_A_THING.test(text.slice(Math.max(0, index - 24), index))) continue
    const found = frequencyAround(text, index)
    const [unread] = SEVERAL_UNITS.exec(text.slice(index, index + 40)) ?? []
    if (found !== null) yield found
    else if (unread) yield { start: index, end: index + unread.length, text: unread, recurrence: null }
  }
}

/** Whether work is due more often than once a year. 每两年 is kept as words, and is not. */
const isWithinYear = ({ text, recurrence }: Frequency): boolean =>
  recurrence === null ? !/年|year/iu.test(text) : recurrence.every !== 'year'

/** The first frequency in a text. A yearly one counts only if there is no other. */
export function frequencyPhrase(text: string): Frequency | null {
  let yearly: Frequency | null = null
  for (const frequencies of [chineseFrequencies(text), englishFrequencies(text)])
    for (const found of frequencies) {
      if (isWithinYear(found)) return found
      yearly ??= found
    }
  return yearly
}

/** The recurrence in a text. Vague words such as 定期 give null. */
export const frequencyIn = (text: string): Recurrence | null => frequencyPhrase(text)?.recurrence ?? null

/** The frequency of work that repeats within the year. */
export function repetitionIn(text: string): Frequency | null {
  const found = frequencyPhrase(text)
  return found && isWithinYear(found) ? found : null
}

/** The frequencies in running text, at most one for each clause. Parsing a span gives its recurrence. */
export function frequenciesIn(text: string): (Span & { recurrence: Recurrence })[] {
  return clausesOf(text, 'comma').flatMap(({ start, end }) => {
    const read = frequencyPhrase(text.slice(start, end))
    const found = read?.recurrence ? frequencyAround(text, start + read.start) : null
    const times = read?.recurrence?.times
    // In 每月召开三次例会 no one span holds the frequency.
    if (!found?.recurrence || (times !== undefined && found.recurrence.times !== times)) return []
    return { start: found.start, end: found.end, recurrence: found.recurrence }
  })
}
