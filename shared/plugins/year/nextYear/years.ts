import { ENGLISH_MONTHS } from '#shared/plan/blocks/lang.ts'
import { narrow } from '#shared/plan/numbering/numerals.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { yearOfDigits } from '#shared/reading/reader/values.ts'
import { type NodeTextEdit, editedText } from './editNodes.ts'
import { otherTerm, type Term, termOfPlan } from './terms.ts'

/** The source plan's first and last year, and how far to move them. Only a plan for a `term` moves by halves. */
export type Shift = { first: number; last: number; by: number; term: Term | null }
/** A recent year that stays as it is, because it may be part of a citation or a fact. */
export type KeptYear = { quote: string; replacement?: string }

const NUMERAL = '[〇○零OoＯ0一二三四五六七八九]'
const FULL = `(?:19|20)\\d\\d|二[〇○零OoＯ0]${NUMERAL}{2}`
/** Taiwan counts from 1912. */
const REPUBLIC_EPOCH = 1911
const REPUBLIC = `(?:1[0-2]\\d|一${NUMERAL}{2})(?=\\s?[学學]?年)`
/** A year, or a range: 2025—2026, 2025/26, or 20252026 if copying lost the dash. */
const YEARS = new RegExp(
  `(?<![\\d$¥￥£€])(${FULL}|${REPUBLIC})(?:(年?\\s?[-—–~～－至到/]{0,2}\\s?)(${FULL}|(?<=[-—–/])\\d\\d(?![-/.]\\d)))?(?!\\d)`,
  'gu',
)
const UNIT =
  /^(?:\.\d+)?\s?(?:[余多万萬]|元(?![旦宵])|[人名个個册冊份次件户戶家米号號室%]|平方|yuan|dollars|members|people)/iu
const YEAR_SUFFIX =
  /^\s?(?:[学學财財]?年|[上下](?:半年|[学學]期)|[春秋][季节節]|新[春年]|元旦|[届屆级級]|工[作会會]|[./-](?:1[0-2]|0?[1-9])(?!\d)|(?:school|academic) year|(?:work )?plan\b|budget)/iu
const YEAR_PREFIX = new RegExp(
  `\\b(?:in|for|by|during|until|end of|spring|summer|autumn|fall|winter|(?:${ENGLISH_MONTHS.map((name) => `${name}|${name.slice(0, 3)}`).join('|')}|Sept|Q[1-4])(?: \\d\\d?)?,?) $|\\b\\d\\d?/\\d\\d?/$`,
  'iu',
)
const CITED_BEFORE =
  /[《〈][^》〉]*$|》\s?[（(][^）)]*$|https?:\S*$|\b(?:Act|Law|Regulations?|Local|Branch|No\.) (?:of )?$/u
const CITED_AFTER =
  /^[^，,。；;]{0,14}(?:修[订訂正改]|[颁頒发發公]布|[印下][发發]|施行|[实實]施|通[过過]|出台)(?:的|[）)])|^年?(?:版|第\d+[号號]|[^，,。；;月]{0,4}[号號][文令]|《)/u
const CITES = /(?:根[据據]|依[据據]|按照|[贯貫][彻徹])[^，,。；;]*$/u
const DOCUMENT = /^[^，,。；;]{0,14}(?:意[见見]|通知|要[点點]|文件|[条條]例|[办辦]法|[规規]定)/u
const FACT = /^[^，,。；;]{0,10}(?:以[来來]|至今|[荣榮][获獲]|[获獲得成展]了|已)/u
/** The previous year as something to compare with or report on, which moves with the plan. */
const RELATIVE_BEFORE = /(?:[比较較]|[高低少][于於]|[总總][结結]|表彰|[评評][选選])$/u
const RELATIVE_AFTER = /^年[^，,。；;]{0,8}(?:[总總][结結]|[决決]算|[报報]告|考核|基[础礎]上|相比)/u
const ENDS_IN_DATE =
  /^[^，,。；;]{0,30}[年./-]\s?[\d一二三四五六七八九十元]{1,2}\s?[月./-]?[\s\d一二三四五六七八九十]{0,4}[日份]?[：:]?\s*$|^(?:\d\d? )?[A-Z][a-z]+ (?:\d\d?, )?\d{4}$/u
const CONTEXT = 80

