/** The sums of a line that is known to be a row. Each is that row's cost, unless its own clause says otherwise. */
import { fieldsIn, type LabelledField } from '#shared/plan/fields/fields.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { sum } from '#shared/plan/lib/sum.ts'
import { type Amount, ceilingOf } from '#shared/plan/plan.ts'
import { markerLength } from '../items/proseTask.ts'
import { looseMonths } from '../phrases/looseMonths.ts'
import {
  bringsMoney,
  isListedPrice,
  isNamedCost,
  isUngoverned,
  listedName,
  mayBePaidByOthers,
  seeksMoney,
} from '../phrases/knownCost.ts'
import { COMES_IN, isCost, isQualified } from '../phrases/spending.ts'
import { lineRowOf } from '../items/rowOfLine.ts'
import type { Span } from '../text/clauses.ts'
import { withFlags, pattern, words } from '../text/patterns.ts'
import type { LiveBlock } from '../text/struck.ts'
import { BUDGET_WORD } from '../values/budgetWords.ts'
import { currencyKey } from '../values/currencies.ts'
import { plainForm } from '../values/numbers.ts'
import type { Value } from '../values/working.ts'
import { add } from './add.ts'
import { bareFiguresIn } from './figures.ts'
import type { Shape } from './found.ts'
import { type LineSum, sumsOf, valuesOf } from './lineSums.ts'
import { hasLimitOrTotal, hasPeriod, namesOnlyMoney } from './stated.ts'
import { withRates, type WorkedPrice } from './rates.ts'

/** Money that comes in. */
export const NAMES_INCOME = withFlags(
  'i',
  words`收入 来源 回拨 拨[缴入] 返还 赞助 捐款 利息 (?:上级|财政|行政|政府|[省市区县]总).{0,6}(?:补[助贴]|拨) 下拨`,
  pattern`\b${words`income revenues? receipts proceeds takings profits? sponsorships? grant precept make raises? (?:brings?|coming)\sin`}\b|^in:`,
)
/** A limit, or money that is only there: it is never spent as such. */
export const LIMIT = withFlags(
  'i',
  words`限额 上限 额度 审批 单笔 可用 总盘 结[余转] 余额 [剩还]余 存款 储备 起点 [权为]限`,
  pattern`\b${words`limit(?:s|ed)? cap(?:s|ped)? ceiling threshold approval reserves? balance bank savings hold(?:s|ing) (?:brought|carr\w+).forward`}\b`,
)
/** A figure that has been replaced, or is another year's. */
const FORMER = withFlags(
  'i',
  /[去上往前]一?[年次届](?!级)|[原本]来|原价/u,
  /\b(?:last (?:year|yr|time|season|term)|(?:up|down) from|was|quoted|raised|made|lost)\b/u,
)
/** The money may go either way: 报名费50, tickets $8. A purchase pays and an entry is a fee, so those are no such sign. */
const EITHER_WAY = withFlags(
  'i',
  pattern`${COMES_IN}(?<!pay|entry)`,
  /[返卖]$|[返卖]了|出钱|[常全每本]年会费|\b(?:subs|dues|sponsor\w*|gets|forecast|expected|pledges?|yield)\b/u,
)

/** 赞助龙舟队, "Grant to the food bank": with someone after it who receives, the committee may be the giver. */
const GIVES = withFlags(
  'i',
  /^(?:赞助|捐款|下拨)(?![费款金商]|收入|经费|资金)\p{Script=Han}{2}|^[给向为]|[助款还拨]给(?!工会|本会|我们)/u,
  /\b(?:grant|sponsorship)s? (?:to|of(?! ?$)) (?!us\b)/u,
)

const CLAUSE_END = /[，;。()|]|,(?!\d)|\.(?:\s|\.|$)| [-–—] |——|(?<=\p{Script=Han}) (?=\p{Script=Han})/u
/** The words that a sum is judged by reach this far. */
const REACH = 30

/** The words of a sum's clause, up to the sums beside it. */
export function clauseOf(text: string, own: Span, previous?: Span, next?: Span): string {
  const lead = text.slice(Math.max(previous?.end ?? markerLength(text), own.start - REACH), own.start)
  const rest = text.slice(own.end, Math.min(next?.start ?? Infinity, own.end + REACH))
  // Words between two sums lead to the second.
  const [after = '', more] = rest.split(CLAUSE_END)
  const isLeadOfNext = next !== undefined && more === undefined
  return `${lead.split(CLAUSE_END).at(-1)} ${isLeadOfNext || /^ \p{Script=Han}/u.test(after) ? '' : after}`.trim()
}

