/** A sum with the working that gives it: 30张×60元=1800元, or 每人200元，共40人. */
import type { Amount } from '#shared/plan/plan.ts'
import type { Span } from '../text/clauses.ts'
import { agreesWithCalculation, parseMoney } from './money.ts'
import type { ProseSum } from './proseSums.ts'

/** A value that may have several figures. */
export type Value = ProseSum & {
  isLabelled?: boolean
  /** The words after an equals sign. `expected` is what the working comes to, if that is another amount. */
  result?: Span & { expected?: Amount }
}

/** A value's working is searched this far. */
export const REACH = 80

/** Where the working before a sum starts: 饮用水：3桶×10元, 会餐800x25=20000元. Else the sum's own start. */
export function workingStart(text: string, { start, end }: Span): number {
  const lead = text.slice(Math.max(0, start - REACH), start)
  const isWorked = /[×*＊=＝]\s*$/u.test(lead) || /[=＝]/u.test(text.slice(start, end))
  const working = /(?<=[:：]\s*)\d[^:：，,；;。]*$|(?:\d[\d.]* ?\p{L}{0,2} ?[×x*＊=＝] ?)+$/u
  return start - ((isWorked && working.exec(lead)?.[0].length) || 0)
}

/** 每人200元，共40人; 18份，每份120元: a rate with the count beside it, if the two read as one sum. */
function withCount(text: string, rate: Value, from: number, to: number): Value {
  const [before = ''] =
    /(?<![\d.,])\d{1,5} ?\p{L}{1,2}[，,]? ?$/u.exec(
      text.slice(Math.max(from, rate.start - REACH), rate.start),
    ) ?? []
  const [after = ''] =
    /^[，,] ?[^，,。；;()（）\n]+(?=[。；;)）\n]|$)/u.exec(
      text.slice(rate.end, Math.min(to, rate.end + REACH)),
    ) ?? []
  const spans = [
    ...(after === '' ? [] : [{ start: rate.start, end: rate.end + after.length }]),
    ...(before === '' ? [] : [{ start: rate.start - before.length, end: rate.end }]),
  ]
  const products = spans.flatMap((span): Value[] => {
    const amount = parseMoney(text.slice(span.start, span.end))
    return amount && !amount.per ? [{ ...span, amount, role: 'sum' }] : []
  })
  return products[0] ?? rate
}

/** Finds the result of a value that has an equals sign, and checks it against its working. */
function withResult(text: string, value: Value): Value {
  const from = workingStart(text, value)
  const [, working, result = ''] = /^([^=＝]+)[=＝]\s*([^=＝]+)$/u.exec(text.slice(from, value.end)) ?? []
  if (working === undefined) return value
  // After a sign, the working has more terms than were found.
  const isWhole = !/[+＋×*＊/÷]\s*$|[\d元]-$/u.test(text.slice(Math.max(0, from - 3), from))
  const expected = isWhole ? parseMoney(working, value.amount.unit) : null
  const span = { start: value.end - result.length, end: value.end }
  return {
    ...value,
    result: expected && !agreesWithCalculation(value.amount, expected) ? { ...span, expected } : span,
  }
}

/** Joins a price and its count or its result into one value. What follows an equals sign is the result. */
export function withWorking(text: string, values: readonly Value[]): Value[] {
  const joined: Value[] = []
  for (const [at, value] of values.entries()) {
    const last = joined.at(-1)
    const isNear = last !== undefined && value.end - last.start <= REACH
    const between = isNear ? text.slice(last.end, value.start) : ''
    const isPriced = isNear && last.role === 'rate' && value.role === 'total'
    const isResult = /^[^，,。；;]*[=＝]\s*$/u.test(between)
    const whole = isResult ? value.amount : isPriced ? parseMoney(text.slice(last.start, value.end)) : null
    if (last && whole) joined[joined.length - 1] = { ...last, end: value.end, amount: whole, role: 'sum' }
    else if (value.role !== 'rate' || value.isLabelled) joined.push(value)
    else joined.push(withCount(text, value, last?.end ?? 0, values[at + 1]?.start ?? text.length))
  }
  return joined.map((value) => withResult(text, value))
}
