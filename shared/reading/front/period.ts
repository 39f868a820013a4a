import type { Block } from '../../plan/block.ts'
import { memoizeWeak } from '../../plan/memoize.ts'
import { englishSpan } from '../phrases/english.ts'
import { asWritten, toSimplified } from '../phrases/toSimplified.ts'
import { narrow } from '../../plan/numerals.ts'
import type { Month, MonthlyItem, Period } from '../../plan/plan.ts'
import { isCollectionTitle } from './front.ts'
import type { Scheduled, Stated } from './periodTypes.ts'
import { AUTUMN, schoolPeriod, seasonPeriod, yearFrom } from './schoolYears.ts'
import { pad, republicInDigits, YEAR, yearOf, yearsInDigits } from '../phrases/years.ts'

/** For which months a plan is, as its title or its first lines say. */

const TERM = '(?:第?([一二12上下])个?学期|([上下])学期)'
/** A copy may have lost the dash between the years (2025 2026学年). */
const SCHOOL = new RegExp(
  `((?:19|20)\\d\\d)(?:\\s?[-—–~～－至/]{1,2}\\s?(?:19|20)?\\d\\d|\\s?20\\d\\d)\\s?学年?年?度?\\s?${TERM}?`,
  'u',
)
const SCHOOL_OF_ONE = new RegExp(`((?:19|20)\\d\\d)\\s?学年度?\\s?${TERM}?`, 'u')
const SEASON = /((?:19|20)\d\d)年?度?(春|秋)季?(?:学期|开学)?/u
/** 2026年上学期, 2026下学期: a semester by the year that it begins in. */
const TERM_OF_YEAR = new RegExp(`((?:19|20)\\d\\d)\\s?年?\\s?${TERM}`, 'u')
const PLAIN = new RegExp(`(${YEAR})\\s?(?:年度?\\s?(上半年|下半年)?|(上半年|下半年))`, 'u')
/** A title with its year alone: 2026学校工会工作计划, 局工会2022工作计划, 春游活动方案2026. */
const BARE_YEAR =
  /^((?:19|20)\d\d)(?=[^\d年\s—–\-~～－至/.上下春秋])|(?<=\p{Script=Han}[（(]?)((?:19|20)\d\d)(?=(?:工会)?(?:工作|活动)|计划|[)）]?$)/u
