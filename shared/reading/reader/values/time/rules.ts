/** The words of a time. Each gives a part of a date, joins two dates, or qualifies one. */
import { ENGLISH_MONTHS } from '#shared/plan/blocks/lang.ts'
import type { Part } from '#shared/plan/plan.ts'
import { oneOf, pattern, words } from '../../text/patterns.ts'
import { DAY_NUMBER, ENGLISH_MONTH, MONTH_COUNT, MONTH_NUMBER, monthOfName } from './months.ts'
import { type DateOrder, NUMERIC_DATE, numericDates } from './numericDates.ts'
import { FESTIVALS, HONOURED } from './festivals.ts'
import { ENGLISH_QUARTER, quarterMonths, YEAR_PARTS } from './yearParts.ts'
import { FULL_YEAR, MINGUO_OFFSET, YEAR, yearOfDigits } from './years.ts'
import { dateNumberOf, tokenRule } from './tokens.ts'

/** What the whole plan settles: see phrases/conventions.ts. */
export type TimeConventions = { isEnglish?: boolean; dateOrder?: DateOrder | null; firstMonth?: number }

/** One date, as exact as its words are. */
export type DateParts = {
  /** `next` (明年) counts from when the plan was written, and `following` (次年) from its period. */
  year?: number | 'this' | 'next' | 'following' | 'any'
  months?: readonly number[]
  part?: Part
  /** -1 is the last. */
  day?: number
  /** Which of the month's weeks, or of its `weekday`s; -1 is the last. */
  nth?: number
  /** 0 is Monday. */
  weekday?: number
  clock?: string
  /** A month and day of the Chinese calendar. */
  lunar?: readonly [number, number]
  /** A day or a month, as its neighbours show: the 3 of 3—5月. */
  number?: number
  isAllYear?: true
  isYearEnd?: true
  isFestival?: true
  qualifier?: 'before' | 'around' | 'during'
}

export type TimeToken = {
  date?: DateParts
  role?: 'range' | 'list' | 'from' | 'between' | 'bracket' | 'filler'
  /** A numeric date with its month by name. */
  spelled?: string
}

const rule = tokenRule<TimeToken, TimeConventions>

const ENGLISH_WEEKDAYS = words`mon tue wed thu fri sat sun`
export const WEEKDAY = oneOf(
  /(?:周|星期|礼拜)[一二三四五六日天]/u,
  /(?:mon|tues?|wed(?:nes)?|thu(?:rs?)?|fri|sat(?:ur)?|sun)(?:day)?/u,
)
export const weekdayNumber = (name: string): number =>
  Math.max(
    ENGLISH_WEEKDAYS.indexOf(name.slice(0, 3).toLowerCase()),
    '一二三四五六日'.indexOf(name.slice(-1).replace('天', '日')),
  )

const ORDINALS = words`
  first second third fourth fifth sixth seventh eighth ninth tenth eleventh twelfth thirteenth fourteenth
  fifteenth sixteenth seventeenth eighteenth nineteenth twentieth`
export const NTH = oneOf(
  /第[一二三四1-4]个?|最后一个?|首个?/u,
  ORDINALS.slice(0, 4),
  words`1st 2nd 3rd 4th last`,
)
const ordinalOf = (word = ''): number =>
  /最后|last/iu.test(word)
    ? -1
    : ORDINALS.indexOf(word.toLowerCase()) + 1 || dateNumberOf(/\d+|[一二三四]/u.exec(word)?.[0] ?? '1')

const HOUR = /2[0-4]|[01]?\d|二十[一二三四]?|十?[一二三四五六七八九]|[十两零]/u
const MINUTE = /[0-5]?\d|[二三四五]?十[一二三四五六七八九]?|零?[一二三四五六七八九]/u
const DAY_PART =
  /[上中下]午|[早晚][上间晨]?|[凌清]晨|傍晚|夜[间里]|全天|(?:in the )?(?:morning|afternoon|evening)s?\b/u
