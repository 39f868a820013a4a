/** What the words of a field mean. Each parser takes one value, and gives null if it does not understand it. */
import type { FieldName } from '#shared/plan/fields/fields.ts'
import type { Amount, Deadline, Goal, MonthlyItem } from '#shared/plan/plan.ts'
import { saysPending } from '../items/items.ts'
import { lostDashDoubt } from '../phrases/amounts.ts'
import { figuresIn } from '../values/figures.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { frequenciesIn } from '../phrases/recurrence.ts'
import { parseFrequency } from '../values/frequency.ts'
import { parseTime, type TimeConventions } from '../values/time.ts'
import { parseMoney } from '../values/money.ts'
import { namesIn } from '../values/people.ts'
import { parseQuantity, type Quantity } from '../values/quantity.ts'

/** Why a person should look at a target or a budget: its figure may have lost a dash. */
export function doubtOf(name: FieldName, words: string): Goal['doubt'] {
  if (name === 'target') return figuresIn(toSimplified(words))[0]?.doubt ?? null
  return name === 'budget' ? lostDashDoubt(words) : null
}

/** A time without a month (下午3点) leaves an item's months alone, and is no deadline. */
function dueOf(words: string, isGoal: boolean, conventions?: TimeConventions): FieldValues | null {
  // National Day, or November.
  if (words === '十一') return null
  const parsed = parseTime(words, conventions)
  // 时间：每周三下午
  if (parsed === null) return PARSERS.frequency(words, isGoal)
  const { months, part, time, deadline } = parsed
  if (months === null) return isGoal ? null : { ...(time && { time }), ...(part && { part }) }
  if (isGoal) return { deadline, time }
  // 3—5月，每周一次
  const recurrence = frequenciesIn(words).find(({ start }) => start > 0)?.recurrence
  return { months, part, time, ...(recurrence && { recurrence }) }
}

/** What fields say of a goal or an item, under the names that the typed plan has for it. */
export type FieldValues = Partial<
  Quantity &
    Pick<MonthlyItem, 'months' | 'part' | 'time' | 'recurrence' | 'pending' | 'owners'> & {
      deadline: Deadline | null
      amount: Amount | null
    }
>
export type EntryKind = 'goal' | 'monthlyItem'

export const FIELDS_OF: Record<EntryKind, readonly FieldName[]> = {
  goal: ['target', 'due', 'owners', 'budget'],
  monthlyItem: ['due', 'frequency', 'owners', 'budget', 'status'],
}

const PARSERS: Record<
  FieldName,
  (words: string, isGoal: boolean, conventions?: TimeConventions) => FieldValues | null
> = {
  target: (words, isGoal) => (isGoal ? parseQuantity(words) : null),
  due: dueOf,
  frequency: (words, isGoal) => {
    const recurrence = isGoal ? null : parseFrequency(words)
    return recurrence && { recurrence }
  },
  status: (words, isGoal) => (!isGoal && saysPending(words) ? { pending: true } : null),
  owners: (words) => (namesIn(words).length > 0 ? { owners: namesIn(words) } : null),
  budget: (words) => {
    const amount = parseMoney(words)
    return amount && { amount }
  },
}

/** Null if the words are not understood, or this kind of entry has no such field. */
export const parseField = (
  kind: EntryKind,
  name: FieldName,
  words: string,
  conventions?: TimeConventions,
): FieldValues | null => (words === '' ? null : PARSERS[name](words, kind === 'goal', conventions))

/** The values that a field gives when it is empty. */
export const emptyField = (kind: EntryKind, name: FieldName): FieldValues =>
  ({
    target: { comparator: '=' as const, strict: undefined, value: null, valueMax: null, unit: null },
    due: kind === 'goal' ? { deadline: null, time: null } : { months: [], part: null, time: null },
    frequency: { recurrence: null },
    status: { pending: false },
    owners: { owners: [] },
    budget: { amount: null },
  })[name]

/** The values of one field in a reading. */
export function fieldValuesIn(
  kind: EntryKind,
  name: FieldName,
  reading: FieldValues | undefined,
): FieldValues {
  const empty = Object.entries(emptyField(kind, name))
  return Object.fromEntries(empty.map(([key, none]) => [key, reading?.[key as keyof FieldValues] ?? none]))
}

/** Whether a reading has these values. */
export const hasValues = (reading: FieldValues, values: FieldValues): boolean =>
  (Object.keys(values) as (keyof FieldValues)[]).every(
    (key) => JSON.stringify(reading[key] ?? null) === JSON.stringify(values[key] ?? null),
  )
