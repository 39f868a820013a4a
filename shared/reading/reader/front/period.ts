/** Finds the months that a plan covers, from its title or first lines. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { memoizeRecent, memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { narrow } from '#shared/plan/numbering/numerals.ts'
import type { Month, MonthlyItem, Period } from '#shared/plan/plan.ts'
import { pattern, words } from '../text/patterns.ts'
import { asWritten, toSimplified } from '../text/toSimplified.ts'
import { FULL_YEAR, YEAR, yearMonth, yearsInDigits } from '../values/time/years.ts'
import { isCollectionTitle, cleanedTitle } from './front.ts'
import { explicitPeriod, periodOfLine, SPLIT_YEAR, yearPeriod } from './periodOfLine.ts'
import type { Schedule, StatedPeriod } from './schoolYears.ts'
import { isFutureHeading, isTitle, headingNamesWork, REPORT_AND_PLAN } from './sections.ts'

/** Not the number in a name: Local 2010. */
const ENGLISH_YEAR = /(?<!\b(?:Local|Branch|Lodge|Unit|No\.?|#) ?)\b((?:19|20)\d\d)\b(?!\s?[-–/])/u
const DECISION_VERBS = words`决定 现就 现将 拟 计划 定 公布 推出 部署 启动`
const OCCASIONS = words`\d{1,2}月 元旦 春节 国庆 中秋 [“"]?(?:三八|五一|五四|六一|七一|十一)`
/** 经研究，决定2026年开展…, unless the year only dates a month or a festival. */
const DECIDED_YEAR = pattern`${DECISION_VERBS}(?:于|在)?[，,]?(${YEAR})年(?!${OCCASIONS})`
const FIRST_HALF = pattern`(${FULL_YEAR})年度?上半年`
const SECOND_HALF = pattern`(${FULL_YEAR})年度?下半年`
/** Quoted as the period's text, though it gives no months. */
const RELATIVE_PERIOD = /本学期|一学期|新学期|今年|本年度/u

/** 起止时间：, Period: */
const PERIOD_LABEL = /^(?:起止(?:时间|日期)|(?:计划|学期)(?:时间|周期|期限)|(?:plan )?period)?[:：\s]{0,2}$/iu
const IN_BRACKETS = /^[（(【[].*[)）】\]]$/u

/** A line's range of dates. It is `isSure` if the other words are remarks, set off by commas or brackets. */
function rangeOfLine(line: string): { period: Period; isSure: boolean; isAside: boolean } | null {
  const text = toSimplified(narrow(line.trim()))
  const period = text.length > MAX_PERIOD_LINE ? null : explicitPeriod(text)
  if (period === null || period.from === period.to) return null
  const [before = '', after = ''] = text.split(period.text)
  const isAside = IN_BRACKETS.test(text)
  if (!isAside && !/^\s?(?:止?[.。]?$|[（(，,；;])/u.test(after)) return null
  const label = before.split(/[（(【[，,；;]\s?/u).at(-1) ?? ''
  const isSure = isAside
    ? PERIOD_LABEL.test(label) && /^[\s\p{P}]/u.test(after)
    : PERIOD_LABEL.test(before) && (before !== '' || !/^[，,]/u.test(after))
  return { period, isSure, isAside }
}
const MAX_PERIOD_LINE = 160

/** Whether a line under the title only says when the plan runs. */
export function isPeriodLine(line: string): boolean {
  const range = rangeOfLine(line)
  return range !== null && (range.isSure || range.isAside)
}

/** Whether every month of the schedule is in a period. */
function covers({ from, to }: Period, { months }: Schedule): boolean {
  const [first, last] = [Number(from?.slice(5)), Number(to?.slice(5))]
  return months.length > 0 && months.every((month) => (month - first + 12) % 12 <= (last - first + 12) % 12)
}

/** The dates on a line just under the title. Among other words, they count if the whole schedule lies within them. */
export function periodUnder(
  title: string | null,
  lines: readonly string[],
  schedule: Schedule,
): Period | null {
  const at = lines.slice(0, 10).findIndex((line) => cleanedTitle(line) === title)
  const ranges = at < 0 ? [] : lines.slice(at + 1, at + 3).flatMap((line) => rangeOfLine(line) ?? [])
  const isPeriod = ({ period, isSure, isAside }: (typeof ranges)[number]): boolean =>
    isSure || ((isAside || schedule.isOrdered) && covers(period, schedule))
  return ranges.find(isPeriod)?.period ?? null
}

/** So many months in order show that a schedule is a calendar, and not a list by topic. */
const MIN_MONTHS_IN_ORDER = 5
const LATEST_START = 6

/** The year of a schedule from 二月 to 一月 starts in February, since its January is the next one. */
function alongSchedule(period: Period, { months, isOrdered }: Schedule): Period {
  const [first = 1] = months
  const places = months.map((month) => (month - first + 12) % 12)
  const year = period.from?.slice(0, 4) ?? ''
  const runsOver =
    isOrdered &&
    first <= LATEST_START &&
    (months.at(-1) ?? first) < first &&
    months.length >= MIN_MONTHS_IN_ORDER &&
    places.every((place, at) => place >= (places[at - 1] ?? 0))
  return runsOver && period.from === `${year}-01` && period.to === `${year}-12`
    ? { ...period, from: yearMonth(year, first), to: yearMonth(Number(year) + 1, first - 1) }
    : period
}

const EVENT_YEAR = pattern`${YEAR}(?:\s?年度?)?\s?`

/** （二）2028年春节联欢会: the year in a heading that names a piece of work is only that work's. */
export const datesOneEvent = memoizeWeak(({ kind, level, text }: Block): boolean => {
  const number =
    kind === 'paragraph' ? typedNumber(text)?.text.length : kind === 'heading' && level ? 0 : undefined
  if (number === undefined || text.length > MAX_TIME_LENGTH || /[，。；]/u.test(text)) return false
  const words = toSimplified(text.slice(number))
  const name = words.replace(EVENT_YEAR, '')
  if (name === words || !headingNamesWork(name) || isTitle(words) || isFutureHeading(words)) return false
  return !/工作|任务/u.test(name) && explicitPeriod(words) === null
})

/** The period under the title, in it, or else in the first lines. */
export const periodIn = (title: string | null, lines: readonly string[], schedule: Schedule): Period =>
  periodUnder(title, lines, schedule) ?? alongSchedule(namedPeriod(title, lines, schedule), schedule)

/** The opening lines are the same in most readings of a plan, so their tests are memoized. */
const mayStatePeriod = memoizeRecent(
  (line) =>
    !isCollectionTitle(line) &&
    !/[|｜\t]|^表\s?\d/u.test(line) &&
    (!PAGE_METADATA.test(toSimplified(line.slice(0, MAX_TIME_LENGTH * 2))) || SPLIT_YEAR.test(line.trim())) &&
    (!DATE_ALONE.test(yearsInDigits(narrow(line.trim()))) || explicitPeriod(line) !== null),
)

/** In running text a year may date any event, so only one that starts the line counts. */
const periodWords = memoizeRecent((line): string[] => {
  if (PAST_YEAR.test(toSimplified(line))) return []
  const isShort = line.length <= 40 && !/[，。；]/u.test(line)
  return [isShort ? line : (RUN_IN_TITLE.exec(line)?.[0] ?? leadingYear(line))]
})

export function namedPeriod(title: string | null, lines: readonly string[], schedule: Schedule): Period {
  const openingLines = lines.slice(0, 10).filter((line) => mayStatePeriod(line))
  const inText = [...labelledTimes(lines), ...openingLines].flatMap((line) => periodWords(line))
  const inTitle = title === null || isCollectionTitle(title) ? null : planPartOf(title)
  const candidates = inTitle === null ? inText : [inTitle, ...inText]
  for (const line of candidates) {
    const staged = line === inTitle ? null : fromStages(schedule.stages())
    if (staged !== null) return staged
    const digits = yearsInDigits(toSimplified(narrow(line)))
    const period = periodOfLine(digits, line === inTitle, schedule)
    if (period === null) continue
    // Converting to digits keeps offsets, so the original wording is at the same place.
    const at = digits.indexOf(period.text)
    return {
      ...period,
      text: at < 0 ? asWritten(line, period.text) : line.slice(at, at + period.text.length),
    }
  }
  const first = [title ?? '', ...lines.slice(0, 4)].join('\n')
  const explicit = explicitPeriod(first)
  if (explicit !== null) return explicit
  const half = halfYearPeriod(title, toSimplified(lines.slice(0, 6).join('\n')))
  if (half !== null) return half
  const decided = DECIDED_YEAR.exec(toSimplified(lines.slice(0, 6).join('\n')))?.[1]
  if (decided !== undefined && /^\d{4}$/u.test(decided)) return yearPeriod(decided, `${decided}年`)
  const english = /[a-z]{3}/u.test(title ?? '') ? ENGLISH_YEAR.exec(title ?? '')?.[1] : undefined
  if (english !== undefined) return yearPeriod(english, english)
  const relative = RELATIVE_PERIOD.exec(toSimplified(first))?.[0]
  return { from: null, to: null, text: relative === undefined ? null : asWritten(first, relative) }
}

/** Takes the year of a title's half-year from the first lines: 工会下半年工作计划 / …。2026年下半年，…. */
function halfYearPeriod(title: string | null, first: string): StatedPeriod | null {
  const half = /[上下]半年/u.exec(title ?? '')?.[0]
  const year = half === undefined ? null : (half === '上半年' ? FIRST_HALF : SECOND_HALF).exec(first)
  return year && yearPeriod(year[1] ?? '', year[0], half)
}

/** A sentence about the year before the plan's: 2025年工会…，作出了应有贡献。 Or a date of birth. */
const PAST_YEAR =
  /^\d{4}年(?!.*(?:将|力争|争取)).*(?:作出|做出|取得|完成|获得|实现|发挥)了|19\d\d年\d{1,2}月|出生/u

/** The plan's part of a title that also announces a report, with its year: 2026年上半年总结和下半年计划. */
function planPartOf(title: string): string {
  const [, report = '', planned = ''] = REPORT_AND_PLAN.exec(toSimplified(title)) ?? []
  if (planned === '') return title
  const from = title.length - planned.length
  if (YEAR.test(planned)) return title.slice(from)
  const year = /^[上下]半年|^[上下]学期/u.test(planned) ? /(?:19|20)\d\d年/u.exec(report)?.[0] : undefined
  return year === undefined ? title : `${year}${title.slice(from)}`
}

/** The first labelled time: 活动时间：2026年5月—7月, or the line below 四、活动时间. */
const labelledTimes = (lines: readonly string[]): string[] => {
  const first = lines.slice(0, MAX_LABEL_LINES)
  const times = first.flatMap((line, index) => {
    const label = line.length > 2 * MAX_TIME_LENGTH ? null : TIME_LABEL.exec(toSimplified(line.trim()))
    return label === null
      ? []
      : [
          line
            .trim()
            .slice(label[0].length)
            .replace(/[。；;]$/u, ''),
          lines[index + 1] ?? '',
        ]
  })
  return times.filter((time) => time.length <= MAX_TIME_LENGTH && explicitPeriod(time) !== null).slice(0, 1)
}
const TIME_LABEL =
  /^(?:[一二三四五六七八九十]、|[-–—•●]\s?)?\s*(?:活动|实施|竞赛|工作)?时间(?:安排|[与及和]?地点)?(?:[:：]\s*|$)/u
const MAX_TIME_LENGTH = 40
const MAX_LABEL_LINES = 40
/** The date of the document is not the plan's period. */
const DATE_ALONE = pattern`
  ^${FULL_YEAR}\s?年\s?[\d一二三四五六七八九十]{1,2}\s?月(?:\s?[\d一二三四五六七八九十]{1,3}\s?[日号號].*)?
  ${words`印发 印發 制定 制订 制訂 修订 修訂 通过 通過 公布`}?$`

/** A plan with dated stages (宣传：2025年9月—10月 / 总结：2026年1月—2月) runs from the first to the last. */
function fromStages(stages: readonly StatedPeriod[]): Period | null {
  const [first, second] = stages
  if (first === undefined || second === undefined) return null
  const months = stages.flatMap(({ from, to }) => [from, to]).filter((month) => month !== null)
  return { from: months.toSorted()[0] ?? null, to: months.toSorted().at(-1) ?? null, text: first.text }
}

export const stageIn = (line: string): StatedPeriod | null =>
  line.length > 2 * MAX_TIME_LENGTH ? null : explicitPeriod(line)

/** A title that lost its line break: 某某学校2016年活动方案在…. */
const RUN_IN_TITLE = /^[^，,。；;：:\s]{4,30}?(?:计划|工作要点|方案)(?!的)/u
const PAGE_METADATA = /[:：]\s?\d{4}[-年./]|^\d{4}-\d|发布|浏览|阅读/u
/** The year that starts a sentence, unless it dates a day (2026年3月5日) or an achievement (2025年荣获…). */
const LEADING_YEAR = pattern`
  ^[“"「《【]?(?:在|我们将|根据)?${YEAR}(?:\s?年度?(?:上半年|下半年)?|[上下]半年)
  (?!\s?\d{1,2}月\d{1,2}[日号])(?!.{0,14}${words`被 荣获 获得 已 以来 了`})`
const leadingYear = (line: string): string => LEADING_YEAR.exec(line.trim())?.[0] ?? ''

/** A run of blocks. Both arrays keep their identity until the run changes, so they serve as cache keys. */
type Run = { readonly monthly: readonly MonthlyItem[]; readonly blocks: readonly Block[] }

const monthsIn = (items: readonly MonthlyItem[]): Month[] => [
  ...new Set(items.flatMap(({ months }) => months)),
]

const monthsOfRun = memoizeWeak((items: readonly MonthlyItem[]) => {
  const inBlocks = items.filter(({ source }) => source === 'block')
  return { inBlocks: monthsIn(inBlocks), all: monthsIn(items), isOrdered: inBlocks.length > 0 }
})

const stagesIn = memoizeWeak((blocks: readonly Block[]) => blocks.flatMap(({ text }) => stageIn(text) ?? []))

/** Collects the schedule from all runs of a plan. */
export function scheduleOf(runs: readonly Run[]): Schedule {
  const months = runs.map(({ monthly }) => monthsOfRun(monthly))
  const inBlocks = new Set(months.flatMap((run) => run.inBlocks))
  return {
    months: [...(inBlocks.size > 0 ? inBlocks : new Set(months.flatMap((run) => run.all)))],
    isOrdered: months.some(({ isOrdered }) => isOrdered),
    stages: () => runs.flatMap(({ blocks }) => stagesIn(blocks)),
  }
}
