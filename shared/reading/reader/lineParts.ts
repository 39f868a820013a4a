/** The sums and rows of a line, and which of them a stored decision is about (RULES R19). */
import type { DecisionReason, SeenPart } from '#shared/plan/decisions/decision.ts'
import { decisionOn, type Decisions, isSameDecision } from '#shared/plan/decisions/decisions.ts'
import { isLasting, type Seen } from '#shared/plan/decisions/lines.ts'
import { type PartRef, partRefOf, refOfSum, withoutYears } from '#shared/plan/decisions/parts.ts'
import { tailsIn } from '#shared/plan/fields/fields.ts'
import { shortHashOf } from '#shared/plan/lib/hash.ts'
import { times } from '#shared/plan/numbering/numerals.ts'
import { ceilingOf, type Sum } from '#shared/plan/plan.ts'
import { isMarked } from '#shared/plan/blocks/readAs.ts'
import { kindOf, overlap, type Reading, sentenceAround } from './fields/spans.ts'
import { matchRowsWithEvidence } from './matchRows.ts'
import type { BlockReading } from './readBlock.ts'
import type { SumLine } from './sums/lines.ts'
import { toSimplified } from './text/toSimplified.ts'
import { figuresIn } from './values/figures.ts'
import { sumsInProse } from './values/proseSums.ts'

type Hashed = Omit<SeenPart, 'basis'> & { block: string; name: string }
export type SumPart = Hashed & { sum: Sum; line: SumLine }
export type RowPart = Hashed & { entry: Reading }
export type LinePart = SumPart | RowPart

const hashed = (ref: PartRef, name: string, values: string, shape = ''): Hashed => ({
  ...ref,
  name,
  title: shortHashOf(withoutYears(name)),
  values: shortHashOf(values),
  shape,
})

/** By block. */
export function sumParts(
  lines: readonly SumLine[],
  isWanted: (block: string) => boolean,
): Map<string, SumPart[]> {
  const parts = lines.flatMap((line) =>
    line.sums
      .filter(({ sum }) => isWanted(sum.block))
      .map(({ sum, shape }) => ({
        ...hashed(refOfSum(sum), sum.title, String(ceilingOf(sum.amount)), shape),
        sum,
        line,
      })),
  )
  return Map.groupBy(parts, ({ sum }) => sum.block)
}

function stemOf(title: string, { words = {} }: Reading): Pick<SeenPart, 'stem'> {
  const stem = Object.values(words).reduce((rest, value) => rest.replace(value, ''), title)
  return stem === title || stem === '' ? {} : { stem: shortHashOf(withoutYears(stem)) }
}

/** A twin has no row, so it is left out. */
export const rowParts = ({
  goals,
  monthly,
  twins = [],
}: Omit<BlockReading, 'hasLostDash' | 'columns'>): RowPart[] =>
  [...goals.filter((one) => !twins.some(({ goal }) => goal === one)), ...monthly].map((entry) => {
    const title = entry.title ?? entry.quote
    // A row without values must not be recognised by them.
    const values = `${kindOf(entry)} ${JSON.stringify(entry.words) ?? title}`
    const shape = isMarked(entry) ? kindOf(entry) : ''
    return { ...hashed(partRefOf(entry), title, values, shape), ...stemOf(title, entry), entry }
  })

export const decisionOf = (part: LinePart, decisions: Decisions): Seen['decision'] => {
  const ref = { block: part.block, part: part.part }
  return 'sum' in part
    ? decisionOn({ about: 'sum', ...ref }, decisions)
    : decisionOn({ about: 'row', ...ref }, decisions)
}

/** The others are recorded only to tell these from them. */
export const isDecided = ({ decision, basis }: Seen): boolean => isLasting(decision) || basis !== ''

const idOf = ({ title, values }: Pick<SeenPart, 'title' | 'values'>): string => `${title} ${values}`

export const hasSameWords = (seen: Seen, part: LinePart): boolean => idOf(seen) === idOf(part)

export type FollowedParts<T> = {
  seenAs: Map<T, Seen>
  /** The decided parts that were not found again, while the line has one that is `unsure`. */
  lost: Seen[]
  unsure: T[]
}

/** Of rows with one title and new values, such as a cell's task and its goal, the one with the seen words or decision. */
function rowAmong(
  alike: readonly LinePart[],
  { part, decision }: Seen,
  decisions: Decisions,
): LinePart | undefined {
  const rows = alike.length > 1 ? alike.filter((one) => 'entry' in one) : []
  const hasDecision = (one: LinePart): boolean =>
    decision !== undefined && isSameDecision({ ...decision, part: one.part }, decisionOf(one, decisions))
  return rows.find((one) => one.part === part) ?? rows.find(hasDecision)
}