const HOURS = oneOf(
  pattern`(?:1[0-2]|0?\d)(?:[:.][0-5]\d)? ?(?:[ap]\.?m\b\.?|o'clock)|(?:12 )?noon|midday|midnight`,
  pattern`${HOUR}(?:[:：h][0-5]\d){1,2}(?!\d)时?`,
  pattern`${HOUR}[点时](?:[半整钟]|[一三]刻|${MINUTE}分?(?![\d月日]))?`,
)
const TO = /[-—–~～－]{1,4}|[至到]|(?:to|through|thru|until|till)\b/u
export const CLOCK = oneOf(
  pattern`${DAY_PART}? ?(?:(?:${HOURS}|${HOUR}(?! )) ?${TO} ?${DAY_PART}?)?${HOURS}(?: ${DAY_PART})?`,
  DAY_PART,
)

/** The comma of 10月12号，星期二 joins the weekday to its date. In "4 June, Friday 11 June" it separates two dates. */
const WEEKDAY_COMMA = pattern`(?<!^)[,，] ?(?=${WEEKDAY}(?:[。.]?$|[（(]|[,，]? ?(?:at )?${CLOCK}))`

export const spellDay = (month: number, day: number, isEnglish = false): string =>
  isEnglish ? `${day} ${ENGLISH_MONTHS[month - 1]}` : `${month}月${day}日`

function numericDate(text: string, { dateOrder = null, isEnglish }: TimeConventions): TimeToken | null {
  const [date] = numericDates(text, dateOrder)
  // In Chinese, 27.3.15 may start with its year.
  if (!date?.spelled || (isEnglish === false && !FULL_YEAR.test(text))) return null
  const { year, month, day, spelled } = date
  return {
    date: { year, months: [month], day },
    spelled: isEnglish === false ? spellDay(month, day) : spelled,
  }
}

function monthAndDay(
  first: number,
  second: number,
  { dateOrder, isEnglish }: TimeConventions,
): TimeToken | null {
  const order = !isEnglish || second > 12 || first === second ? 'month' : first > 12 ? 'day' : dateOrder
  const [month, day] = order === 'day' ? [second, first] : [first, second]
  if (!order || month < 1 || month > 12) return null
  return { date: { months: [month], day }, spelled: spellDay(month, day, isEnglish) }
}

const LUNAR_MONTHS: Record<string, number> = { 正: 1, 冬: 11, 腊: 12, 臘: 12 }
/** In 2028年底 the 年 belongs to the next token. */
const YEAR_SUFFIX = /(?=年(?:[初底末终内]|中(?!秋)))|年度?/u
/** Words that say only that this is the time, or that it is provisional, which `pending` records. */
const FILLERS = oneOf(
  words`(?:全部)?完成 举[行办] 召开 开展 进行 办理 实施 上报 报送 [提缴繳]交 截[止至]到? 不[迟晚]于 最[迟晚] 暂定 待定 拟定? 预[计定] 计划 定?于 在 的 为?止 [公阳][历曆]`,
  pattern`${words`no(?:t)?\slater\sthan on\sor in on at of the during throughout due tb[acd] provisional`}\b`,
  /[。.]$/u,
)

