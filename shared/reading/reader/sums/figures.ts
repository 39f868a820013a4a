/** The numbers of a row's line that name no currency: 送清凉 2600 has a price, and 301会议室 and 35 copies have a count. */
import { allMatches } from '#shared/plan/lib/matches.ts'
import type { Span } from '../text/clauses.ts'
import { pattern, withFlags, words } from '../text/patterns.ts'
import { overlap } from '../fields/spans.ts'
import { withCapitalMonths } from '../phrases/looseMonths.ts'
import { timesIn } from '../phrases/times.ts'
import { parseMoney } from '../values/money.ts'
import { BOUND_BEFORE, NUMERAL, numberOf, plainForm } from '../values/numbers.ts'
import type { Value } from '../values/working.ts'

/** `isDoubtful` is for a figure that may as well be a room or a count. */
export type Price = Value & { isDoubtful?: boolean }
/** `noun` is the first character or word of what is counted, or ''. */
export type Count = Span & { value: number; noun: string }

const SPOKEN_CURRENCY = /块|\b ?(?:quid|bucks)\b|(?<=\d)(?:ish|e)\b/u
const FIGURE = withFlags('gi', pattern`(${BOUND_BEFORE}|~)?(${NUMERAL})(${SPOKEN_CURRENCY})?`)
/** A digit's neighbours that make it part of a code, a time, a ratio or a rank: B12, 7.30, 27/041, 第3, 5%. */
const IN_CODE_BEFORE = /(?:[\p{Script=Latin}#№第]|\d[.:/-])$/u
const IN_CODE_AFTER = /^(?:[%‰°]|[.:/-]\d|(?![x])\p{Script=Latin})/u
/** The words of a Chinese count. Without one, 一 is mostly part of another word. */
const COUNTERS = '个人名位户家份件本套台辆桌间张箱盒幅次期场批天晚号室楼米斤吨亩平余多'
/** What may follow a price in its clause. Any other word is what the figure counts. */
const AFTER_PRICE = withFlags(
  'i',
  pattern`^(?:$|[^\p{L} ]| +(?:$|[^a-z])|一[${COUNTERS}]|${words`左右 上下 以[内下] 吧 算 整 就`}| ${words`and plus for or each apiece per x i so max`}\b)`,
)
/** 车1800饭3400, "permit 200 medals 600": the next name and its price follow at once. */
const NEXT_PRICE = /^(?:\p{Script=Han}{1,4}|(?: [a-z]+){1,2} )\d{2,}0(?![\d%])/iu
const CALLS_IT_TOTAL = /(?:=|[共合总]计|共|\btotal):? ?$/iu
/** In a budget, what recurs is a payment, however small: "Phone 12 a month". */
const PER_PERIOD = /^(?:\/| an? | per )(?:[月年]|(?:mo|month|week|quarter|term|year|yr)\b)/iu
const COUNTER = pattern`^[${COUNTERS}]`

/** A smaller bare figure is more often a number of something. */
const MIN_PRICE = 20
/** A bare figure this large is offered even before a word. */
const MIN_OFFERED = 100

const isYear = (figure: string): boolean => /^20[2-3]\d$/u.test(figure)
const isTelephone = (figure: string): boolean => /^\d{7,}(?<!000)$/u.test(figure)

/** The figures of a text outside its dates and the `taken` ranges. */
export function bareFiguresIn(
  written: string,
  taken: readonly Span[],
  isBudgetLine = false,
): { prices: Price[]; counts: Count[] } {
  const text = plainForm(written)
  const skipped = [...taken, ...timesIn(withCapitalMonths(written))]
  const [prices, counts] = [[] as Price[], [] as Count[]]
  for (const { 0: found, 1: bound = '', 2: figure = '', 3: spoken, index } of allMatches(text, FIGURE)) {
    const span = { start: index, end: index + found.length }
    const own = { start: index + bound.length, end: span.end }
    const [before, after] = [
      text.slice(Math.max(0, own.start - 2), own.start),
      text.slice(span.end, span.end + 24),
    ]
    const isFactor = /(?:^|[^a-z])x$/iu.test(before)
    if (skipped.some((one) => overlap(one, own)) || (!isFactor && IN_CODE_BEFORE.test(before))) continue
    if (IN_CODE_AFTER.test(after) || isYear(figure) || isTelephone(figure)) continue
    const isChinese = !/[\da-z]/iu.test(figure)
    const hasScale = /.[百千万]|\d[kw]$/iu.test(figure)
    const isRoundPrice = /^\d{2,}0$/u.test(figure) && !COUNTER.test(after)
    const isPayment = spoken !== undefined || (isBudgetLine && PER_PERIOD.test(after))
    const isApart = isPayment || AFTER_PRICE.test(after) || (isRoundPrice && NEXT_PRICE.test(after))
    const amount = parseMoney(figure) && (parseMoney(bound + figure) ?? parseMoney(figure))
    const mayBeMoney = amount && (isPayment || amount.value >= MIN_PRICE) && (hasScale || /^\d/u.test(figure))
    const isMultiplied = /^ ?[×x*@] ?\p{Sc}?\d/iu.test(after)
    const value = numberOf(figure)
    if (mayBeMoney && isApart && !isMultiplied) {
      const isRound = hasScale || isPayment || amount.value % 5 === 0
      const isResult = CALLS_IT_TOTAL.test(text.slice(Math.max(0, span.start - 8), span.start))
      prices.push({ ...span, amount, role: isResult ? 'total' : 'sum', isDoubtful: !isRound && !isResult })
    } else if (value !== null && (!isChinese || COUNTER.test(after))) {
      const noun = /^个?(\p{Script=Han})|^ ([a-z]+)/iu.exec(after)
      counts.push({ ...own, value, noun: noun?.[1] ?? noun?.[2] ?? '' })
      const countsNothing =
        (!noun?.[1] || isRoundPrice) &&
        !/^(?: [a-z]+){0,1} [a-z]+s\b|^ (?:people|children|at|of)\b/iu.test(after)
      if (mayBeMoney && value >= MIN_OFFERED && countsNothing && !isMultiplied)
        prices.push({ ...span, amount, role: 'sum', isDoubtful: true })
    }
  }
  return { prices, counts }
}