/** The only sum or row of a line is always the one that was seen. Among several, its title or its values must show it. */
export function followParts<T extends LinePart>(
  seen: readonly Seen[],
  parts: readonly T[],
  decisions: Decisions,
): FollowedParts<T> {
  const names = new Map(parts.map(({ title, name }) => [title, name]))
  const known = new Set(seen.map(idOf))
  const changed = parts.filter((part) => !known.has(idOf(part)))
  const nameOf = ({ title, stem }: Seen): string => {
    const alike = changed.filter((part) => stem !== undefined && part.stem === stem)
    return names.get(title) ?? (alike.length === 1 ? alike[0]?.name : undefined) ?? ''
  }
  const [present, changedByTitle] = [new Set(parts.map(idOf)), Map.groupBy(changed, ({ title }) => title)]
  const valuesOf = (one: Seen): string => {
    if (present.has(idOf(one))) return one.values
    return rowAmong(changedByTitle.get(one.title) ?? [], one, decisions)?.values ?? one.values
  }
  // A merge may have joined two records of the line.
  const before = Array.from(Map.groupBy(seen, idOf).values()).flatMap((same) => {
    const one = same.find(isDecided) ?? same[0]
    return one ? { one, cells: { title: nameOf(one), budget: valuesOf(one) } } : []
  })
  const after = Array.from(Map.groupBy(parts, idOf).values(), (same) => ({
    same,
    cells: { title: same[0]?.name ?? '', budget: same[0]?.values ?? '' },
  }))
  const isAlone = before.length === 1 && after.length === 1
  const seenAs = new Map<T, Seen>()
  for (const [{ same, cells }, { old, by }] of matchRowsWithEvidence(before, after)) {
    // A title such as 本项经费 proves nothing, if its figure now has another title.
    const { values } = old.one
    const isContested = cells.budget !== values && changed.some((part) => part.values === values)
    if (isAlone || by === 'cells' || (by === 'title' && !isContested))
      for (const part of same) seenAs.set(part, old.one)
  }
  const found = new Set(seenAs.values())
  const lost = before.map(({ one }) => one).filter((one) => isDecided(one) && !found.has(one))
  const unsure = lost.length === 0 ? [] : parts.filter((part) => !seenAs.has(part))
  return { seenAs, lost: unsure.length === 0 ? [] : lost, unsure }
}

/** A sum's table row, or its sentence up to any semicolon outside its own labels. */
function wordsAround({ sum, line }: SumPart): string {
  const text = line.blocks.map((block) => block.text).join('\n')
  if (line.isRow) return text
  const own = { start: sum.start, end: sum.start + sum.quote.length }
  const tail = tailsIn(text).find((one) => overlap(one, own)) ?? own
  const { start, end } = sentenceAround(text, { start: Math.max(0, tail.start - 1), end: tail.end })
  const [before, after] = [
    text.slice(start, tail.start).split(/[；;]/u),
    text.slice(tail.end, end).split(/[；;]/u),
  ]
  return [before.at(-1), text.slice(tail.start, tail.end), after[0]].join('')
}

/** The rates beside a sum, and all the other figures there. */
function figuresBeside(part: SumPart): { rates: number[]; figures: number[] } {
  const text = toSimplified(wordsAround(part))
  const rates = sumsInProse(text).flatMap(({ role, amount }) => (role === 'rate' ? amount.value : []))
  const figures = figuresIn(text).flatMap(({ value }) => value ?? [])
  const own = figures.lastIndexOf(part.sum.amount.value)
  return { rates, figures: figures.filter((_, at) => at !== own) }
}

/** The number and a hash of the figures that a total comes from, such as the 300 and 86 of 每人300元，共86人. '' if its line has no rate. */
export function basisOf(part: SumPart): string {
  const { rates, figures } = figuresBeside(part)
  return rates.length === 0 || part.shape === 'rate'
    ? ''
    : `${figures.length}x${shortHashOf([...rates, ...figures].join())}`
}

/** Whether the rate or the count has changed since she entered this total, and no longer gives it. */
function isOutdated({ basis }: Seen, part: SumPart): boolean {
  if (basis === '' || [basis, ''].includes(basisOf(part))) return false
  const { rates, figures } = figuresBeside(part)
  // A figure that was deleted contradicts nothing.
  if (figures.length < parseInt(basis, 10)) return false
  return !rates.some((rate) => figures.some((count) => times(rate, count) === part.sum.amount.value))
}

/** Why a counted sum that now looks like this is asked about again. */
const NO_LONGER_A_COST: Partial<Record<string, DecisionReason>> = {
  income: 'now-income',
  past: 'past',
  rate: 'rate',
  partial: 'partial',
}

/** Why the decision about a sum does not hold any more, although the sum is known; undefined if it holds. */
export function lapseOf(seen: Seen, part: SumPart): DecisionReason | undefined {
  if (isOutdated(seen, part)) return 'outdated-total'
  const isCounted = seen.decision?.about === 'sum' && seen.decision.role === 'counted'
  return isCounted && seen.shape !== part.shape ? NO_LONGER_A_COST[part.shape] : undefined
}