/** 2026—2030年: several years. */
const YEARS = /(?<![\d.])((?:19|20)\d\d)年?\s?[-—–~～－至到]{1,2}\s?((?:19|20)\d\d)(?![\d.])年?/u
/** 2025/26 school year. */
const ENGLISH_SCHOOL = /((?:19|20)\d\d)\s?[-–/]\s?(?:20)?\d\d (?:school|academic) (?:year|session)/iu
/** 2025-2026 alone or behind a name: one year that begins in the first of them, where its schedule does. */
const TWO_YEARS = /(?<=^|[a-z] )((?:19|20)\d\d)\s?[-–/]\s?(?:19|20)?(\d\d)$/iu
/** 2025/26年度: the same behind or before other words. */
const YEAR_OF_TWO = /((?:19|20)\d\d)\s?[-–—/]\s?(?:19|20)?(\d\d)\s?年度/u
/** School years as Taiwan counts them: 112學年度第1學期. */
const SCHOOL_OF_REPUBLIC = new RegExp(`(?:民国\\s?)?(?<![\\dxX×])(1[01]\\d)\\s?学年度?\\s?${TERM}?`, 'u')
/** Years as Taiwan counts them: 民國113年, 113年度. */
const REPUBLIC = /民国\s?(\d{2,3})年度?|(?<![\dxX×])(1[01]\d)(?:年度|学年度)/u
/** Not that of Local 2010. */
const ENGLISH_YEAR = /(?<!\b(?:Local|Branch|Lodge|Unit|No\.?|#) ?)\b((?:19|20)\d\d)\b(?!\s?[-–/])/u
/** 2024年4月至2025年3月, 2026.9—2027.1, April 2025 – March 2026: both ends of the period itself. */
const ENDS =
  /((?:19|20)\d\d)\s?[年.]\s?(1[0-2]|0?[1-9])(?!\d)\s?月?(?:\.?\d{1,2}日?)?\s?[-—–~～－至到]{1,2}\s?((?:19|20)\d\d)\s?[年.]\s?(1[0-2]|0?[1-9])(?!\d)\s?月?(?:\.?\d{1,2}日?)?/u
/** 2026年1—6月: the months of one year that a plan is for. */
const MONTHS_OF_YEAR =
  /((?:19|20)\d\d)\s?年\s?(1[0-2]|0?[1-9])\s?月?(?:\s?\d{1,2}[日号])?\s?[-—–~～－至到]{1,2}\s?(1[0-2]|0?[1-9])\s?月份?(?:\s?\d{1,2}[日号])?(?![\d.])/u
/** 2026年3月期间: one month. */
const MONTH_OF_YEAR =
  /^((?:19|20)\d\d)\s?年\s?(1[0-2]|0?[1-9])\s?月份?(?:期间|期間|之?内|\s?\d{1,2}[日号]?\s?[-—–~～－至到]{1,2}\s?\d{1,2}[日号])/u
/** 经研究，决定2026年开展…: the year that a text resolves for. */
const RESOLVED = new RegExp(
  `(?:决定|现就|现将|拟|计划|定|公布|推出|部署|启动)(?:于|在)?[，,]?(${YEAR})年(?!\\d{1,2}月|元旦|春节|国庆|中秋|[“"]?(?:三八|五一|五四|六一|七一|十一))`,
  'u',
)
const LOOSE = /本学期|一学期|新学期|今年|本年度/u

/** The plan's period as its title says it, or failing that the line that its text begins with. */
export function periodIn(title: string | null, words: readonly string[], schedule: Scheduled): Period {
  const beginnings = words
    .slice(0, 10)
    .filter(
      (line) =>
        !isCollectionTitle(line) &&
        !/[|｜\t]|^表\s?\d/u.test(line) &&
        (!PUBLISHED.test(toSimplified(line.slice(0, LONGEST_TIME * 2))) || TWO_YEARS.test(line.trim())) &&
        (!DATE_ALONE.test(yearsInDigits(narrow(line.trim()))) || endsIn(line) !== null),
    )
  const lines = [...timesIn(words), ...beginnings]
  // In running text a year may be that of any event: only the year that a line begins with is its own.
  const own = lines
    .filter((line) => !TELLS.test(toSimplified(line)))
    .map((line) =>
      line.length <= 40 && !/[，。；]/u.test(line) ? line : (NAME.exec(line)?.[0] ?? beginning(line)),
    )
  const named = title === null || isCollectionTitle(title) ? null : plannedIn(title)
  const candidates = named === null ? own : [named, ...own]
  for (const line of candidates) {
    const staged = line === named ? null : fromStages(schedule.stages())
    if (staged !== null) return staged
    const digits = yearsInDigits(toSimplified(narrow(line)))
    const period = periodOfLine(digits, line === named, schedule)
    if (period === null) continue
    // As many digits as there were numerals: what was found stands at the same place.
    const at = digits.indexOf(period.text)
    return {
      ...period,
      text: at < 0 ? asWritten(line, period.text) : line.slice(at, at + period.text.length),
    }
  }
  const first = [title ?? '', ...words.slice(0, 4)].join('\n')
  const ends = endsIn(first)
  if (ends !== null) return ends
  const half = halfIn(title, toSimplified(words.slice(0, 6).join('\n')))
  if (half !== null) return half
  const resolved = RESOLVED.exec(toSimplified(words.slice(0, 6).join('\n')))?.[1]
  if (resolved !== undefined && /^\d{4}$/u.test(resolved)) return yearPeriod(resolved, `${resolved}年`)
  const english = /[a-z]{3}/u.test(title ?? '') ? ENGLISH_YEAR.exec(title ?? '')?.[1] : undefined
  if (english !== undefined) return yearPeriod(english, english)
  const loose = LOOSE.exec(toSimplified(first))?.[0]
  return { from: null, to: null, text: loose === undefined ? null : asWritten(first, loose) }
}

/** 工会下半年工作计划 / …。2026年下半年，…: the year of a title's half-year, as the first lines say it. */
function halfIn(title: string | null, first: string): Stated | null {
  const half = /[上下]半年/u.exec(title ?? '')?.[0]
  const year = half === undefined ? null : new RegExp(`((?:19|20)\\d\\d)年度?${half}`, 'u').exec(first)
  if (year === null) return null
  const [from, to] = half === '上半年' ? ['01', '06'] : ['07', '12']
  return { from: `${year[1]}-${from}`, to: `${year[1]}-${to}`, text: year[0] }
}

/** 2025年工会…，作出了应有贡献。: the year before the plan's. */
const TELLS = /^\d{4}年(?!.*(?:将|力争|争取)).*(?:作出|做出|取得|完成|获得|实现|发挥)了/u

/** 2025年工作总结及2026年工作计划, 2026年上半年总结和下半年计划: what such a title says of the plan, its year with it. */
function plannedIn(title: string): string {
  const [, told = '', planned = ''] = TOLD_FIRST.exec(toSimplified(title)) ?? []
  if (planned === '') return title
  const from = title.length - planned.length
  if (new RegExp(YEAR, 'u').test(planned)) return title.slice(from)
  const year = /^[上下]半年|^[上下]学期/u.test(planned) ? /(?:19|20)\d\d年/u.exec(told)?.[0] : undefined
  return year === undefined ? title : `${year}${title.slice(from)}`
}
const TOLD_FIRST =
  /^(.*(?:总结|回顾|汇报|小结))(?:以及|[及和暨与、])?(.*(?:计划|打算|思路|安排|要点|设想).*)$/u

/** 四、活动时间 / 2026年5月—7月, or 活动时间：2026年5月—7月: the line that says so. */
const timesIn = (words: readonly string[]): string[] => {
  const first = words.slice(0, FIRST_LINES)
  const said = first.flatMap((line, index) => {
    const label = line.length > 2 * LONGEST_TIME ? null : TIME_LABEL.exec(toSimplified(line.trim()))
    return label === null
      ? []
      : [
          line
            .trim()
            .slice(label[0].length)
            .replace(/[。；;]$/u, ''),
          words[index + 1] ?? '',
        ]
  })
  return said.filter((time) => time.length <= LONGEST_TIME && endsIn(time) !== null).slice(0, 1)
}
const TIME_LABEL =
  /^(?:[一二三四五六七八九十]、|[-–—•●]\s?)?\s*(?:活动|实施|竞赛|工作)?时间(?:安排|[与及和]?地点)?(?:[:：]\s*|$)/u
const LONGEST_TIME = 40
/** A plan of an event says its time before so many lines. */
const FIRST_LINES = 40
/** The date of a text is not what its plan is for. */
const DATE_ALONE =
  /^(?:19|20)\d\d\s?年\s?[\d一二三四五六七八九十]{1,2}\s?月(?:\s?[\d一二三四五六七八九十]{1,3}\s?[日号號].*)?(?:印发|印發|制定|制订|制訂|修订|修訂|通过|通過|公布)?$/u

/** 宣传：2025年9月—10月 / 总结：2026年1月—2月: a plan that dates its stages so lasts from the first to the last. */
function fromStages(stages: readonly Stated[]): Period | null {
  const [first, second] = stages
  if (first === undefined || second === undefined) return null
  const months = stages.flatMap(({ from, to }) => [from, to]).filter((month) => month !== null)
  return { from: months.toSorted()[0] ?? null, to: months.toSorted().at(-1) ?? null, text: first.text }
}

/** The time of a line that dates a stage so. */
export const stageIn = (line: string): Stated | null => (line.length > 2 * LONGEST_TIME ? null : endsIn(line))

const yearPeriod = (year: string | number, text: string): Stated => ({
  from: `${year}-01`,
  to: `${year}-12`,
  text,
})

/** A period that names both its ends. */
function endsIn(text: string): Stated | null {
  const oneYear = MONTHS_OF_YEAR.exec(text)
  if (oneYear !== null) {
    const [whole, year, first, last] = oneYear
    return { from: `${year}-${pad(Number(first))}`, to: `${year}-${pad(Number(last))}`, text: whole }
  }
  const month = MONTH_OF_YEAR.exec(text)
  if (month !== null) {
    const at = `${month[1]}-${pad(Number(month[2]))}`
    return { from: at, to: at, text: month[0] }
  }
  const chinese = ENDS.exec(text)
  if (chinese !== null) {
    const [whole, from, first, to, last] = chinese
    return { from: `${from}-${pad(Number(first))}`, to: `${to}-${pad(Number(last))}`, text: whole }
  }
  return englishSpan(text)
}

function periodOfLine(line: string, isTitle: boolean, schedule: Scheduled): Stated | null {
  const ends = endsIn(line)
  if (ends !== null) return ends
  const years = YEARS.exec(line)
  if (years?.[1] !== undefined && Number(years[2]) > Number(years[1]) + 1)
    return { from: `${years[1]}-01`, to: `${years[2]}-12`, text: years[0] }
  const school = SCHOOL.exec(line) ?? SCHOOL_OF_ONE.exec(line) ?? ENGLISH_SCHOOL.exec(line)
  if (school !== null) return schoolPeriod(school, schedule)
  const two = TWO_YEARS.exec(line) ?? YEAR_OF_TWO.exec(line)
  const isNext = two !== null && Number(two[2]) === (Number(two[1]) + 1) % 100
  const [begin = 1, ...later] = schedule.months
  if (isNext && (begin >= AUTUMN || later.some((month) => month < begin)))
    return yearFrom(Number(two[1]), two[0], [begin, ...later])
  const season = SEASON.exec(line)
  if (season?.[1] !== undefined) return seasonPeriod(season[0], Number(season[1]), schedule)
  const ofYear = TERM_OF_YEAR.exec(line)
  if (ofYear !== null) {
    const [text] = ofYear
    const { months } = schedule
    return months.length === 0 ? { from: null, to: null, text } : yearFrom(Number(ofYear[1]), text, months)
  }
  const alone = isTitle ? BARE_YEAR.exec(line) : null
  const bare = alone?.[1] ?? alone?.[2]
  if (bare !== undefined) return yearPeriod(bare, bare)
  const schoolOfRepublic = SCHOOL_OF_REPUBLIC.exec(republicInDigits(line))
  if (schoolOfRepublic !== null) {
    const { index } = schoolOfRepublic
    const text = line.slice(index, index + schoolOfRepublic[0].length).trim()
    return { ...schoolPeriod(schoolOfRepublic, schedule, 1911), text }
  }
  const republic = REPUBLIC.exec(republicInDigits(line))
  if (republic !== null) {
    const year = Number(republic[1] ?? republic[2]) + 1911
    return yearPeriod(year, line.slice(republic.index, republic.index + republic[0].length))
  }
  const plain = PLAIN.exec(line)
  if (plain?.[1] === undefined) return null
  const year = /^\d{4}$/u.test(plain[1]) ? Number(plain[1]) : yearOf(plain[1])
  // 2026年机关工会下半年计划
  const half = plain[2] ?? plain[3] ?? (isTitle ? /[上下]半年/u.exec(line)?.[0] : undefined)
  if (year === null || year < 1900) return { from: null, to: null, text: plain[0] }
  return {
    from: `${year}-${half === '下半年' ? '07' : '01'}`,
    to: `${year}-${half === '上半年' ? '06' : '12'}`,
    text: plain[0],
  }
}

/** 某某学校2016年活动方案在…: a title whose line end was lost. */
const NAME = /^[^，,。；;：:\s]{4,30}?(?:计划|工作要点|方案)(?!的)/u
const PUBLISHED = /[:：]\s?\d{4}[-年./]|^\d{4}-\d|发布|浏览|阅读/u
const beginning = (line: string): string =>
  new RegExp(
    `^[“"「《【]?(?:在|我们将|根据)?${YEAR}(?:\\s?年度?(?:上半年|下半年)?|[上下]半年)(?!\\s?\\d{1,2}月\\d{1,2}[日号])(?!.{0,14}(?:被|荣获|获得|已|以来|了))`,
    'u',
  ).exec(line.trim())?.[0] ?? ''

/** One stretch: both lists are the same arrays as long as nothing in it changes. */
type Part = { readonly monthly: readonly MonthlyItem[]; readonly blocks: readonly Block[] }

const monthsIn = (items: readonly MonthlyItem[]): Month[] => [
  ...new Set(items.flatMap(({ months }) => months)),
]

const namedIn = memoizeWeak((items: readonly MonthlyItem[]) => {
  const own = items.filter(({ source }) => source === 'block')
  return { own: monthsIn(own), all: monthsIn(items), isOrdered: own.length > 0 }
})

const stagesIn = memoizeWeak((blocks: readonly Block[]) => blocks.flatMap(({ text }) => stageIn(text) ?? []))

/** What all stretches of a plan say together. */
export function scheduleOf(stretches: readonly Part[]): Scheduled {
  const named = stretches.map(({ monthly }) => namedIn(monthly))
  const own = new Set(named.flatMap((one) => one.own))
  return {
    months: [...(own.size > 0 ? own : new Set(named.flatMap((one) => one.all)))],
    isOrdered: named.some(({ isOrdered }) => isOrdered),
    stages: () => stretches.flatMap(({ blocks }) => stagesIn(blocks)),
  }
}
