import type { FigureField } from '#shared/plan/figureFix.ts'
import {
  correct,
  type Fix,
  type FixField,
  type FixFields,
  type ITEM_FIELDS,
  type Said,
  sumFix,
  withoutFields,
} from '#shared/plan/fix.ts'
import { narrow, NUMBER, valueOf } from '#shared/plan/numerals.ts'
import type { Amount, Comparator, Deadline, Every, Goal, MonthlyItem, Part } from '#shared/plan/plan.ts'
import { messagesNow } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'

/** The raw field values of the goal form. */
export type GoalDraft = {
  comparator: Comparator
  value: string
  valueMax: string
  unit: string
  /** A month '1'..'12', a span, or '' for none. */
  when: string
  /** The part of the month, or ''. */
  part: string
  owners: string
}
/** The raw field values of the item form. */
export type ItemDraft = {
  months: number[]
  part: Part | null
  pending: boolean
  owners: string
  /** '' if the item does not recur. `often` is the wording. */
  every: Every | ''
  often: string
  /** The amount's comparator. */
  bound: Amount['comparator']
  amount: string
  /** The end of a range of money, '' for a single sum. */
  amountMax: string
  unit: string
}
/** Default wording in the plan's language: for each frequency, and for an amount's unit. */
export type ItemDefaults = { every: Record<Every, string>; money: string }

const SPANS = ['first-half', 'second-half', 'year-end'] as const
const PARTS = ['early', 'mid', 'late'] as const

const FIGURE = new RegExp(`^${NUMBER}$`, 'u')

const toInput = (value: number | null): string => (value === null ? '' : String(value))

export const goalDraft = (goal: Goal): GoalDraft => ({
  comparator: goal.comparator,
  value: toInput(goal.value),
  valueMax: toInput(goal.valueMax),
  unit: goal.unit ?? '',
  when: toInput(goal.deadline?.month ?? null) || (SPANS.find((span) => span === goal.deadline?.part) ?? ''),
  part: PARTS.find((part) => part === goal.deadline?.part) ?? '',
  owners: messagesNow(readingWords).list(goal.owners),
})

export const itemDraft = (item: MonthlyItem): ItemDraft => {
  const { months, part, pending, owners, recurrence, amount } = item
  return {
    months: [...months],
    part,
    pending,
    owners: messagesNow(readingWords).list(owners),
    every: recurrence?.every ?? '',
    often: recurrence?.text ?? '',
    bound: amount?.comparator ?? '=',
    amount: toInput(amount?.value ?? null),
    amountMax: toInput(amount?.valueMax ?? null),
    unit: amount?.unit ?? '',
  }
}

/** Parses a number such as 90, 1,200, ６, 二十 or 1.5万. Null if empty or invalid. */
function parseFigure(input: string): number | null {
  const figure = narrow(input).replaceAll(/[,，\s]/gu, '')
  return FIGURE.test(figure) ? valueOf(figure) : null
}

/** True for a valid number or an empty field. */
export const isFigure = (input: string): boolean => input.trim() === '' || parseFigure(input) !== null

const parseNames = (input: string): string[] =>
  input
    .split(/[、，,；;\n]/u)
    .map((name) => name.trim().slice(0, 60))
    .filter((name) => name !== '')
    .slice(0, 20)

function deadlineOf(when: string, part: string): Deadline | null {
  if (when === '') return null
  const span = SPANS.find((one) => one === when)
  if (span !== undefined) return { month: null, part: span }
  return { month: Number(when), part: PARTS.find((one) => one === part) ?? null }
}

export function goalFields(draft: GoalDraft): Required<Pick<FixFields, FigureField | 'deadline' | 'owners'>> {
  const { comparator, value, valueMax, unit, when, part, owners } = draft
  const isZero = comparator === 'zero'
  return {
    comparator,
    value: isZero ? 0 : parseFigure(value),
    valueMax: comparator === 'range' ? parseFigure(valueMax) : null,
    unit: isZero || unit.trim() === '' ? null : unit.trim().slice(0, 20),
    deadline: deadlineOf(when, part),
    owners: parseNames(owners),
  }
}

export function itemFields(
  draft: ItemDraft,
  { every: frequencyLabels, money }: ItemDefaults,
): Required<Pick<FixFields, (typeof ITEM_FIELDS)[number]>> {
  const { months, part, pending, owners, every, often } = draft
  const sum = amountOf(draft, money)
  return {
    months: months.toSorted((a, b) => a - b),
    part: months.length === 0 ? null : part,
    pending,
    owners: parseNames(owners),
    recurrence: every === '' ? null : { every, text: often.trim().slice(0, 60) || frequencyLabels[every] },
    amount: sum === null ? null : sumFix(sum),
  }
}

function amountOf({ bound, amount, amountMax, unit }: ItemDraft, money: string): Amount | null {
  const value = parseFigure(amount)
  const valueMax = bound === 'range' ? parseFigure(amountMax) : null
  if (value === null) return null
  // A range without its end is a single sum.
  const comparator = bound === 'range' && valueMax === null ? '=' : bound
  return { comparator, value, valueMax, unit: unit.trim().slice(0, 20) || money }
}

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b)

export const differingKeys = <T extends object>(a: T, b: T): (keyof T)[] =>
  (Object.keys(a) as (keyof T)[]).filter((key) => !isSame(a[key], b[key]))

/**
 * The block's corrections after a form is saved. An edited field becomes a correction unless it equals the
 * uncorrected value. Other fields keep their `current` correction, which a colleague may have changed meanwhile.
 */
export function applyFormEdits<T extends FixFields>(
  current: Fix,
  { initial, edited, automatic }: Record<'initial' | 'edited' | 'automatic', T>,
  uncorrected: readonly Said[],
  goalIndex = 0,
): Fix {
  const changed = differingKeys<FixFields>(edited, initial)
  const fields = changed.filter((key: FixField) => !isSame(edited[key], automatic[key]))
  return correct(
    withoutFields(current, changed, uncorrected, goalIndex),
    Object.fromEntries(fields.map((key) => [key, edited[key]])),
    uncorrected,
    goalIndex,
  )
}