const numberOf = (written: string): number => yearOfDigits(narrow(written)) ?? 0
const calendarYear = (written: string): number =>
  numberOf(written) + (written.length === 3 ? REPUBLIC_EPOCH : 0)

/** Keeps the numerals and length of `written`. */
function addYears(written: string, by: number): string {
  const digits = String(numberOf(written) + by)
    .padStart(written.length, '0')
    .slice(-written.length)
  if (/^\d/u.test(written)) return digits
  const zero = /[○零OoＯ0]/u.exec(written)?.[0] ?? '〇'
  const numerals = /^[０-９]/u.test(written) ? '０１２３４５６７８９' : `${zero}一二三四五六七八九`
  return digits.replace(/\d/gu, (digit) => numerals.charAt(Number(digit)))
}

/** From the period, or else the title or signature; null if the plan names no year. */
export function shiftOf(plan: Pick<Plan, 'period' | 'title' | 'signedOn'>, by: number): Shift | null {
  const { period, title, signedOn } = plan
  const [match] = narrow([period.from, period.text, title, signedOn].join('|')).matchAll(YEARS)
  if (match?.[1] === undefined) return null
  const first = calendarYear(match[1])
  const term = termOfPlan(plan, first)
  return { first, last: period.to === null ? (term?.year ?? first) : Number(period.to.slice(0, 4)), by, term }
}

export const changesTerm = ({ by }: Shift): boolean => !Number.isInteger(by)

/** From spring to autumn a new school year begins; from autumn to spring, a new calendar year. */
export const wholeYears = ({ by, term }: Shift, isSchoolYear = false): number =>
  term?.isAutumn === isSchoolYear ? Math.floor(by) : Math.ceil(by)

/** Re-dates a title or the name of a period. */
export function shiftLabel(text: string, shift: Shift): string {
  const dated = editedText(text, shiftYears(text, shift, true).edits)
  return changesTerm(shift) ? editedText(dated, otherTerm(dated)) : dated
}

/** Moves the years around the plan's own. Older ones are left to the check's stale-year finding. */
export function shiftYears(
  text: string,
  shift: Shift,
  isTitle = false,
): { edits: NodeTextEdit[]; kept: KeptYear[] } {
  const plain = narrow(text)
  const isDateLine = ENDS_IN_DATE.test(plain.trim()) && !/[于於]/u.test(plain)
  const edits: NodeTextEdit[] = []
  const kept: KeptYear[] = []
  for (const { 1: head = '', 2: dash = '', 3: tail = '', index: start } of plain.matchAll(YEARS)) {
    const from = calendarYear(head)
    // In 2026-03 the tail is a month.
    const isRange = tail.length === 4 || (tail !== '' && Number(tail) === (from + 1) % 100)
    const to = tail.length === 4 ? calendarYear(tail) : from + Number(isRange)
    const end = start + (isRange ? head + dash + tail : head).length
    const [before, after] = [
      plain.slice(Math.max(0, start - CONTEXT), start),
      plain.slice(end, end + CONTEXT),
    ]
    const isYear = isTitle || to === from + 1 || YEAR_SUFFIX.test(after) || YEAR_PREFIX.test(before)
    if (!isYear || UNIT.test(after) || to < shift.first - 1 || from > shift.last + 1) continue
    if (to - from > 1 && !isTitle) continue

    const by = wholeYears(shift, isRange || /^\s?[学學]年/u.test(after))
    const moved =
      addYears(text.slice(start, start + head.length), by) +
      (isRange ? dash + addYears(text.slice(end - tail.length, end), by) : '')
    const rest = /^(?:\p{Script=Han}|[-/.]?\d){0,10}/u.exec(text.slice(end, end + CONTEXT))?.[0] ?? ''
    const quote = text.slice(start, end) + rest
    const isRelative = isDateLine || RELATIVE_BEFORE.test(before) || RELATIVE_AFTER.test(after)
    const isPast = (to < shift.first && !isRelative) || FACT.test(after)
    if (by === 0) continue
    if (isTitle) edits.push({ start, end, text: moved })
    else if (CITED_BEFORE.test(before) || CITED_AFTER.test(after) || isPast) kept.push({ quote })
    else if (CITES.test(before) && DOCUMENT.test(after)) kept.push({ quote, replacement: moved + rest })
    else edits.push({ start, end, text: moved })
  }
  return { edits, kept }
}