/** 负责人：王芳 450, Due: 14 June; 1,200: a figure that stands apart at the end of a value. A date may have spaces. */
const FIGURE_AT_END =
  /(?:(?<space>(?<!\b(?:ext|tel|phone|room)\.?) )|(?:[，;；｜—]|, ) ?)约?\d[\d.,]{0,8}[万萬块k]?$/iu

/** A labelled field without a figure at its end that may be the task's cost. */
function withoutFigure(text: string, { name, start, from, to }: LabelledField): Span {
  const figure = name === 'budget' || name === 'target' ? null : FIGURE_AT_END.exec(text.slice(from, to))
  const isApart = figure && (name === 'owners' || figure.groups?.['space'] === undefined)
  return { start, end: isApart ? from + figure.index : to }
}

const isInField = (text: string, { start }: Span): boolean =>
  fieldsIn(text).some(({ from, to }) => from < start && start < to)

/** The figures of a row's words that may be money, with or without a currency. Only a task's may end a labelled field. */
export function pricesIn(text: string, isGoal = false, isBudgetLine = false, isTask = false): WorkedPrice[] {
  const written = valuesOf(text)
  const labelled = fieldsIn(text).map((field) =>
    isTask ? withoutFigure(text, field) : { start: field.start, end: field.to },
  )
  const number = { start: 0, end: markerLength(text) }
  const { prices, counts } = bareFiguresIn(text, [...written, ...labelled, number], isBudgetLine)
  // A goal's bare figure is its target.
  const all = [...written, ...(isGoal ? [] : prices)].toSorted((a, b) => a.start - b.start)
  return withRates(text, all, counts)
}

/** What a sum's own clause makes of it. `shape` is what its title does. */
function shapeOf(shape: Shape, price: WorkedPrice, clause: string, isBudgetLine: boolean): Shape {
  if (FORMER.test(clause)) return 'past'
  // A task's figure is only offered as income if it names no currency, or is yet to be asked for.
  const isSure = isBudgetLine || (price.amount.unit !== '' && !/申请|争取/u.test(clause))
  // 月收入低于1800元 is a threshold, 个人收入讲座讲课费 a fee, and 由会费收入解决 says what pays.
  const isOther =
    price.amount.comparator.startsWith('<') ||
    /[低高少多]于|(?<![会经])费\P{L}*$|[由从].{0,4}(?:收入|补[助贴]|拨)/u.test(clause)
  if (NAMES_INCOME.test(clause)) return isSure && !isOther && !GIVES.test(clause) ? 'income' : 'unclear'
  if (shape === 'partial' && !price.isWorked) return shape
  if (isBudgetLine && ['total', 'subtotal', 'part', 'overall'].includes(shape)) return shape
  // "Agreed budget £7,500" may be all of it.
  if (isBudgetLine && /\bbudget(?: of)?$/iu.test(clause)) return 'unclear'
  if (price.isDoubtful || price.role === 'difference' || LIMIT.test(clause) || EITHER_WAY.test(clause))
    return 'unclear'
  return price.role === 'rate' ? 'rate' : 'plain'
}

/** A task's line may be about money that it does not spend: 申请补助900元, 修订制度，支出超过900元须集体研究. */
function isTaskPrice(written: string, price: WorkedPrice, previous?: Span, next?: Span): boolean {
  const text = plainForm(written)
  const [lead, after] = [text.slice(previous?.end ?? 0, price.start), text.slice(price.end, next?.start)]
  // 插花 900元，学员自付
  const note = /^ ?\([^)]*\)/u.exec(after)?.[0] ?? ''
  if (seeksMoney(note) || FORMER.test(note) || (next === undefined && COMES_IN.test(after))) return false
  if (price.isWorked || price.role === 'rate') return !seeksMoney(lead)
  if (price.amount.comparator === '>=' || isQualified(written, price)) return false
  // 车1600饭2400: the words up to the next figure are its name.
  const rest = next && price.amount.unit === '' && !CLAUSE_END.test(after) ? '' : after
  return isCost(written, price) || isUngoverned(lead, text.slice(price.start, price.end), rest)
}

