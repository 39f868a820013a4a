/**
 * The total budget that a plan states for itself. A clause gives one only if all its other words are about the whole
 * plan and its money, so 运动会总预算 and 去年总预算 give none.
 */
import { countLeading } from '#shared/plan/lib/countLeading.ts'
import { memoize, memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { type Amount, ceilingOf, type Period } from '#shared/plan/plan.ts'
import { pattern, withFlags, words } from '../text/patterns.ts'
import { figureDoubt } from '../phrases/amounts.ts'
import { isQualified, isSpent } from '../phrases/spending.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { MONEY_WORD, SPENDING_WORD } from '../values/budgetWords.ts'
import { UPPER_BOUND } from '../values/numbers.ts'
import { moneyIn } from '../values/proseSums.ts'

/** A text block, or a table row with its cells joined by spaces. */
export type BudgetTextLine = { text: string; isItem: boolean; isInBudgetSection: boolean }

const YEARS = /(?:19|20)\d\d(?:[-–—/~至](?:20)?\d\d)?(?:学?年度?)?/gu
const WHOLE_PERIOD = withFlags(
  'gi',
  pattern`${words`[全本今]学?年度? 年度 本学期 本计划 (?:以上|上述)(?=各项)`}|\b(?:annual|yearly|(?:this|the) (?:year|plan)(?:['’]s)?)\b`,
)
const TOTAL = /总[额计共]?|合[计共]|共计?|\b(?:total|overall)\b/giu
const MONEY = withFlags('gi', MONEY_WORD)
const FILLER = withFlags(
  'gi',
  pattern`${words`
    工会 [我本]会 工作 活动 各项 计划 预计 安排 编列 核定 控制在 所?需要? 使用 拟 将 计 为 是 的 约 整 以?内 人民币 新台币 港币`}|\b(?:${words`
    the our an? for of in is will be at to we have has set planned approved capped comes committee branch union`})\b|[\s\p{P}]`,
)
/** 经测算，…: what may come before a total in its sentence. */
const LEAD_IN =
  /^\s*(?:[\d一二三四五六七八九十]+[、.．])?\s*(?:经.{2,6}|综上.{0,2}|all in|in all)?[，,\s]*$/iu
const THIS_YEAR = /[今本]年|this year/iu
const OTHER_TIME = /去年|上一?[年学]|往年|明年|下一?[年学]|\b(?:last|next|previous) year/iu

const has = (sought: RegExp, text: string): boolean => text.search(sought) >= 0

/** Spares most lines the search for sums. */
const mayState = memoize((line) => {
  const text = toSimplified(line)
  return has(MONEY, text) && [TOTAL, WHOLE_PERIOD, YEARS].some((sign) => has(sign, text))
})

/** `rank` is lower for a clause that says more plainly that it is the plan's total. `dated` are the words that may date it. */
type Candidate = { amount: Amount; dated: string; rank: number; namesPeriod: boolean; isFirst: boolean }

export function isOtherTime(text: string, { from, to }: Period): boolean {
  const years = text.match(YEARS)?.map((one) => one.slice(0, 4)) ?? []
  return OTHER_TIME.test(text) || years.some((year) => !from?.startsWith(year) && !to?.startsWith(year))
}

/** `before` is the line up to the clause, and `sentence` the last sentence of that. Both are in Simplified characters. */
function candidateIn(
  clause: string,
  before: string,
  sentence: string,
  isInBudgetSection: boolean,
): Candidate | null {
  const [found, other] = moneyIn(clause)
  if (!found || other || found.amount.per || figureDoubt(clause, found)) return null
  if (isQualified(clause, found) || !isSpent(clause, found)) return null
  const rest = toSimplified(`${clause.slice(0, found.start)} ${clause.slice(found.end)}`)
  const unknown = [YEARS, WHOLE_PERIOD, MONEY, TOTAL, FILLER].reduce(
    (left, known) => left.replace(known, ' '),
    rest.replace(/^\s*[\d一二三四五六七八九十]{1,2}[、.．]/u, ''),
  )
  if (unknown.trim() !== '') return null
  const dated = THIS_YEAR.test(rest) || has(YEARS, rest) ? rest : sentence + rest
  const [isTotal, isBudget] = [has(TOTAL, rest), /预算|budget/iu.test(rest)]
  const namesPeriod = hasPeriod(rest)
  const candidate = { amount: found.amount, dated, namesPeriod, isFirst: before === '' }
  // After 举办运动会， a total may be that work's, unless it says that it is the year's total budget.
  const context = namesPeriod || isInBudgetSection ? sentence : before
  if (!LEAD_IN.test(context) && !(namesPeriod && isTotal && isBudget)) return null
  if (isBudget && (namesPeriod || isTotal)) return { ...candidate, rank: 0 }
  if (namesPeriod && has(MONEY, rest) && (isTotal || isInBudgetSection)) return { ...candidate, rank: 1 }
  return isTotal && isInBudgetSection ? { ...candidate, rank: 2 } : null
}

function candidatesIn({ text, isInBudgetSection }: Omit<BudgetTextLine, 'isItem'>): Candidate[] {
  if (!isInBudgetSection && !mayState(text)) return []
  const simplified = toSimplified(text)
  const sentenceStarts = Array.from(
    text.matchAll(/[。！!]|\. /gu),
    ({ 0: stop, index }) => index + stop.length,
  )
  return [...text.matchAll(/(?:[^，。；;（(,.]|[,.](?=\d))+/gu)].flatMap(({ 0: clause, index }) => {
    const before = simplified.slice(0, index)
    const from = sentenceStarts[countLeading(sentenceStarts, (start) => start <= index) - 1] ?? 0
    return candidateIn(clause, before, before.slice(from), isInBudgetSection) ?? []
  })
}

const inPeriod = (candidates: readonly Candidate[], period: Period): Candidate[] =>
  candidates.filter(({ dated }) => !isOtherTime(dated, period))

type Quoted = { quote: string }

const candidatesOfEntry = memoizeWeak(({ quote }: Quoted) =>
  candidatesIn({ text: quote, isInBudgetSection: false }),
)

/** A total that follows a schedule without a heading is read as its last item, but is no work's budget. */
export const isTotalLine = (entry: Quoted, period: Period): boolean =>
  inPeriod(candidatesOfEntry(entry), period).some(
    ({ isFirst, namesPeriod }) => isFirst && (namesPeriod || !/[，,；;]\D/u.test(entry.quote)),
  )

const totalsIn = (line: BudgetTextLine, period: Period): Candidate[] =>
  inPeriod(candidatesIn(line), period).filter(
    ({ isFirst, namesPeriod }) => !line.isItem || (isFirst && namesPeriod),
  )

/** Null unless the text states exactly one. */
export function statedTotal(lines: readonly BudgetTextLine[], period: Period): Amount | null {
  const found = lines.flatMap((line) => totalsIn(line, period))
  const best = Math.min(...found.map(({ rank }) => rank))
  const amounts = found.flatMap(({ amount, rank }) => (rank === best ? amount : []))
  return new Set(amounts.map(ceilingOf)).size === 1 ? (amounts[0] ?? null) : null
}

/** How plainly a line says that each value is the plan's total, from 0. A value that it only calls 合计 has no rank. */
export function statedRanks(line: BudgetTextLine, period: Period): Map<number, number> {
  const ranks = new Map<number, number>()
  for (const { amount, rank } of totalsIn(line, period))
    if (rank < 2 && !ranks.has(ceilingOf(amount))) ranks.set(ceilingOf(amount), rank)
  return ranks
}

/** 全年文体活动总费用, The annual budget: these words may be the plan's total, whatever else they name. A label in brackets is not. */
export const mayBeOverall = (title: string): boolean =>
  has(MONEY, title) &&
  !/[（(][^)）]*$/u.test(title) &&
  [TOTAL, WHOLE_PERIOD, YEARS].some((sign) => has(sign, title))

/** In a budget section, such words are the plan's total if they name both the whole period and a total. */
export const namesOverall = (title: string): boolean =>
  [MONEY, TOTAL, WHOLE_PERIOD].every((sign) => has(sign, title))

export const hasPeriod = (title: string): boolean => has(WHOLE_PERIOD, title) || has(YEARS, title)

const TOTAL_FILLER = withFlags('gi', words`以上 上述 金额 本次? 此次 \bgrand\b \bestimated\b`, SPENDING_WORD)

/** 合计, 经费预算, Total expenses: the words name no work. */
export const namesOnlyMoney = (title: string): boolean =>
  [MONEY, TOTAL, TOTAL_FILLER].some((sign) => has(sign, title)) &&
  [YEARS, WHOLE_PERIOD, MONEY, TOTAL, TOTAL_FILLER, FILLER]
    .reduce((left, known) => left.replace(known, ' '), title)
    .trim() === ''

const LIMIT = withFlags('gi', UPPER_BOUND)

/** 最高可用额度, Overall ceiling. */
export const hasLimitOrTotal = (title: string): boolean => has(LIMIT, title) || has(TOTAL, title)

/** 经费上限, Maximum spending: the words name a limit, and no work. */
export function namesOnlyLimit(title: string): boolean {
  const rest = title.replace(LIMIT, ' ')
  return rest !== title && (rest.trim() === '' || namesOnlyMoney(rest))
}

/** The auxiliary verb that ends an English subject. */
const AUXILIARY = / (?:will|won['’]t|shall|must|should|may|can(?:not)?|is|are|not)\b/iu

/** Total spending will not exceed, We will spend at most: a limit whose subject is the money itself, and no work. */
export function limitsAllSpending(title: string, { comparator }: Amount): boolean {
  const [subject = ''] = title.split(AUXILIARY)
  const isLimit = comparator === '<=' || /not\b|n['’]t\b/iu.test(title.slice(subject.length))
  return (
    isLimit && (namesOnlyMoney(subject) || namesOnlyMoney(title.replace(/(?:not )?spend$/iu, 'spending')))
  )
}