export const TIME_RULES = [
  rule('14/03/2027', NUMERIC_DATE, ([text = ''], conventions) => numericDate(text, conventions)),
  rule('6/2028', pattern`(?<![\d./-])(1[0-2]|0?[1-9])/(${FULL_YEAR})`, ([, month, year]) => ({
    date: { year: Number(year), months: [Number(month)] },
  })),
  rule(
    '4-Jun-28',
    pattern`(\d\d?)([-/])(${ENGLISH_MONTH})\2(?:20)?([123]\d)\b`,
    ([, day, , name = '', year]) => ({
      date: { year: 2000 + Number(year), months: [monthOfName(name)], day: Number(day) },
      spelled: `${spellDay(monthOfName(name), Number(day), true)} 20${year}`,
    }),
  ),
  // A spreadsheet also writes October 2027 as Oct-27, which therefore stays words.
  rule(
    '2-Oct',
    pattern`^(?:(\d\d?)-(${ENGLISH_MONTH})|(${ENGLISH_MONTH})-([01]?\d))$`,
    ([, dayBefore, nameAfter, nameBefore = '', dayAfter]) => {
      const [month, day] = [monthOfName(nameAfter ?? nameBefore), Number(dayBefore ?? dayAfter)]
      return { date: { months: [month], day }, spelled: spellDay(month, day, true) }
    },
  ),
  rule(
    '2028年',
    pattern`(${YEAR}) ?${YEAR_SUFFIX}|(?:, ?)?(${FULL_YEAR})(?!\d| ?年)`,
    ([, year, bare = '']) => ({
      date: { year: yearOfDigits(year ?? bare) || 'any' },
    }),
  ),
  rule('民國117年', pattern`(?:民国)?(1[0-3]\d)(?: ?${YEAR_SUFFIX}|[./-](?=\d\d?[./-]\d))`, ([, year]) => ({
    date: { year: Number(year) + MINGUO_OFFSET },
  })),
  rule('28年1月', pattern`([0-3]\d)${YEAR_SUFFIX}(?=.{1,2}[月季]|年[初底末]|[上下]半)`, ([, year]) => ({
    date: { year: 2000 + Number(year) },
  })),
  rule('今年', pattern`[今本当]${YEAR_SUFFIX}|this year\b`, () => ({ date: { year: 'this' } })),
  rule('明年', pattern`[明来]${YEAR_SUFFIX}|next year\b`, () => ({ date: { year: 'next' } })),
  rule('次年', pattern`(?:[次翌]|下一?)${YEAR_SUFFIX}|following year\b`, () => ({
    date: { year: 'following' },
  })),
  rule('每年', pattern`每${YEAR_SUFFIX}`, () => ({ date: { year: 'any' } })),
  rule(
    '全年',
    /(?:贯穿)?全学?年度?|年内|all[- ]year(?:[- ](?:round|long))?|year[- ]round|(?:throughout the|whole) year/u,
    () => ({
      date: { isAllYear: true },
    }),
  ),
  ...YEAR_PARTS.map(({ example, name, months }) =>
    rule(example, name, () => ({ date: { months, ...(months[0] === 12 && { isYearEnd: true }) } })),
  ),
  rule('Q2', ENGLISH_QUARTER, ([name = ''], { firstMonth }) => ({
    date: { months: quarterMonths(name, firstMonth) },
  })),
  rule(
    '农历八月十五',
    pattern`(?:[农阴][历曆]|(?=[正冬腊臘]|.{1,2}月[初廿][一二三四五六七八九十]))([正冬腊臘]|${MONTH_NUMBER})月初?(廿[一二三四五六七八九]|${DAY_NUMBER})[日号]?`,
    ([, month = '', day]) => {
      const lunar = [LUNAR_MONTHS[month] ?? dateNumberOf(month), dateNumberOf(day)] as const
      // Not every lunar month has a thirtieth, and the table is looked up by a solar date.
      return lunar[1] > 0 && lunar[1] < (lunar[0] === 2 ? 29 : 30) ? { date: { lunar } } : null
    },
  ),
  rule('下午3点', pattern`(?:[,，] ?)?(${CLOCK})`, ([, clock = '']) => ({ date: { clock } })),
  ...FESTIVALS.map(({ example, name, date }) =>
    rule(
      example,
      pattern`[“"「]?(?:国际)?${name}(?![月年日号])[”"」]?(?:国际)?(${HONOURED})?节?`,
      ([, honoured]) =>
        honoured === undefined || name.test(`${honoured}节`) ? { date: { ...date, isFestival: true } } : null,
    ),
  ),
  rule(
    '3.8',
    /(?:(?<![\d./])|(?<=1[0-3]\d[./]))(\d\d?)(?:[./]|(?<=^\d\d?)-(?=1[3-9]$|[23]\d$)|(?<=^1\d\d-\d\d?)-)(\d\d?)(?![\d./月])[日号]?/u,
    ([, first, second], conventions) => monthAndDay(Number(first), Number(second), conventions),
  ),
  rule('三月份', pattern`(${MONTH_NUMBER})\s*(?:月(?:\s*份)?|${MONTH_COUNT})`, ([, month]) => ({
    date: { months: [month === '元' ? 1 : dateNumberOf(month?.replace(' ', ''))] },
  })),
  rule('March', ENGLISH_MONTH, ([name = '']) => ({ date: { months: [monthOfName(name)] } })),
  rule('最后一天', /最后一[天日]|last day\b/u, () => ({ date: { day: -1 } })),
  rule(
    '第二个周六',
    pattern`(${NTH}) ?(?:(${WEEKDAY})|周|星期|week(?![- ]end))(?![a-z])`,
    ([, nth, weekday]) => ({
      date: { nth: ordinalOf(nth), ...(weekday && { weekday: weekdayNumber(weekday) }) },
    }),
  ),
  rule(
    '周一',
    pattern`${WEEKDAY_COMMA}?(${WEEKDAY})(?![a-z])\.?[,，]?|(?<!^)[（(]([一二三四五六日])[)）]`,
    ([, name, short = '']) => ({
      date: { weekday: weekdayNumber(name ?? short) },
    }),
  ),
  rule('8日', pattern`(${DAY_NUMBER})(?: ?[日号]|(?:st|nd|rd|th)\b)`, ([, day]) => ({
    date: { day: dateNumberOf(day) },
  })),
  rule('twenty-first', pattern`(?:(twenty|thirty)[- ])?(${ORDINALS})\b(?: day(?= of))?`, ([, tens, day]) => ({
    date: { day: dateNumberOf(tens) + ordinalOf(day) },
  })),
  // Without 日, 八月十五 may be a lunar date.
  rule('8', pattern`(?:(?<!月)|(?=\d|.{1,3}(?:、|${TO})))${DAY_NUMBER}(?!\d)`, ([number]) => ({
    date: { number: dateNumberOf(number) },
  })),
  // Two thirds of a month are no one `part`.
  rule('中下旬', /[上中]、?[上中下]旬|[上下]半月/u, () => ({ date: {} })),
  rule('上旬', /上旬|月?初|(?<=月)头|(?:early|beginning|start(?= of))\b-?/u, () => ({
    date: { part: 'early' },
  })),
  rule('中旬', /中旬|月?中|mid(?:dle)?\b-?/u, () => ({ date: { part: 'mid' } })),
  rule('底', /下旬|月?[底末]|(?:late|end)\b-?/u, () => ({ date: { part: 'late' } })),
  rule('前后', /前后|左右|前夕|大?约|(?:around|about)\b/u, () => ({ date: { qualifier: 'around' } })),
  // 前三季度 is three quarters.
  rule('之前', /[之以]?前(?![\d一二两三四五六七八九十])|(?:by|before|^until)\b/u, () => ({
    date: { qualifier: 'before' },
  })),
  rule('期间', /[期之]?间|之?内|假期/u, () => ({ date: { qualifier: 'during' } })),
  rule('当天', /当[天日]/u, () => ({ date: {} })),
  rule('完成', [FILLERS, /^到/u], () => ({ role: 'filler' })),
  rule('至', pattern`(?:起|开始)?${TO}`, () => ({ role: 'range' })),
  rule('、', /,? ?and\b|以及|[、,，;；&和及与]|(?<!\d)\/|\/(?=[\d/]{1,12}月)/u, () => ({ role: 'list' })),
  rule('从', /[自从]|from\b/u, () => ({ role: 'from' })),
  rule('between', /between\b/u, () => ({ role: 'between' })),
  rule('（', /[（()）]/u, () => ({ role: 'bracket' })),
]
