import type { Block } from '#shared/plan/blocks/block.ts'
import { ENGLISH_MONTHS } from '#shared/plan/blocks/lang.ts'
import type { Amount, Deadline, Goal, MonthlyItem, Plan } from '#shared/plan/plan.ts'
import { itemOf } from '../reader/entries.ts'
import { parseTime } from '../reader/values.ts'

const LABELS = {
  'zh-Hans': { owner: '负责人：', amount: '经费：', about: '约', '>=': '不少于', '<=': '不超过' },
  'zh-Hant': { owner: '負責人：', amount: '經費：', about: '約', '>=': '不少於', '<=': '不超過' },
  en: { owner: 'Owner: ', amount: 'Budget: ', about: 'about ', '>=': 'at least ', '<=': 'up to ' },
} as const

/** An amount in the plan's language: 约3000元, 2000—3000元, 300元/人. */
export function formatAmount({ comparator, value, valueMax, unit, per }: Amount, lang: Plan['lang']): string {
  const bound = comparator === '=' || comparator === 'range' ? '' : LABELS[lang][comparator]
  const figure = valueMax === null ? `${value}` : `${value}${lang === 'en' ? '–' : '—'}${valueMax}`
  const rate = per === undefined ? '' : lang !== 'en' ? `/${per}` : per === 'each' ? ' each' : ` per ${per}`
  if (/^\p{Sc}$/u.test(unit)) return `${bound}${unit}${figure}${rate}`
  return `${bound}${figure}${/^[a-z]/iu.test(unit) ? ' ' : ''}${unit}${rate}`
}

const THOUSANDS = /(?<=(?<![.\d])\d+)(?=(?:\d{3})+(?!\d))/gu

/** For tables and totals, which have £275.50 and in English £8,000. The notes of a text are sealed, and keep `formatAmount`. */
export function showAmount(amount: Amount, lang: Plan['lang']): string {
  const plain = formatAmount(amount, lang)
  const words = /\p{Sc}$/u.test(amount.unit) ? plain.replace(/\d\.\d(?!\d)/gu, '$&0') : plain
  return lang === 'en' ? words.replace(THOUSANDS, ',') : words
}

/** A figure in a table's column of money: 12,500 or 500.50. */
export const formatMoney = (value: number): string =>
  value.toLocaleString(
    'en',
    Number.isInteger(value) ? {} : { minimumFractionDigits: 2, maximumFractionDigits: 2 },
  )

/** The same figure in a column with several currencies: 12,500元, NT$12,500 or 12,500 CHF. */
export const moneyWithUnit = (value: number, unit: string): string =>
  /\p{Sc}$/u.test(unit) ? unit + formatMoney(value) : formatMoney(value) + unit.replace(/^(?=[a-z])/iu, ' ')

const PARTS: Record<NonNullable<Deadline['part']>, [chinese: string, english: string]> = {
  early: ['上旬', 'early'],
  mid: ['中旬', 'mid'],
  late: ['下旬', 'late'],
  'first-half': ['上半年', 'first half'],
  'second-half': ['下半年', 'second half'],
  'year-end': ['年底', 'year end'],
}

/** Months in the plan's language: 7、8月, 6月下旬, 上半年; '' for none. */
export function formatMonths(months: readonly number[], part: Deadline['part'], lang: Plan['lang']): string {
  const name = part === null ? '' : PARTS[part][lang === 'en' ? 1 : 0]
  if (months.length === 0 || part === 'first-half' || part === 'second-half' || part === 'year-end')
    return name
  if (lang !== 'en') return `${months.join('、')}月${name}`
  return `${name} ${months.map((month) => ENGLISH_MONTHS[month - 1]).join(', ')}`.trim()
}

/** '' where the text gives none. */
export const formatDeadline = (deadline: Deadline | null | undefined, lang: Plan['lang']): string =>
  formatMonths(deadline?.month ? [deadline.month] : [], deadline?.part ?? null, lang)

/** A target as written, if its figure alone would say something else: 区级先进, 每学期2次, +20%, under 20. */
export function targetInWords({ value, comparator, per, change, strict, words, fixed }: Goal): string | null {
  const isPlain =
    (value !== null || comparator === 'zero' || comparator === 'all') && !per && !change && !strict
  return isPlain || fixed.includes('value') ? null : (words?.target ?? null)
}

/** A time as written, if months alone would say something else: 学期末, 学期末（6月）, 全年; otherwise ''. */
export function timeInWords(entry: Goal | MonthlyItem): string {
  const { words: { due = '' } = {}, fixed } = entry
  if (due === '' || fixed.includes('months') || fixed.includes('deadline')) return ''
  const isDated = 'task' in entry ? entry.months.length > 0 : entry.deadline !== null
  return !isDated || /[（(]/u.test(due) || parseTime(due) === null ? due : ''
}

/** A part of a month as written (6月底, end of June), which is read as a third of it; null for any other time. */
export function partInWords(entry: Goal | MonthlyItem): string | null {
  const { words: { due = '' } = {}, fixed } = entry
  const part = 'task' in entry ? entry.part : entry.deadline?.part
  const isCorrected = ['months', 'part', 'deadline'].some((field) => fixed.includes(field))
  return part && !entry.time && !isCorrected && parseTime(due)?.months?.length ? due : null
}

/** The corrected owners and amount that a block's text does not state, in brackets; '' if there are none. */
export function correctionNote({ text }: Block, reading: Goal | MonthlyItem, lang: Plan['lang']): string {
  const parts: string[] = []
  const { owners, fixed } = reading
  if (fixed.includes('owners') && owners.some((owner) => !text.includes(owner)))
    parts.push(LABELS[lang].owner + owners.join(lang === 'en' ? ', ' : '、'))
  if (fixed.includes('amount') && reading.amount != null) {
    const amount = formatAmount(reading.amount, lang)
    const stated = itemOf(text, { months: [], part: null }).amount
    if (stated === null || formatAmount(stated, lang) !== amount) parts.push(LABELS[lang].amount + amount)
  }
  if (parts.length === 0) return ''
  return lang === 'en' ? ` (${parts.join('; ')})` : `（${parts.join('；')}）`
}
