/** Finds the words that a correction is about, whatever was edited around them. `said` are a block's uncorrected entries. */
import type { CorrectedValues } from '#shared/plan/decisions/correction.ts'
import type { CorrectedFigure, CorrectedKey, StoredField } from './stored.ts'

export type Said = CorrectedValues & { metric?: string }
type Was = NonNullable<CorrectedFigure['was']>

/** What a text says of one value, in a form that can be compared. */
export function traceOf(key: CorrectedKey, said: Said | StoredField['values']): string[] {
  switch (key) {
    case 'deadline':
      return said.deadline ? [`${said.deadline.month ?? ''} ${said.deadline.part ?? ''}`] : []
    case 'owners':
      return (said.owners ?? []).map((name) => name.slice(0, 60)).slice(0, 20)
    case 'months':
      return (said.months ?? []).map(String)
    case 'part':
      return said.part ? [said.part] : []
    case 'pending':
      return said.pending ? ['yes'] : []
    case 'recurrence':
      return said.recurrence ? [said.recurrence.every] : []
    case 'amount':
      return said.amount ? [`${said.amount.value}`] : []
  }
}

/** What the text still says of the corrected words; null if they are all gone. A value that it never gave cannot lapse. */
export function tracesLeft({ key, was }: StoredField, said: readonly Said[]): string[] | null {
  // Earlier releases took labelled names that only a space or "and" separates for one.
  const words = key === 'owners' ? was.flatMap((one) => [one, ...one.split(/ (?:and|&) |[ /]/u)]) : was
  const left = [...new Set(words)].filter((word) => said.some((one) => traceOf(key, one).includes(word)))
  return was.length > 0 && left.length === 0 ? null : left
}

/** A figure in a form that can be compared; '' if there is none. */
function figureOf({ comparator, value = null, valueMax = null }: Was | Said): string {
  if (value === null) return comparator === 'all' ? 'all' : ''
  return valueMax === null ? `${value}` : `${value}-${valueMax}`
}

const metricOf = ({ metric = '' }: Said = {}): string => metric.slice(0, 60)

/** How many pairs of characters two names have in common. */
function likeness(one: string, other: string): number {
  let common = 0
  for (let at = 0; at + 2 <= other.length; at++) if (one.includes(other.slice(at, at + 2))) common += 1
  return common
}

/** The first of the goals whose name is most like this one, or which has this unit; undefined if none is. */
export function likeliest(
  { metric = '', unit = null }: Was,
  candidates: readonly number[],
  goals: readonly Said[],
): number | undefined {
  const scores = candidates.map(
    (at) => likeness(metric, metricOf(goals[at])) + (unit !== null && goals[at]?.unit === unit ? 1 : 0),
  )
  return candidates[scores.indexOf(Math.max(1, ...scores))]
}

/**
 * The goal of each corrected figure, or -1. One that names its goal goes first, then one that nearly does, then the
 * first with the same figure, unless one of several such goals is gone. Figures that the text did not give come last.
 */
export function placesOf(figures: readonly CorrectedFigure[], goals: readonly Said[]): number[] {
  const places = figures.map(() => -1)
  const alike = Map.groupBy(goals.entries(), ([, goal]) => figureOf(goal))
  const pass = (find: (was: Was, free: number[], all: number) => number | undefined): void => {
    for (const [index, { was = {} }] of figures.entries()) {
      if (places[index] !== -1) continue
      const all = figureOf(was) === '' ? [...goals.entries()] : (alike.get(figureOf(was)) ?? [])
      const free = all.flatMap(([at]) => (places.includes(at) ? [] : at))
      places[index] = find(was, free, all.length) ?? -1
    }
  }
  pass(({ metric }, free) => free.find((at) => metricOf(goals[at]) === metric))
  pass(({ metric }, free) => likeliest({ metric }, free, goals))
  pass((was, [first], all) => (figureOf(was) !== '' && all >= (was.among ?? 1) ? first : undefined))
  pass((was, [first]) => (figureOf(was) === '' ? first : undefined))
  return places
}

/** The `was` of a figure that corrects this goal as it is worded now. */
export function wasOf(goal: Said, goals: readonly Said[]): Was | undefined {
  if (figureOf(goal) === '') return undefined
  const among = goals.filter((one) => figureOf(one) === figureOf(goal)).length
  return {
    comparator: goal.comparator,
    value: goal.value ?? undefined,
    valueMax: goal.valueMax ?? undefined,
    unit: goal.unit?.slice(0, 20) ?? null,
    metric: metricOf(goal) || undefined,
    among: among === 1 ? undefined : among,
  }
}
