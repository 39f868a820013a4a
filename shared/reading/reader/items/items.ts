/** Reads the fields of one monthly item from its text. */
import type { Amount, FieldWords, MonthlyItem, Part } from '#shared/plan/plan.ts'
import { oneOf, pattern, withFlags, words } from '../text/patterns.ts'
import { amountIn } from '../phrases/amounts.ts'
import { type Span, trimTrailing } from '../text/clauses.ts'
import { clockIn, withoutDetailLines } from '../phrases/clock.ts'
import { datesIn, type MonthPhrase, monthPhrases } from '../phrases/dates.ts'
import { POSSESSIVE } from '../phrases/english.ts'
import { festivalIn, festivalMonth } from '../phrases/festivals.ts'
import { ownersInCell, peopleIn } from '../phrases/people.ts'
import { type Frequency, frequencyPhrase, type Recurrence } from '../phrases/recurrence.ts'
import { timesIn } from '../phrases/times.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { taskRecordOf } from './records.ts'

/** A monthly item found in a text. Offsets are UTF-16 units of that text. */
export type ItemReading = Span & {
  months: number[]
  part: Part | null
  task: string
  time: string | null
  recurrence: Recurrence | null
  pending: boolean
  owner: string | null
  owners: string[]
  amount: Amount | null
  festival: string | null
  words?: FieldWords
  doubt?: MonthlyItem['doubt']
}

/** The months and part of an item's month heading. */
export type ItemContext = { months: readonly number[]; part: Part | null }
export const NO_ITEM_CONTEXT: ItemContext = { months: [], part: null }

export const PENDING = withFlags(
  'i',
  /待定|待批|待[^，,。；;）)]{0,6}(?:通过|批准|确定|确认|落实后)|暂定|另行通知|(?:时间|地点|日期|人选)未定/u,
  /\bTB[DAC]\b|\btentative(?:ly)?\b|to be (?:decided|confirmed|announced)/u,
)

/** Whether a text says that something is undecided (待定, TBD). */
export const saysPending = (text: string): boolean => PENDING.test(toSimplified(text))

/** Removes surrounding punctuation and a leading 内容： label. */
export const trimTask = (text: string): string =>
  trimTrailing(
    text.replace(/^[\s、，,：:.．]+|^(?:主要|活动|工作)?内容\s?[：:]\s*(?=\S)/u, ''),
    '。；;，,、.．：:|｜',
  )

/** 3月和9月各一次: one task in each of the months. */
export const ONCE_EACH = /各(?:自|举办|组织|开展|召开|进行|安排)?[一1两二2](?:次|期|场|回)/u

/** A frequency that the grammar does not read is kept as words, as it is in a field. */
export const frequencyFields = ({ recurrence, text }: Frequency): Pick<ItemReading, 'recurrence' | 'words'> =>
  recurrence === null ? { recurrence, words: { frequency: text } } : { recurrence }

/**
 * Reads a whole text as one item. Its months are, in order of precedence: those of its label, those
 * it starts with or that narrow the heading's, the heading's, those it mentions, and its festival's.
 */
export function itemOf(text: string, context: ItemContext): ItemReading {
  const { task, owner, when } = taskRecordOf(text) ?? { task: text, owner: null, when: null }
  const phrases = monthPhrases(task)
  const [phrase] = phrases
  const isOnceEach = phrases.length > 1 && ONCE_EACH.test(toSimplified(task))
  const mentioned = isOnceEach ? [...new Set(phrases.flatMap((one) => one.months))] : (phrase?.months ?? [])
  const festival = festivalMonth(task)
  const frequency = frequencyPhrase(task)
  const overridesHeading =
    mentioned.length > 0 &&
    (isLeading(task, phrase) || endsInOwnDate(task, phrase) || narrowsHeading(task, phrases, context.months))
  const months =
    when !== null && (when.months.length > 0 || context.months.length === 0)
      ? [...when.months]
      : overridesHeading
        ? mentioned
        : context.months.length > 0
          ? [...context.months]
          : mentioned.length > 0
            ? mentioned
            : festival === null
              ? []
              : [festival]
  // 为七月初的体检报名, under 六月: 初 belongs to another month.
  const ownPart = phrase?.months.some((month) => months.includes(month)) ? phrase.part : null
  return {
    ...peopleIn(task),
    ...(owner === null ? {} : ownersInCell(owner)),
    time:
      clockIn(task) ??
      phrase?.time ??
      (task === text ? null : (monthPhrases(text)[0]?.time ?? clockIn(text))),
    pending: saysPending(text),
    amount: amountIn(task) ?? (task === text ? null : amountIn(text)),
    festival: festivalIn(task),
    start: 0,
    end: text.length,
    months,
    part: when?.part ?? ownPart ?? leadingPart(task) ?? (overridesHeading ? null : context.part),
    // An item that is only a date keeps the date as its task.
    task: trimTask(withoutLeadingMonth(withoutDetailLines(task))) || trimTask(task) || task.trim(),
    ...(frequency ? frequencyFields(frequency) : { recurrence: when?.recurrence ?? null }),
  }
}

/** Gives an item the days of its row or heading, unless it names its own or is in another month. */
export function withDay<Item extends Pick<ItemReading, 'months' | 'time'>>(
  item: Item,
  day: string | null,
): Item {
  if (day === null || datesIn(item.time ?? '').length > 0) return item
  if (monthPhrases(day)[0]?.months.join() !== item.months.join()) return item
  return { ...item, time: item.time === null ? day : `${day} ${item.time}` }
}