/** Anywhere in a line, these say that its money stays where it is, or is given to the committee. */
const NOT_SPENT = withFlags(
  'i',
  pattern`[不未].{0,2}${words`动用 使用 安排 分配 列支`}`,
  pattern`${words`给 补[助贴] 资助 奖励`}${words`工会 本会 我们`}`,
  /\bun(?:allocated|spent|committed|touched)\b|\bnot (?:to be |be |for )?(?:spen|touch|us)/u,
)

/** In a budget, a sum is a cost if its words say so, and is presumed to be one if it is only listed under a name. */
export function budgetCostOf(
  written: string,
  { isWorked, ...price }: Value & { isWorked?: boolean },
  previous?: Span,
  next?: Span,
): 'known' | 'presumed' | null {
  const text = plainForm(written)
  const lead = text.slice(previous?.end ?? markerLength(text), price.start)
  const after = text.slice(price.end, next?.start)
  // 车1600饭2400: the words up to the next figure are its name.
  const rest = next && !CLAUSE_END.test(after) ? '' : after
  if (mayBePaidByOthers(lead)) return null
  if (isWorked || price.role === 'rate') return 'known'
  // A bound whose sentence goes on is mostly a rule: 奖品最高500元，超出不报.
  if (price.amount.comparator === '<=' && /\p{L}/u.test(rest)) return null
  if (NOT_SPENT.test(lead + after) || LIMIT.test(listedName(lead))) return null
  if (isCost(written, price)) return 'known'
  if (!isListedPrice(lead, text.slice(price.start, price.end), rest)) return null
  if (isNamedCost(lead)) return 'known'
  return bringsMoney(lead) ? null : 'presumed'
}

