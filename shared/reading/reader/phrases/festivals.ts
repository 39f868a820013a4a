/** Finds the festivals that running text uses as times. */
import { oneOf, pattern, withFlags, words } from '../text/patterns.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { FESTIVALS, HONOURED } from '../values/time/festivals.ts'

/** A festival named by its date: 5.1劳动节. */
const BY_DATE = pattern`
  (?<![\d.])${words`3\.8 5\.1 5\.4 5\.12 6\.1 7\.1 8\.1 9\.10 10\.1`}(?=[”"」]?(?:国际)?${[HONOURED, '节']})`
const SOLAR_NAMES = words`
  元旦 新年 三[·.]?八 植树节 清明 五[·.]?一 劳动节 五[·.]?四 青年节 护士节 母亲节 六[·.]?一 儿童节 七[·.]?一
  建党节 八[·.]?一 建军节 教师节 国庆 十[·.]?一`
const LUNAR_NAMES = words`春节 元宵 端午 中秋 重阳`
const FESTIVAL = oneOf(BY_DATE, SOLAR_NAMES, LUNAR_NAMES)
/** “三八”国际妇女节. */
const FULL_NAME = pattern`[“"「]?${FESTIVAL}(?![月年])[”"」]?(?:国际)?${HONOURED}?节?`
const TIME_SUFFIXES = words`
  (?:放假|假期|长假|连假|連假)(?:期间|前夕|前后|之际|[前后]|一?[来到])? 期间 前夕 前后 之际 来临 到来 当天 之前
  前(?!五|[年景]|进(?!行)) 这天 那天 节日(?!庆祝|文化|氛围|气氛|活动) 后(?![勤备续])
  [（(]\d{1,2}[/.月]\d{1,2}日?[）)]`
/** Festivals used as a time: 国庆期间举办…. A list that ends in 等 does not match. */
const AS_TIME = withFlags('g', pattern`(${FULL_NAME}(?:[和与及、，,]?${FULL_NAME}){0,6})${TIME_SUFFIXES}`)
const LIST_NUMBER =
  /\d{1,2}\s?[、.．]\s*|[（(][一二三四五六七八九十\d]{1,3}[)）]\s*|[一二三四五六七八九十]{1,2}[是要]/u
const ACTIONS = words`组织 举办 举行 开展 召开 慰问 走访 邀请 表彰`
/** A festival that starts a clause: 三八节：组织郊游, 每年“三八”组织座谈. */
const AT_CLAUSE_START = withFlags(
  'g',
  pattern`(?:^${LIST_NUMBER}?|[，,；;])(?:每年|在|于)?(${FULL_NAME})(?=[：:]|${ACTIONS})`,
)

/** The first festival in a text, as written. */
export const festivalIn = (text: string): string | null => {
  const match = FESTIVAL.exec(toSimplified(text))
  const name = match === null ? null : text.slice(match.index, match.index + match[0].length)
  // 十一 usually means eleven, or with 五 a five-year plan, and not 1 October.
  return name !== null && name.startsWith('十') ? null : name
}

const monthsOf = (name: string): number[] =>
  /^\d/u.test(name)
    ? [Number.parseInt(name, 10)]
    : FESTIVALS.flatMap((one) => (one.name.test(`${name}节`) ? (one.date.months ?? []) : []))

/** The festivals that a text uses as times. Only solar festivals give months. */
export function festivalTimes(text: string): { start: number; end: number; months: number[] }[] {
  const simplified = toSimplified(text)
  return [...simplified.matchAll(AT_CLAUSE_START), ...simplified.matchAll(AS_TIME)].map((match) => ({
    start: match.index,
    end: match.index + match[0].length,
    months: [...new Set((match[1] ?? '').split(/[和与及、，,]/u).flatMap(monthsOf))],
  }))
}

/** The month of the festival that a task is about (庆祝“三八”节), for a task without a month heading. */
export const festivalMonth = (text: string): number | null => {
  const name = festivalIn(text)
  return name === null ? null : (monthsOf(toSimplified(name))[0] ?? null)
}

const AS_LABEL = pattern`^${FULL_NAME}(?:[和与及、]${FULL_NAME}){0,6}(?=[。，,]\s?\S{2})`

/** The months of the solar festivals that a line starts with as a label (儿童节，…); null without such a label. */
export function leadingFestivalMonths(line: string): number[] | null {
  const label = AS_LABEL.exec(toSimplified(line))?.[0]
  return label === undefined ? null : monthsOf(label)
}
