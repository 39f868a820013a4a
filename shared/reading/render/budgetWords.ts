/** How a typed budget is printed: `=400*20` is the sum 8000元, with the working 400元×20. */
import { isBlankValue } from '#shared/plan/fields/fields.ts'
import type { Amount, Plan } from '#shared/plan/plan.ts'
import {
  HAS_CURRENCY,
  MAX_VALUE_LENGTH,
  parseMoney,
  plainForm,
  plainValue,
  productOf,
  TIMES,
} from '../reader/values.ts'
import { showAmount } from './notes.ts'

/** `working` is all that the words say beside the sum: its arithmetic, its parts or a remark. */
export type PrintedBudget = { sum: string; working: string }

/** Official style writes 3万元, but not 3千元, 1万5 or £5k. */
const SHORTHAND = /\d ?(?:[十百千](?![多余来])|[kw](?![a-z]))|万\d|^[^\d多余来]*$/iu
/** Where a remark may start after a sum. */
const REMARK_START = /[（(，,；;]\s*|\s+|(?=用[于於])/gu
/** Where a total may start after its working. */
const TOTAL_START = /[（(，,；;\s]*(?:[=＝]|[合共总總][计計]|[总總一]?共|\btotal\b)[为為:：\s]*/giu

/** Whether the words state this amount and nothing else. */
function isPrice(words: string, amount: Amount, unit: string): boolean {
  // A rate may stand in brackets: 300元（每人）.
  const text = plainValue(words).replace(/ ?\(([^()]*)\)$/u, ' $1')
  const price = TIMES.test(text) ? null : productOf(text, plainForm(unit))
  return (
    price?.value === amount.value &&
    price.comparator === amount.comparator &&
    Boolean(price.per) === Boolean(amount.per)
  )
}

/** Separates the words that state the amount, if any do, from the others. */
function splitBudget(text: string, amount: Amount, unit: string): { price?: string; rest: string } {
  if (isPrice(text, amount, unit)) return { price: text, rest: '' }
  if (text.length > MAX_VALUE_LENGTH) return { rest: text }
  const after = ({ 0: mark, index }: RegExpExecArray): string => {
    const rest = text.slice(index + mark.length)
    return /[（(]/u.test(mark) ? rest.replace(/[）)]([，,；;]?)(?=[^）)]*$)/u, '$1') : rest
  }
  const remark = [...text.matchAll(REMARK_START)].findLast(({ index }) =>
    isPrice(text.slice(0, index), amount, unit),
  )
  if (remark) return { price: text.slice(0, remark.index), rest: after(remark) }
  const total = [...text.matchAll(TOTAL_START)].findLast((mark) => isPrice(after(mark), amount, unit))
  return total ? { price: after(total), rest: text.slice(0, total.index) } : { rest: text }
}

/**
 * Writes × for a typed operator, and names the currency of each term that has only bare figures. A first figure that
 * is smaller than another may be the count, as in 15*1000, so that term gets no currency.
 */
function printedWorking(working: string, unit: string, lang: Plan['lang']): string {
  const terms = working.split(/(\s*[+＋]\s*)/u).map((term) => {
    const factors = term.split(/(?<=\S)\s*[*＊×✕]\s*(?=\S)|(?<=[\d\p{Script=Han}])\s*[xX]\s*(?=[\d\p{Sc}])/u)
    const prices = HAS_CURRENCY.test(plainForm(term)) ? [] : factors.map((one) => parseMoney(one, unit))
    const at = prices.findIndex(Boolean)
    const price = prices[at]
    const isBare = price && isPrice(factors[at] ?? '', price, unit)
    const isLargest = factors.every((other) => !price || !(Number(other) > price.value))
    return (isBare && isLargest ? factors.with(at, showAmount(price, lang)) : factors).join('×')
  })
  return terms.join('')
}

/**
 * A bare figure is in `currency`, which is the plan's or its column's (元, 万元, £); a Chinese plan's default is 元.
 * Words that the money grammar does not understand are returned as the `sum`.
 */
export function printedBudget(words: string, lang: Plan['lang'], currency = ''): PrintedBudget {
  if (isBlankValue(words)) return { sum: '', working: '' }
  const unit = currency || (lang === 'en' ? '' : '元')
  const text = words.trim().replace(/^[=＝]\s*|。$/gu, '')
  const amount = parseMoney(text, unit)
  if (amount === null) return { sum: words, working: '' }
  const bareUnit = HAS_CURRENCY.test(plainForm(text)) ? amount.unit : unit
  const { price = '', rest } = splitBudget(text, amount, bareUnit)
  const isFit = HAS_CURRENCY.test(plainForm(price)) && !SHORTHAND.test(plainForm(price))
  return { sum: isFit ? price : showAmount(amount, lang), working: printedWorking(rest, bareUnit, lang) }
}
