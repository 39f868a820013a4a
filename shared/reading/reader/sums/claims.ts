/** Which sums of the text the goals and items have as their budgets or targets. */
import { countLeading } from '#shared/plan/lib/countLeading.ts'
import type { Block } from '#shared/plan/blocks/block.ts'
import { isFieldLine } from '#shared/plan/fields/fields.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { ceilingOf, type Goal, type Plan } from '#shared/plan/plan.ts'
import { MAX_FIELD_LINES } from '../fields/readFields.ts'
import type { Reading } from '../fields/spans.ts'
import { isDoubtful } from '../fields/doubts.ts'
import { isSameBudget } from './entryCost.ts'
import type { SumLine } from './lines.ts'
import { hasBudgetLabel } from './rowSums.ts'
import { isTotalLine } from './stated.ts'

type LineSum = SumLine['sums'][number]

export type Claims = {
  /** One sentence can give its budget to several entries. The items come first. */
  budgets: Map<LineSum, Reading[]>
  /** The sums that only repeat an entry's budget, or work it out. */
  repeats: Set<LineSum>
  targets: Map<LineSum, Goal>
  /** The goal or task of each line that is one row and has no labelled budget. Any sum of the line can be its cost. */
  rows: Map<SumLine, Reading>
}

const isInQuote = ({ sum, end }: LineSum, { block, start, quote }: Reading): boolean =>
  sum.block === block && sum.start < start + quote.length && start < end

/** 500元 is not among the words 1500元. */
function isInWords({ sum: { quote } }: LineSum, words: string): boolean {
  const at = words.indexOf(quote)
  return at >= 0 && !/[\d.]/u.test(words[at - 1] ?? '') && !/\d/u.test(words[at + quote.length] ?? '')
}

const hasOnlyFields = memoizeWeak(({ text }: Block): boolean => isFieldLine(text))

/** By block: the sums of its line or row, and of the lines below that give its fields. */
function sumsByBlock(lines: readonly SumLine[], blocks: readonly Block[]): Map<string, readonly LineSum[]> {
  const byBlock = new Map<string, readonly LineSum[]>()
  let places: Map<Block, number> | undefined
  for (const { blocks: own, sums, isRow } of lines) {
    for (const { id } of own) byBlock.set(id, sums)
    const [block] = own
    if (isRow || !block || !sums.some(({ isLabelled }) => isLabelled) || !hasOnlyFields(block)) continue
    const at = (places ??= new Map(blocks.map((one, index) => [one, index]))).get(block) ?? 0
    const above = blocks.slice(Math.max(0, at - MAX_FIELD_LINES), at).findLast((one) => !hasOnlyFields(one))
    if (above) byBlock.set(above.id, [...(byBlock.get(above.id) ?? []), ...sums])
  }
  return byBlock
}

/** The sums that may be an entry's budget, the likeliest first. */
function candidatesFor(entry: Reading, near: readonly LineSum[]): LineSum[] {
  const written = entry.words?.budget ?? ''
  const value = entry.amount && ceilingOf(entry.amount)
  const distance = ({ sum, isLabelled }: LineSum): number =>
    (sum.quote === written ? 0 : 4) +
    (sum.block === entry.block && sum.start < entry.start ? 2 : 0) +
    (isLabelled || sum.block !== entry.block ? 0 : 1)
  const gives = (one: LineSum): boolean =>
    entry.fixed.includes('amount')
      ? isInQuote(one, entry)
      : ceilingOf(one.sum.amount) === value || isInWords(one, written)
  return near.filter(gives).toSorted((a, b) => distance(a) - distance(b))
}

/** Whether a sum only repeats an entry's budget `own`, or works it out. */
function isRepeat(one: LineSum, own: LineSum, entry: Reading): boolean {
  const written = entry.words?.budget ?? ''
  if (one.sum.block === own.sum.block && written !== own.sum.quote && isInWords(one, written)) return true
  // 200元/4筒/月（经费：2400元）: the label says what the partly read sum comes to.
  if (one.shape === 'partial' && own.isLabelled && (own.overrules === one || isInQuote(one, entry)))
    return true
  if (!isInQuote(one, entry)) return false
  // The reader doubts a sentence whose sums do not read as one value, unless a label or a cell overrules them.
  const isOverruled = own.isLabelled === true || !isInQuote(own, entry)
  return !isOverruled || one.shape === 'rate' || ceilingOf(one.sum.amount) === ceilingOf(own.sum.amount)
}

/** A block with more sums is no sentence. Each of its entries takes one of the next few, which keeps the reading linear. */
const MAX_NEAR = 24

function nearest(sums: readonly LineSum[], { block, start }: Reading): readonly LineSum[] {
  if (sums.length <= MAX_NEAR) return sums
  const from = countLeading(sums, ({ sum, end }) => sum.block === block && end <= start)
  return sums.slice(from, from + MAX_NEAR)
}

function rowsOf(
  { goals, monthly }: Plan,
  lines: readonly SumLine[],
  byBlock: ReadonlyMap<string, readonly LineSum[]>,
): Claims['rows'] {
  const decided = lines.filter(({ row }) => row === 'goal' || row === 'task')
  const entries = Map.groupBy(decided.length === 0 ? [] : [...monthly, ...goals], ({ block }) => block)
  return new Map(
    decided.flatMap((line): [SumLine, Reading][] => {
      const { id = '', text = '' } = line.blocks[0] ?? {}
      const [entry, ...others] = entries.get(id as Block['id']) ?? []
      const hasLabel = byBlock.get(id)?.some(({ isLabelled }) => isLabelled) || hasBudgetLabel(text)
      // Words that a member marked may be further rows, with sums of their own.
      const isAlone = others.every((one) => 'metric' in one && !one.amount)
      return entry && isAlone && !hasLabel && !entry.fixed.includes('amount') ? [[line, entry]] : []
    }),
  )
}

export function claimsOf(plan: Plan, lines: readonly SumLine[], blocks: readonly Block[]): Claims {
  const byBlock = sumsByBlock(lines, blocks)
  const claims: Claims = {
    budgets: new Map(),
    repeats: new Set(),
    targets: new Map(),
    rows: rowsOf(plan, lines, byBlock),
  }
  for (const goal of plan.goals) {
    const target = nearest(byBlock.get(goal.block) ?? [], goal).find((one) => {
      const isLabelled = goal.words?.target?.includes(one.sum.quote)
      return one.sum.amount.value === goal.value && (isLabelled || isInQuote(one, goal))
    })
    if (target) claims.targets.set(target, goal)
  }
  for (const entry of [...plan.monthly, ...plan.goals]) {
    const near = entry.amount || entry.words?.budget ? nearest(byBlock.get(entry.block) ?? [], entry) : []
    if (near.length === 0 || isTotalLine(entry, plan.period)) continue
    const candidates = candidatesFor(entry, near)
    // Entries whose words overlap share one sum, as in the total.
    const isFree = (one: LineSum): boolean =>
      claims.budgets.get(one)?.some((other) => isSameBudget(entry, other)) ?? true
    const own = candidates.find(isFree) ?? candidates[0]
    if (own === undefined) continue
    claims.budgets.set(own, [...(claims.budgets.get(own) ?? []), entry])
    if (entry.amount === null || isDoubtful(entry)) continue
    for (const one of near)
      if (one !== own && !claims.targets.has(one) && isRepeat(one, own, entry)) claims.repeats.add(one)
  }
  return claims
}
