/** Multiplies a rate by the count in its line: 48个人每人80, 35 copies at £7, 6场，1200/场. */
import { times } from '#shared/plan/numbering/numerals.ts'
import { overlap } from '../fields/spans.ts'
import { plainForm } from '../values/numbers.ts'
import type { Count, Price } from './figures.ts'

/** `isWorked` is set if the amount is a product, and so is not the figure that its words show. */
export type WorkedPrice = Price & { isWorked?: boolean }

const RATE_BEFORE =
  /(?:每|(?<![第统唯])一)个?(?!共|下|起|定|般|直)(\p{Script=Han})[^\d，,。;\s]{0,3} ?$|(?:单价|人均|各):? ?$/u
const RATE_AFTER = /^(?:[/一](\p{Script=Han}|[a-z]+)| (?:each|apiece)\b| (?:an?|per) ([a-z]+))/iu
const MEASURE_WORD = /[人个位名户张次场份件套]/u
/** These make a rate of a price only right after its count: 35 copies at, Three awards of, 56人×. */
const AFTER_COUNT = /^(?:(?: [a-z-]+){0,4},? (?:at|@)| [a-z]+s of|\p{L}{0,2} ?[×x*]) ?$/iu
const PERIOD = /^(?:个?月|季度?|年度?|month|quarter|year|annum)$/iu

const REACH = 40

const countsSame = ({ noun }: Count, per: string): boolean =>
  noun !== '' && (noun.toLowerCase().startsWith(per.toLowerCase()) || (per === '人' && /[名位]/u.test(noun)))

/** 一等奖 and 一季度 are the first of their kind. So 一 makes a rate only of a measure word, or of what the line counts. */
const namesRate = ([words, per = '']: RegExpExecArray, counts: readonly Count[]): boolean =>
  !words.startsWith('一') ||
  MEASURE_WORD.test(words.slice(0, 2)) ||
  counts.some((one) => one.value > 1 && countsSame(one, per))

/** The ×12 of 600/月×12. A sum or a decimal there is the price itself. */
function multiplierAt(text: string, start: number): Count | undefined {
  const [words, figure] =
    /^ ?[×x*] ?(\d+)(?![\d元块万千k%]|[.,]\d)/iu.exec(text.slice(start, start + REACH)) ?? []
  return words ? { start, end: start + words.length, value: Number(figure), noun: '' } : undefined
}

function withRate(text: string, price: Price, all: readonly Count[]): WorkedPrice {
  const { start, end, amount } = price
  const from = Math.max(0, start - REACH)
  const [lead, tail] = [
    RATE_BEFORE.exec(text.slice(from, start)),
    RATE_AFTER.exec(text.slice(end, end + REACH)),
  ].map((words) => (words && namesRate(words, all) ? words : null))
  const span = { start: lead ? from + lead.index : start, end: end + (tail?.[0].length ?? 0) }
  // The 一次 of 3月、6月各一次 is no count of the payments.
  const counts = all.filter((one) => Number.isInteger(one.value) && one.value > 1 && !overlap(one, span))
  const factor = counts.findLast((one) => one.end <= start && AFTER_COUNT.test(text.slice(one.end, start)))
  const multiplier = multiplierAt(text, span.end)
  const said = lead ? (lead[1] ?? '份') : tail ? (tail[1] ?? tail[2] ?? 'each') : undefined
  const per = amount.per ?? said
  if (per === undefined && !factor && !multiplier) return price
  const alike = counts.filter((one) => per !== undefined && countsSame(one, per))
  const [only, other] = alike.length > 0 || PERIOD.test(per ?? '') ? alike : counts
  // A rate for two things, such as 每人每天, needs two counts.
  const count = per?.includes('/') ? undefined : (factor ?? multiplier ?? (other ? undefined : only))
  const own = amount.per ? { start, end } : span
  if (count === undefined)
    return { ...price, ...own, role: 'rate', isDoubtful: false, amount: { ...amount, per } }
  const { per: _per, ...once } = amount
  const valueMax = once.valueMax && times(once.valueMax, count.value)
  const product = { ...once, value: times(once.value, count.value), valueMax }
  const whole = count === factor || count === multiplier ? count : own
  const words = { start: Math.min(own.start, whole.start), end: Math.max(own.end, whole.end) }
  return { ...words, role: 'sum', amount: product, isWorked: true }
}

/** A price that the grammar has worked out already, or that is called a total, stays as it is. */
export function withRates(
  written: string,
  prices: readonly Price[],
  counts: readonly Count[],
): WorkedPrice[] {
  const text = plainForm(written)
  const worked = prices.map((price): WorkedPrice => {
    const isWorked =
      price.role !== 'rate' &&
      /\d\D+\d/u.test(text.slice(price.start, price.end).replace(/(?<=\d)[,.万千]/gu, ''))
    if (isWorked) return { ...price, isWorked }
    return price.isLabelled || price.role === 'total' ? price : withRate(text, price, counts)
  })
  // A count that is large enough for a price was taken for one too.
  return worked.filter(
    (one) => one.isWorked || !worked.some((other) => other.isWorked && overlap(other, one)),
  )
}

/** How often a rate for a month, a quarter or a year is paid in so many months. Null for any other rate, or a part of its interval. */
export function paymentsIn(months: number, per: string): number | null {
  if (!PERIOD.test(per)) return null
  const interval = /月|month/iu.test(per) ? 1 : /季|quarter/iu.test(per) ? 3 : 12
  // A plan that names no period is a year's.
  if (months === 0) return interval === 12 ? 1 : null
  // A monthly rate beside one month shows that the task has more.
  return months > 1 && months % interval === 0 ? months / interval : null
}
