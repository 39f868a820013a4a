import type { Block } from '#shared/plan/block.ts'
import { langOfBlocks } from '#shared/plan/lang.ts'
import { memoizeWeak } from '#shared/plan/memoize.ts'
import { narrow, NUMBER, times, valueOf } from '#shared/plan/numerals.ts'
import type { Amount, MonthlyItem } from '#shared/plan/plan.ts'
import { pattern, withFlags, words } from '../patterns.ts'
import { englishValue, partialDoubt, SPELLED_NUMBER, withEnglishScale } from './englishNumbers.ts'
import { BOUND_SUFFIX, comparatorOf, gluedDoubt, withScaleOf } from './figures.ts'
import { toSimplified } from './toSimplified.ts'

/** Amounts of money: 约3万元, 7000元以上, $3,000, RMB 5,000. */

const CURRENCY_CODES = words`RMB CNY USD HKD EUR GBP AUD CAD NZD SGD TWD JPY CHF INR`
const SIGN = /[£$€¥￥₹]/u
/** Before its number: £, USD. */
export const CURRENCY_BEFORE = pattern`${SIGN}|\b${CURRENCY_CODES}`
/** After its number: pounds, USD, €. */
export const CURRENCY_AFTER = pattern`
  ${['yuan', CURRENCY_CODES, words`dollars? euros? pounds? rupees? yen`]}\b|${SIGN}(?!\s?\d)`
const RANGE = /\s?(?:[-—–~～－]{1,2}|至|到|\bto\b|(?<=\bbetween [^\n]{1,24})and\b)\s?/u
const SUM = [SPELLED_NUMBER, NUMBER]
const AMOUNT = withFlags(
  'di',
  // $3,000, RMB 5,000-8,000
  pattern`(${CURRENCY_BEFORE})\s?(${SUM})(?:${RANGE}(?:${SIGN}\s?)?(${SUM}))?`,
  // 2000-3000元, 3多万元
  pattern`(${SUM})(?:(?:万?元)?${RANGE}(${SUM}))?\s?([多余])?([万千])?(元|美元|港元|欧元|${CURRENCY_AFTER})`,
)
/** A fast test: most texts name no money. */
const CURRENCY = withFlags('i', '元', CURRENCY_BEFORE, CURRENCY_AFTER)
const isEnglish = (written: string): boolean => /[a-z\s]/iu.test(written)
const YUAN = /^(?:[¥￥元]|yuan|RMB|CNY)$/iu
/** May separate an amount from its qualifier: 约新台币三万元. */
const CURRENCY_PREFIX = /(?:新?台|人民|港|澳门)[币幣]\s?$/u
const MAX_QUALIFIER_DISTANCE = 40
const ENGLISH_MINIMUM =
  /at least|no fewer than|no less than|not less than|a minimum of|(?<!\bno |\bnot )more than|over/u
const ENGLISH_QUALIFIERS: readonly [Amount['comparator'], RegExp][] = [
  ['>=', withFlags('i', pattern`\b${ENGLISH_MINIMUM}\s*$`)],
  ['<=', /\b(?:at most|up to|(?:no|not) more than|less than|a maximum of|under|below|within)\s*$/iu],
  ['about', /\b(?:about|around|approximately|roughly|some)\s*$/iu],
]

