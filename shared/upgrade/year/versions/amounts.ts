/** How readings up to 7 searched a clause for money. Closed years depend on its mistakes too, so it must not change. */
import { NUMBER, times, numeralValue } from '#shared/plan/numbering/numerals.ts'
import { type Amount, ceilingOf, type MonthlyItem } from '#shared/plan/plan.ts'
import { pattern, toSimplified, withFlags, words } from '#shared/reading/reader/text.ts'
import { englishValue, partialDoubt, SPELLED_NUMBER } from '#shared/reading/reader/values.ts'
import type { BaselineLine } from '#shared/plugins/year/progress/baseline/lines.ts'
import { WHOLE_NAMES } from '../../readings.ts'

const CODES = words`RMB CNY USD HKD EUR GBP AUD CAD NZD SGD TWD JPY CHF INR`
const SIGN = /[£$€¥￥₹]/u
const NAME = pattern`[美港欧]?元|${[CODES, words`yuan dollars? euros? pounds? rupees? yen`]}\b|${SIGN}(?!\s?\d)`
const RANGE = /\s?(?:[-—–~～－]{1,2}|至|到|\bto\b|(?<=\bbetween [^\n]{1,24})and\b)\s?/u
const SUM = [SPELLED_NUMBER, NUMBER]
const AMOUNT = withFlags(
  'di',
  pattern`(${SIGN}|\b${CODES})\s?(${SUM})(?:${RANGE}(?:${SIGN}\s?)?(${SUM}))?`,
  pattern`(${SUM})(?:(?:万?元)?${RANGE}(${SUM}))?\s?[多余]?([万千])?(${NAME})`,
)
/** The English amounts that readings before 6 knew: plain digits, in a few currencies. */
const PLAIN_AMOUNT =
  /(?:[£$€¥￥]|\b(?:RMB|CNY|USD|HKD|EUR|GBP))\s?\d[\d,.]*(?:\s?(?:[-—–~]{1,2}|to)\s?\p{Sc}?\s?\d[\d,.]*)?|\d[\d,.]*\s?(?:yuan|RMB|CNY|USD|HKD|EUR|GBP|dollars?|euros?|pounds?)\b/iu
const HAN = /\p{Script=Han}/u
const PER_HEAD = /每[人位名户戶]|[人户戶]均|[/／][人户戶]|\bper (?:person|head|member)/iu
const PER_OCCURRENCE = /每[次期场場]|[/／][次期场場]|\beach time/iu

const clausesOf = (text: string): string[] => text.split(/[，。；;（(]|,(?!\d{3})/u)

const numberOf = (written = ''): number | null =>
  /[a-z\s]/iu.test(written) ? englishValue(written) : numeralValue(written)

/** Of a range, only its last number. */
function firstAmount(text: string): Amount | null {
  const match = AMOUNT.exec(toSimplified(text))
  if (match === null) return null
  const [whole, sign, signed, signedMax, number, numberMax, scale = '', name = ''] = match
  const figure = numberOf(signedMax ?? numberMax) ?? numberOf(signed ?? number)
  if (figure === null) return null
  const end = match.index + whole.length
  const written = sign ?? text.slice(end - name.length, end)
  const yuan = HAN.test(text) || /[¥￥]/u.test(written) ? '元' : 'yuan'
  const unit = /^(?:[¥￥元]|yuan|RMB|CNY)$/iu.test(written) ? yuan : written
  return { comparator: '=', value: times(figure, numeralValue(`一${scale}`) ?? 1), valueMax: null, unit }
}

/** Whether the first amount lost its dash (600010000元) or is unclear (€1.500). */
function doubtIn(text: string): 'glued' | 'partial' | null {
  const match = AMOUNT.exec(toSimplified(text))
  if (match === null) return null
  if (/^[1-9]\d?0{2,}[1-9]\d*0{2,}$/u.test(match[2] ?? match[4] ?? '')) return 'glued'
  if (HAN.test(text)) return null
  const [start = 0, end = 0] = match.indices?.[3] ?? match.indices?.[2] ?? match.indices?.[4] ?? []
  const rest = /\d[,/]$/u.test(text.slice(0, start)) ? text.slice(start - 1) : match[1] ? text.slice(end) : ''
  return partialDoubt(text.slice(start, end), rest) && 'partial'
}

/** The total that a clause states after the offset `from`. */
function releasedTotal(clause: string, from: number, reading: number): Amount | null {
  const isPlain = reading < WHOLE_NAMES && !HAN.test(clause)
  const doubt = doubtIn(clause)
  if (doubt !== null && !(isPlain && doubt === 'partial')) return null
  return firstAmount(isPlain ? (PLAIN_AMOUNT.exec(clause.slice(from))?.[0] ?? '') : clause.slice(from))
}

/** An item's budget. Null for a sum that is per head, doubtful or in another currency. */
export function releasedBudget(item: MonthlyItem, occurrences: number, currency: string): number | null {
  const { amount, quote, recurrence, fixed } = item
  if (amount?.unit !== currency) return null
  const ceiling = amount.valueMax ?? amount.value
  if (fixed.includes('amount')) return ceiling
  const clause = clausesOf(quote).find((one) => firstAmount(one) !== null) ?? ''
  if (PER_HEAD.test(clause) || doubtIn(clause) === 'glued' || item.doubt?.reason === 'partial') return null
  const repeats = PER_OCCURRENCE.test(clause) || (recurrence !== null && clause.includes(recurrence.text))
  return ceiling * (repeats ? occurrences : 1)
}

const PLAN_TOTAL =
  /[总總][预預]算|[预預]算[总總][额額]|(?:全年|年度)(?:工[会會])?(?:[经經][费費])?[预預]算|total budget/iu
const SECTION_TOTAL = /[合共总總][计計]|\btotal\b/iu
const INCOME = /收入|income/iu

/** Years that 0.5 or earlier adopted keep the total that their release found. */
export function releasedStated(lines: readonly BaselineLine[], reading: number): Amount | null {
  const totals = (pattern: RegExp, among: readonly BaselineLine[]): Amount[] =>
    among
      .flatMap(({ text }) => clausesOf(text))
      .filter((clause) => pattern.test(clause) && !INCOME.test(clause))
      .flatMap((clause) => releasedTotal(clause, clause.search(pattern), reading) ?? [])
  const overall = totals(
    PLAN_TOTAL,
    lines.filter(({ type }) => type !== 'monthlyItem'),
  )
  const inSection = lines.filter(({ section }) => section?.kind === 'budget')
  const found = overall.length > 0 ? overall : totals(SECTION_TOTAL, inSection)
  return new Set(found.map(ceilingOf)).size === 1 ? (found[0] ?? null) : null
}
