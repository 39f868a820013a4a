/** The sums of a block of running text or of a list, each with the words that it is for. */
import { fieldsIn, withoutLabelled } from '#shared/plan/fields/fields.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { type Amount, ceilingOf, type Sum } from '#shared/plan/plan.ts'
import { markerLength } from '../items/proseTask.ts'
import { isCutShort, lostDashDoubt, unlistedRate } from '../phrases/amounts.ts'
import { isCost, isQualified, isSpent } from '../phrases/spending.ts'
import { sentencesIn, type Span, trimTrailing } from '../text/clauses.ts'
import { pattern, withFlags, words } from '../text/patterns.ts'
import type { LiveBlock } from '../text/struck.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { BUDGET_NOUNS, SPENDING_WORD } from '../values/budgetWords.ts'
import { partialDoubt } from '../values/englishNumbers.ts'
import { parseMoney } from '../values/money.ts'
import { sumsInProse } from '../values/proseSums.ts'
import { REACH, type Value, withWorking, workingStart } from '../values/working.ts'
import { type FoundSum, INCOME, type Shape, sumShapeOf, numberStyleOf, sumAt } from './found.ts'
import { hasPeriod, limitsAllSpending } from './stated.ts'

/** The values of labelled budgets, which need no currency, and the sums outside them. */
function valuesIn(text: string): Value[] {
  const sums = sumsInProse(text)
  const labelled = (/[:：]/u.test(text) ? fieldsIn(text) : []).flatMap(({ name, from, to }): Value[] => {
    const amount = name === 'budget' ? parseMoney(text.slice(from, to)) : null
    const own = sums.filter(({ start, end }) => start < to && from < end)
    // A list after 经费： has costs with names of their own.
    const isList = own.filter(({ role }) => role === 'sum').length > 1 && !/[)）]/u.test(text[to] ?? '')
    if (amount === null || isList) return []
    const [start, end] = [Math.min(from, own[0]?.start ?? from), Math.max(to, own.at(-1)?.end ?? to)]
    return [{ start, end, amount, role: amount.per ? 'rate' : 'sum', isLabelled: true }]
  })
  const others = sums.filter((sum) =>
    labelled.every(({ start, end }) => sum.end <= start || end <= sum.start),
  )
  return [...labelled, ...others].toSorted((a, b) => a.start - b.start)
}

