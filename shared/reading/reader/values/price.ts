/** One sum of money with its bound and rate, and its product with counts. The rules apply to `plainForm(text)`. */
import { times } from '#shared/plan/numbering/numerals.ts'
import type { Amount } from '#shared/plan/plan.ts'
import { pattern, withFlags } from '../text/patterns.ts'
import { ANY_PREFIX, ANY_SUFFIX, currencyNamed, HAS_CURRENCY } from './currencies.ts'
import { isNeutral } from './freeWords.ts'
import {
  BOUND_AFTER,
  BOUND_BEFORE,
  measureOf,
  numberOf,
  NUMERAL,
  NUMBER_RANGE_JOINER,
  RATE_AFTER,
  RATE_BEFORE,
  ratesIn,
  SCALE,
  whole,
  withBounds,
} from './numbers.ts'

const DIGIT = /[\d一二两三四五六七八九壹贰叁肆伍陆柒捌玖]/u
/** 五角, 五毛二, 零五分, and 40 cents. */
export const CENTS = pattern`
  零?${DIGIT}[角毛毫](?:${DIGIT}分?)?[钱錢]?|零?${DIGIT}分[钱錢]?(?![一-鿿])|(?: and)? ?\d\d? ?(?:cents?|pence|p)\b`
const TENTHS = whole(pattern`零?(${DIGIT})(?:[角毛毫](?:(${DIGIT})分?)?[钱錢]?)?`)
const CENT = / ?(?:[分仙][钱錢]?|cents?|[c¢]|pence|penny|pennies|p)$/iu

/** What follows a sum's unit, in hundredths: 五毛二, the 五 of 三块五, 零四, and 40 cents. NaN if it is none. */
function centsOf(text: string): number {
  const [, tenths, rest = '0'] = (!/^零.$/u.test(text) && TENTHS.exec(text)) || []
  if (tenths !== undefined) return (numberOf(tenths) ?? NaN) * 10 + (numberOf(rest) ?? NaN)
  const cents = numberOf(text.replace(/^ (?:and )?/iu, '').replace(CENT, '')) ?? NaN
  // "3 dollars 5" may be 3.05 or 3.50.
  const isClear = CENT.test(text) || text.startsWith('零') || cents >= 10
  return isClear && Number.isInteger(cents) && cents < 100 && !/[多余来]/u.test(text) ? cents : NaN
}

/** 3000元, £5k, a dollar, 八元五角, 伍佰元整. */
const FIGURE = whole(pattern`(${ANY_PREFIX})?(${NUMERAL}|a(?= ))(?:(${ANY_SUFFIX})(?![a-z]))?(.*?)[整正]?`)

/** A sum, or one end of a range, with its cents in its numeral. */
function figureOf(text: string): { numeral: string; before?: string; after?: string } | null {
  const [, before, written, after, rest = ''] = FIGURE.exec(text) ?? []
  if (written === undefined) return null
  const numeral = written.replace(/^a$/iu, '1')
  const currency = { ...(before && { before }), ...(after && { after }) }
  if (rest === '') return { numeral, ...currency }
  const units = (after ?? (CENT.test(rest) && /^ .*\d/u.test(rest) && before)) ? numberOf(numeral) : null
  if (units === null || !Number.isInteger(units) || /[多余来]/u.test(numeral)) return null
  return { numeral: String(times(units * 100 + centsOf(rest), 0.01)), ...currency }
}

const RANGE_MARK = withFlags('i', pattern`(?:\(含\))?(?!(?<=[a-z]{2})-[a-z])${NUMBER_RANGE_JOINER}`)
const RANGE_START = /^(?:between |from |从)/iu
/** The unit of a column: 万元, k £. */
const SCALED_UNIT = /^([万千]|k )?(.*)$/su

const scaled = (amount: Amount, factor: number): Amount => ({
  ...amount,
  value: times(amount.value, factor),
  valueMax: amount.valueMax === null ? null : times(amount.valueMax, factor),
})

