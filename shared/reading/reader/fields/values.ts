/** What the words of a field mean. Each parser takes one value, and gives null if it does not understand it. */
import type { FieldName } from '#shared/plan/fields.ts'
import { narrow, NUMBER } from '#shared/plan/numerals.ts'
import type { Amount, Deadline, Goal, MonthlyItem } from '#shared/plan/plan.ts'
import { englishFigures } from '../goals/englishGoals.ts'
import { isPending } from '../items/items.ts'
import { pattern } from '../patterns.ts'
import { amountDoubt, amountIn } from '../phrases/amounts.ts'
import { deadlineOf } from '../phrases/deadlines.ts'
import { BOUND_SUFFIX, type Figure, figuresIn } from '../phrases/figures.ts'
import { frequencyIn } from '../phrases/recurrence.ts'
import { toSimplified } from '../phrases/toSimplified.ts'
import { daysOf, whenOf } from '../phrases/when.ts'

type Target = Pick<Goal, 'comparator' | 'value' | 'valueMax' | 'unit'>

const ALL = /^(?:全部|全覆盖|全员|所有|all|everyone)$/iu
const ZERO = /^(?:零\p{Script=Han}{0,4}|无|none(?: at all)?|zero(?: [a-z]+)?)$/iu
/** A qualifier, a number or a range, and whatever it counts. */
const QUANTITY = pattern`^(\D{0,16}?)(${NUMBER}(?: ?(?:[-–—~～至到]|to) ?${NUMBER})?) ?(\D{0,20})$`

/** Under a label any number is a target, also one that prose would take for a year or that has an unknown unit. */
function quantityOf(words: string): Target | null {
  const [, before = '', figure, rest = ''] = QUANTITY.exec(narrow(words)) ?? []
  const suffix = /以[上下内內]$|左右$/u.exec(rest)?.[0] ?? ''
  // Amounts have every kind of qualifier and range, so the number is read as one.
  const amount = figure === undefined ? null : amountIn(`${before}${figure}元${suffix}`)
  return amount && { ...amount, unit: rest.slice(0, rest.length - suffix.length).trim() || null }
}

const figuresOf = (words: string): Figure[] =>
  !/\p{Script=Han}/u.test(words) && /[a-z]/iu.test(words)
    ? englishFigures(words, true)
    : figuresIn(toSimplified(words))

/** Why a person should look at a target or a budget: it was only partly understood. */
export const doubtOf = (name: FieldName, words: string): Goal['doubt'] =>
  name === 'target'
    ? (figuresOf(words)[0]?.doubt ?? amountDoubt(words))
    : name === 'budget'
      ? amountDoubt(words)
      : null

/** Null also for several figures, which are several goals. */
function targetOf(words: string): Target | null {
  const simplified = toSimplified(words)
  if (ALL.test(simplified)) return { comparator: 'all', value: null, valueMax: null, unit: null }
  if (ZERO.test(simplified)) return { comparator: 'zero', value: 0, valueMax: null, unit: null }
  const [figure, ...more] = figuresOf(words)
  if (more.length > 0) return null
  if (figure === undefined) return amountIn(words) ?? quantityOf(words)
  const { comparator, value, valueMax, unit, unitAt } = figure
  // 3台冰箱以上 has its bound after the noun.
  const bound = BOUND_SUFFIX.test(simplified.slice(-2)) ? quantityOf(words)?.comparator : undefined
  const written = unit === null || unitAt < 0 ? unit : words.slice(unitAt, unitAt + unit.length)
  return { comparator: bound ?? comparator, value, valueMax, unit: written }
}

/** A goal's deadline, with its day if it has one. */
function dueOf(words: string): { deadline: Deadline; time: string | null } | null {
  const when = whenOf(words)
  const month = when?.months.at(-1)
  const deadline = deadlineOf(toSimplified(words)) ?? (month ? { month, part: when?.part ?? null } : null)
  return deadline && { deadline, time: daysOf(words) }
}

function datesOf(words: string): Pick<MonthlyItem, 'months' | 'part' | 'time'> | null {
  const when = whenOf(words)
  return when?.months.length ? { months: [...when.months], part: when.part, time: daysOf(words) } : null
}

/** 王芳、李红, 王芳 李红, Tom Baker and Anne Wright. Not 王 芳, which is padded, nor 和 in 张和平. */
const NAME_SEPARATOR =
  /[、，,；;/／]|\s(?:and|&)\s|(?<=\p{Script=Han}{2})[\s和及与與](?=\p{Script=Han}{2})(?!工[会會])/u
const NOBODY = /^(?:待定|无|無|TB[ACD]|none)$/iu

export const namesIn = (words: string): string[] => [
  ...new Set(
    words
      .split(NAME_SEPARATOR)
      .map((name) => name.replace(/^\s*and\s|(?<=\p{Script=Han})\s(?=\p{Script=Han})/gu, '').trim())
      .filter((name) => name !== '' && !NOBODY.test(name)),
  ),
]

/** What fields say of a goal or an item, under the names that the typed plan has for it. */
export type FieldValues = Partial<
  Target &
    Pick<MonthlyItem, 'months' | 'part' | 'time' | 'recurrence' | 'pending' | 'owners'> & {
      deadline: Deadline | null
      amount: Amount | null
    }
>
export type EntryKind = 'goal' | 'monthlyItem'

const PARSERS: Record<FieldName, (words: string, isGoal: boolean) => FieldValues | null> = {
  target: (words, isGoal) => (isGoal ? targetOf(words) : null),
  due: (words, isGoal) => (isGoal ? dueOf(words) : datesOf(words)),
  frequency: (words, isGoal) => {
    const found = isGoal ? null : frequencyIn(words)
    return found && { recurrence: { every: found.every, text: words } }
  },
  status: (words, isGoal) => (!isGoal && isPending(words) ? { pending: true } : null),
  owners: (words) => (namesIn(words).length > 0 ? { owners: namesIn(words) } : null),
  budget: (words) => {
    const amount = amountIn(words)
    return amount && { amount }
  },
}

/** Null if the words are not understood, or this kind of entry has no such field. */
export const parseField = (kind: EntryKind, name: FieldName, words: string): FieldValues | null =>
  words === '' ? null : PARSERS[name](words, kind === 'goal')

/** The values that a field gives when it is empty. */
export const emptyField = (kind: EntryKind, name: FieldName): FieldValues =>
  ({
    target: { comparator: '=' as const, value: null, valueMax: null, unit: null },
    due: kind === 'goal' ? { deadline: null, time: null } : { months: [], part: null, time: null },
    frequency: { recurrence: null },
    status: { pending: false },
    owners: { owners: [] },
    budget: { amount: null },
  })[name]

/** Whether a reading has these values. */
export const hasValues = (reading: FieldValues, values: FieldValues): boolean =>
  (Object.keys(values) as (keyof FieldValues)[]).every(
    (key) => JSON.stringify(reading[key] ?? null) === JSON.stringify(values[key] ?? null),
  )
