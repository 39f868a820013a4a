/** The words and signs for currencies. Use the patterns with the `i` flag. */
import type { Amount } from '#shared/plan/plan.ts'
import { pattern, withFlags, words } from '../text/patterns.ts'
import { asWritten } from '../text/toSimplified.ts'
import { whole } from './numbers.ts'

const CODES = words`RMB CNY USD HKD EUR GBP AUD CAD NZD SGD TWD JPY CHF INR`
const SIGN = /[£$€¥￥₹]/u
/** Before its number: £, USD. */
export const CURRENCY_BEFORE = pattern`${SIGN}|\b${CODES}`
/** After its number: pounds, USD, €. */
export const CURRENCY_AFTER = pattern`${['yuan', CODES, words`dollars? euros? pounds? rupees? yen`]}\b|${SIGN}(?!\s?\d)`
const CHINESE_NAMES = words`人民币 新?台币 (?:[港日韩韓澳加]|澳门|新加坡)[币元] 美[元金] 欧元 英[镑鎊] 泰[铢銖] [卢盧][布比] 法郎`
const DOLLAR = /(?:US|HK|NT|NZ|AU?|CA?|S)\$/u

/** These mark a sum wherever they stand. */
export const PREFIX = pattern`${[pattern`\b${DOLLAR}`, CURRENCY_BEFORE, CHINESE_NAMES]} ?`
export const SUFFIX = pattern` ?${[pattern`元?${CHINESE_NAMES}`, /元(?![旦宵月素化])|块[钱錢]/u, CURRENCY_AFTER]}`
export const HAS_CURRENCY = withFlags('i', PREFIX, SUFFIX)

/** These mark one only in a budget: in prose, 10块 counts boards and Rm 12 is a room. */
const OTHERS = [
  words`AED BGN BRL CZK DKK EGP IDR ILS KES KRW KWD LBP MNT MOP MXN MYR NGN NOK PHP PKR PLN QAR RUB SAR SEK THB UAH VND ZAR RM Rs\.?`,
  pattern`(?:[a-z]{3,10}(?:ian?|can|ese|i) ?|US |Swiss )?${words`dollar pound rupee franc peso ringgit baht dinar dirham riy?al shekel rand`}s?`,
]
export const ANY_PREFIX = pattern`${PREFIX}|${OTHERS} ?`
export const ANY_SUFFIX = pattern`${SUFFIX}| ?${[words`[块圆蚊] 元[钱錢] quid bucks?`, DOLLAR, OTHERS]}`

const YUAN = whole(words`[¥￥] [元圆块蚊][钱錢]? 人民币`)

/** The one currency that these words name, '' if none, and null if several. 港币500元 and $5 CAD name one. */
export function currencyNamed(written: readonly (string | undefined)[]): string | null {
  const names = written.flatMap((one) => one?.trim().replace(/^元(?=..)|^US(?=\$)/u, '') ?? [])
  const units = new Set(
    names.map((one) => (YUAN.test(one) ? '元' : one.replace(/^(?:RMB|CNY|yuan)$/iu, 'yuan'))),
  )
  if (/^(?:\p{Script=Han}{2}|RMB|CNY)/u.test(names[0] ?? '') && units.size > 1) units.delete('元')
  if (names.some((one) => /^(?:[A-Z]{2}D|dollars?)$/u.test(one))) units.delete('$')
  return units.size > 1 ? null : ([...units][0] ?? '')
}

const CURRENCIES = [
  /^(?:[元块塊¥￥]|人民[币幣]|yuan|RMB|CNY)$/iu,
  /^(?:£|GBP|pounds?|quid|英[镑鎊])$/iu,
  /^(?:€|EUR|euros?|[欧歐]元)$/iu,
  /^(?:(?:US)?\$|USD|dollars?|美[元金])$/iu,
  /^(?:HK\$|HKD|港[元币幣])$/iu,
  /^(?:₹|INR|rupees?)$/iu,
  /^(?:JPY|yen|日[元圓])$/iu,
]
/** The same for all names of one currency. */
export const currencyKey = (unit: string): string =>
  CURRENCIES.find((names) => names.test(unit))?.source ?? unit.toUpperCase()

/** Gives an amount its currency and rate in the script of `text`. */
export function inWordsOf(text: string, { per, ...amount }: Amount): Amount {
  const unit = asWritten(text, amount.unit)
  // A Taiwanese plan's 元 is its 新臺幣.
  const isYuan = /^(?:|yuan|新?[台臺]幣)$/u.test(unit) && /\p{Script=Han}/u.test(text)
  const rates = per?.split('/').map((one) => asWritten(text, one))
  return {
    ...amount,
    unit: isYuan ? '元' : unit,
    ...(rates && { per: rates.join('/') }),
  }
}