/** Fair - 19 June: an English task that is set apart from its date, whatever month it is under. */
const endsInOwnDate = (task: string, phrase: MonthPhrase | undefined): boolean =>
  phrase !== undefined &&
  /[a-z] [-–—] $/u.test(task.slice(0, phrase.start)) &&
  /^\.?$/u.test(task.slice(phrase.end))

const QUARTER_MONTHS = 3
const TIME_LABEL = /(?:完成|截止|活动)?(?:时[间限]|日期|期限)\s?[：:]?/u
/** The text before the month in （11月） or （责任人：许平；完成时限：11月底前）. */
const OPEN_BRACKET = pattern`[（(](?:[^（()）]{1,40}[；;，,]\s?)?${[words`暂定 拟 计划 预计 约`, TIME_LABEL]}*$`
const CLAUSE_START = /[，,；;。]\s?(?:暂定|拟|计划|预计|将|力争|争取|于|在|到)*$|\b(?:in|on|by) $/u

/** 运动会（11月）, 先报名，11月举行, under 第四季度: whether a task picks some of its heading's months. */
function narrowsHeading(
  task: string,
  [phrase, ...more]: readonly MonthPhrase[],
  months: readonly number[],
): boolean {
  const isSubset =
    phrase !== undefined &&
    months.length >= QUARTER_MONTHS &&
    phrase.months.length < months.length &&
    phrase.months.every((month) => months.includes(month))
  if (!isSubset) return false
  const before = toSimplified(task.slice(0, phrase.start))
  return (
    (more.length === 0 && CLAUSE_START.test(before)) ||
    (OPEN_BRACKET.test(before) && /^[^（()）]{0,6}[)）]/u.test(task.slice(phrase.end)))
  )
}

/** 上旬, 月底: a part of the heading's month. In both patterns, group 1 is early and group 2 is mid. */
const LEADING_PART = /^(?:(上旬|月初)|(中旬|月中(?!秋))|(下旬|月底|月末))[，,、：:\s]*/u
const PREPOSITIONS = words`towards? at by in before`
const ENGLISH_LEADING_PART = withFlags(
  'i',
  pattern`^(?:${PREPOSITIONS} )?(?:the )?(?:(beginning|start)|(middle)|end) of (?:the |each )?month\b`,
)

function leadingPart(task: string): Part | null {
  const match = LEADING_PART.exec(task) ?? ENGLISH_LEADING_PART.exec(task)
  return match === null ? null : match[1] ? 'early' : match[2] ? 'mid' : 'late'
}

const DATE_LEAD_INS = words`即 拟 决定 计划 预计 安排(?=在|于) 将 于 在 到 自 从 不迟于`
/** 今年3月, 拟于3月, by March: all that may precede a leading month. */
const BEFORE_LEADING_MONTH = withFlags(
  'i',
  pattern`^[【[(（“"]?(?:[今本明次]年的?)?${DATE_LEAD_INS}*$`,
  /^(?:by|before|on|in|from|until) $/u,
)
const DATE_SUFFIX = oneOf(
  /\s[-–—](?=\s)/u,
  /起(?![草动])|[份的止，,：:、\s】\])）”"]/u,
  /[（(]?(?:星期|周|週)[一二三四五六日天][)）]?/u,
  // 期间 and 之前, but not the start of 间接 or 前往.
  /前后|左右|[期之]?[间間](?![接隔断歇])|[之以]?前(?![往期后台沿])/u,
)
const DATE_SUFFIXES = pattern`^${DATE_SUFFIX}+`

const isLeading = (text: string, phrase: MonthPhrase | undefined): phrase is MonthPhrase =>
  phrase !== undefined && BEFORE_LEADING_MONTH.test(text.slice(0, phrase.start))

const NAMES_HOUR = /[午晚早点點]|\d[:：]\d/u

/** 4月15日上午9点: a day's hour is part of its time. The 下午 of 下午茶 is not. */
function endOfHour(text: string, { start, end }: MonthPhrase): number {
  const head = text.slice(0, 80)
  if (!NAMES_HOUR.test(head.slice(end))) return end
  const time = timesIn(head).find((one) => one.start <= start && end < one.end)
  return time && NAMES_HOUR.test(head.slice(end, time.end)) && head[time.end] !== '茶' ? time.end : end
}

/** Removes the month, or several (3月和下半年9月), from the start of a text. */
export function withoutLeadingMonth(text: string): string {
  const [phrase] = monthPhrases(text.slice(0, 60))
  if (!isLeading(text, phrase)) return text.replace(LEADING_PART, '')
  const rest = text.slice(endOfHour(text, phrase))
  if (POSSESSIVE.test(rest)) return text
  const conjunction = /^[和与與及、](?:[上下]半年)?/u.exec(rest)?.[0].length ?? 0
  const after = rest.slice(conjunction)
  if (conjunction > 0 && datesIn(after.slice(0, 40))[0]?.start === 0) return withoutLeadingMonth(after)
  const task = rest.replace(DATE_SUFFIXES, '')
  // 【12月份庆生会】: the opening bracket went with the month, so drop the closing one.
  return /^[【[(（]/u.test(text) && !/[【[(（]/u.test(task) ? task.replace(/[】\])）]$/u, '') : task
}