function sumOf(text: string, bareUnit: string): Amount | null {
  if (/[角毛毫]/u.test(text) || CENT.test(text)) {
    // Many currencies have cents.
    const unit = /p/iu.test(text) ? '£' : /[c¢]/iu.test(text) ? '' : '元'
    const value = times(centsOf(text), 0.01)
    if (value >= 0) return { comparator: '=', value, valueMax: null, unit }
  }
  const [first = '', second, third] = text.split(RANGE_MARK)
  const low = figureOf(first.replace(second === undefined ? /^exactly /iu : RANGE_START, ''))
  const high = second === undefined ? undefined : figureOf(second.replace(/之间$|不等$/u, ''))
  if (low === null || high === null || third !== undefined) return null
  // 5元至10万元: an end with its own unit takes no scale from the other.
  const measure = measureOf(low.numeral, high && (low.after ? String(numberOf(high.numeral)) : high.numeral))
  const unit = currencyNamed([low.before, low.after, high?.before, high?.after])
  if (measure === null || unit === null) return null
  if (unit !== '') return { ...measure, unit }
  const [, scale = '', currency = ''] = SCALED_UNIT.exec(bareUnit) ?? []
  const hasScale = SCALE.test(text) || /[千万亿]/u.test(text)
  return scaled({ ...measure, unit: currency }, hasScale ? 1 : (numberOf(`1${scale.trim()}`) ?? 1))
}

/** 每人不超过200元, 约300元/人, £5 a head, 300元（每人）. */
const PRICE = whole(pattern`
  (${BOUND_BEFORE})?(${RATE_BEFORE}*)[ :]?(控制在)?(${BOUND_BEFORE})?
  (.+?)(${BOUND_AFTER})?(${RATE_AFTER}*)(${BOUND_AFTER})?`)

const withRates = ({ per: _per, ...amount }: Amount, rates: readonly string[]): Amount =>
  rates.length === 0 ? amount : { ...amount, per: rates.join('/') }

function priceOf(text: string, unit: string): Amount | null {
  const [, first, before = '', limit, second, figure = '', third, after = '', last] = PRICE.exec(text) ?? []
  const sum = sumOf(figure, unit)
  const bound = third ?? last ?? (limit && sum?.valueMax === null ? '以内' : undefined)
  return sum && withBounds(withRates(sum, ratesIn(before + after)), first, second, bound, last)
}

export const TIMES = / ?(?:[×✕*@]|乘以?|(?<![a-z])x(?![a-z])) ?/u
/** 20 tickets at £5. The "at" of a bound multiplies nothing. */
const FACTORS = withFlags('i', TIMES, /(?<!capped) at (?=\p{Sc})/u)
/** 40人, 12个月, 3 coaches. */
const COUNT = /^([\d.,]+|[一二两三四五六七八九十百千]+|[a-z-]+) ?(?:个?([一-鿿]{1,4})|([a-z]+))?$/iu

const PEOPLE =
  /^(?:[人名位]|职工|会员|教师|head|person|people|member|child|guest|staff|volunteer|pupil|student)/iu

/** Whether a count of `noun` is what a rate is for. */
const counts = (noun: string, per: string): boolean =>
  noun === '' || per === 'each' || noun.startsWith(per) || (PEOPLE.test(noun) && PEOPLE.test(per))

/** A price, alone or times counts: 100元×40人. Each count uses up its rate, so 50元/人/天×40人 is 2000元 a day. */
export function productOf(text: string, unit: string): Amount | null {
  const factors = text.split(FACTORS)
  const named = factors.findIndex((one) => HAS_CURRENCY.test(one))
  const at = named >= 0 ? named : factors.findIndex((one) => priceOf(one, unit) !== null)
  let amount = priceOf(factors[at] ?? '', unit)
  if (amount === null) return null
  const rates = amount.per?.split('/') ?? []
  let isMatched = true
  for (const factor of factors.filter((_, index) => index !== at)) {
    const [, figure = '', chinese, noun = chinese ?? ''] = COUNT.exec(factor) ?? []
    const count = measureOf(figure)
    if (count?.comparator !== '=' || HAS_CURRENCY.test(factor)) return null
    if (!/^(?:[日月周]|quarters|head)$/u.test(noun) && (noun === '成' || !isNeutral(noun))) return null
    const rate = rates.findIndex((per) => counts(noun, per))
    // 4 × £5 weekly may be four weeks, or four people every week.
    if (noun === '' && at > 0 && rates.some((per) => !counts('people', per))) return null
    if (rate >= 0) rates.splice(rate, 1)
    isMatched &&= rate >= 0 && noun !== ''
    amount = scaled(amount, count.value)
  }
  // 100元/份×40人 may or may not be a total.
  return isMatched || rates.length === 0 ? withRates(amount, rates) : null
}
