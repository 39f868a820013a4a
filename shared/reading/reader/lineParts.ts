/** The sums and rows of a line, and which stored answer is about which of them (RULES R19). */
import type { PartAnswer } from '#shared/plan/decisions/answers.ts'
import { tailsIn } from '#shared/plan/fields/fields.ts'
import { digestOf } from '#shared/plan/lib/hash.ts'
import { times } from '#shared/plan/numbering/numerals.ts'
import { ceilingOf, type Sum } from '#shared/plan/plan.ts'
import { isMarked } from '#shared/plan/blocks/readAs.ts'
import { withoutYears } from '#shared/plan/decisions/verdicts.ts'
import { kindOf, overlap, type Reading, sentenceAround } from './fields/spans.ts'
import { matchRowsWithEvidence } from './matchRows.ts'
import type { BlockReading } from './readBlock.ts'
import type { Line } from './sums/lines.ts'
import { toSimplified } from './text/toSimplified.ts'
import { figuresIn } from './values/figures.ts'
import { sumsIn } from './values/proseSums.ts'

type Hashed = Pick<PartAnswer, 'title' | 'values' | 'shape'> & { name: string }
export type SumPart = Hashed & { sum: Sum; line: Line }
export type RowPart = Hashed & { entry: Reading }
export type Part = SumPart | RowPart

const hashed = (name: string, values: string, shape = ''): Hashed => ({
  name,
  title: digestOf(withoutYears(name)),
  values: digestOf(values),
  shape,
})

/** By block. */
export function sumParts(
  lines: readonly Line[],
  isWanted: (block: string) => boolean,
): Map<string, SumPart[]> {
  const parts = lines.flatMap((line) =>
    line.sums
      .filter(({ sum }) => isWanted(sum.block))
      .map(({ sum, shape }) => ({ ...hashed(sum.title, String(ceilingOf(sum.amount)), shape), sum, line })),
  )
  return Map.groupBy(parts, ({ sum }) => sum.block)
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
    return { ...hashed(title, values, isMarked(entry) ? kindOf(entry) : ''), entry }
  })

export const isAboutRow = ({ answer }: PartAnswer): boolean => answer === 'dropped' || answer === 'row'

export const isAnswer = ({ answer, basis }: PartAnswer): boolean =>
  (answer !== 'sum' && answer !== 'row') || basis !== ''

const idOf = ({ title, values }: Pick<PartAnswer, 'title' | 'values'>): string => `${title} ${values}`

export const hasSameWords = (stored: PartAnswer, part: Part): boolean => idOf(stored) === idOf(part)

export type Followed<T> = {
  answers: Map<T, PartAnswer>
  /** The answers that found no sum or row, while the line has one that is `unsure`. */
  lost: PartAnswer[]
  unsure: T[]
}

/** The only sum or row of a line is always the one that was answered. Among several, its title or its values must show it. */
export function follow<T extends Part>(stored: readonly PartAnswer[], parts: readonly T[]): Followed<T> {
  const names = new Map(parts.map(({ title, name }) => [title, name]))
  // Two members may each have stored the line at the same time.
  const before = Array.from(Map.groupBy(stored, idOf).values()).flatMap((same) => {
    const one = same.find(isAnswer) ?? same[0]
    return one ? { one, cells: { title: names.get(one.title) ?? '', budget: one.values } } : []
  })
  const after = Array.from(Map.groupBy(parts, idOf).values(), (same) => ({
    same,
    cells: { title: same[0]?.name ?? '', budget: same[0]?.values ?? '' },
  }))
  const isAlone = before.length === 1 && after.length === 1
  const answers = new Map<T, PartAnswer>()
  const known = new Set(stored.map(idOf))
  const changed = parts.filter((part) => !known.has(idOf(part)))
  for (const [{ same, cells }, { old, by }] of matchRowsWithEvidence(before, after)) {
    // A title such as 本项经费 proves nothing, if its figure now has another title.
    const { values } = old.one
    const isContested = cells.budget !== values && changed.some((part) => part.values === values)
    if (isAlone || by === 'cells' || (by === 'title' && !isContested))
      for (const part of same) answers.set(part, old.one)
  }
  const found = new Set(answers.values())
  const lost = before.map(({ one }) => one).filter((one) => isAnswer(one) && !found.has(one))
  const unsure = lost.length === 0 ? [] : parts.filter((part) => !answers.has(part))
  return { answers, lost: unsure.length === 0 ? [] : lost, unsure }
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
  const rates = sumsIn(text).flatMap(({ role, amount }) => (role === 'rate' ? amount.value : []))
  const figures = figuresIn(text).flatMap(({ value }) => value ?? [])
  const own = figures.lastIndexOf(part.sum.amount.value)
  return { rates, figures: figures.filter((_, at) => at !== own) }
}

/** The number and a hash of the figures that a total comes from, such as the 300 and 86 of 每人300元，共86人. '' if its line has no rate. */
export function basisOf(part: SumPart): string {
  const { rates, figures } = figuresBeside(part)
  return rates.length === 0 || part.shape === 'rate'
    ? ''
    : `${figures.length}x${digestOf([...rates, ...figures].join())}`
}

/** Whether the rate or the count has changed since she entered this total, and no longer gives it. */
export function isOutdated({ basis }: PartAnswer, part: SumPart): boolean {
  if (basis === '' || [basis, ''].includes(basisOf(part))) return false
  const { rates, figures } = figuresBeside(part)
  // A figure that was deleted contradicts nothing.
  if (figures.length < parseInt(basis, 10)) return false
  return !rates.some((rate) => figures.some((count) => times(rate, count) === part.sum.amount.value))
}

/** The same for all the sums and rows of a line. */
export const answersOf = (stored: readonly PartAnswer[], parts: readonly Part[]): Map<Part, PartAnswer> =>
  new Map(
    [true, false].flatMap((isRow) => {
      const own = stored.filter((one) => isAboutRow(one) === isRow)
      return [
        ...follow(
          own,
          parts.filter((part) => 'entry' in part === isRow),
        ).answers,
      ]
    }),
  )
