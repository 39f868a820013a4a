/** Makes each 小计 and 合计 of the text follow its parts, if it was right before the change. */
import { ceilingOf } from '#shared/plan/plan.ts'
import { sum as add } from '#shared/plan/lib/sum.ts'
import { currencyKey } from '#shared/reading/reader/values.ts'
import { showAmount } from '#shared/reading/render/notes.ts'
import type { Step } from '../change/change.ts'
import type { ReadText, WorkingCopy } from '../change/workingCopy.ts'
import { replacing, withValue } from './costWords.ts'
import { isTotalOfLines, type PlacedSum, sumsAt, sumsOfPlan } from './sums.ts'

/** （一）文体活动 5000, above the lines that it adds up. */
const headsGroup = ({ role, shape, whole }: PlacedSum): boolean =>
  role === 'subtotal' && shape === 'plain' && !whole

/** The reader leaves out a 合计 of 0 whose table has no other sum. */
const isTotal = (one: PlacedSum): boolean =>
  isTotalOfLines(one.sum.amount.value === 0 ? { ...one, role: 'subtotal' } : one) || headsGroup(one)

/** 4500元（肆仟伍佰元整）: a total in capital numerals is left to the author, whom the check then points to it. */
const isSpelledOut = ({ line }: PlacedSum): boolean =>
  line.blocks.some(({ text }) => /[壹贰貳叁參肆伍陆陸柒捌玖][拾佰仟万萬]/u.test(text))

/** A text's sums, and which of them are totals. */
type Sums = { all: readonly PlacedSum[]; totals: ReadonlySet<PlacedSum> }
/** The sums that the total at `at` of its table or section may cover. */
type Range = (scope: readonly PlacedSum[], at: number, sums: Sums) => readonly PlacedSum[]

const above =
  (stops: (one: PlacedSum) => boolean): Range =>
  (scope, at, { totals }) =>
    scope.slice(scope.findLastIndex((one, index) => index < at && totals.has(one) && stops(one)) + 1, at)

function below(scope: readonly PlacedSum[], at: number, stops: (one: PlacedSum) => boolean): PlacedSum[] {
  const end = scope.findIndex((one, index) => index > at && stops(one))
  return scope.slice(at + 1, end < 0 ? undefined : end)
}

const NARROW: Range[] = [
  (scope, at) => scope.slice(0, at).filter(({ line }) => line === scope[at]?.line),
  above(() => true),
  (scope, at, { totals }) => below(scope, at, (one) => totals.has(one)),
]
const WIDE: Range[] = [
  above(({ shape }) => shape === 'total'),
  (scope) => scope,
  (_scope, _at, { all }) => all,
]
const GROUP: Range[] = [(scope, at) => below(scope, at, ({ style }) => style === scope[at]?.style)]

/** The likeliest first. */
function rangesFor({ shape, sum }: PlacedSum): Range[] {
  // Any total of 0 would agree with its own line, which has no other sum.
  const narrow = NARROW.slice(sum.amount.value === 0 ? 1 : 0)
  return shape === 'plain' ? GROUP : shape === 'total' ? [...WIDE, ...narrow] : [...narrow, ...WIDE]
}

function sumOver(range: Range, total: PlacedSum, sums: Sums, isPart: (one: PlacedSum) => boolean): number {
  const scope = sums.all.filter(({ line }) => line.scope === total.line.scope)
  const units = [total.sum.amount.unit, ''].map(currencyKey)
  const parts = range(scope, scope.indexOf(total), sums).filter(
    (one) =>
      !sums.totals.has(one) &&
      isPart(one) &&
      (units[0] === units[1] || units.includes(currencyKey(one.sum.amount.unit))),
  )
  return add(parts.map(({ sum }) => ceilingOf(sum.amount)))
}

export const isCountedSum = ({ role }: PlacedSum): boolean => role === 'cost' || role === 'entry'
/** A row that no longer counts is still a part of its table's arithmetic. */
export const isListed = (one: PlacedSum): boolean =>
  isCountedSum(one) || (one.role === 'leftOut' && one.shape === 'plain')

/** So is a sum that the reader counts only while the total agrees, such as the first of two in one line. */
const isListedOrUnclear = (one: PlacedSum): boolean =>
  isListed(one) || (one.role === 'leftOut' && one.shape === 'unclear')

/** Which sums a total may add up, from the fewest to the most. */
export const PARTS = [isCountedSum, isListed, isListedOrUnclear]

/** A total, and the way in which it adds up. */
export type RightTotal = { total: PlacedSum; range: Range; isPart: (one: PlacedSum) => boolean }

/** A text's totals, and those of them that agree with their parts. */
export function rightTotals(text: ReadText): { totals: Sums['totals']; right: RightTotal[] } {
  const all = text.plan.budget === undefined ? [] : sumsOfPlan(text)
  const sums: Sums = { all, totals: new Set(all.filter(isTotal)) }
  const right = [...sums.totals].flatMap((total) => {
    // The likeliest range comes first in both ways, since other lines may have the same sum by chance.
    const ways = rangesFor(total).flatMap((range) => PARTS.map((isPart) => ({ total, range, isPart })))
    return (
      ways.find(({ range, isPart }) => sumOver(range, total, sums, isPart) === total.sum.amount.value) ?? []
    )
  })
  return { totals: sums.totals, right }
}

/**
 * The edits that make the totals of `right` add up in `text`, from the last to the first. While the totals are stale the
 * rules may misread a cost, so the `costs` count whatever they read as.
 */
export function totalEdits(
  text: ReadText,
  right: readonly RightTotal[],
  totals: Sums['totals'],
  costs: ReadonlySet<PlacedSum | undefined>,
): Step[] {
  const sums: Sums = { all: sumsOfPlan(text), totals }
  return right
    .toSorted((a, b) => sums.all.indexOf(b.total) - sums.all.indexOf(a.total))
    .flatMap(({ total, range, isPart }) => {
      const value = sumOver(range, total, sums, (one) => costs.has(one) || isPart(one))
      // A bare 0 is read as no sum, and could not follow its parts again.
      const like =
        value > 0 || /\D/u.test(total.sum.quote.replace(/[,.]/gu, '')) ? withValue(total.sum, value) : null
      const words = like ?? showAmount({ ...total.sum.amount, value }, text.plan.lang)
      return value === total.sum.amount.value || isSpelledOut(total) ? [] : replacing(total.words, words)
    })
}

export function followTotals(copy: WorkingCopy): void {
  const { first, steps } = copy
  if (steps.length === 0) return
  const { totals, right } = rightTotals(first)
  if (right.length === 0) return
  const text = copy.read()
  const nowOf = (words: PlacedSum['words'], since = 0): PlacedSum | undefined =>
    sumsAt(text, copy.passageNow(words, since))[0]
  const costs = new Set([
    ...sumsOfPlan(first).flatMap(({ words, role }) => (role === 'cost' ? [nowOf(words)] : [])),
    ...copy.expectedSums.flatMap(({ words, since, role }) =>
      role === 'cost' && since > 0 ? [nowOf(words, since)] : [],
    ),
  ])
  const untouched = right.flatMap((way) => {
    const total = nowOf(way.total.words)
    return total?.sum.quote === way.total.sum.quote ? { ...way, total } : []
  })
  const now = new Set([...totals].flatMap(({ words }) => nowOf(words) ?? []))
  for (const edit of totalEdits(text, untouched, now, costs)) copy.apply(edit)
}