/** The first amount in a text. */
export function amountIn(text: string): Amount | null {
  const simplified = toSimplified(text)
  const match = CURRENCY.test(simplified) ? AMOUNT.exec(simplified) : null
  if (match === null) return null
  const [whole, sign, signed, signedMax, number, numberMax, more, scale = '', after] = match
  const scaled = (written: string): number | null => {
    const figure = isEnglish(written) ? englishValue(written) : valueOf(written)
    return figure === null || scale === '' ? figure : times(figure, valueOf(`一${scale}`) ?? 1)
  }
  const upper = signedMax ?? numberMax ?? ''
  const from = scaled(signed ?? number ?? '')
  const first = from === null ? null : (isEnglish(upper) ? withEnglishScale : withScaleOf)(from, upper)
  const last = scaled(upper)
  // A descending range (2万—3000元) is ambiguous, so only the number next to the unit is used.
  const isRange = first !== null && last !== null && first < last
  const value = isRange ? first : (last ?? first)
  const unit = sign ?? after
  if (value === null || unit === undefined) return null
  const before = simplified
    .slice(Math.max(0, match.index - MAX_QUALIFIER_DISTANCE), match.index)
    .replace(CURRENCY_PREFIX, '')
  const end = match.index + whole.length
  const english = ENGLISH_QUALIFIERS.find(([, qualifier]) => qualifier.test(before))?.[0]
  const found = comparatorOf(
    before,
    BOUND_SUFFIX.exec(simplified.slice(end, end + 8)),
    more !== undefined,
    false,
  )
  const written = after === undefined ? unit : text.slice(end - unit.length, end)
  return {
    comparator: isRange
      ? 'range'
      : (english ?? (found === '>=' || found === '<=' || found === 'about' ? found : '=')),
    value,
    valueMax: isRange ? last : null,
    unit: YUAN.test(unit) ? (/\p{Script=Han}/u.test(text) || /[¥￥元]/u.test(unit) ? '元' : 'yuan') : written,
  }
}

const currencyOfBlock = memoizeWeak(({ text }: Pick<Block, 'text'>) => amountIn(text)?.unit)

/** The currency of a number that names none: 元 in a Chinese plan, and in an English one that of its first amount. */
export function currencyOf(blocks: readonly Pick<Block, 'text'>[]): string {
  if (langOfBlocks(blocks) !== 'en') return '元'
  const first = blocks.find(currencyOfBlock)
  return (first && currencyOfBlock(first)) ?? 'yuan'
}

export const PER_HEAD = /每[人位名户戶]|[人户戶]均|[/／][人户戶]|\bper (?:person|head|member)/iu

/** A figure or a range without a unit: 800, 约3000, 2000-3000, 0.5万. */
const BARE_FIGURE = /^\p{Script=Han}{0,3}\d+(?:\.\d+)?(?:[-—–~～至]\d+(?:\.\d+)?)?(?:([万萬千])|k)?$/u

/** The amount in a cell under 预算 or 经费（万元）. A bare number is in the column's `unit`. */
export function amountInCell(cell: string, unit = '元'): Amount | null {
  // The item's quote would not show that the amount is per head, so it would be added up as a total.
  if (PER_HEAD.test(cell) || amountDoubt(cell)?.reason === 'partial') return null
  const number = narrow(cell).replace(/(?<=\d)[,，\p{Zs}](?=\d{3}(?!\d))/gu, '')
  const bare = BARE_FIGURE.exec(number)
  if (bare === null || !/[1-9]/u.test(number)) return amountIn(cell)
  if (bare[1] !== undefined) return amountIn(`${number}元`)
  // 12.000 yuan is ambiguous: the point may separate thousands.
  return !/^[万萬千k]/u.test(unit) && /\.\d{3}/u.test(number)
    ? null
    : amountIn(`${number}${/^[a-jl-z]/iu.test(unit) ? ' ' : ''}${unit}`)
}

/** The possible readings of the first amount in a text, if it lost its dash (600010000元) or is unclear (€1.500). */
export function amountDoubt(text: string): MonthlyItem['doubt'] {
  const match = AMOUNT.exec(toSimplified(text))
  if (match === null) return null
  const doubt = gluedDoubt(match[2] ?? match[4] ?? '')
  if (doubt !== null && doubt.readings.length > 1) return doubt
  if (/\p{Script=Han}/u.test(text)) return null
  const [start = 0, end = 0] = match.indices?.[3] ?? match.indices?.[2] ?? match.indices?.[4] ?? []
  // The grammar can also start inside a number: 12,50 euros.
  const isInside = /\d[,/]$/u.test(text.slice(0, start))
  return partialDoubt(
    text.slice(start, end),
    isInside ? text.slice(start - 1) : match[1] ? text.slice(end) : '',
  )
}
