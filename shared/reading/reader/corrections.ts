/** Applies stored corrections to a block's entries (RULES R4, R9). */
import type { Block } from '#shared/plan/blocks/block.ts'
import {
  type CorrectedValues,
  type Correction,
  unpackCorrections,
} from '#shared/plan/decisions/correction.ts'
import type { Goal, MonthlyItem } from '#shared/plan/plan.ts'
import { storedCorrections } from '#shared/upgrade/text/corrections/steps.ts'

type Entries = { goals: Goal[]; monthly: MonthlyItem[] }

/** The entries that a block's corrections can be about. */
export const correctableIn = ({ kind }: Block, { goals, monthly }: Entries): (Goal | MonthlyItem)[] =>
  kind === 'goal' ? goals : monthly.filter(({ source }) => source === 'block')

/** Without the block's uncorrected entries, only each correction's field and values are of use. */
export const correctionsOf = (fix: Block['fix'], said: readonly (Goal | MonthlyItem)[] = []): Correction[] =>
  fix ? storedCorrections(unpackCorrections(fix), said) : []

const valuesOf = (corrections: readonly Correction[], at: number): CorrectedValues =>
  Object.assign(
    {},
    ...corrections.flatMap(({ holds, goal = at, values }) => (holds && goal === at ? values : [])),
  )

function correctGoal(goal: Goal, values: CorrectedValues): Goal {
  if (Object.keys(values).length === 0) return goal
  const { amount: _amount, ...own } = values
  const result = { ...goal, ...own, fixed: [...goal.fixed, ...Object.keys(own)] }
  if ('value' in own) result.doubt = null
  if ('deadline' in own) delete result.time
  if ('value' in own || 'comparator' in own) delete result.strict
  return result
}

function correctItem(item: MonthlyItem, values: CorrectedValues): MonthlyItem {
  if (Object.keys(values).length === 0) return item
  const owner = values.owners ? (values.owners[0] ?? null) : item.owner
  return {
    ...item,
    ...values,
    owner,
    doubt: 'amount' in values ? null : item.doubt,
    fixed: Object.keys(values),
  }
}

export function withCorrections<T extends Entries>({ fix, kind }: Block, entries: T): T {
  if (!fix) return entries
  if (kind === 'goal') {
    const corrections = correctionsOf(fix, entries.goals)
    return {
      ...entries,
      goals: entries.goals.map((goal, at) => correctGoal(goal, valuesOf(corrections, at))),
    }
  }
  const monthly = entries.monthly.map((item) =>
    item.source === 'block' ? correctItem(item, valuesOf(correctionsOf(fix, [item]), 0)) : item,
  )
  return { ...entries, monthly }
}
