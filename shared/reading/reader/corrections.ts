import {
  FIGURE_FIELDS,
  type FigureFields,
  type FigureFix,
  placesOf,
} from '#shared/plan/decisions/figureFix.ts'
import { corrected, type Fix, GOAL_FIELDS, ITEM_FIELDS, stillApplies } from '#shared/plan/decisions/fix.ts'
import type { Amount, Goal, MonthlyItem } from '#shared/plan/plan.ts'

/** Applies members' corrections to a block's readings (RULES R4), while the corrected text is still there (RULES R9). */

type Picked<T, K extends keyof T> = { [F in K]?: Exclude<T[F], undefined> }

const pick = <T extends object, K extends keyof T>(from: T, fields: readonly K[]): Picked<T, K> =>
  Object.fromEntries(fields.map((field) => [field, from[field]])) as Picked<T, K>

/** The figure corrections, by the index of the goal that each applies to. */
function fixesByGoal(goals: readonly Goal[], figures: readonly FigureFix[]): Map<number, FigureFix> {
  if (figures.length === 0) return new Map()
  const places = placesOf(figures, goals)
  return new Map(
    figures.flatMap((figure, index) => {
      const goal = places[index]
      return goal == null ? [] : [[goal, figure] as const]
    }),
  )
}

/** A figure correction applies to one goal; deadline and owners apply to all goals of the block. */
export function correctGoals(goals: readonly Goal[], fix: Fix): Goal[] {
  const figures = fixesByGoal(goals, fix.figures ?? [])
  const blockFields = corrected<'deadline' | 'owners'>(fix, GOAL_FIELDS).filter((field) =>
    stillApplies(fix, field, goals),
  )
  return goals.map((goal, index): Goal => {
    const figure: FigureFields = figures.get(index) ?? {}
    const figureFields = corrected<(typeof FIGURE_FIELDS)[number]>(figure, FIGURE_FIELDS)
    if (figureFields.length + blockFields.length === 0) return goal
    const fixed = [...goal.fixed, ...figureFields, ...blockFields]
    const doubt = figure.value === undefined ? goal.doubt : null
    const result = { ...goal, ...pick(figure, figureFields), ...pick(fix, blockFields), doubt, fixed }
    if (blockFields.includes('deadline')) delete result.time
    if (figure.value !== undefined || figure.comparator !== undefined) delete result.strict
    return result
  })
}

/** A correction without a comparator keeps the text's (约, 不超过), unless either amount is a range. */
export function correctedAmount(parsed: Amount | null, fix: Fix['amount']): Amount | null {
  if (fix == null) return null
  const { value, valueMax = null, unit } = fix
  // Released corrections have no rate. One that kept a rate's figure did not make a total of it.
  const per = fix.per ?? (parsed?.value === value ? parsed.per : undefined)
  const sum = { value, valueMax, unit, ...(per !== undefined && { per }) }
  if (valueMax !== null) return { comparator: 'range', ...sum }
  const comparator = parsed === null || parsed.comparator === 'range' ? '=' : parsed.comparator
  return { comparator: fix.comparator ?? comparator, ...sum }
}

/** A monthly item with its corrections. The first of the corrected owners becomes its `owner`. */
export function correctItem(item: MonthlyItem, fix: Fix): MonthlyItem {
  const fixed = corrected<(typeof ITEM_FIELDS)[number]>(fix, ITEM_FIELDS).filter((field) =>
    stillApplies(fix, field, [item]),
  )
  if (fixed.length === 0) return item
  const owner = fixed.includes('owners') ? (fix.owners?.[0] ?? null) : item.owner
  const amount = fixed.includes('amount') ? correctedAmount(item.amount, fix.amount) : item.amount
  const doubt = fixed.includes('amount') ? null : item.doubt
  return { ...item, ...pick(fix, fixed), amount, owner, doubt, fixed }
}