/** What joins a title to its sum: 奖品预计需经费：, Hall hire is. */
const LINK = withFlags(
  'i',
  pattern`${[
    pattern`(?<=[\s，,：:（(])(?:本项|所需)?${BUDGET_NOUNS}`,
    words`预[计估] 预算 需要? 约 为 是 共计? 控制在`,
    pattern`(?<![a-z])${words`is are at of costs? costing budget about approx\.? estimated will be`}`,
  ]}$`,
)
const SEPARATORS = '：:，,、（(=＝-—–…·.\t|｜'
const MAX_TITLE = 80
const MAX_LINKS = 6

function withoutLink(lead: string): string {
  let title = trimTrailing(lead, SEPARATORS)
  for (let count = 0; count < MAX_LINKS; count++) {
    const link = LINK.exec(toSimplified(title))
    const rest = trimTrailing(title.slice(0, link?.index), SEPARATORS)
    // 经费预算 stays whole.
    if (link === null || rest === '' || ['total', 'overall'].includes(sumShapeOf(title))) break
    title = rest
  }
  return title
}

/** The words before a sum. If they are too many, they start at a clause, or at least at a word. */
function leadOf(text: string, from: number, end: number): string {
  const lead = text.slice(Math.max(from, end - MAX_TITLE), end)
  if (end - from <= MAX_TITLE) return lead
  const [cut = ''] = /^.*?(?:[，；：]|[,;:](?!\d))(?=.*\p{L}{2})/su.exec(lead) ?? /^[a-z]*/iu.exec(lead) ?? []
  return lead.slice(cut.length)
}

/** The clause after a sum. If it is too long, it ends at a colon, or at least at a word. */
function clauseAfter(text: string, start: number, to: number): string {
  const [clause = ''] = text.slice(start, Math.min(to, start + MAX_TITLE)).split(/[，,（(]| and $/u)
  const isCut = clause.length === MAX_TITLE && start + MAX_TITLE < to
  return isCut ? (/^.*?\p{L}.*?(?=[:：])|^.+(?= )/u.exec(clause)?.[0] ?? clause) : clause
}

/** The words between the previous sum of the sentence and this one, or else those after it: £200 for prizes. */
function wordsFor(text: string, from: number, value: Span, to: number): string {
  const lead = leadOf(text, from, value.start)
  const before = withoutLink(
    lead.replace(
      /^[\s\p{Pe}，,、；;。.+＋]*(?:[（(](?![^（()）]*[)）]))?(?:(?:and|plus) |其中[：:，,]?(?=..))?/u,
      '',
    ),
  )
  const after = clauseAfter(text, value.end, to)
  const purpose = /^\s*(?:用[于於]|(?:for|on|of) )(.+)/u.exec(after)?.[1]
  const isNameless = !/\p{L}/u.test(before) || (purpose !== undefined && before.length < 4)
  const title = isNameless ? (purpose ?? after.replace(/^[\s\p{P}]+|(?<![（(].*)[)）].*/gu, '')) : before
  return trimTrailing(withoutLabelled(title) || title, `${SEPARATORS}。`).trim()
}

/** 设立， in 按300元设立，二等奖200元: the rest of the previous sum's clause. */
const PREVIOUS_CLAUSE = /^[^，,；;:：（(]*[，,；;]\s*(?=\p{L}{2})/u

/** A sum's words without the rest of the previous sum's clause, their section's label and number, and the working. */
function titleOf(text: string, words: string, value: Span, previous: Span | undefined): string {
  const start = text.lastIndexOf(words, value.start - words.length)
  if (start < 0 || start + words.length > value.start) return words
  const own = trimTrailing(words.slice(0, Math.max(0, workingStart(text, value) - start)), SEPARATORS)
  const isInClause = previous !== undefined && /^(?:\p{Script=Han}| [a-z])/u.test(text.slice(previous.end))
  const startsThere = isInClause && start <= previous.end + 1
  const clause = startsThere ? own.replace(PREVIOUS_CLAUSE, '') : own
  const [label = ''] = /^[^:：]+[:：]\s*/u.exec(clause) ?? []
  const number = markerLength(clause.slice(label.length))
  const isSection = number > 0 || (label !== '' && sumShapeOf(trimTrailing(label, SEPARATORS)) === 'total')
  const title = (isSection ? clause.slice(label.length + number) : clause).trim()
  return /\p{L}/u.test(title) ? title : words
}

/** Between a sum and a part of it: 5000元，其中奖品2000元; 5000元（奖品2000元）. */
const OPENS_PARTS = /^[^。；;]{0,12}?(?:其中|含|包[含括]|including|of which)|^\s?[（(]/iu

/** $1.3mm, €1.500, 600010000元: the amount is not what the words mean. */
function isPartlyRead(text: string, { start, end }: Span): boolean {
  const quote = text.slice(start, end)
  if (/[=＝]/u.test(quote)) return false
  const figure = /\d[\d,.]*/u.exec(quote)?.[0] ?? ''
  const isCut = /(?:\d[,/]|[×*＊] ?|[:：\s][-−])$/u.test(text.slice(Math.max(0, start - 2), start))
  const rest = text.slice(end, end + REACH)
  const isPartial = !/\p{Script=Han}/u.test(quote) && partialDoubt(figure, /\d$/u.test(quote) ? rest : '')
  return isCut || /^ ?[×*＊]/u.test(rest) || Boolean(isPartial) || lostDashDoubt(quote) !== null
}

function shapeIn(text: string, value: Value, title: string): Shape {
  if (value.role === 'rate') return 'rate'
  const isWhole = value.isLabelled && /[)）]/u.test(text.charAt(value.end - 1))
  if (!isWhole && (isPartlyRead(text, value) || isCutShort(text, value))) return 'partial'
  const shape = sumShapeOf(title)
  if (shape !== 'total' && limitsAllSpending(title, value.amount)) return 'overall'
  // 按收入情况安排支出11万元
  const words = toSimplified(title)
  if (shape === 'income' && words.search(NAMES_SPENDING) > words.search(INCOME)) return 'unclear'
  if (shape !== 'plain') return shape
  // That makes £800 altogether: a sentence that goes on after its sum must say that it is spent.
  const isInSentence =
    /\p{L}.{0,3}$/u.test(text.slice(Math.max(0, value.start - 4), value.start)) &&
    /^ ?\p{L}/u.test(text.slice(value.end, value.end + 2))
  const isUnclear =
    value.role === 'difference' || (isInSentence && !isSpent(text, value)) || isQualified(text, value)
  return isUnclear ? 'unclear' : shape
}

const isOtherMoney = (shape: Shape): boolean => shape === 'past' || shape === 'income'
const NAMES_SPENDING = withFlags('i', SPENDING_WORD, /\bspend\b/u)

/** An earlier sum of the sentence that is income or another year's. Its title `isLabel` in 收入：会费300元. */
type Lead = { shape: Shape; isLabel: boolean }

/** 去年支出：奖品300元，饮用水100元 are both last year's, but the second of 收入12万元，支出11万元 is only unclear. */
function shapeAfter({ shape, isLabel }: Lead, title: string, isListed: boolean): Shape {
  const text = toSimplified(title)
  const isOther = shape === 'income' ? NAMES_SPENDING.test(text) : hasPeriod(text)
  return (isLabel || isListed) && !isOther ? shape : 'unclear'
}

export type LineSum = FoundSum & {
  /** The sum that this one is a part of, unless that turns out to be a total. */
  whole?: FoundSum
  /** The rate or the partly read sum just before, whose amount this one gives: 200元/4筒/月（经费：2400元）. */
  overrules?: FoundSum
  /** The 900元 of 20张×40元=900元, and what the working comes to. */
  wrongResult?: { sum: Sum; parts: Amount }
  isLabelled: boolean
  /** 共900元, £900 in all. */
  isCalledTotal: boolean
}

/** What follows a sum in its clause: /4筒/月. */
export const REST_OF_VALUE = /^(?:[^，,、。.；;（()）\t|｜\n]|[,.](?=\d))*/u

/** Whether a value is in brackets that end the clause of the previous one. */
const endsClauseOf = (text: string, previous: Span, { start, end }: Span): boolean =>
  /[)）]/u.test(text.charAt(end)) &&
  /^[（(][^（()）]*$/u.test(text.slice(previous.end, start).replace(REST_OF_VALUE, ''))

export function sumsOf(block: LiveBlock, values: readonly Value[]): LineSum[] {
  const { text, kind, level = '', list } = block
  const marker = markerLength(text)
  const style = `${kind}${level} ${list?.depth ?? ''} ${numberStyleOf(text.slice(0, marker))}`
  const sentences = sentencesIn(text)
  const found: LineSum[] = []
  let sentence = 0
  let lead: Lead | undefined
  for (const [at, value] of values.entries()) {
    while ((sentences[sentence + 1]?.start ?? Infinity) <= value.start) sentence += 1
    const { start = 0, end = text.length } = sentences[sentence] ?? {}
    const [previous, last] = [values[at - 1], found.at(-1)]
    const follows = previous !== undefined && previous.start >= start
    const opening = start + markerLength(text.slice(start, value.start))
    // £600 on the hall, £240 on speakers: those words are the previous sum's title.
    const purpose = follows
      ? /^ (?:for|on) [^,]*?(?:,| and(?= ))/u.exec(text.slice(previous.end, value.start))
      : null
    const from = follows ? previous.end + (purpose?.[0].length ?? 0) : opening
    const own = wordsFor(text, from, value, Math.min(end, values[at + 1]?.start ?? end))
    const between = text.slice(from, value.start)
    const isPart = follows && (OPENS_PARTS.test(between) || (last?.whole && !/[)）；;]/u.test(between)))
    // After several sums, a 合计 may cover them all.
    const isOwnSum = value.isLabelled ?? (value.role === 'total' && (values[at - 2]?.start ?? -1) < start)
    const isOpen = follows && (last?.shape === 'rate' || last?.shape === 'partial')
    const overrules = isOpen && isOwnSum && endsClauseOf(text, previous, value) ? last : undefined
    const whole = isPart && !overrules ? (last?.whole ?? last) : undefined
    // A label that the title leaves out may still say what kind of sum this is.
    const shape = shapeIn(text, value, overrules?.sum.title ?? own)
    const title = titleOf(text, own, value, follows ? previous : undefined)
    if (!follows) lead = undefined
    const isListed = Boolean(isPart) || /^\s*(?:[、+＋]|and |plus )/u.test(between)
    const inherited = lead && !isOtherMoney(shape) ? shapeAfter(lead, own, isListed) : undefined
    if (isOtherMoney(shape) && shape !== lead?.shape) lead = { shape, isLabel: /[:：]\s*\p{L}/u.test(own) }
    else if (inherited === 'unclear') lead = { shape: inherited, isLabel: false }
    found.push({
      ...sumAt(block, value, title, value.amount),
      shape: shape === 'overall' ? shape : (inherited ?? shape),
      isSpent: Boolean(value.isLabelled) || isCost(text, value),
      isLabelled: Boolean(value.isLabelled),
      isCalledTotal: value.role === 'total' && !value.result,
      style,
      ...(value.result?.expected && {
        wrongResult: {
          sum: sumAt(block, value.result, title, value.amount).sum,
          parts: value.result.expected,
        },
      }),
      ...(overrules && { overrules }),
      ...(whole && ceilingOf(value.amount) <= ceilingOf(whole.sum.amount) && { whole }),
    })
  }
  return found
}

function withRate(text: string, value: Value): Value {
  const per = unlistedRate(text, value)
  return per === undefined ? value : { ...value, role: 'rate', amount: { ...value.amount, per } }
}

/** 玖仟元整（¥9,000.00）: a sum in words, and then the same in figures. */
const restates = (text: string, value: Value, previous: Value | undefined): boolean =>
  previous?.amount.value === value.amount.value &&
  !/\d/u.test(text.slice(previous.start, previous.end)) &&
  /^整? ?[（(](?:小[写寫][：:]?)?$/u.test(text.slice(previous.end, value.start))

/** The sums that name their currency or are called a budget, each with its working. */
export const valuesOf = (text: string): Value[] =>
  withWorking(text, valuesIn(text))
    .filter((value, at, all) => !restates(text, value, all[at - 1]))
    .map((value) => withRate(text, value))

export const lineSums = memoizeWeak((block: LiveBlock): LineSum[] => {
  const values = valuesOf(block.text)
  return values.length === 0 ? [] : sumsOf(block, values)
})

/** 春季健步走：3000, 器材1.5万. A year is no sum, nor a telephone number. */
const BARE_FIGURE =
  /(?<=\p{L}[)）]?[:：…\s]*)(?!(?:19|20)\d\d\b|\d{7,}\b(?<!000))\d[\d,]*(?:\.\d+)?[万萬千]?(?=[\s。；;.]*$)/u

/** The figure that ends a line of a budget section. `unit` is the one that the section states. */
export function bareSum(block: LiveBlock, unit: string | undefined, currency: string): LineSum[] {
  const match = block.text.length <= MAX_TITLE ? BARE_FIGURE.exec(block.text) : null
  const hasScale = /\D$/u.test(match?.[0] ?? '')
  const amount = match && parseMoney(match[0], hasScale ? currency : (unit ?? currency))
  if (match === null || amount === null) return []
  const value: Value = { start: match.index, end: match.index + match[0].length, amount, role: 'sum' }
  const gap = /[:：…\s]*$/u.exec(block.text.slice(0, match.index))?.[0] ?? ''
  if (gap === '' && !hasScale && unit === undefined) return []
  // One space does not set a figure apart: Room 12. A decimal without a unit may be in 万元.
  const isClear =
    hasScale || unit !== undefined || (gap !== ' ' && (currency !== '元' || !match[0].includes('.')))
  return sumsOf(block, [value]).map((one) => (isClear ? one : { ...one, shape: 'unclear' }))
}
