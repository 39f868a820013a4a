/** Makes each 小计 and 合计 of the text follow its parts, if it was right before the change. */
import { ceilingOf } from '#shared/plan/plan.ts'
import { sum as add } from '#shared/plan/sum.ts'
import { currencyKey } from '#shared/reading/reader/values/currencies.ts'
import { showAmount } from '#shared/reading/render/notes.ts'
import type { WorkingCopy } from '../workingCopy.ts'
import { replacing, withValue } from './costWords.ts'
import { isTotalOfLines, type PlacedSum, sumsAt, sumsIn } from './sums.ts'

/** （一）文体活动 5000, above the lines that it adds up. */
const headsGroup = ({ role, shape, whole }: PlacedSum): boolean =>
  role === 'subtotal' && shape === 'plain' && !whole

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
const rangesFor = (total: PlacedSum): Range[] =>
  total.shape === 'plain' ? GROUP : total.shape === 'total' ? [...WIDE, ...NARROW] : [...NARROW, ...WIDE]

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

const isCounted = ({ role }: PlacedSum): boolean => role === 'cost' || role === 'entry'
/** A row that no longer counts is still a part of its table's arithmetic. */
export const isListed = (one: PlacedSum): boolean =>
  isCounted(one) || (one.role === 'leftOut' && one.shape === 'plain')

export function followTotals(copy: WorkingCopy): void {
  const { first, steps } = copy
  if (steps.length === 0 || first.plan.budget === undefined) return
  const all = sumsIn(first)
  const before: Sums = { all, totals: new Set(all.filter((one) => isTotalOfLines(one) || headsGroup(one))) }
  const right = [...before.totals].flatMap((total) => {
    const ways = [isCounted, isListed].flatMap((isPart) =>
      rangesFor(total).map((range) => ({ total, range, isPart })),
    )
    return (
      ways.find(({ range, isPart }) => sumOver(range, total, before, isPart) === total.sum.amount.value) ?? []
    )
  })
  if (right.length === 0) return

  // While the totals are stale the rules may misread a cost, so the old and the new costs count whatever they read as.
  const text = copy.read()
  const nowOf = (words: PlacedSum['words'], since = 0): PlacedSum | undefined =>
    sumsAt(text, copy.passageNow(words, since))[0]
  const costs = new Set([
    ...all.flatMap(({ words, role }) => (role === 'cost' ? [nowOf(words)] : [])),
    ...copy.expectedSums.flatMap(({ words, since, role }) =>
      role === 'cost' && since > 0 ? [nowOf(words, since)] : [],
    ),
  ])
  const after: Sums = {
    all: sumsIn(text),
    totals: new Set([...before.totals].flatMap(({ words }) => nowOf(words) ?? [])),
  }
  const edits = right.flatMap(({ total, range, isPart }) => {
    const now = nowOf(total.words)
    if (now?.sum.quote !== total.sum.quote || isSpelledOut(now)) return []
    const value = sumOver(range, now, after, (one) => costs.has(one) || isPart(one))
    const words = withValue(now.sum, value) ?? showAmount({ ...now.sum.amount, value }, first.plan.lang)
    return value === now.sum.amount.value ? [] : replacing(now.words, words)
  })
  for (const edit of edits.toReversed()) copy.apply(edit)
}