/** A budget line's sum is no cost of its own if it has no name, or is one of several that it does not count. */
function shapeOfCost(
  text: string,
  { shape, isCalledTotal, sum: { title, quote } }: LineSum,
  price: WorkedPrice,
  previous?: WorkedPrice,
): Shape {
  if (isCalledTotal && previous?.isWorked) return 'part'
  // 全年控制在15万以内; 436人×300元，计130800元
  if (title !== '' && namesOnlyMoney(`${plainForm(title)}经费`) && !price.isLabelled)
    return previous ? 'part' : 'total'
  const isRestated = previous !== undefined && /^\s*[（(]\P{L}*$/u.test(text.slice(previous.end, price.start))
  const isForEach = shape === 'plain' && !price.isWorked && /^ \w+ each\b/iu.test(text.slice(price.end))
  // The 上限 of 单笔上限2000元 is read as a part of its sum.
  return isRestated || isForEach || LIMIT.test(plainForm(quote)) ? 'unclear' : shape
}

/** 拟投入9000元改造驿站: the words before the sum name only money, but those after it name one piece of work. */
function hasPurposeAfter(text: string, { sum: { title }, end }: LineSum): boolean {
  const lead = plainForm(title)
  return /^\p{Script=Han}{4}/u.test(text.slice(end)) && !hasLimitOrTotal(lead) && !hasPeriod(lead)
}

const valueOf = ({ sum: { amount } }: LineSum): number => ceilingOf(amount)
const isVague = ({ sum: { amount, quote } }: LineSum): boolean =>
  amount.comparator === 'range' || /多/u.test(quote)

/** The prices that explain another, or that it replaces: those of a total, of 其中, and an estimate before a figure. */
function partsAmong(sums: readonly LineSum[]): LineSum[] {
  const prices = sums.filter(({ shape }) => shape === 'plain' || shape === 'rate')
  const total = prices.findLast(
    (one) =>
      one.isCalledTotal ||
      (prices.length > 2 && sum(prices.filter((other) => other !== one).map(valueOf)) === valueOf(one)),
  )
  if (total) return prices.filter((one) => one !== total)
  return prices.filter(
    (one, at) =>
      one.whole !== undefined ||
      (isVague(one) &&
        prices
          .slice(at + 1)
          .some(
            (next) =>
              !isVague(next) && valueOf(next) >= one.sum.amount.value && valueOf(next) <= 1.5 * valueOf(one),
          )),
  )
}

/** A price is in doubt if the line gives the same figure another meaning, or has another date and price beside it. */
function doubtOtherWork(sums: readonly LineSum[], text: string, isBudgetLine: boolean): void {
  const prices = sums.filter(({ shape }) => shape === 'plain')
  const [first, last] = [prices[0], prices.at(-1)]
  if (isBudgetLine || sums.length < 2 || !first || !last) return
  const isDivided = looseMonths(text.slice(first.end, last.sum.start)).length > 0
  const others = new Set(sums.filter(({ shape }) => shape === 'income' || shape === 'unclear').map(valueOf))
  for (const one of prices) if (isDivided || others.has(valueOf(one))) one.shape = 'unclear'
}

export const hasBudgetLabel = (text: string): boolean => fieldsIn(text).some(({ name }) => name === 'budget')

/** `isWorked` is set if its words are not just its figure. */
export type RowSum = LineSum & { isWorked: boolean }

export const rowSums = memoizeWeak((block: LiveBlock): RowSum[] => {
  // A task that she makes a goal keeps its cost.
  const row = block.kind === 'monthlyItem' && lineRowOf(block) ? 'task' : lineRowOf(block)
  const isBudgetLine = row === 'cost' || row === 'income'
  const prices = pricesIn(block.text, block.kind === 'goal' && row !== 'task', isBudgetLine, row === 'task')
  const text = plainForm(block.text)
  const found = sumsOf(block, prices)
  for (const [at, one] of found.entries()) {
    const price = prices[at]
    if (price === undefined || (price.isLabelled && !isBudgetLine)) continue
    const clause = clauseOf(text, price, prices[at - 1], prices[at + 1])
    one.shape = shapeOf(one.shape, price, clause, isBudgetLine)
    // A figure without a currency in a labelled field may be a telephone's extension.
    if (row === 'task' && price.amount.unit === '' && isInField(block.text, price)) {
      one.shape = 'unclear'
      continue
    }
    // 一人50，140人，7000: the result of the working before it.
    const last = prices[at - 1]
    if (
      one.shape === 'plain' &&
      last?.isWorked &&
      !price.isWorked &&
      last.amount.value === price.amount.value
    )
      one.shape = 'part'
    const isPrice = one.shape === 'plain' || one.shape === 'rate'
    if (row === 'task' && isPrice && !isTaskPrice(block.text, price, prices[at - 1], prices[at + 1]))
      one.shape = 'unclear'
    if (row === 'cost' && isPrice) one.shape = shapeOfCost(block.text, one, price, prices[at - 1])
    const isListed = row === 'cost' && (one.shape === 'plain' || one.shape === 'rate')
    const cost = isListed ? budgetCostOf(block.text, price, prices[at - 1], prices[at + 1]) : 'known'
    if (cost === null) one.shape = 'unclear'
    if (cost === 'presumed') one.isPresumed = true
    // 为会员投保，保费合计900元 may add up only its own work.
    if (row === 'cost' && one.shape === 'subtotal' && at === 0 && /[，,]|(?: \S+){5}/u.test(one.sum.title))
      one.shape = 'unclear'
    if (row === 'cost' && one.shape === 'total' && hasPurposeAfter(text, one)) one.shape = 'unclear'
    // A goal's sum is its target, unless it is called a cost or is worked out.
    const isItsCost = price.isWorked || BUDGET_WORD.test(clause) || isCost(block.text, price)
    if (row === 'goal' && (one.shape === 'income' || (one.shape === 'plain' && !isItsCost)))
      one.shape = 'unclear'
  }
  doubtOtherWork(found, block.text, isBudgetLine)
  const hasLabel = hasBudgetLabel(block.text)
  // A labelled budget is all that the row costs.
  const overruled = found.filter(({ isLabelled, shape }) => !isLabelled && ['plain', 'rate'].includes(shape))
  for (const one of isBudgetLine ? [] : hasLabel ? overruled : partsAmong(found)) one.shape = 'part'
  return found.map((one, at) => Object.assign(one, { isWorked: prices[at]?.isWorked === true }))
})

/** The costs that an undecided task would have as a row, each in doubt: 送清凉 2600 in an older draft. */
export const offeredSums = memoizeWeak((block: LiveBlock): RowSum[] =>
  block.kind === 'monthlyItem' && /\d/u.test(block.text)
    ? rowSums({ ...block, row: 'task' }).flatMap((one) =>
        one.shape === 'plain' ? { ...one, shape: 'unclear' as const } : [],
      )
    : [],
)

/** What these amounts come to. Null if there are none, or they are in several currencies. A bare figure is in that of the others. */
export function totalOf(amounts: readonly Amount[]): Amount | null {
  const units = amounts.flatMap(({ unit }) => unit || [])
  if (amounts.length < 2) return amounts[0] ?? null
  return new Set(units.map(currencyKey)).size > 1 ? null : add(amounts, units[0] ?? '')
}
